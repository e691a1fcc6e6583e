# Runs as documents: all that happened, kept in a file.
add_library(retrylab-runfile STATIC
    eventfields.h eventwords.cpp
    experimentfields.h
    runfile.cpp runfile.h
    runjson.cpp runjson.h
    soundness.cpp soundness.h
    twowayjson.h
)
find_package(ZLIB REQUIRED)
target_link_libraries(retrylab-runfile PUBLIC retrylab-core PRIVATE ZLIB::ZLIB)

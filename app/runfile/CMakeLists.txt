# Runs as documents: all that happened, kept in a file.
add_library(retrylab-runfile STATIC
    eventfields.h enumnames.cpp
    experimentfields.h
    runfile.cpp runfile.h
    runjson.cpp runjson.h
    validation.cpp validation.h
    jsonserializer.h
)
find_package(ZLIB REQUIRED)
target_link_libraries(retrylab-runfile PUBLIC retrylab-core PRIVATE ZLIB::ZLIB)

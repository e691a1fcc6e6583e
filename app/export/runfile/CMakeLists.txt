# Saved runs: the file format and its validation.
add_library(retrylab-runfile STATIC)
retrylab_sources(retrylab-runfile .)
find_package(ZLIB REQUIRED)
target_link_libraries(retrylab-runfile PUBLIC retrylab-core PRIVATE ZLIB::ZLIB)

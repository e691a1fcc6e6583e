# The course's coding stages: their texts and tests, and the student's source file with its earlier versions.
add_library(retrylab-coding STATIC)
retrylab_sources(retrylab-coding ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-coding PUBLIC retrylab-program)

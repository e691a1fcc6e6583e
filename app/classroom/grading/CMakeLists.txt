# Finds the programs in a class's download, tests each one with the checker and writes the results.
add_library(retrylab-grading STATIC)
retrylab_sources(retrylab-grading ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-grading PUBLIC retrylab-program retrylab-lessons)

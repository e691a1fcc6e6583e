# compare.py runs this and the programs that it depends on.
add_executable(retrylab-bench-window bench_window.cpp)
target_link_libraries(retrylab-bench-window PRIVATE retrylab-ui)
add_dependencies(retrylab-bench-window retrylab retrylab-worker retrylab-window)

add_executable(retrylab-bench-pages bench_pages.cpp)
target_link_libraries(retrylab-bench-pages PRIVATE retrylab-ui)
add_dependencies(retrylab-bench-pages retrylab-worker)

add_executable(retrylab-bench-empty emptywindow.cpp)
target_link_libraries(retrylab-bench-empty PRIVATE Qt6::Widgets)

# Not benchmarks: they record the README's animation and the pictures of the guides.
add_executable(retrylab-animation-frames animationframes.cpp)
qt_generate_moc(guidepictures.cpp guidepictures.moc)
add_custom_target(retrylab-guide-pictures-moc DEPENDS ${CMAKE_CURRENT_BINARY_DIR}/guidepictures.moc)
add_dependencies(mocs retrylab-guide-pictures-moc)
add_executable(retrylab-guide-pictures guidepictures.cpp)
add_dependencies(retrylab-guide-pictures retrylab-guide-pictures-moc)
target_include_directories(retrylab-guide-pictures PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
foreach(program retrylab-animation-frames retrylab-guide-pictures)
    target_link_libraries(${program} PRIVATE retrylab-testsupport retrylab-ui retrylab-translations)
    add_dependencies(${program} retrylab-worker)
endforeach()
target_compile_definitions(retrylab-guide-pictures PRIVATE RETRYLAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

add_custom_target(benches DEPENDS retrylab-bench-window retrylab-bench-pages retrylab-bench-empty
    retrylab-animation-frames retrylab-guide-pictures)

# Speed is measured here and nowhere in the tests: the target bench runs all of it. Give it a quiet machine.
add_executable(retrylab-bench bench.cpp workers.cpp)
target_link_libraries(retrylab-bench PRIVATE retrylab-testsupport retrylab-ui)
target_compile_definitions(retrylab-bench PRIVATE RETRYLAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
add_dependencies(retrylab-bench retrylab retrylab-worker retrylab-window)

add_executable(retrylab-bench-barewindow barewindow.cpp ${PROJECT_SOURCE_DIR}/app/support/base/assertions.cpp)
target_include_directories(retrylab-bench-barewindow PRIVATE ${PROJECT_SOURCE_DIR}/app)
target_link_libraries(retrylab-bench-barewindow PRIVATE Qt6::Widgets)
target_include_directories(retrylab-bench-barewindow PRIVATE ${PROJECT_SOURCE_DIR}/ui)
add_dependencies(retrylab-bench retrylab-bench-barewindow)

add_executable(retrylab-bench-powercut bench_powercut.cpp)
target_link_libraries(retrylab-bench-powercut PRIVATE retrylab-core)

add_executable(retrylab-bench-schedules bench_schedules.cpp)
target_link_libraries(retrylab-bench-schedules PRIVATE retrylab-core)
add_dependencies(retrylab-bench-schedules retrylab-worker)

add_executable(retrylab-bench-guarantees bench_guarantees.cpp)
target_link_libraries(retrylab-bench-guarantees PRIVATE retrylab-app)
add_dependencies(retrylab-bench-guarantees retrylab-worker)

add_executable(retrylab-bench-program bench_program.cpp)
target_link_libraries(retrylab-bench-program PRIVATE retrylab-testsupport retrylab-app)
target_compile_definitions(retrylab-bench-program PRIVATE RETRYLAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

add_executable(retrylab-bench-grade bench_grade.cpp)
target_link_libraries(retrylab-bench-grade PRIVATE retrylab-app)
target_compile_definitions(retrylab-bench-grade PRIVATE RETRYLAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

foreach(name class frames levels load puzzle rest scale traffic tryit)
    add_executable(retrylab-bench-${name} bench_${name}.cpp)
    target_link_libraries(retrylab-bench-${name} PRIVATE retrylab-testsupport retrylab-ui)
    add_dependencies(retrylab-bench-${name} retrylab-worker)
endforeach()

# Not benchmarks: they record the README's animation and the pictures of the guides.
add_executable(retrylab-traffic-frames trafficframes.cpp)
qt_generate_moc(guidepictures.cpp guidepictures.moc)
add_custom_target(retrylab-guide-pictures-moc DEPENDS ${CMAKE_CURRENT_BINARY_DIR}/guidepictures.moc)
add_dependencies(mocs retrylab-guide-pictures-moc)
add_executable(retrylab-guide-pictures guidepictures.cpp)
add_dependencies(retrylab-guide-pictures retrylab-guide-pictures-moc)
target_include_directories(retrylab-guide-pictures PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
foreach(program retrylab-traffic-frames retrylab-guide-pictures)
    target_link_libraries(${program} PRIVATE retrylab-testsupport retrylab-ui retrylab-translations)
    add_dependencies(${program} retrylab-worker)
endforeach()
target_compile_definitions(retrylab-guide-pictures PRIVATE RETRYLAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

add_custom_target(benches DEPENDS retrylab-traffic-frames retrylab-guide-pictures
    retrylab-bench retrylab-bench-frames retrylab-bench-class retrylab-bench-scale retrylab-bench-load retrylab-bench-schedules retrylab-bench-powercut
    retrylab-bench-levels retrylab-bench-program retrylab-bench-puzzle retrylab-bench-rest retrylab-bench-traffic
    retrylab-bench-grade retrylab-bench-tryit retrylab-bench-guarantees)

# Each goes on where one before it missed its figures; the exit code is that of any.
add_custom_target(bench
    COMMAND sh -c "bad=0; for one in '' -class -frames -scale -load -schedules -guarantees -powercut -levels -program -puzzle -rest -traffic '-traffic kills' '-traffic first' '-traffic search' -grade -tryit; do ./retrylab-bench$one || bad=1; done; exit $bad"
    WORKING_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
    USES_TERMINAL VERBATIM)
add_dependencies(bench benches)

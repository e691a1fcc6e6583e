# The checker for users' programs: runs histories of requests and faults under a tracer.
qt_add_library(retrylab-program STATIC)
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} checks/*.* report/*.* tracing/*.*)
if(RETRYLAB_LINUX_SOURCES AND CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|aarch64)$")
    target_compile_definitions(retrylab-program PRIVATE RETRYLAB_SECCOMP)

    # Loaded into users' programs, so it needs only the C library. It is embedded, so that packages have nothing to install.
    add_library(retrylab-clockshift MODULE tracing/preload/clockshift.cpp)
    target_compile_options(retrylab-clockshift PRIVATE -fno-sanitize=all -fno-exceptions -g0)
    target_link_options(retrylab-clockshift PRIVATE -fno-sanitize=all LINKER:--as-needed)
    # Before glibc 2.34, dlsym() is in this library.
    target_link_libraries(retrylab-clockshift PRIVATE -Wl,--push-state,--no-as-needed,-l:libdl.so.2,--pop-state)
    set(library ${CMAKE_CURRENT_BINARY_DIR}/clockshift.so)
    add_custom_command(OUTPUT ${library} DEPENDS retrylab-clockshift
        COMMAND ${CMAKE_COMMAND} -E copy $<TARGET_FILE:retrylab-clockshift> ${library})
    qt_add_resources(retrylab-program "clockshift" PREFIX "/" BASE ${CMAKE_CURRENT_BINARY_DIR} ${RETRYLAB_RCC} FILES ${library})
else()
    list(FILTER sources EXCLUDE REGEX "/(lockrequest|syscallfilter|processsupervisor|seccomptracer)\\.cpp$")
endif()
target_sources(retrylab-program PRIVATE ${sources})
if(WIN32) # It includes <windows.h>.
    set_source_files_properties(tracing/watchedprocess.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
target_link_libraries(retrylab-program PUBLIC retrylab-core PRIVATE retrylab-lessons)
file(GLOB templates CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/program-template/*.*)
qt_add_resources(retrylab-program "programs" PREFIX "/" BASE ${PROJECT_SOURCE_DIR}/resources ${RETRYLAB_RCC} FILES ${templates})
file(GLOB_RECURSE runner CONFIGURE_DEPENDS tracing/runner/*.py)
qt_add_resources(retrylab-program "runner" PREFIX "/" BASE tracing ${RETRYLAB_RCC} FILES ${runner})

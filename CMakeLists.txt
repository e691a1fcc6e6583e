cmake_minimum_required(VERSION 3.25)
project(RetryLab VERSION 2.0.0 LANGUAGES CXX)
set(RETRYLAB_RELEASE_DATE 2027-01-10)

if(CMAKE_SOURCE_DIR STREQUAL CMAKE_BINARY_DIR)
    message(FATAL_ERROR "Build in a folder of its own: cmake --preset release. (Remove CMakeCache.txt and CMakeFiles here.)")
endif()

option(RETRYLAB_TESTS "Build the tests and the bench" ON)
# Most of a file's time goes into reading Qt's headers: files compiled in groups take a quarter of it. The preset dev has
# it off, so that a small change builds quickly and a file that lacks an include is noticed.
option(CMAKE_UNITY_BUILD "Compile the files of a target in groups" ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0) # A target without named groups is one group.
option(RETRYLAB_WERROR "Enable warnings and treat them as errors (CI does)" OFF)
string(COMPARE EQUAL "${CMAKE_SYSTEM_NAME}" Linux targets_linux)
option(RETRYLAB_LINUX_SOURCES "Build the system call tracer and the tests that need Linux" ${targets_linux})
set(RETRYLAB_SANITIZE "" CACHE STRING "Sanitizers, as for -fsanitize= (for example address,undefined)")
# No CMakeLists.txt sets an optimisation level. The presets do, and they raise it for some sources through these two lists.
set(RETRYLAB_CORE_FLAGS "" CACHE STRING "Extra compiler flags for the core library")
set(RETRYLAB_HOT_FLAGS "" CACHE STRING "Extra compiler flags for the sources that dominate a table refresh")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_OPTIMIZE_DEPENDENCIES ON) # A static library compiles without waiting for those that it links.
# The programs find one another side by side, in the build tree as when installed.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

# The one name by which desktops know the app: of its desktop file, metainfo, icon and window.
set(RETRYLAB_ID org.retrylab.RetryLab)
# Installing takes what is built, as app/run.sh does it, without the tests.
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)

include(resources/cmake/dependencies.cmake)

add_compile_definitions(
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_FOREACH QT_NO_KEYWORDS
    QT_DISABLE_DEPRECATED_BEFORE=0x060400)
if(RETRYLAB_WERROR OR CMAKE_BUILD_TYPE STREQUAL Debug) # They slow down a user's first build.
    add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual)
endif()
# GCC otherwise starts collecting garbage at 128 MB, and frees little. The value is in kB.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1000000>)
if(CMAKE_UNITY_BUILD AND NOT DEFINED CMAKE_JOB_POOL_COMPILE) # Ninja counts only the cores, but a group can need over 2 GB.
    cmake_host_system_information(RESULT megabytes QUERY TOTAL_PHYSICAL_MEMORY)
    math(EXPR jobs "${megabytes} / 2500")
    if(jobs LESS 1)
        set(jobs 1)
    endif()
    set_property(GLOBAL APPEND PROPERTY JOB_POOLS compile=${jobs})
    set(CMAKE_JOB_POOL_COMPILE compile)
endif()
if(RETRYLAB_WERROR)
    add_compile_options(-Werror)
endif()
if(RETRYLAB_SANITIZE)
    add_compile_options(-fsanitize=${RETRYLAB_SANITIZE} -fno-omit-frame-pointer)
    add_link_options(-fsanitize=${RETRYLAB_SANITIZE})
    if(RETRYLAB_SANITIZE MATCHES address AND CMAKE_SYSTEM_NAME STREQUAL Linux)
        # Check for leaks before Qt is unloaded. A QThread that is still exiting after that can no longer free its data.
        string(APPEND CMAKE_EXE_LINKER_FLAGS " -Wl,-fini=__lsan_do_leak_check")
    endif()
endif()

# Every source starts with the assertion macros. GCC uses a precompiled header only if it is included first, and CMake puts it
# after all compile options, so this cannot be one of them.
string(REPLACE "<FLAGS>" "<FLAGS> -include \"${PROJECT_SOURCE_DIR}/app/support/base/assertions.h\""
    CMAKE_CXX_COMPILE_OBJECT "${CMAKE_CXX_COMPILE_OBJECT}")

include(resources/cmake/functions.cmake)
include(resources/cmake/precompiled.cmake)

add_subdirectory(resources)
add_subdirectory(app)
add_subdirectory(ui)
add_subdirectory(resources/desktop)
if(WIN32)
    add_subdirectory(resources/packages/windows)
endif()
if(RETRYLAB_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()

# Finds the libraries, and rejects a compiler or a Qt with which the app would not work.

if(MSVC)
    message(FATAL_ERROR "MSVC and clang-cl are not supported. On Windows, use MinGW-w64's GCC or the Windows package.")
endif()

include(CheckCXXSourceCompiles)
check_cxx_source_compiles("#include <stop_token>\nint main() { return std::stop_token().stop_requested(); }" HAVE_STOP_TOKEN)
if(NOT HAVE_STOP_TOKEN)
    unset(HAVE_STOP_TOKEN CACHE)
    message(FATAL_ERROR "The standard library has no std::stop_token. Use libstdc++ 12 or libc++ 20, or a later version.")
endif()

function(retrylab_reject_qt)
    message(FATAL_ERROR ${ARGN} "\nTo use conda-forge's Qt instead, run:\n  RETRYLAB_CONDA=1 sh app/run.sh\n")
endfunction()

find_package(Qt6 6.4 COMPONENTS Core Sql Gui Widgets LinguistTools)
if(NOT Qt6_FOUND)
    retrylab_reject_qt("Qt 6.4 or later, with Widgets, Sql and the Linguist tools, was not found. "
        "Install it, or set CMAKE_PREFIX_PATH to its folder.")
endif()
if(CMAKE_SYSTEM_NAME STREQUAL Linux) # Keeps the screen awake. Qt Gui already loads it there.
    find_package(Qt6 6.4 REQUIRED COMPONENTS DBus)
endif()
find_package(SQLite3 3.35 REQUIRED) # For RETURNING.
if(NOT TARGET SQLite3::SQLite3) # Its name since CMake 4.3.
    add_library(SQLite3::SQLite3 INTERFACE IMPORTED)
    target_link_libraries(SQLite3::SQLite3 INTERFACE SQLite::SQLite3)
endif()

if(NOT CMAKE_CROSSCOMPILING AND NOT RETRYLAB_CHECKED_DRIVER STREQUAL "${Qt6_DIR} ${SQLite3_LIBRARY}")
    try_run(exit_code compiled SOURCES ${CMAKE_CURRENT_LIST_DIR}/sqlitedriver.cpp NO_CACHE
        LINK_LIBRARIES Qt6::Sql SQLite3::SQLite3 COMPILE_OUTPUT_VARIABLE compiler_output RUN_OUTPUT_VARIABLE run_output)
    if(NOT compiled)
        retrylab_reject_qt("This compiler cannot build a program with the Qt in ${Qt6_DIR}:\n${compiler_output}")
    elseif(exit_code EQUAL 10)
        retrylab_reject_qt("The Qt in ${Qt6_DIR} has no SQLite driver. Install it (on Debian: libqt6sql6-sqlite).")
    elseif(exit_code EQUAL 11)
        retrylab_reject_qt("The SQLite driver of the Qt in ${Qt6_DIR} does not use ${SQLite3_LIBRARY}, so Retry Lab could not "
            "record its writes. Qt's default build has a private copy of SQLite. Use your distribution's Qt, "
            "or configure Qt with -system-sqlite, and set SQLite3_LIBRARY to the same shared library.")
    elseif(NOT exit_code EQUAL 0)
        retrylab_reject_qt("A program built with the Qt in ${Qt6_DIR} does not run (${exit_code}):\n${run_output}")
    endif()
    set(RETRYLAB_CHECKED_DRIVER "${Qt6_DIR} ${SQLite3_LIBRARY}" CACHE INTERNAL "")
endif()

find_package(ZLIB REQUIRED)
# Debian's CMake files for these two also require libmd4c-html and libzip's command-line tools.
find_path(LIBZIP_INCLUDE_DIR zip.h REQUIRED)
find_library(LIBZIP_LIBRARY zip REQUIRED)
find_path(MD4C_INCLUDE_DIR md4c.h)
find_library(MD4C_LIBRARY md4c)

if(NOT MD4C_INCLUDE_DIR OR NOT MD4C_LIBRARY)
    set(RETRYLAB_MD4C_ARCHIVE https://github.com/mity/md4c/archive/refs/tags/release-0.5.2.tar.gz
        CACHE STRING "The URL or absolute path of the source archive of md4c 0.5.2")
    if(DEFINED ENV{RETRYLAB_MD4C_ARCHIVE})
        set_property(CACHE RETRYLAB_MD4C_ARCHIVE PROPERTY VALUE "$ENV{RETRYLAB_MD4C_ARCHIVE}")
    endif()
    include(${CMAKE_CURRENT_LIST_DIR}/md4carchive.cmake)
    include(FetchContent)
    FetchContent_Declare(md4c URL ${md4c_archive}
        SOURCE_SUBDIR none) # Its own CMake files would add programs and install rules.
    FetchContent_MakeAvailable(md4c)
    enable_language(C)
    add_library(retrylab-md4c STATIC ${md4c_SOURCE_DIR}/src/md4c.c)
    set(MD4C_INCLUDE_DIR ${md4c_SOURCE_DIR}/src)
    set(MD4C_LIBRARY retrylab-md4c)
endif()

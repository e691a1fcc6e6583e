# Everything that needs no window. Of Qt, it uses only Core and Sql.

# Runs experiments. The worker links only this library.
add_library(retrylab-core STATIC)
retrylab_source_group(retrylab-core support storage/labfile storage/services simulation/worker)
retrylab_source_group(retrylab-core model narration storage/durability trace)
retrylab_source_group(retrylab-core simulation/engine simulation/search simulation/lab)
retrylab_moc(retrylab-core simulation/engine)
retrylab_hot_sources(model/state/labtables.cpp)
target_precompile_headers(retrylab-core PRIVATE ${RETRYLAB_COMMON_HEADERS})
target_compile_options(retrylab-core PRIVATE ${RETRYLAB_CORE_FLAGS} -ffunction-sections -fdata-sections)
target_include_directories(retrylab-core PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-core PUBLIC Qt6::Core Qt6::Sql SQLite3::SQLite3)
target_compile_definitions(retrylab-core PUBLIC RETRYLAB_VERSION="${PROJECT_VERSION}")

# The features that the command line and the window share. The window also parses its arguments with the command table.
add_library(retrylab-app STATIC)
set(excluded "/preload/")
if(RETRYLAB_LINUX_SOURCES AND CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|aarch64)$")
    add_subdirectory(handlers/tracing/preload)
    target_include_directories(retrylab-clockshift PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(retrylab-app PRIVATE retrylab-preload)
    target_compile_definitions(retrylab-app PRIVATE RETRYLAB_SECCOMP)
else()
    string(APPEND excluded "|/(lockrequest|pathrequest|syscallfilter|processsupervisor|seccomptracer)\\.")
    string(APPEND excluded "|/(confinementfilter|landlockruleset|seccompdata)\\.")
endif()
retrylab_source_group(retrylab-app diagram)
retrylab_source_group(retrylab-app export guarantees)
retrylab_source_group(retrylab-app course handlers EXCLUDE ${excluded})
retrylab_source_group(retrylab-app advice cli classroom)
retrylab_moc(retrylab-app course)
target_precompile_headers(retrylab-app PRIVATE ${RETRYLAB_COMMON_HEADERS} ${RETRYLAB_FEATURE_HEADERS})

file(GLOB_RECURSE runner CONFIGURE_DEPENDS handlers/tracing/runner/*.py)
retrylab_resource_library(retrylab-runner PREFIX / BASE handlers/tracing FILES ${runner})
# zlib is public, because the tests and the benchmark write zip files. A static libzip must come before it.
target_link_libraries(retrylab-app PUBLIC retrylab-core
    PRIVATE retrylab-app-resources retrylab-runner ${MD4C_LIBRARY} ${LIBZIP_LIBRARY} PUBLIC ZLIB::ZLIB)
target_include_directories(retrylab-app SYSTEM PRIVATE ${MD4C_INCLUDE_DIR} ${LIBZIP_INCLUDE_DIR})

if(WIN32) # The macros of <windows.h> collide with names in other files.
    file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
    foreach(source IN LISTS sources)
        file(STRINGS ${source} includes REGEX "^#include <(qt_)?windows\\.h>")
        if(includes)
            retrylab_separate_sources(${source})
        endif()
    endforeach()
endif()

# The process that is killed. Kept small: it starts in half the time of a program with widgets.
add_executable(retrylab-worker simulation/worker/main.cpp)
set_target_properties(retrylab-worker PROPERTIES WIN32_EXECUTABLE ON) # Otherwise Windows opens a console for each worker.
target_link_libraries(retrylab-worker PRIVATE retrylab-core)
# Unity builds link whole groups of files, so discard the unused code.
target_link_options(retrylab-worker PRIVATE LINKER:$<IF:$<PLATFORM_ID:Darwin>,-dead_strip,--gc-sections>)

add_executable(retrylab cli/main.cpp)
target_link_libraries(retrylab PRIVATE retrylab-app retrylab-translations)

# The core: everything that needs no window. Qt Core and Qt Sql only.
add_library(retrylab-core STATIC)
# Each line is one unity group, so adding a file does not change which files are compiled together.
set_target_properties(retrylab-core PROPERTIES UNITY_BUILD_MODE GROUP)
retrylab_sources(retrylab-core support/base support/i18n support/platform support/files model/design)
retrylab_sources(retrylab-core storage/labfile storage/services simulation/worker)
retrylab_sources(retrylab-core storage/durability)
retrylab_sources(retrylab-core model/experiment model/history export/sheet)
retrylab_sources(retrylab-core narration)
retrylab_sources(retrylab-core simulation/engine simulation/search simulation/lab)
retrylab_moc(retrylab-core)
if(WIN32) # <windows.h> defines words that their neighbours in a group use.
    set_source_files_properties(support/platform/codepage.cpp support/platform/console.cpp support/platform/death.cpp support/platform/pipes.cpp
        support/platform/fileoperations.cpp storage/labfile/scratchfolder.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
target_compile_options(retrylab-core PRIVATE ${RETRYLAB_CORE_FLAGS} -ffunction-sections -fdata-sections)
retrylab_hot_sources(model/history/momentrows.cpp)
target_include_directories(retrylab-core PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-core PUBLIC Qt6::Core Qt6::Sql SQLite::SQLite3)
target_compile_definitions(retrylab-core PUBLIC RETRYLAB_VERSION="${PROJECT_VERSION}")

add_subdirectory(export/codegen)
add_subdirectory(handlers/stages)
add_subdirectory(classroom/grading)
add_subdirectory(export/lecture)
add_subdirectory(course/lessons)
add_subdirectory(handlers)
add_subdirectory(export/runfile)
add_subdirectory(export/webpage)

# The process that is killed. Kept small: it starts in half the time of a program with widgets.
add_executable(retrylab-worker simulation/worker/main.cpp)
set_target_properties(retrylab-worker PROPERTIES WIN32_EXECUTABLE ON) # Else Windows starts a console, too, for each.
target_link_libraries(retrylab-worker PRIVATE retrylab-core)
# Unity builds link whole groups of files, so discard the unused code.
target_link_options(retrylab-worker PRIVATE LINKER:$<IF:$<PLATFORM_ID:Darwin>,-dead_strip,--gc-sections>)

# The command table and its handlers. The window program parses its arguments with the same table.
add_library(retrylab-cli STATIC)
retrylab_sources(retrylab-cli cli)
if(WIN32) # It includes <windows.h>.
    set_source_files_properties(cli/textlayout.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
target_link_libraries(retrylab-cli PUBLIC retrylab-core retrylab-code retrylab-grading retrylab-lessons retrylab-coding
    retrylab-runfile retrylab-webpage)

add_executable(retrylab cli/main.cpp)
target_link_libraries(retrylab PRIVATE retrylab-cli retrylab-translations)

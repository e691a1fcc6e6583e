find_package(Qt6 6.4 REQUIRED COMPONENTS Test)

# Tables of cases read better with plain literals.
get_directory_property(definitions COMPILE_DEFINITIONS)
list(REMOVE_ITEM definitions QT_NO_CAST_FROM_ASCII)
set_directory_properties(PROPERTIES COMPILE_DEFINITIONS "${definitions}")

if(RETRYLAB_SANITIZE MATCHES address)
    add_compile_definitions(RETRYLAB_ASAN)
endif()

# A library for what tests share.
file(GLOB_RECURSE support CONFIGURE_DEPENDS support/*.cpp)
list(FILTER support EXCLUDE REGEX "/support/preload/") # Modules, built below.
add_library(retrylab-testsupport STATIC ${support})
target_include_directories(retrylab-testsupport PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-testsupport PUBLIC retrylab-core Qt6::Test)

add_custom_target(mocs) # Those that the sources of tests include.

include(registration.cmake)

# One program for many tests, beside the worker, as the app is: PROGRAM tst_NAME [FUNCTION…] runs one.
# GROUPS has a regular expression of subfolders for each unity group. The first match counts; other tests form one more group.
function(retrylab_tests program folder)
    cmake_parse_arguments(PARSE_ARGV 2 arg "" "" "ONLY;LIBRARIES;GROUPS")
    file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${folder}/tst_*.cpp)
    foreach(file IN LISTS files)
        cmake_path(GET file STEM name)
        string(REPLACE tst_ "" test ${name})
        if(arg_ONLY AND NOT test IN_LIST arg_ONLY)
            continue()
        endif()
        qt_generate_moc(${file} moc/${name}.moc)
        set(group other)
        foreach(pattern IN LISTS arg_GROUPS)
            if(file MATCHES "^${folder}/(${pattern})/")
                string(MAKE_C_IDENTIFIER ${pattern} group)
                break()
            endif()
        endforeach()
        set_source_files_properties(${file} PROPERTIES UNITY_GROUP ${group})
        list(APPEND names ${name})
        list(APPEND sources ${file})
        list(APPEND mocs ${CMAKE_CURRENT_BINARY_DIR}/moc/${name}.moc)
    endforeach()
    add_custom_target(${program}-mocs DEPENDS ${mocs})
    add_dependencies(mocs ${program}-mocs)
    add_executable(${program} ${folder}/main.cpp ${sources} ${mocs})
    set_target_properties(${program} PROPERTIES UNITY_BUILD_MODE GROUP)
    target_precompile_headers(${program} PRIVATE ${RETRYLAB_COMMON_HEADERS} ${RETRYLAB_FEATURE_HEADERS} <support/labtest.h>)
    target_include_directories(${program} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/moc)
    target_link_libraries(${program} PRIVATE retrylab-testsupport retrylab-translations ${arg_LIBRARIES})
    target_compile_definitions(${program} PRIVATE RETRYLAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
    add_dependencies(${program} ${program}-mocs retrylab-worker retrylab retrylab-window)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources}) # A new tag must register its part.
    foreach(name file IN ZIP_LISTS names sources)
        if(name MATCHES "^tst_http(server|guide)$") # The quick tests must not need PostgreSQL.
            retrylab_register(${name} postgresql quick ${program} ${name})
            continue()
        endif()
        retrylab_has_quick_function(is_quick ${file})
        if(is_quick)
            retrylab_add_test(${name} quick ${program} ${name})
        endif()
        file(STRINGS ${file} tagged REGEX "^    (SLOW|SAMPLED|EXHAUSTIVE|FULL_ONLY) ")
        if(tagged MATCHES "    (SLOW|SAMPLED) ")
            retrylab_add_test(${name}.rest rest ${program} ${name})
        endif()
        if(tagged MATCHES "(EXHAUSTIVE|FULL_ONLY) ")
            retrylab_add_test(${name}.exhaustive exhaustive ${program} ${name})
        endif()
    endforeach()
endfunction()

# Linux runs every tst_*.cpp. The tests not listed here need signals, fork, /proc, resource limits or Linux tools.
if(NOT RETRYLAB_LINUX_SOURCES)
    set(only answerfirst attack chaos classanswers clients clicommands commandtable design durabilitycli durabilitylevels durabilitymodel
        durabilityvfs fielddesigns headline killpoints lessons locks messages moment runalignment orphans outside paths powercut
        requests reservedkeys retention run runfile schedules replayer tasks textfile wishes)
endif()
option(RETRYLAB_SANITIZED_SUITES_ONLY "Build only the suites in tests/sanitized.txt" OFF)
if(RETRYLAB_SANITIZED_SUITES_ONLY)
    retrylab_read_list(only sanitized.txt)
    list(TRANSFORM only REPLACE "^tst_([a-z0-9]+).*" "\\1")
endif()
retrylab_tests(retrylab-tests app ONLY ${only} LIBRARIES retrylab-app
    GROUPS "simulation/engine" "simulation|storage|support" "model|narration|export" "advice|course|classroom")
if(NOT RETRYLAB_LINUX_SOURCES) # The window tests depend on Linux fonts, and the fuzzer and benchmarks on its system calls.
    return()
endif()
target_compile_definitions(retrylab-tests PRIVATE
    RETRYLAB_LUPDATE="$<TARGET_FILE:Qt6::lupdate>" RETRYLAB_QT_DIR="${Qt6_DIR}" RETRYLAB_SQLITE_LIBRARY="${SQLite3_LIBRARY}"
    RETRYLAB_MD4C_DIR="${md4c_SOURCE_DIR}"
    RETRYLAB_ID="${RETRYLAB_ID}" RETRYLAB_CMAKE="${CMAKE_COMMAND}" RETRYLAB_BUILD_DIR="${PROJECT_BINARY_DIR}")
foreach(trouble failingcalls jumpingclock nolocks oldlandlock slowdisk)
    add_library(retrylab-${trouble} MODULE support/preload/${trouble}.cpp)
    target_include_directories(retrylab-${trouble} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
    # Also loaded by programs without a sanitizer, and called while the sanitizer starts.
    target_compile_options(retrylab-${trouble} PRIVATE -fno-sanitize=all)
    target_link_options(retrylab-${trouble} PRIVATE -fno-sanitize=all)
    string(TOUPPER ${trouble} name)
    target_compile_definitions(retrylab-tests PRIVATE RETRYLAB_${name}="$<TARGET_FILE:retrylab-${trouble}>")
    add_dependencies(retrylab-tests retrylab-${trouble})
endforeach()
# The same session for longer: ctest -L bench
if(TEST tst_installed.rest) # Both parts write the build folder's install manifest.
    set_tests_properties(tst_installed tst_installed.rest PROPERTIES RESOURCE_LOCK install-manifest)
endif()
add_test(NAME session-of-1000-runs COMMAND retrylab-tests tst_session)
set_tests_properties(session-of-1000-runs PROPERTIES LABELS bench ENVIRONMENT RETRYLAB_RUNS=1000)

# The driver, reader and oracle of tst_consistency.
file(GLOB consistency CONFIGURE_DEPENDS ui/pages/lab/consistency/*.cpp)
list(FILTER consistency EXCLUDE REGEX "/tst_[a-z]+\\.cpp$")
add_library(retrylab-consistency STATIC ${consistency})
target_link_libraries(retrylab-consistency PUBLIC retrylab-testsupport retrylab-ui)
# Its using-directive must not reach other suites.
set_source_files_properties(ui/pages/lab/consistency/tst_consistency.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

retrylab_tests(retrylab-ui-tests ui ONLY ${only} LIBRARIES retrylab-ui retrylab-consistency GROUPS window pages)
target_precompile_headers(retrylab-ui-tests PRIVATE ${RETRYLAB_WIDGET_HEADERS} <ui/window/windowtest.h>)
target_compile_definitions(retrylab-ui-tests PRIVATE QT_STATICPLUGIN) # The ear of tst_screenreader.
target_compile_definitions(retrylab-ui-tests PRIVATE RETRYLAB_OLDLANDLOCK="$<TARGET_FILE:retrylab-oldlandlock>")
add_dependencies(retrylab-ui-tests retrylab-oldlandlock)

add_subdirectory(fuzz)
if(RETRYLAB_SANITIZE)
    retrylab_add_sanitized_tests()
endif()
add_subdirectory(bench EXCLUDE_FROM_ALL) # Built by the target that runs it.

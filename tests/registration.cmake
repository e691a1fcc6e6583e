# Registers tests with ctest. Each has one label, by which tests/run.sh selects it: quick, rest, exhaustive, postgresql or
# sanitized.

# The lines of a list in this folder, without comments.
function(retrylab_read_list variable name)
    file(STRINGS ${PROJECT_SOURCE_DIR}/tests/${name} lines REGEX "^[^#]")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/${name})
    set(${variable} ${lines} PARENT_SCOPE)
endfunction()

retrylab_read_list(costs costs.txt)

function(retrylab_register name label part program)
    # Both limits only detect a hang. Outside the quick part, one wait can cover a whole search, and under Wine each
    # worker takes a second to start.
    set(environment RETRYLAB_PART=${part} QT_QPA_PLATFORM=offscreen LANG=C.UTF-8 LC_ALL=C.UTF-8)
    set(seconds 900)
    if(WIN32 OR part STREQUAL exhaustive)
        set(seconds 3600)
        list(APPEND environment RETRYLAB_WAIT_SECONDS=1800)
    elseif(RETRYLAB_SANITIZE OR part STREQUAL rest)
        list(APPEND environment RETRYLAB_WAIT_SECONDS=300)
    endif()
    list(APPEND environment QTEST_FUNCTION_TIMEOUT=${seconds}000)
    set(cost 1)
    if(";${costs}" MATCHES ";${name} ([0-9]+)")
        set(cost ${CMAKE_MATCH_1})
    endif()
    add_test(NAME ${name} COMMAND ${program} ${ARGN})
    set_tests_properties(${name} PROPERTIES LABELS ${label} COST ${cost} TIMEOUT ${seconds} ENVIRONMENT "${environment}")
endfunction()

# Registers a command that runs one part of a suite. See support/sample.h.
function(retrylab_add_test name part program)
    retrylab_register(${name} ${part} ${part} ${program} ${ARGN})
    set_property(GLOBAL PROPERTY RETRYLAB_TEST_${name} ${part} ${program} ${ARGN})
endfunction()

# Whether a suite has a test function that is tagged neither SLOW nor FULL_ONLY.
function(retrylab_has_quick_function variable file)
    file(READ ${file} source)
    string(FIND "${source}" "private Q_SLOTS:" start)
    string(SUBSTRING "${source}" ${start} -1 slots)
    string(REGEX REPLACE "void (init|cleanup)(TestCase)?\\(" "" slots "${slots}")
    string(REGEX MATCH "\n    (SAMPLED |EXHAUSTIVE )?void [A-Za-z0-9]+\\(\\)" function "${slots}")
    string(LENGTH "${function}" length)
    set(${variable} ${length} PARENT_SCOPE)
endfunction()

# Registers NAME.sanitized for each line of sanitized.txt.
function(retrylab_add_sanitized_tests)
    retrylab_read_list(lines sanitized.txt)
    foreach(line IN LISTS lines)
        separate_arguments(functions UNIX_COMMAND ${line})
        list(POP_FRONT functions name)
        get_property(command GLOBAL PROPERTY RETRYLAB_TEST_${name})
        if(NOT command)
            message(FATAL_ERROR "tests/sanitized.txt: there is no test named ${name}")
        endif()
        retrylab_register(${name}.sanitized sanitized ${command} ${functions})
    endforeach()
endfunction()

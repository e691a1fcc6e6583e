# retrylab_source_group(TARGET FOLDER… [EXCLUDE REGEX]) adds the sources and headers in these folders and their subfolders as
# one unity group. Adding a file thus never changes which other files are compiled together. Each main.cpp is left out.
function(retrylab_source_group target)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "EXCLUDE" "")
    string(MAKE_C_IDENTIFIER ${ARGV1} group) # It becomes part of a file name.
    set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
    foreach(folder IN LISTS arg_UNPARSED_ARGUMENTS)
        file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${folder}/*.cpp ${folder}/*.h)
        foreach(pattern "/main\\.cpp$" ${arg_EXCLUDE})
            list(FILTER files EXCLUDE REGEX ${pattern})
        endforeach()
        target_sources(${target} PRIVATE ${files})
        set_source_files_properties(${files} PROPERTIES UNITY_GROUP ${group})
    endforeach()
endfunction()

# Compiles each of these sources by itself, without the precompiled headers.
function(retrylab_separate_sources)
    foreach(source IN LISTS ARGN)
        if(NOT EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${source}) # CMake would ignore it.
            message(FATAL_ERROR "${source} does not exist")
        endif()
    endforeach()
    set_source_files_properties(${ARGN} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
endfunction()

# Applies RETRYLAB_HOT_FLAGS. The sources are compiled separately even without it, so every build has the same unity groups.
# GCC 12 crashes if a header was precompiled at another optimisation level.
function(retrylab_hot_sources)
    retrylab_separate_sources(${ARGN})
    set_source_files_properties(${ARGN} PROPERTIES COMPILE_OPTIONS "${RETRYLAB_HOT_FLAGS}")
endfunction()

# Runs moc on a target's headers. With AUTOMOC's include paths, moc would read Qt's headers for each class, which takes 50 times
# as long. Without them it treats every #if as false, so do not put a Q_OBJECT class inside one.
# The output joins the unity group that starts with `folder`, which should already include most of those headers.
function(retrylab_moc target folder)
    get_target_property(headers ${target} SOURCES)
    list(FILTER headers INCLUDE REGEX "\\.h$")
    qt_wrap_cpp(mocs ${headers} OPTIONS --no-notes)
    # If only the library used these files, moc would wait until the libraries that it links were built.
    add_custom_target(${target}-mocs DEPENDS ${mocs})
    add_dependencies(${target} ${target}-mocs)
    list(TRANSFORM mocs REPLACE "(.+)" "#include \"\\1\"\n" OUTPUT_VARIABLE includes)
    list(JOIN includes "" includes)
    set(all ${CMAKE_CURRENT_BINARY_DIR}/${target}-mocs.cpp)
    file(CONFIGURE OUTPUT ${all} CONTENT "${includes}" @ONLY)
    set_source_files_properties(${mocs} PROPERTIES HEADER_FILE_ONLY ON)
    string(MAKE_C_IDENTIFIER ${folder} group)
    set_source_files_properties(${all} PROPERTIES UNITY_GROUP ${group})
    target_sources(${target} PRIVATE ${mocs} ${all})
endfunction()

# Creates a library of embedded files. The other arguments are those of qt_add_resources().
function(retrylab_resource_library target)
    file(CONFIGURE OUTPUT empty.cpp CONTENT "// CMake requires at least one source in a library.\n")
    qt_add_library(${target} STATIC ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
    target_link_libraries(${target} PRIVATE Qt6::Core)
    string(MAKE_C_IDENTIFIER ${target} name)
    # Format 1 stores no file times, which keeps the build reproducible.
    qt_add_resources(${target} ${name} OPTIONS --format-version 1 ${ARGN})
endfunction()

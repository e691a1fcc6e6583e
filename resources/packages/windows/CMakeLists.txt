# Windows reads a program's name, version, icon and manifest from its resources.
configure_file(retrylab.ico retrylab.ico COPYONLY)
configure_file(retrylab.manifest retrylab.manifest COPYONLY)

function(retrylab_windows_resources target description has_icon)
    configure_file(retrylab.rc.in ${target}.rc @ONLY)
    target_sources(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${target}.rc)
    if(MINGW)
        target_sources(${target} PRIVATE threadexit.cpp)
        set_source_files_properties(threadexit.cpp TARGET_DIRECTORY ${target} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
endfunction()

retrylab_windows_resources(retrylab-window "Retry Lab" ON)
retrylab_windows_resources(retrylab "Retry Lab command line" OFF)
retrylab_windows_resources(retrylab-worker "Retry Lab worker" OFF)

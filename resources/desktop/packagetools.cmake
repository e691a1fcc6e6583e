# Before cpack makes the package: without these programs it would name none of the libraries that it needs.
foreach(tool dpkg-shlibdeps file)
    find_program(path_of_${tool} ${tool})
    if(NOT path_of_${tool})
        message(FATAL_ERROR "Building the package requires ${tool}. Install it with: sudo apt install dpkg-dev file")
    endif()
endforeach()

# Loaded into users' programs, so it needs only the C library.
add_library(retrylab-clockshift MODULE clockshift.cpp diskerrors.cpp)
set_target_properties(retrylab-clockshift PROPERTIES UNITY_BUILD OFF) # The second redefines functions that the first calls.
target_compile_options(retrylab-clockshift PRIVATE -fno-sanitize=all -fno-exceptions -g0)
target_link_options(retrylab-clockshift PRIVATE -fno-sanitize=all LINKER:--as-needed)
# Before glibc 2.34, dlsym() is in this library.
target_link_libraries(retrylab-clockshift PRIVATE -Wl,--push-state,--no-as-needed,-l:libdl.so.2,--pop-state)

# It is embedded, so that packages have nothing to install.
set(library ${CMAKE_CURRENT_BINARY_DIR}/clockshift.so)
add_custom_command(OUTPUT ${library} DEPENDS retrylab-clockshift
    COMMAND ${CMAKE_COMMAND} -E copy $<TARGET_FILE:retrylab-clockshift> ${library})
retrylab_resource_library(retrylab-preload PREFIX / BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${library})

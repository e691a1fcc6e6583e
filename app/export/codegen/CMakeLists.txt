# Designs as the code of a server, to read beside the rail and to take home.
add_library(retrylab-code STATIC
    codelanguage.cpp codelanguage.h
    codetemplate.cpp codetemplate.h
    javascripttexts.cpp
    pythontexts.cpp
    savedprogram.cpp savedprogram.h
    servercode.cpp servercode.h
)
target_link_libraries(retrylab-code PUBLIC retrylab-core)

# Exports runs as a web page. The scripts and styles are in resources/webpage; the texts and states come from here.
qt_add_library(retrylab-webpage STATIC
    pagedata.cpp pagedata.h
    pagestates.cpp pagestates.h
    jsonpool.h
    webpage.cpp webpage.h
)
target_link_libraries(retrylab-webpage PUBLIC retrylab-lecture)
set(parts ${PROJECT_SOURCE_DIR}/resources/webpage)
qt_add_resources(retrylab-webpage "webpage" PREFIX "/" BASE ${PROJECT_SOURCE_DIR}/resources ${RETRYLAB_RCC}
    FILES ${parts}/states.js ${parts}/diagram.js ${parts}/page.js ${parts}/style.css)

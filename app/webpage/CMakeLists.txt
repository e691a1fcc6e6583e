# Runs as a web page: what it shows and does is in resources/webpage, its words come from here.
qt_add_library(retrylab-webpage STATIC
    pagedata.cpp pagedata.h
    webpage.cpp webpage.h
)
target_link_libraries(retrylab-webpage PUBLIC retrylab-runfile)
set(parts ${PROJECT_SOURCE_DIR}/resources/webpage)
qt_add_resources(retrylab-webpage "webpage" PREFIX "/" BASE ${PROJECT_SOURCE_DIR}/resources ${RETRYLAB_RCC}
    FILES ${parts}/fold.js ${parts}/diagram.js ${parts}/page.js ${parts}/style.css)

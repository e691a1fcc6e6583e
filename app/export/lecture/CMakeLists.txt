# Scenarios, and the texts that turn a saved run into a slide.
qt_add_library(retrylab-lecture STATIC)
retrylab_sources(retrylab-lecture .)
target_link_libraries(retrylab-lecture PUBLIC retrylab-runfile)
qt_add_resources(retrylab-lecture "scenarios" PREFIX "/" BASE ${PROJECT_SOURCE_DIR}/resources ${RETRYLAB_RCC}
    FILES ${PROJECT_SOURCE_DIR}/resources/scenarios.json)

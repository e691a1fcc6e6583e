# The window's panels are a library, so that tests can drive them.
add_library(retrylab-ui STATIC)
retrylab_sources(retrylab-ui window pages/crash pages/break pages/commit pages/retention pages/lessons export pages/crash/presentation pages/crash/state views/steps
    views/code views/timeline views/tables views/explanation views/durability views/search session widgets
    pages/classroom pages/crash/settings pages/puzzles views/questions views/timeline/model window/files window/help window/recovery)
retrylab_moc(retrylab-ui)
retrylab_hot_sources(views/tables/rowsmodel.cpp views/tables/showntable.cpp)
target_include_directories(retrylab-ui PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-ui PUBLIC retrylab-core retrylab-code retrylab-lessons retrylab-program
                      retrylab-grading retrylab-runfile retrylab-cli
                      Qt6::Widgets)
file(GLOB_RECURSE manual CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/docs/*.md)
qt_add_resources(retrylab-ui "manual" PREFIX "/" BASE ${PROJECT_SOURCE_DIR}/resources ${RETRYLAB_RCC} FILES ${manual})

# A target of its own, so that it is one unity group.
add_library(retrylab-codingpage OBJECT)
retrylab_sources(retrylab-codingpage pages/coding)
retrylab_moc(retrylab-codingpage)
target_include_directories(retrylab-codingpage PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-codingpage PUBLIC retrylab-coding Qt6::Widgets)
target_link_libraries(retrylab-ui PRIVATE retrylab-codingpage)

add_executable(retrylab-window main.cpp)
target_link_libraries(retrylab-window PRIVATE retrylab-ui retrylab-translations ${CMAKE_DL_LIBS})
if(WIN32) # It opens no console beside it.
    set_target_properties(retrylab-window PROPERTIES WIN32_EXECUTABLE ON)
endif()
target_compile_definitions(retrylab-window PRIVATE RETRYLAB_ID="${RETRYLAB_ID}")
set(desktop ${PROJECT_SOURCE_DIR}/resources/desktop)
qt_add_resources(retrylab-window "icon" PREFIX "/" BASE ${desktop} ${RETRYLAB_RCC} FILES ${desktop}/icon-48.png ${desktop}/icon-256.png)

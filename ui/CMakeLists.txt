# The window's panels are a library, so that tests can drive them.
add_library(retrylab-ui STATIC)
retrylab_source_group(retrylab-ui views widgets session pages/lab EXCLUDE "^views/timeline/|/(rowsmodel|showntable)\\.cpp$")
retrylab_source_group(retrylab-ui export views/timeline pages/designs pages/durability pages/retention pages/coding)
retrylab_source_group(retrylab-ui window pages/lecture pages/course pages/puzzles pages/reviews pages/classroom)
retrylab_moc(retrylab-ui window)
target_precompile_headers(retrylab-ui PRIVATE ${RETRYLAB_COMMON_HEADERS} ${RETRYLAB_FEATURE_HEADERS} ${RETRYLAB_WIDGET_HEADERS})
target_include_directories(retrylab-ui PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-ui PUBLIC retrylab-app Qt6::Widgets PRIVATE retrylab-ui-resources retrylab-ui-hot)
if(CMAKE_SYSTEM_NAME STREQUAL Linux)
    target_link_libraries(retrylab-ui PUBLIC Qt6::DBus)
endif()

# Unlike retrylab_hot_sources(), a target compiles these as one unity group.
add_library(retrylab-ui-hot OBJECT views/tables/rowsmodel.cpp views/tables/showntable.cpp)
target_compile_options(retrylab-ui-hot PRIVATE ${RETRYLAB_HOT_FLAGS})
target_include_directories(retrylab-ui-hot PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-ui-hot PRIVATE retrylab-core Qt6::Gui)

add_executable(retrylab-window main.cpp)
target_link_libraries(retrylab-window PRIVATE retrylab-ui retrylab-translations ${CMAKE_DL_LIBS})
if(WIN32) # It opens no console beside it.
    set_target_properties(retrylab-window PROPERTIES WIN32_EXECUTABLE ON)
else() # Qt defines a macro for such an executable, which rules out the library's header.
    target_precompile_headers(retrylab-window REUSE_FROM retrylab-ui)
endif()
target_compile_definitions(retrylab-window PRIVATE RETRYLAB_ID="${RETRYLAB_ID}")

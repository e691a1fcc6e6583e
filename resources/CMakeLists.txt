# The files that are embedded in the programs. The worker needs none of them.
file(GLOB_RECURSE app_files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} course/* lessons/* lesson-template/*)
file(GLOB templates CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} program-template/*.* webpage/*.css webpage/*.js
    office/*.xml)
# A new lesson gets the manual's page on writing lessons as its README. It is copied, because a file can have only one alias.
set(guide ${CMAKE_CURRENT_BINARY_DIR}/README)
configure_file(docs/writing-lessons.md ${guide}.md COPYONLY)
configure_file(docs/ko/writing-lessons.md ${guide}.ko.md COPYONLY)
set_source_files_properties(${guide}.md PROPERTIES QT_RESOURCE_ALIAS lesson-template/README.md)
set_source_files_properties(${guide}.ko.md PROPERTIES QT_RESOURCE_ALIAS lesson-template/README.ko.md)
retrylab_resource_library(retrylab-app-resources PREFIX / FILES scenarios.json ${app_files} ${templates} ${guide}.md ${guide}.ko.md)

file(GLOB_RECURSE manual CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} docs/*.md pictures/*.png)
foreach(size 48 256)
    set_source_files_properties(desktop/icon-${size}.png PROPERTIES QT_RESOURCE_ALIAS icon-${size}.png)
endforeach()
retrylab_resource_library(retrylab-ui-resources PREFIX / FILES ${manual} desktop/icon-48.png desktop/icon-256.png)

set(ts_file translations/retrylab_ko.ts)
set(qm_file ${CMAKE_CURRENT_BINARY_DIR}/retrylab_ko.qm)
add_custom_command(OUTPUT ${qm_file} DEPENDS ${ts_file}
    COMMAND Qt6::lrelease -silent ${CMAKE_CURRENT_SOURCE_DIR}/${ts_file} -qm ${qm_file} VERBATIM)
retrylab_resource_library(retrylab-translations PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${qm_file})

# cmake --build … --target update-translations: collects the texts of the sources into the .ts files.
add_custom_target(update-translations
    COMMAND Qt6::lupdate -no-obsolete -locations none -silent
            -I ${PROJECT_SOURCE_DIR}/app -I ${PROJECT_SOURCE_DIR}/ui # Else it mistakes the contexts of member functions.
            ${PROJECT_SOURCE_DIR}/app ${PROJECT_SOURCE_DIR}/ui -ts ${ts_file}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
    VERBATIM)

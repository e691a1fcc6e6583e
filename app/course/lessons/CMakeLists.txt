# Reads and runs lessons, and grades answers against real runs. Every folder in resources/lessons is embedded.
file(GLOB_RECURSE lesson_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/lessons/*
     ${PROJECT_SOURCE_DIR}/resources/lesson-template/* ${PROJECT_SOURCE_DIR}/resources/course/*)
qt_add_library(retrylab-lessons STATIC)
set_target_properties(retrylab-lessons PROPERTIES UNITY_BUILD_MODE GROUP)
foreach(folder course/lessons course/puzzles course/progress classroom/results)
    retrylab_sources(retrylab-lessons ${PROJECT_SOURCE_DIR}/app/${folder})
endforeach()
retrylab_moc(retrylab-lessons)
target_link_libraries(retrylab-lessons PUBLIC retrylab-core PRIVATE ${MD4C_LIBRARY})
target_include_directories(retrylab-lessons PRIVATE ${MD4C_INCLUDE_DIR})

find_package(ZLIB REQUIRED)
# Not by its own CMake files: Debian's also require libzip's command-line tools.
find_path(LIBZIP_INCLUDE_DIR zip.h REQUIRED)
find_library(LIBZIP_LIBRARY zip REQUIRED)
# zlib is public, because the tests and the benchmark write zip files. A static libzip must come before it.
target_link_libraries(retrylab-lessons PRIVATE ${LIBZIP_LIBRARY} PUBLIC ZLIB::ZLIB)
target_include_directories(retrylab-lessons SYSTEM PRIVATE ${LIBZIP_INCLUDE_DIR})

# A new lesson gets the manual's page on writing lessons as its README.
set(docs ${PROJECT_SOURCE_DIR}/resources/docs)
set_source_files_properties(${docs}/writing-lessons.md PROPERTIES QT_RESOURCE_ALIAS README.md)
set_source_files_properties(${docs}/ko/writing-lessons.md PROPERTIES QT_RESOURCE_ALIAS README.ko.md)
qt_add_resources(retrylab-lessons "guide" PREFIX "/lesson-template" ${RETRYLAB_RCC}
    FILES ${docs}/writing-lessons.md ${docs}/ko/writing-lessons.md)
qt_add_resources(retrylab-lessons "lessons" PREFIX "/" BASE ${PROJECT_SOURCE_DIR}/resources ${RETRYLAB_RCC} FILES ${lesson_files})

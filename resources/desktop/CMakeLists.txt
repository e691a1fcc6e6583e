# cmake --install: the programs side by side, and what a desktop needs to know of them.
include(GNUInstallDirs)
set(id ${RETRYLAB_ID})

install(TARGETS retrylab retrylab-window retrylab-worker RUNTIME)
install(FILES ${id}.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
configure_file(metainfo.xml.in ${id}.metainfo.xml @ONLY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${id}.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
install(FILES ${id}.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
foreach(size 48 256)
    install(FILES icon-${size}.png DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/${size}x${size}/apps RENAME ${id}.png)
endforeach()
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/retrylab RENAME copyright) # Where Debian looks.
install(FILES completion.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME retrylab)
foreach(folder site-functions vendor-completions) # Where zsh looks below /usr/local, and where below Debian's /usr.
    install(FILES completion.zsh DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/${folder} RENAME _retrylab)
endforeach()
install(FILES completion.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d RENAME retrylab.fish)

# Not while building, where a sanitizer would slow it down or end it.
set(manpage ${CMAKE_CURRENT_BINARY_DIR}/retrylab.1)
install(CODE "execute_process(COMMAND \"${CMAKE_COMMAND}\" -D \"PROGRAM=$<TARGET_FILE:retrylab>\"
    -D VERSION=${PROJECT_VERSION} -D \"TEMPLATE=${CMAKE_CURRENT_SOURCE_DIR}/retrylab.1.in\" -D \"OUTPUT=${manpage}\"
    -P \"${CMAKE_CURRENT_SOURCE_DIR}/manpage.cmake\" COMMAND_ERROR_IS_FATAL ANY)")
install(FILES ${manpage} DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)

add_custom_target(uninstall
    COMMAND ${CMAKE_COMMAND} -D "MANIFEST=${CMAKE_BINARY_DIR}/install_manifest.txt" -P ${CMAKE_CURRENT_SOURCE_DIR}/uninstall.cmake
    VERBATIM)

# cpack: a Debian package of what is built. The libraries it needs are found by dpkg-shlibdeps; plugins, which no program
# is linked with, are not.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME retrylab)
set(CPACK_PACKAGE_CONTACT "The Retry Lab project")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Learn when it is safe to retry a request")
set(CPACK_PACKAGE_DESCRIPTION "Retry Lab runs real worker processes against a SQLite database, kills them
at a step that you choose, and lets the clients retry. It then shows what
the tables contain, whether the retry was safe, and why.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
# Whatever the umask of who makes it.
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_SOURCE_DIR}/packagetools.cmake)
# By component, so that it writes a manifest of its own: the usual one belongs to root after "sudo cmake --install".
set(CPACK_INSTALL_CMAKE_PROJECTS "${PROJECT_BINARY_DIR};retrylab;Unspecified;/")
set(CPACK_DEBIAN_PACKAGE_DEPENDS "libqt6sql6-sqlite, python3, qt6-wayland")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "fcitx5-frontend-qt6, fonts-noto-cjk, qt6-translations-l10n")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "pandoc")
include(CPack)

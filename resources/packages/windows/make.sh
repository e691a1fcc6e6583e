# Sourced by app/package.sh: a folder that starts on Windows wherever it is unpacked, zipped. $windows_qt is a Qt made for it,
# if one was given. POSIX sh.

preset=windows
more_packages='xvfb: virtual display for testing the window
python3-peewee: a sample program uses it
python3-sqlalchemy: a sample program uses it
unzip: extracts the package for testing
zip: creates the package'
. resources/packages/windows/libraries.sh
. resources/packages/windows/python.sh
check_python_source
. app/setup.sh

stage=${out:?}/windows
tree=$stage/retrylab
rm -rf "$stage"
mkdir -p "$tree/plugins" "$tree/translations" "$tree/share/licences"
libraries=$(runtime_libraries)

say "collecting programs, libraries and plugins"
for program in $targets; do
    cp "$build/bin/$program.exe" "$tree/"
done
for library in Qt6Core Qt6Gui Qt6Widgets Qt6Sql sqlite3; do # Qt's driver uses the same SQLite, so that the recording VFS is seen.
    cp "$windows_qt/bin/$library.dll" "$tree/"
done
# shellcheck disable=SC2086 # a list
cp $libraries "$tree/"
for plugin in platforms/qwindows platforms/qoffscreen sqldrivers/qsqlite styles/qwindowsvistastyle; do
    mkdir -p "$tree/plugins/$(dirname $plugin)"
    cp "$windows_qt/plugins/$plugin.dll" "$tree/plugins/$plugin.dll"
done
find "$tree" \( -name '*.exe' -o -name '*.dll' \) -exec x86_64-w64-mingw32-strip --strip-unneeded {} +
printf '[Paths]\nPrefix = .\nPlugins = plugins\nTranslations = translations\n' >"$tree/qt.conf"
printf '[Platforms]\nWindowsArguments = darkmode=2\n' >>"$tree/qt.conf" # Qt follows dark mode by default only since 6.5.
cp /usr/share/qt6/translations/qtbase_ko.qm "$tree/translations/"
sed 's/$/\r/' resources/packages/windows/README.txt >"$tree/README.txt" # As Notepad has always wanted it.
. resources/packages/licences.sh
lib=/usr/lib/x86_64-linux-gnu
# shellcheck disable=SC2086 # a list
licences_of $libraries $lib/libQt6Core.so.6 $lib/libsqlite3.so.0 $lib/libmd4c.so.0 $lib/libzip.so $lib/libz.so.1 \
    /usr/share/qt6/translations/qtbase_ko.qm >"$tree/share/licences/SOURCES.txt"
include_python "$tree"

say "creating the archive"
version=$(sed -n 's/^project(RetryLab VERSION \([^ ]*\) .*/\1/p' CMakeLists.txt)
package=$out/retrylab-$version-windows-x86_64.zip
rm -f "$package"
# shellcheck disable=SC2031 # this is the date from app/package.sh, not the one for the libraries
find "$tree" -exec touch -d "@$SOURCE_DATE_EPOCH" {} +
(cd "$stage" && find retrylab -type f | sort | zip -q -9 -X "$OLDPWD/$package" -@)

. resources/packages/windows/try.sh
(cd "$out" && sha256sum "$(basename "$package")") >"$package.sha256"
say "built and tested: $package ($(($(stat -c %s "$package") / 1000000)) MB)"

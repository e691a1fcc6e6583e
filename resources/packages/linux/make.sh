# Sourced by app/package.sh: one file that starts on any Linux, with all that the app needs inside. POSIX sh.

preset=release
more_packages='binutils: reading and stripping programs
dpkg-dev: identifying the source packages
fcitx5-frontend-qt6: typing Korean with fcitx5
fonttools: subsetting fonts
icu-devtools: removing unused locale data
libzstd-dev: decompression in the launcher
patchelf: setting the library search path
qt6-wayland: Wayland support
xkb-data: keyboard layouts
xvfb: virtual display for testing the window
libx11-data: compose key sequences
zstd: compressing the package'
. app/setup.sh

lib=/usr/lib/x86_64-linux-gnu
stage=${out:?}/linux
rm -rf "$stage"
tree=$stage/tree
mkdir -p "$tree/bin" "$tree/lib" "$tree/plugins" "$tree/share/fonts" "$tree/share/licences" "$tree/share/locale" "$tree/translations"

say "collecting programs, libraries and plugins"
for program in $targets; do
    cp "$build/bin/$program" "$tree/bin/"
done
for plugin in platforms/libqxcb platforms/libqoffscreen platforms/libqwayland-generic wayland-shell-integration/libxdg-shell \
    wayland-decoration-client/libbradient sqldrivers/libqsqlite platforminputcontexts/libcomposeplatforminputcontextplugin \
    platforminputcontexts/libibusplatforminputcontextplugin platforminputcontexts/libfcitx5platforminputcontextplugin; do
    mkdir -p "$tree/plugins/$(dirname $plugin)"
    cp "$lib/qt6/plugins/$plugin.so" "$tree/plugins/$plugin.so"
done
# libXcursor is loaded by name while the app runs, and brings two more.
{ ldd "$tree"/bin/* "$tree"/plugins/*/*.so; ldd $lib/libXcursor.so.1; } >"$stage/ldd"
if grep 'not found' "$stage/ldd" >&2; then exit 1; fi
libraries="$(sed -n 's/.*=> \(\/[^ ]*\) .*/\1/p; s/^\t\(\/[^ ]*ld-linux[^ ]*\) .*/\1/p' "$stage/ldd" | sort -u)
$lib/libXcursor.so.1"
# shellcheck disable=SC2086 # a list
cp -L $libraries "$tree/lib/"

# ICU's data for all the world's languages is larger than everything else together.
icu=$(echo "$tree"/lib/libicudata.so.*)
version=${icu##*.so.}
objcopy -O binary --only-section=.rodata "$icu" "$stage/icudt${version}l.dat"
icupkg -l "$stage/icudt${version}l.dat" | grep -vE "$(cat resources/packages/linux/icu-kept)" >"$stage/icu-left-out.txt"
kept=$stage/icu-kept/icudt${version}l.dat # icupkg names each item after the file, and ICU looks for this name.
mkdir -p "$stage/icu-kept"
icupkg -r "$stage/icu-left-out.txt" "$stage/icudt${version}l.dat" "$kept"
printf '.section .rodata\n.balign 16\n.global icudt%s_dat\n.type icudt%s_dat, @object\nicudt%s_dat: .incbin "%s"\n.size icudt%s_dat, .-icudt%s_dat\n' \
    "$version" "$version" "$version" "$kept" "$version" "$version" >"$stage/icu.S"
gcc -shared -nostdlib -Wl,-soname,"libicudata.so.$version" -o "$icu" "$stage/icu.S"

strip --strip-unneeded "$tree"/bin/* "$tree"/lib/* "$tree"/plugins/*/*
# Room for the loader's path, which the launcher writes when it knows where it unpacks to. RPATH, unlike RUNPATH, also
# holds for the libraries of libraries and plugins.
longest=1024
for program in "$tree"/bin/*; do
    patchelf --force-rpath --set-rpath "\$ORIGIN/../lib" --set-interpreter "/$(printf "%0$((longest - 2))d" 0)" "$program"
done
printf '[Paths]\nPrefix = ..\nPlugins = plugins\nTranslations = translations\n' >"$tree/bin/qt.conf"

say "collecting fonts, keyboard layouts and licences"
cp /usr/share/qt6/translations/qtbase_ko.qm "$tree/translations/"
cp resources/packages/linux/fonts.conf "$tree/share/"
signs=U+0020-007E,U+00A0-024F,U+0370-03FF,U+2010-2BFF
hangul=$signs,U+3000-303F,U+3131-318E,U+AC00-D7A3,U+FF01-FF5E
subset() { # FONT NUMBER LETTERS
    pyftsubset "$1" --font-number="$2" --unicodes="$3" --no-hinting --layout-features='' --notdef-outline \
        --output-file="$tree/share/fonts/$(basename "${1%.*}").${1##*.}" 2>"$stage/log" || { cat "$stage/log" >&2; exit 1; }
}
for weight in Regular Bold; do
    subset /usr/share/fonts/opentype/noto/NotoSansCJK-$weight.ttc 1 "$hangul" # 1: the Korean one of five
    mv "$tree/share/fonts/NotoSansCJK-$weight.ttc" "$tree/share/fonts/NotoSansCJKkr-$weight.otf"
done
for font in DejaVuSans DejaVuSans-Bold DejaVuSansMono; do
    subset /usr/share/fonts/truetype/dejavu/$font.ttf 0 "$signs"
done
cp -rL /usr/share/X11/xkb "$tree/share/xkb"
for one in C en_US.UTF-8 ko_KR.UTF-8; do
    cp -rL "/usr/share/X11/locale/$one" "$tree/share/locale/"
done
cp /usr/share/X11/locale/compose.dir /usr/share/X11/locale/locale.alias /usr/share/X11/locale/locale.dir "$tree/share/locale/"

. resources/packages/licences.sh
# shellcheck disable=SC2086
licences_of $libraries $lib/qt6/plugins/platforms/libqwayland-generic.so $lib/qt6/plugins/platforminputcontexts/libfcitx5platforminputcontextplugin.so \
    $lib/qt6/plugins/sqldrivers/libqsqlite.so /usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc \
    /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf /usr/share/X11/xkb/rules/evdev /usr/share/X11/locale/locale.dir \
    /usr/share/qt6/translations/qtbase_ko.qm $lib/libzstd.a >"$tree/share/licences/SOURCES.txt"

say "creating the archive"
(cd "$tree" && find . -type f -printf '%P\n' | LC_ALL=C sort) >"$stage/files"
while read -r file; do
    interpreter=0
    case $file in
    bin/qt.conf) ;;
    bin/*) interpreter=$(readelf -lW "$tree/$file" | awk '$1 == "INTERP" { print $2 }') ;;
    esac
    echo "$(stat -c %s "$tree/$file") $((interpreter)) $file"
done <"$stage/files" >"$stage/list"
(cd "$tree" && xargs -d '\n' cat) <"$stage/files" | nice zstd -q -f --ultra "-${RETRYLAB_ZSTD_LEVEL:-22}" --long=27 -o "$stage/archive.zst"
version=$(cat "$stage/list" "$stage/archive.zst" | sha256sum | cut -c 1-16)
app_version=$("$build/bin/retrylab" --version | sed 's/retrylab \([^,]*\),.*/\1/')
package=$out/retrylab-$app_version-linux-x86_64
gcc -static -Os -s -Wall -Wextra -Werror -DVERSION="\"$version\"" -DLONGEST_INTERPRETER=$longest -I "$stage" -Wa,-I,"$stage" -Wl,--gc-sections \
    -DARCHIVE_SIZE="$(stat -c %s "$stage/archive.zst")" -o "$package" resources/packages/linux/launcher.c resources/packages/linux/contents.S -lzstd
cat "$stage/archive.zst" >>"$package"

. resources/packages/linux/try.sh
(cd "$out" && sha256sum "$(basename "$package")") >"$package.sha256"
say "built and tested: $package ($(($(stat -c %s "$package") / 1000000)) MB)"

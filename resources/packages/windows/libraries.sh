# Sourced by make.sh and tests.sh: builds the libraries for Windows that Debian has only for itself, from the sources of its own packages,
# once. They stay in build/windows-libraries, where the next call finds them. Qt is left out where $windows_qt has one. POSIX sh.

libraries_folder=$PWD/build/windows-libraries
more_packages="${more_packages:-}
g++-mingw-w64-x86-64-posix: the compiler for Windows
wine: runs the Windows programs for testing
wine64: runs the Windows programs for testing
dpkg-dev: extracts library sources"
if [ -z "$windows_qt" ]; then
    windows_qt=$libraries_folder/qt
    more_packages="$more_packages
tcl: builds the SQLite amalgamation"
fi
export RETRYLAB_WINDOWS_LIBRARIES="$libraries_folder/md4c;$libraries_folder/libzip;$windows_qt"

# What each program needs of the compiler.
runtime_libraries() {
    runtime=$(dirname "$(x86_64-w64-mingw32-g++-posix -print-file-name=libstdc++-6.dll)")
    echo "$runtime/libstdc++-6.dll $runtime/libgcc_s_seh-1.dll /usr/x86_64-w64-mingw32/lib/libwinpthread-1.dll"
}

# Called by app/setup.sh once the packages are there. What is interrupted goes on with the next call.
before_build() {
    work=$PWD/build/windows-libraries-sources
    build_once "$libraries_folder/md4c" build_md4c "md4c for Windows"
    build_once "$libraries_folder/libzip" build_libzip "zlib and libzip for Windows"
    [ "$windows_qt" != "$libraries_folder/qt" ] || build_once "$windows_qt" build_qt "Qt for Windows (first run only; about 30 minutes on two cores)"
    rm -rf "$work"
}

build_once() { # FOLDER FUNCTION WHAT
    [ ! -f "$1/finished" ] || return 0
    say "building $3"
    mkdir -p "$work" "$1/bin" "$1/include" "$1/lib"
    # Qt writes this date into its resources. Any will do but that of the last commit: the libraries outlive it.
    (cd "$work" && export SOURCE_DATE_EPOCH=1798036506 && "$2" "$1") >&2
    touch "$1/finished"
}

# Lists of its own, so that the system's need no line for sources.
get_sources() {
    apt-get -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=/dev/null -o "Dir::State::Lists=$work/lists" "$@" >log 2>&1 \
        || { tail -n 15 log; exit 1; }
}
sources_of() { # PACKAGE…, or options of "apt-get source"
    if [ ! -f listed ]; then
        mkdir -p lists/partial
        echo "deb-src http://deb.debian.org/debian $(. /etc/os-release && echo "$VERSION_CODENAME") main" >sources.list
        get_sources update
        touch listed
    fi
    get_sources source "$@"
}

build_md4c() { # FOLDER
    sources_of --tar-only md4c # Debian changes none of its one file.
    tar xf md4c_*.orig.tar.*
    x86_64-w64-mingw32-gcc-posix -O2 -c md4c-*/src/md4c.c -o md4c.o
    x86_64-w64-mingw32-ar rcsD "$1/lib/libmd4c.a" md4c.o
    cp md4c-*/src/md4c.h "$1/include/"
}

build_libzip() { # FOLDER
    rm -rf zlib-* libzip-* libzip
    sources_of zlib libzip
    cp zlib-*/zlib.h zlib-*/zconf.h "$1/include/"
    static_library "$1" z zlib-*/ adler32 crc32 deflate inffast inflate inftrees trees zutil
    # Retry Lab reads only stored and deflated files, without encryption.
    cmake -G Ninja -S libzip-*/ -B libzip --log-level=WARNING -Wno-dev -DCMAKE_BUILD_TYPE=Release -DBUILD_SHARED_LIBS=OFF \
        -DCMAKE_TOOLCHAIN_FILE="$work/../../resources/packages/windows/toolchain.cmake" --no-warn-unused-cli \
        -DZLIB_INCLUDE_DIR="$1/include" -DZLIB_LIBRARY="$1/lib/libz.a" \
        -DENABLE_BZIP2=OFF -DENABLE_LZMA=OFF -DENABLE_ZSTD=OFF -DENABLE_COMMONCRYPTO=OFF -DENABLE_GNUTLS=OFF \
        -DENABLE_MBEDTLS=OFF -DENABLE_OPENSSL=OFF -DENABLE_WINDOWS_CRYPTO=OFF \
        -DBUILD_TOOLS=OFF -DBUILD_REGRESS=OFF -DBUILD_OSSFUZZ=OFF -DBUILD_EXAMPLES=OFF -DBUILD_DOC=OFF
    cmake --build libzip
    cp libzip/lib/libzip.a "$1/lib/"
    cp libzip-*/lib/zip.h libzip/zipconf.h "$1/include/"
}

static_library() ( # FOLDER NAME SOURCE_FOLDER FILE…
    folder=$1 name=$2
    cd "$3" || exit
    shift 3
    for file in "$@"; do
        x86_64-w64-mingw32-gcc-posix -O2 -I "$folder/include" -c "$file.c"
        x86_64-w64-mingw32-ar rcsD "$folder/lib/lib$name.a" "$file.o"
    done
)

build_qt() { # FOLDER
    if [ ! -f prepared ]; then
        rm -rf qt* sqlite*
        sources_of qt6-base sqlite3
        mkdir sqlite
        # TOP is given, as the whole path may have spaces.
        (cd sqlite && sh ../sqlite3-*/configure && make TOP="$(echo ../sqlite3-*)" sqlite3.c) >log 2>&1 || { tail -n 15 log; exit 1; }
        x86_64-w64-mingw32-gcc-posix -O2 -shared -DSQLITE_ENABLE_COLUMN_METADATA sqlite/sqlite3.c -o sqlite3.dll \
            -Wl,--no-insert-timestamp,--out-implib,libsqlite3.dll.a
        mv sqlite3.dll "$1/bin/" # Not made there: the linker derives its address from the path that it writes to.
        mv libsqlite3.dll.a "$1/lib/"
        cp sqlite/sqlite3.h "$1/include/"
        touch prepared
    fi

    # Debian's source lacks wintab.h, which tablets need. With dynamicgl on, qwindowswindow.cpp does not compile.
    # Direct2D is not packed, but without it qwindows.dll does not link.
    # Only once: configured again, Qt spells its folders otherwise, and Qt6Core.dll has other bytes.
    [ -f "$work/qt/build.ninja" ] || cmake -G Ninja -S "$work"/qt6-base-* -B "$work/qt" --log-level=WARNING -DCMAKE_BUILD_TYPE=Release \
        -DCMAKE_TOOLCHAIN_FILE="$work/../../resources/packages/windows/toolchain.cmake" -DCMAKE_INSTALL_PREFIX=/qt \
        -DQT_BUILD_TESTS=OFF -DQT_BUILD_EXAMPLES=OFF -DFEATURE_system_sqlite=ON -DFEATURE_opengl=OFF -DFEATURE_dynamicgl=OFF \
        -DFEATURE_vulkan=OFF -DFEATURE_dbus=OFF -DFEATURE_network=OFF -DFEATURE_sql_odbc=OFF -DFEATURE_tabletevent=OFF \
        -DFEATURE_printsupport=OFF -DFEATURE_concurrent=OFF -DFEATURE_xml=OFF -DFEATURE_jpeg=OFF -DFEATURE_gif=OFF
    cmake --build "$work/qt"
    cmake --install "$work/qt" --prefix "$1" >/dev/null
}

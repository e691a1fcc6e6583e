# What app/run.sh installs from conda-forge on Linux when it cannot use Debian's packages.
channels:
  - conda-forge
  - nodefaults
dependencies:
  - c-compiler # For md4c, which CMake downloads because conda-forge does not have it.
  - cxx-compiler
  - binutils
  - cmake >=3.25
  - ninja
  - qt6-main >=6.10,<7 # Includes Wayland support from this version on.
  - libgl-devel # Qt's CMake files require it.
  - libsqlite
  - libzip
  - zlib
  - python 3.14.* # Pinned, because the libraries for the tests lag behind the newest Python.
  - font-ttf-dejavu
  - font-ttf-noto-cjk

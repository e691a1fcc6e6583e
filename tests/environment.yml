# What tests/run.sh adds to app/environment.yml. conda-forge has neither Chromium nor desktop-file-utils.
channels:
  - conda-forge
  - nodefaults
dependencies:
  - sqlite
  - peewee
  - sqlalchemy
  - font-ttf-noto-emoji
  - dbus
  - poppler
  - pandoc
  - nodejs >=22.13

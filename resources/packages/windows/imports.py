"""imports.py FOLDER: fails if a program or library in FOLDER imports something that neither FOLDER nor Windows 10 provides."""
import itertools
import struct
import sys
from collections.abc import Iterator
from pathlib import Path

# Add a name only if a fresh Windows 10 version 1809 has it. That Wine has it proves nothing.
SYSTEM_LIBRARIES = """advapi32 authz bcrypt cabinet comdlg32 crypt32 d3d11 d3d9 dwmapi dwrite dxgi gdi32 imm32 iphlpapi
    kernel32 mpr msi msvcrt netapi32 ole32 oleaut32 rpcrt4 shcore shell32 shlwapi ucrtbase user32 userenv uxtheme version
    winmm ws2_32 wtsapi32""".split()
CORE_API_SETS = "path-l1-1-0 synch-l1-2-0 winrt-l1-1-0 winrt-string-l1-1-0".split()
CRT_API_SETS = "conio convert environment filesystem heap locale math process runtime stdio string time utility".split()
WINDOWS_10 = {*(f"{name}.dll" for name in SYSTEM_LIBRARIES),
              *(f"api-ms-win-core-{name}.dll" for name in CORE_API_SETS),
              *(f"api-ms-win-crt-{name}-l1-1-0.dll" for name in CRT_API_SETS)}

EXPORT_TABLE, IMPORT_TABLE, DELAY_IMPORT_TABLE = 0, 1, 13
AMD64 = 0x8664
BY_ORDINAL = 1 << 63


class Image:
    """An x86-64 file in Microsoft's PE format. A symbol is a name, or "#" and an ordinal."""

    def __init__(self, path: Path) -> None:
        file = path.read_bytes()
        [header] = struct.unpack_from("<I", file, 0x3C)
        signature, machine, section_count, optional_size = struct.unpack_from("<4sHH12xH", file, header)
        if signature != b"PE\0\0" or machine != AMD64:
            sys.exit(f"{path} is not a program or library for x86-64 Windows")
        optional = header + 24
        [image_size] = struct.unpack_from("<I", file, optional + 56)
        self._tables = list(struct.iter_unpack("<II", file[optional + 112:optional + optional_size]))
        self._memory = bytearray(image_size)
        for index in range(section_count):
            address, size, offset = struct.unpack_from("<12xIII", file, optional + optional_size + 40 * index)
            self._memory[address:address + size] = file[offset:offset + size]
        self.exports = dict(self._exports())

    def dependencies(self) -> Iterator[tuple[str, str]]:
        """The library and symbol of every import, delay import and forwarder."""
        for names, library, addresses in self._records(self._tables[IMPORT_TABLE][0], "<I8xII"):
            yield from self._imports(library, names or addresses)
        for library, names in self._records(self._tables[DELAY_IMPORT_TABLE][0], "<4xI8xI12x"):
            yield from self._imports(library, names)
        for forwarder in filter(None, self.exports.values()):
            module, _, symbol = forwarder.rpartition(".")
            yield (module if "." in module else f"{module}.dll").lower(), symbol

    def _imports(self, library: int, names: int) -> Iterator[tuple[str, str]]:
        for [entry] in self._records(names, "<Q"):
            yield self._string(library).lower(), f"#{entry & 0xFFFF}" if entry & BY_ORDINAL else self._string(entry + 2)

    def _exports(self) -> Iterator[tuple[str, str]]:
        """Each symbol with its forwarder, which is empty if the file defines the symbol itself."""
        start, size = self._tables[EXPORT_TABLE]
        if not start:
            return
        base, count, name_count, addresses, names, indexes = struct.unpack_from("<16x6I", self._memory, start)
        targets = struct.unpack_from(f"<{count}I", self._memory, addresses)
        by_name = zip(map(self._string, struct.unpack_from(f"<{name_count}I", self._memory, names)),
                      struct.unpack_from(f"<{name_count}H", self._memory, indexes))
        for symbol, index in itertools.chain(by_name, ((f"#{base + index}", index) for index in range(count))):
            if target := targets[index]:
                yield symbol, self._string(target) if start <= target < start + size else ""

    def _records(self, address: int, layout: str) -> Iterator[tuple[int, ...]]:
        """An array that ends with a record of zeros."""
        while address and any(record := struct.unpack_from(layout, self._memory, address)):
            yield record
            address += struct.calcsize(layout)

    def _string(self, address: int) -> str:
        return self._memory[address:self._memory.index(0, address)].decode("ascii")


def unresolved_imports(package: Path) -> Iterator[str]:
    images = {Path(path.relative_to(package).as_posix().lower()): Image(path)
              for path in package.rglob("*") if path.suffix.lower() in (".exe", ".dll", ".pyd")}
    program_folders = {path.parent for path in images if path.suffix == ".exe"}
    if not program_folders:
        yield f"{package} contains no program"
        return
    for path, image in images.items():
        # The loader searches the folder of the running program, not that of a plugin.
        folder = next((parent for parent in path.parents if parent in program_folders), path.parent)
        if path.name in WINDOWS_10:
            yield f"{path}: is part of Windows, and must not be in the package"
        for library, symbol in image.dependencies():
            if library in WINDOWS_10:
                continue
            if folder / library not in images:
                yield f"{path}: {library} is neither in the program's folder nor part of Windows 10"
            elif symbol not in images[folder / library].exports:
                yield f"{path}: {library} does not export {symbol}"


if __name__ == "__main__":
    sys.exit("\n".join(sorted(set(unresolved_imports(Path(sys.argv[1]))))) or 0)

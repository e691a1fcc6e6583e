/* The one file for any Linux: unpacks the app once, to the user's cache, and becomes it. Linked statically, so that it
   needs nothing of the system. contents.S embeds the list of files. The archive is appended to the executable, so that a
   truncated download can still start and report the damage. */
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <zstd.h>
#include <zstd_errors.h>

#define LONGEST_PATH 4096
#define EXIT_COULD_NOT_RUN 3 /* As in app/cli/exitcode.h. */
#define LOADER "lib/ld-linux-x86-64.so.2"

extern const char list_begin[], list_end[];

typedef char Path[LONGEST_PATH];

/* A line of the list: "SIZE INTERPRETER PATH". INTERPRETER is where a program names its loader, 0 for what is none. */
typedef struct { long long size; long interpreter; char path[512]; } Item;

static int next_item(const char **at, Item *item)
{
    int length = 0;
    if (*at >= list_end || sscanf(*at, "%lld %ld %511[^\n]\n%n", &item->size, &item->interpreter, item->path, &length) != 3)
        return 0;
    *at += length;
    return 1;
}

/* 0 if it would be too long. */
static int join(Path to, const char *folder, const char *name)
{
    const int length = snprintf(to, LONGEST_PATH, "%s/%s", folder, name);
    if (length < LONGEST_PATH)
        return 1;
    errno = ENAMETOOLONG;
    return 0;
}

static int make_folders_above(const char *path)
{
    Path folder;
    snprintf(folder, sizeof folder, "%s", path);
    for (char *slash = strchr(folder + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
        *slash = 0;
        if (mkdir(folder, 0700) != 0 && errno != EEXIST)
            return 0;
        *slash = '/';
    }
    return 1;
}

static int remove_one(const char *path, const struct stat *about, int kind, struct FTW *where)
{
    (void)about, (void)kind, (void)where;
    remove(path);
    return 0;
}

static void remove_folder(const char *path) { nftw(path, remove_one, 16, FTW_DEPTH | FTW_PHYS); }

/* A file that lost its end, or was unpacked where this folder had another name, would stop every start to come. */
static int is_whole(const char *folder)
{
    Path path, loader, named;
    Item item;
    if (!join(loader, folder, LOADER))
        return 0;
    for (const char *at = list_begin; next_item(&at, &item);) {
        struct stat about;
        if (!join(path, folder, item.path) || stat(path, &about) != 0 || about.st_size != item.size)
            return 0;
        if (!item.interpreter)
            continue;
        const int file = open(path, O_RDONLY | O_CLOEXEC);
        const ssize_t length = pread(file, named, strlen(loader) + 1, item.interpreter);
        close(file);
        if (length != (ssize_t)strlen(loader) + 1 || memcmp(named, loader, (size_t)length) != 0)
            return 0;
    }
    return 1;
}

static int write_all(int file, const char *bytes, size_t count)
{
    while (count > 0) {
        const ssize_t written = write(file, bytes, count);
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return 0;
        bytes += written;
        count -= (size_t)written;
    }
    return 1;
}

/* Maps the last ARCHIVE_SIZE bytes of this executable. In a truncated file, they are not a valid archive. */
static ZSTD_inBuffer map_archive(void)
{
    const char *name = (const char *)getauxval(AT_EXECFN);
    int file = open("/proc/self/exe", O_RDONLY | O_CLOEXEC);
    if (file < 0)
        file = open(name, O_RDONLY | O_CLOEXEC);
    const off_t size = file < 0 ? -1 : lseek(file, 0, SEEK_END);
    const char *bytes = size < 0 ? MAP_FAILED : mmap(NULL, (size_t)size, PROT_READ, MAP_PRIVATE, file, 0);
    if (bytes == MAP_FAILED) {
        const char *reason = strerror(errno);
        fprintf(stderr, "retrylab: cannot read %s: %s\nretrylab: 파일을 읽을 수 없습니다: %s\n", name, reason, name);
        exit(EXIT_COULD_NOT_RUN);
    }
    close(file);
    const size_t length = size < ARCHIVE_SIZE ? 0 : ARCHIVE_SIZE;
    return (ZSTD_inBuffer){bytes + size - length, length, 0};
}

/* The contents of all files stand in the archive one behind the other. loader is where it will be found in the end. */
static int unpack(const char *folder, const char *loader)
{
    static char bytes[1 << 17];
    ZSTD_DCtx *unpacker = ZSTD_createDCtx();
    ZSTD_inBuffer in = map_archive();
    ZSTD_outBuffer out = {bytes, sizeof bytes, 0};
    size_t taken = 0, status = 0;
    Path path;
    Item item;
    int good = unpacker != NULL;
    for (const char *at = list_begin; good && next_item(&at, &item);) {
        good = join(path, folder, item.path) && make_folders_above(path);
        const int mode = item.interpreter || strcmp(item.path, LOADER) == 0 ? 0755 : 0644;
        const int file = good ? open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode) : -1;
        good = file >= 0;
        for (long long left = item.size; good && left > 0;) {
            if (taken == out.pos) {
                taken = out.pos = 0;
                status = ZSTD_decompressStream(unpacker, &out, &in);
                if (ZSTD_isError(status) || out.pos == 0) {
                    errno = ZSTD_getErrorCode(status) == ZSTD_error_memory_allocation ? ENOMEM : EBADMSG;
                    good = 0;
                    break;
                }
            }
            const size_t part = left < (long long)(out.pos - taken) ? (size_t)left : out.pos - taken;
            good = write_all(file, bytes + taken, part);
            taken += part;
            left -= (long long)part;
        }
        if (good && item.interpreter)
            good = pwrite(file, loader, strlen(loader) + 1, item.interpreter) == (ssize_t)strlen(loader) + 1;
        if (file >= 0 && close(file) != 0)
            good = 0;
    }
    /* The checksum is verified only at the end of the frame, where the status is 0. */
    if (good && status != 0 && ZSTD_decompressStream(unpacker, &out, &in) != 0) {
        errno = EBADMSG;
        good = 0;
    }
    const int why = errno;
    ZSTD_freeDCtx(unpacker);
    errno = why;
    return good;
}

/* Of other versions, and what a kill while unpacking left. Whoever runs from a folder holds the lock of its file in-use. */
static void remove_others(const char *place)
{
    DIR *all = opendir(place);
    for (const struct dirent *one; all && (one = readdir(all));) {
        Path folder, lock;
        if (one->d_name[0] == '.' || strcmp(one->d_name, VERSION) == 0 || !join(folder, place, one->d_name) || !join(lock, folder, "in-use"))
            continue;
        const int file = open(lock, O_RDWR | O_CLOEXEC);
        if (file < 0 ? errno == ENOENT : flock(file, LOCK_EX | LOCK_NB) == 0)
            remove_folder(folder);
        if (file >= 0)
            close(file);
    }
    if (all)
        closedir(all);
}

/* Returns only if it could not. */
static void run(const char *folder, char *arguments[])
{
    Path path;
    /* Kept open by the app and its workers, so that no other version removes what they run from. */
    if (!join(path, folder, "in-use"))
        return;
    int lock = open(path, O_RDWR | O_CREAT, 0600);
    if (lock < 0)
        lock = open(path, O_RDONLY);
    if (lock >= 0)
        flock(lock, LOCK_SH);
    if (is_whole(folder)) {
        if (join(path, folder, "share/fonts.conf"))
            setenv("FONTCONFIG_FILE", path, 0);
        if (access("/usr/share/X11/xkb", F_OK) != 0 && join(path, folder, "share/xkb"))
            setenv("XKB_CONFIG_ROOT", path, 0);
        if (access("/usr/share/X11/locale", F_OK) != 0 && join(path, folder, "share/locale"))
            setenv("XLOCALEDIR", path, 0);
        /* Made for the system's own libraries. */
        for (const char *const *name = (const char *const[]){"QT_PLUGIN_PATH", "QT_QPA_PLATFORM_PLUGIN_PATH", "LD_PRELOAD", NULL}; *name; ++name)
            unsetenv(*name);
        /* D-Bus ends a program that asks for the machine's number where there is none. */
        const char *input = getenv("QT_IM_MODULE");
        if (input && strcmp(input, "ibus") == 0 && access("/etc/machine-id", R_OK) != 0 && access("/var/lib/dbus/machine-id", R_OK) != 0)
            unsetenv("QT_IM_MODULE");
        /* Where /proc is missing the loader does not know by itself where a program lies. */
        if (access("/proc/self/exe", F_OK) != 0 && join(path, folder, "bin"))
            setenv("LD_ORIGIN_PATH", path, 1);
        join(path, folder, "bin/retrylab");
        arguments[0] = path;
        execv(path, arguments);
    }
    const int why = errno;
    if (lock >= 0)
        close(lock);
    errno = why;
}

/* A folder that is ours alone: others may write to some of the places. */
static int take_place(const char *place)
{
    struct stat about;
    struct statvfs disk;
    if (!make_folders_above(place) || (mkdir(place, 0700) != 0 && errno != EEXIST) || lstat(place, &about) != 0 || statvfs(place, &disk) != 0)
        return 0;
    errno = EACCES;
    return S_ISDIR(about.st_mode) && about.st_uid == geteuid() && !(about.st_mode & 022) && !(disk.f_flag & ST_NOEXEC);
}

static int has_room(const char *place)
{
    struct statvfs disk;
    long long needed = 1 << 20;
    Item item;
    for (const char *at = list_begin; next_item(&at, &item);)
        needed += item.size + 4096;
    errno = ENOSPC;
    return statvfs(place, &disk) == 0 && (long long)disk.f_bavail * (long long)disk.f_frsize >= needed;
}

static int fill(const char *place, const char *folder)
{
    Path path, loader;
    if (!join(path, place, ".lock") || !join(loader, folder, LOADER))
        return 0;
    if (strlen(loader) >= LONGEST_INTERPRETER) {
        errno = ENAMETOOLONG;
        return 0;
    }
    const int lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (lock >= 0)
        flock(lock, LOCK_EX); /* Two first starts at once: the second finds what the first has unpacked. */
    int good = is_whole(folder);
    if (!good) {
        remove_others(place);
        remove_folder(folder);
        good = join(path, place, VERSION "-new") && has_room(place) && unpack(path, loader) && rename(path, folder) == 0;
        const int why = errno;
        if (!good)
            remove_folder(path);
        errno = why;
    }
    const int why = errno;
    if (lock >= 0)
        close(lock);
    errno = why;
    return good;
}

int main(int count, char *arguments[])
{
    (void)count;
    const struct { const char *folder, *below; int isShared; } places[] = {
        {getenv("XDG_CACHE_HOME"), "", 0}, {getenv("HOME"), "/.cache", 0}, {"/var/tmp", "", 1}, {"/tmp", "", 1},
        {getenv("XDG_RUNTIME_DIR"), "", 0}, {"/dev/shm", "", 1}};
    enum { PLACES = sizeof places / sizeof *places };
    static Path paths[PLACES];
    int why[PLACES] = {0};
    for (int unpacks = 0; unpacks <= 1; ++unpacks) {
        for (int i = 0; i < PLACES; ++i) {
            Path folder;
            if (!places[i].folder || places[i].folder[0] != '/')
                continue;
            const int length = snprintf(paths[i], LONGEST_PATH, places[i].isShared ? "%s%s/retrylab-unpacked-%u" : "%s%s/retrylab-unpacked", places[i].folder,
                                        places[i].below, (unsigned)geteuid());
            errno = ENAMETOOLONG;
            if (length < LONGEST_PATH && join(folder, paths[i], VERSION) && (unpacks || access(folder, F_OK) == 0) && take_place(paths[i])
                && (!unpacks || fill(paths[i], folder)))
                run(folder, arguments);
            why[i] = errno;
            if (why[i] == EBADMSG) {
                fputs("retrylab: this file is damaged or incomplete. Download it again.\n"
                      "retrylab: 파일이 손상되었거나 일부가 빠져 있습니다. 다시 내려받으세요.\n", stderr);
                return EXIT_COULD_NOT_RUN;
            }
            if (why[i] == ENOMEM) {
                fputs("retrylab: not enough memory to start. Close other programs and try again.\n"
                      "retrylab: 메모리가 부족해 시작할 수 없습니다. 다른 프로그램을 닫고 다시 실행하세요.\n", stderr);
                return EXIT_COULD_NOT_RUN;
            }
        }
    }
    fputs("retrylab: cannot unpack. Set XDG_CACHE_HOME to a folder that has 90 MB free and allows running programs. Tried:\n"
          "retrylab: 압축을 풀 폴더가 없습니다. 프로그램을 실행할 수 있고 90 MB가 비어 있는 폴더를 XDG_CACHE_HOME에 지정하세요. 시도한 곳:\n", stderr);
    for (int i = 0; i < PLACES; ++i) {
        if (paths[i][0])
            fprintf(stderr, "  %s: %s\n", paths[i], strerror(why[i]));
    }
    return EXIT_COULD_NOT_RUN;
}

/*
 * Lies between a program and its files, by LD_PRELOAD, and makes them behave like those of a machine whose power or disk can fail.
 *
 *   DISK_FAULTS_JOURNAL  takes a line for each file that is created (inode, 0) and for each sync (inode, synced size). All files of a store
 *                        are written from start to end, so what a power loss may take is what lies behind the synced size. A log may have
 *                        zeros ahead of its writer: its synced size is where the writer was.
 *   DISK_FAULTS_SYNC     fails the n-th sync of a log, and all later ones succeed again, as the kernel does it
 *   DISK_FAULTS_FULL     while a file of this name exists, no store file can grow
 *   DISK_FAULTS_QUOTA    if set, such a file stands for a quota, not for a full disk
 *   DISK_FAULTS_HANG     while a file of this name exists, no sync returns
 *   DISK_FAULTS_FREEZE   who tries to open a file of this name, which does not exist, makes all others wait who would change anything on the disk,
 *                        until it tries the same again: so the disk can be copied as it is at one instant
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static ssize_t (*real_write)(int, const void *, size_t);
static int (*real_fsync)(int);
static int (*real_fdatasync)(int);
static int (*real_openat)(int, const char *, int, ...);
static int journal = -1;
static long failing_sync;
static const char *full;
static const char *hang;
static const char *freeze;
static pthread_rwlock_t disk = PTHREAD_RWLOCK_WRITER_NONRECURSIVE_INITIALIZER_NP;
static _Thread_local int is_freezer;
static atomic_long syncs;

/* Around each change of the disk, which waits while it is frozen. */
static int enter(void) { return freeze && !is_freezer && !pthread_rwlock_rdlock(&disk); }
static void leave(int entered) {
    int problem = errno;
    if (entered) pthread_rwlock_unlock(&disk);
    errno = problem;
}

static int find_real(void) {
    if (!real_fdatasync) {
        real_write = dlsym(RTLD_NEXT, "write");
        real_fsync = dlsym(RTLD_NEXT, "fsync");
        real_openat = dlsym(RTLD_NEXT, "openat");
        real_fdatasync = dlsym(RTLD_NEXT, "fdatasync");
    }
    return 1;
}

__attribute__((constructor)) static void start(void) {
    find_real();
    const char *name = getenv("DISK_FAULTS_JOURNAL");
    if (name) journal = real_openat(AT_FDCWD, name, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    const char *sync = getenv("DISK_FAULTS_SYNC");
    failing_sync = sync ? atol(sync) : 0;
    full = getenv("DISK_FAULTS_FULL");
    hang = getenv("DISK_FAULTS_HANG");
    freeze = getenv("DISK_FAULTS_FREEZE");
}

static void note(ino_t inode, off_t size) {
    char line[64];
    int length = snprintf(line, sizeof line, "%lu %ld\n", (unsigned long)inode, (long)size);
    if (real_write(journal, line, length) != length) abort();
}

static int created(int fd) {
    struct stat file;
    if (journal >= 0 && fd >= 0 && fstat(fd, &file) == 0 && S_ISREG(file.st_mode) && file.st_size == 0) note(file.st_ino, 0);
    return fd;
}

/* Whether the file is one of a database, or only its log. */
static int is_store(int fd, int log_only) {
    char link[32], name[4096];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, name, sizeof name - 1);
    if (length < 4) return 0;
    name[length] = 0;
    return !strcmp(name + length - 4, ".log") || (!log_only && strstr(name, "/db/"));
}

static int synced(int fd, int (*real)(int)) {
    struct stat before;
    while (hang && access(hang, F_OK) == 0) usleep(50000);
    if (failing_sync && is_store(fd, 1) && atomic_fetch_add(&syncs, 1) + 1 == failing_sync) {
        errno = EIO;
        return -1;
    }
    /* What is written while the sync runs may not be in it. */
    int known = journal >= 0 && fstat(fd, &before) == 0 && (S_ISREG(before.st_mode) || S_ISDIR(before.st_mode));
    off_t writer = known && is_store(fd, 1) ? lseek(fd, 0, SEEK_CUR) : 0;
    int result = real(fd);
    if (result == 0 && known) {
        int entered = enter();
        note(before.st_ino, writer > 0 ? writer : before.st_size);
        leave(entered);
    }
    return result;
}

int fsync(int fd) { return find_real() ? synced(fd, real_fsync) : -1; }
int fdatasync(int fd) { return find_real() ? synced(fd, real_fdatasync) : -1; }

ssize_t write(int fd, const void *bytes, size_t count) {
    find_real();
    if (full && access(full, F_OK) == 0 && is_store(fd, 0)) {
        errno = getenv("DISK_FAULTS_QUOTA") ? EDQUOT : ENOSPC;
        return -1;
    }
    int entered = enter();
    ssize_t result = real_write(fd, bytes, count);
    leave(entered);
    return result;
}

int rename(const char *from, const char *to) {
    int entered = enter();
    int result = renameat(AT_FDCWD, from, AT_FDCWD, to);
    leave(entered);
    return result;
}

int unlink(const char *path) {
    int entered = enter();
    int result = unlinkat(AT_FDCWD, path, 0);
    leave(entered);
    return result;
}

#define MODE(flags) \
    mode_t mode = 0; \
    if ((flags) & (O_CREAT | O_TMPFILE)) { \
        va_list rest; \
        va_start(rest, flags); \
        mode = va_arg(rest, mode_t); \
        va_end(rest); \
    }

/* Whether this is only a wish to freeze the disk or to end that. */
static int is_freeze(const char *path) {
    if (!freeze || strcmp(path, freeze)) return 0;
    if (is_freezer) pthread_rwlock_unlock(&disk);
    else pthread_rwlock_wrlock(&disk);
    is_freezer = !is_freezer;
    errno = ENOENT;
    return 1;
}

static int opened(int at, const char *path, int flags, mode_t mode) {
    if (is_freeze(path)) return -1;
    if (!(flags & (O_CREAT | O_TRUNC))) return real_openat(at, path, flags, mode);
    int entered = enter();
    int fd = created(real_openat(at, path, flags, mode));
    leave(entered);
    return fd;
}

int open(const char *path, int flags, ...) { MODE(flags) find_real(); return opened(AT_FDCWD, path, flags, mode); }
int open64(const char *path, int flags, ...) { MODE(flags) find_real(); return opened(AT_FDCWD, path, flags | O_LARGEFILE, mode); }
int openat(int at, const char *path, int flags, ...) { MODE(flags) find_real(); return opened(at, path, flags, mode); }
int openat64(int at, const char *path, int flags, ...) { MODE(flags) find_real(); return opened(at, path, flags | O_LARGEFILE, mode); }

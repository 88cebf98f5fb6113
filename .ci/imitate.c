/* The library that .ci/imitate preloads, compiled with LAPTOP, CONTAINER or MAC. */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

/* Declares next, the function that this library hides. */
#define NEXT(name) static __typeof__(name) *next; if (!next) next = dlsym(RTLD_NEXT, #name)

#ifndef MAC
/* The usual net.core.rmem_max and wmem_max. A namespace cannot lower them. */
int setsockopt(int socket, int level, int option, const void *value, socklen_t length) {
    NEXT(setsockopt);
    static const int max_bytes = 212992;
    int is_buffer = level == SOL_SOCKET && (option == SO_RCVBUF || option == SO_SNDBUF);
    return next(socket, level, option, is_buffer && *(const int *) value > max_bytes ? &max_bytes : value, length);
}
#endif

#ifdef LAPTOP
/* The JVM counts its CPUs here. Fizeau places its threads by /proc, which still lists the real ones. */
int sched_getaffinity(pid_t pid, size_t size, cpu_set_t *cpus) {
    CPU_ZERO_S(size, cpus);
    for (int cpu = 0; cpu < 16; cpu++) CPU_SET_S(cpu, size, cpus);
    return 0;
}

/* The imitation may itself run in a container. */
int access(const char *path, int mode) {
    NEXT(access);
    return next(strcmp(path, "/.dockerenv") ? path : "/nonexistent", mode);
}
#else
int unshare(int flags) {
    errno = EPERM;
    return -1;
}
#endif

#ifdef MAC
int clock_gettime(clockid_t clock, struct timespec *time) {
    NEXT(clock_gettime);
    int status = next(clock, time);
    if (clock == CLOCK_MONOTONIC) time->tv_nsec = time->tv_nsec * 24 / 1000 * 1000 / 24;
    return status;
}

int sysctlbyname(const char *name, void *value, size_t *length, void *new_value, size_t new_length) {
    if (!strcmp(name, "machdep.cpu.brand_string")) {
        *length = snprintf(value, *length, "Imitated Mac") + 1;
    } else if (!strcmp(name, "hw.physicalcpu")) {
        cpu_set_t cpus;
        sched_getaffinity(0, sizeof cpus, &cpus);
        *(int *) value = CPU_COUNT(&cpus);
        *length = sizeof(int);
    } else {
        errno = ENOENT;
        return -1;
    }
    return 0;
}

/* Hides the counters of threads and networks. The JDK for Linux needs the rest of /proc. */
static const char *visible(const char *path) {
    int is_hidden = !strncmp(path, "/proc/", 6)
        && (strstr(path, "/task") || strstr(path, "/schedstat") || strstr(path, "/status") || strstr(path, "/net/"));
    return is_hidden ? "/nonexistent" : path;
}

DIR *opendir(const char *path) {
    NEXT(opendir);
    return next(visible(path));
}

int open64(const char *path, int flags, ...) {
    NEXT(open64);
    va_list arguments;
    va_start(arguments, flags);
    int mode = va_arg(arguments, int);
    va_end(arguments);
    return next(visible(path), flags, mode);
}
#endif

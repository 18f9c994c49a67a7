/* Loaded before the C library, stands for two faults in the program. With TANJI_TEST_POISON_DUE, every process
   aborts that books something of that kind when it falls due, such as `proposal.expire`. It aborts while it
   hashes the new leaf. And one block ends every process that executes its first command. The node writes down each block and each of its steps (node/storage/crash_marker.cpp),
   and this library aborts at the first hash of step 1. The block is the first one with a command after the file
   TANJI_TEST_POISON was made. Its hash is then in the file of that name with `.hash`. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct hash_state; /* SHA256_CTX of OpenSSL */

enum { place_of_hash = 20, hash_bytes = 32, place_of_step = 52 };

static __thread int note = -1; /* of the thread that executes blocks */
static __thread char executing[hash_bytes];

static int is_note(int file) {
    char link[64], path[4096];
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    const ssize_t length = readlink(link, path, sizeof path - 1);
    path[length < 0 ? 0 : length] = 0;
    const char *name = strrchr(path, '/');
    return name && strcmp(name, "/executing") == 0;
}

static int is_poisonous(void) {
    const char *armed = getenv("TANJI_TEST_POISON");
    char path[4096], made[4096], chosen[hash_bytes];
    if (!armed || access(armed, F_OK) != 0) {
        return 0;
    }
    snprintf(path, sizeof path, "%s.hash", armed);
    snprintf(made, sizeof made, "%s.%d", armed, getpid());
    int file = open(made, O_WRONLY | O_CREAT | O_TRUNC, 0600);
    const int is_whole = write(file, executing, hash_bytes) == hash_bytes;
    close(file);
    if (is_whole) {
        (void)!link(made, path); /* only the first one of all nodes chooses */
    }
    unlink(made);
    file = open(path, O_RDONLY);
    const int is_read = read(file, chosen, hash_bytes) == hash_bytes;
    close(file);
    return is_read && memcmp(chosen, executing, hash_bytes) == 0;
}

static void look(int file, const char *bytes, size_t count, off_t at) {
    if (at == 0 && count > place_of_step && is_note(file)) {
        note = file;
        memcpy(executing, bytes + place_of_hash, hash_bytes);
    }
}

static int is_at_first_step(void) {
    char step[4];
    return note >= 0 && pread(note, step, 4, place_of_step) == 4 && memcmp(step, "\0\0\0\1", 4) == 0;
}

ssize_t pwrite(int file, const void *bytes, size_t count, off_t at) {
    static ssize_t (*real)(int, const void *, size_t, off_t);
    if (!real) {
        real = (ssize_t(*)(int, const void *, size_t, off_t))dlsym(RTLD_NEXT, "pwrite64");
    }
    const ssize_t written = real(file, bytes, count, at);
    look(file, bytes, count, at);
    return written;
}

ssize_t pwrite64(int file, const void *bytes, size_t count, off_t at) {
    return pwrite(file, bytes, count, at);
}

int SHA256_Update(struct hash_state *state, const void *bytes, size_t count) {
    static int (*real)(struct hash_state *, const void *, size_t);
    if (!real) {
        real = (int (*)(struct hash_state *, const void *, size_t))dlsym(RTLD_NEXT, "SHA256_Update");
    }
    const char *due = getenv("TANJI_TEST_POISON_DUE");
    if (due && memmem(bytes, count, due, strlen(due)) && note >= 0) {
        abort();
    }
    if (is_at_first_step() && is_poisonous()) {
        abort();
    }
    return real(state, bytes, count);
}

/* Preloaded into a test process. While the file $DISK_FAULTS/full, /failing or /hanging exists,
   the files below $DISK_DIRECTORY behave like those on such a disk. */
#define _GNU_SOURCE
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static int affected(int fd, const char *fault) {
  const char *faults = getenv("DISK_FAULTS"), *directory = getenv("DISK_DIRECTORY");
  char name[PATH_MAX], path[PATH_MAX] = {0};
  int saved = errno, result = 0;
  if (faults && directory) {
    snprintf(name, sizeof name, "%s/%s", faults, fault);
    if (access(name, F_OK) == 0) {
      snprintf(name, sizeof name, "/proc/self/fd/%d", fd);
      result = readlink(name, path, sizeof path - 1) > 0 && !strncmp(path, directory, strlen(directory));
    }
  }
  errno = saved;
  return result;
}

static int fail(int error) {
  errno = error;
  return -1;
}

static int flush(long call, int fd) {
  while (affected(fd, "hanging")) usleep(50000);
  return affected(fd, "failing") ? fail(EIO) : syscall(call, fd);
}

int fsync(int fd) { return flush(SYS_fsync, fd); }

int fdatasync(int fd) { return flush(SYS_fdatasync, fd); }

ssize_t write(int fd, const void *data, size_t size) {
  return affected(fd, "full") ? fail(ENOSPC) : syscall(SYS_write, fd, data, size);
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t at) {
  return affected(fd, "full") ? fail(ENOSPC) : syscall(SYS_pwrite64, fd, data, size, at);
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t at) { return pwrite64(fd, data, size, at); }

// Helpers for the C programs that test Corosync's libraries.
#pragma once

#include <corosync/cfg.h>
#include <corosync/cmap.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <inttypes.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

/// Exits with a message if the condition is false.
#define REQUIRE(condition) \
  ((condition) ? (void)0 : (fprintf(stderr, "%s:%d: failed: %s\n", __FILE__, __LINE__, #condition), exit(1)))

/// Repeats a call every millisecond while it returns CS_ERR_TRY_AGAIN, as dlm_controld does.
#define RETRY(call)                                               \
  __extension__({                                                 \
    cs_error_t result;                                            \
    while ((result = (call)) == CS_ERR_TRY_AGAIN) usleep(1000);   \
    result;                                                       \
  })

static inline const char* code_name(cs_error_t code) {
#define NAME(code) [code] = #code
  static const char* const names[CS_ERR_SECURITY + 1] = {
      NAME(CS_OK), NAME(CS_ERR_LIBRARY), NAME(CS_ERR_TRY_AGAIN), NAME(CS_ERR_INVALID_PARAM), NAME(CS_ERR_BAD_HANDLE),
      NAME(CS_ERR_BUSY), NAME(CS_ERR_ACCESS), NAME(CS_ERR_NOT_EXIST), NAME(CS_ERR_NAME_TOO_LONG), NAME(CS_ERR_EXIST),
      NAME(CS_ERR_NOT_SUPPORTED), NAME(CS_ERR_TOO_BIG), NAME(CS_ERR_NO_SECTIONS)};
#undef NAME
  return names[code] ? names[code] : cs_strerror(code);
}

static inline struct cpg_name group_name(const char* text) {
  struct cpg_name name = {.length = (uint32_t)strlen(text)};
  memcpy(name.value, text, name.length);
  return name;
}

static inline bool is_readable(int descriptor, int milliseconds) {
  return poll(&(struct pollfd){descriptor, POLLIN, 0}, 1, milliseconds) == 1;
}

/// Returns one byte of a test message. The first four bytes are the seed, and the others depend on seed and offset.
static inline uint8_t pattern_byte(size_t offset, uint32_t seed) {
  return (uint8_t)(offset < 4 ? seed >> (8 * offset) : ((uint32_t)offset + seed) * 2654435761U >> 24);
}

static inline bool has_pattern(const uint8_t* data, size_t size, uint32_t seed) {
  for (size_t i = 0; i < size; ++i) {
    if (data[i] != pattern_byte(i, seed)) return false;
  }
  return true;
}

/// Sends one test message from two buffers, and retries without dispatching.
static inline cs_error_t send_pattern(cpg_handle_t handle, size_t size, uint32_t seed) {
  uint8_t* data = malloc(size + 1);
  for (size_t i = 0; i < size; ++i) data[i] = pattern_byte(i, seed);
  const struct iovec parts[] = {{data, size / 3}, {data + size / 3, size - size / 3}};
  const cs_error_t code = RETRY(cpg_mcast_joined(handle, CPG_TYPE_AGREED, parts, 2));
  free(data);
  return code;
}

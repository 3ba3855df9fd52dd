// Checks Relevo's libraries from within one process. The argument names the check. Without one, it lists the checks.
#include <dirent.h>
#include <pthread.h>
#include <stdatomic.h>

#include "support.h"

#define EXPECT(code, call)                                                                     \
  do {                                                                                         \
    const cs_error_t actual = (call);                                                          \
    if (actual == (code)) break;                                                               \
    printf("line %d: %s returned %s, not %s\n", __LINE__, #call, code_name(actual), #code);    \
    exit(1);                                                                                   \
  } while (0)
#define OK(call) EXPECT(CS_OK, call)
#define BAD_HANDLE(call) EXPECT(CS_ERR_BAD_HANDLE, call)
#define INVALID(call) EXPECT(CS_ERR_INVALID_PARAM, call)

enum { MIB = 1 << 20, THREADS = 4, MESSAGES_PER_THREAD = 400, PATIENCE_MS = 60000 };
enum { CPG, QUORUM, CMAP, CFG, LIBRARIES };

typedef struct {
  cs_error_t (*fd_get)(uint64_t, int*);
  cs_error_t (*dispatch)(uint64_t, cs_dispatch_flags_t);
  cs_error_t (*finalize)(uint64_t);
} Library;

static const Library libraries[LIBRARIES] = {{cpg_fd_get, cpg_dispatch, cpg_finalize},
                                             {quorum_fd_get, quorum_dispatch, quorum_finalize},
                                             {cmap_fd_get, cmap_dispatch, cmap_finalize},
                                             {corosync_cfg_fd_get, corosync_cfg_dispatch, corosync_cfg_finalize}};

// The state that the callbacks share with the checks. The seed of a message is its sender's number and a sequence number.
static size_t messages, members, quorum_callbacks;
static uint32_t next_sequence[THREADS];
static bool finalizes_in_callback;
static _Thread_local bool is_dispatching = true;

static size_t size_of_message(uint32_t sequence) { return sequence % 100 == 99 ? 3 * MIB / 2 : 4 + sequence * 7; }

static void on_message(cpg_handle_t handle, const struct cpg_name*, uint32_t, uint32_t, void* data, size_t size) {
  uint32_t seed = 0;
  REQUIRE(is_dispatching && size >= 4);
  for (size_t i = 0; i < 4; ++i) seed |= (uint32_t)((uint8_t*)data)[i] << (8 * i);
  REQUIRE(seed >> 24 < THREADS && (seed & 0xffffff) == next_sequence[seed >> 24]++);
  if (finalizes_in_callback) OK(cpg_finalize(handle));
  REQUIRE(has_pattern(data, size, seed));
  ++messages;
}

static void on_group(cpg_handle_t, const struct cpg_name*, const struct cpg_address*, size_t count,
                     const struct cpg_address*, size_t, const struct cpg_address*, size_t) {
  members = count;
}

static void on_quorum(quorum_handle_t handle, uint32_t, uint64_t, uint32_t, uint32_t*) {
  ++quorum_callbacks;
  if (finalizes_in_callback) OK(quorum_finalize(handle));
}

static void on_key(cmap_handle_t, cmap_track_handle_t, int32_t, const char*, struct cmap_notify_value,
                   struct cmap_notify_value, void*) {}

static uint64_t connect_to(int library) {
  uint64_t handle = 0;
  if (library == CPG) OK(cpg_initialize(&handle, &(cpg_callbacks_t){on_message, on_group}));
  if (library == QUORUM) OK(quorum_initialize(&handle, &(quorum_callbacks_t){on_quorum}, &(uint32_t){0}));
  if (library == CMAP) OK(cmap_initialize(&handle));
  if (library == CFG) OK(corosync_cfg_initialize(&handle, NULL));
  return handle;
}

static int descriptor_of(int library, uint64_t handle) {
  int descriptor = -1;
  OK(libraries[library].fd_get(handle, &descriptor));
  return descriptor;
}

static void wait_for_members(cpg_handle_t handle, size_t count) {
  for (members = SIZE_MAX; members != count;) OK(cpg_dispatch(handle, CS_DISPATCH_ONE));
}

static cpg_handle_t join(struct cpg_name name) {
  const cpg_handle_t handle = connect_to(CPG);
  OK(RETRY(cpg_join(handle, &name)));
  wait_for_members(handle, 1);
  return handle;
}

static void receive(cpg_handle_t handle, size_t total) {
  while (messages < total) OK(cpg_dispatch(handle, CS_DISPATCH_ONE));
}

// Valid arguments for the calls below.
static struct cpg_name name = {5, "group"};
static struct cpg_address addresses[CPG_MEMBERS_MAX];
static struct cpg_iteration_description_t description;
static corosync_cfg_node_address_t node_address;
static struct corosync_cfg_node_status_v1 status;
static const char key[] = "nodelist.node.0.nodeid";
static char buffer[CMAP_KEYNAME_MAXLEN + 1], *text, **texts;
static void* pointer;
static const void* context;
static uint64_t new_handle;
static unsigned number;
static int count;

#define FOR_EACH_NUMBER_TYPE(X)                                                                     \
  X(int8, int8_t) X(uint8, uint8_t) X(int16, int16_t) X(uint16, uint16_t) X(int32, int32_t)         \
  X(uint32, uint32_t) X(int64, int64_t) X(uint64, uint64_t) X(float, float) X(double, double)

static void call_omitted_functions(int library, uint64_t h, cs_error_t expected) {
  if (library == CPG) {
    EXPECT(expected, cpg_zcb_alloc(h, 1, &pointer));
    EXPECT(expected, cpg_zcb_free(h, buffer));
    EXPECT(expected, cpg_zcb_mcast_joined(h, CPG_TYPE_AGREED, buffer, 1));
  } else if (library == CMAP) {
#define X(suffix, type) EXPECT(expected, cmap_set_##suffix(h, key, 1));
    FOR_EACH_NUMBER_TYPE(X)
#undef X
    EXPECT(expected, cmap_set(h, key, buffer, 1, CMAP_VALUETYPE_BINARY));
    EXPECT(expected, cmap_set_string(h, key, "text"));
    EXPECT(expected, cmap_delete(h, key));
    EXPECT(expected, cmap_inc(h, key));
    EXPECT(expected, cmap_dec(h, key));
  } else if (library == CFG) {
    EXPECT(expected, corosync_cfg_ring_status_get(h, &texts, &texts, &number));
    EXPECT(expected, corosync_cfg_node_status_get(h, 1, CFG_NODE_STATUS_V1, &status));
    EXPECT(expected, corosync_cfg_trackstart(h, 0));
    EXPECT(expected, corosync_cfg_trackstop(h));
    EXPECT(expected, corosync_cfg_replyto_shutdown(h, COROSYNC_CFG_SHUTDOWN_FLAG_YES));
  }
}

static void call_with_bad_handle(int library, uint64_t h) {
  BAD_HANDLE(libraries[library].fd_get(h, &count));
  BAD_HANDLE(libraries[library].dispatch(h, CS_DISPATCH_BLOCKING));
  BAD_HANDLE(libraries[library].finalize(h));
  call_omitted_functions(library, h, CS_ERR_BAD_HANDLE);
  if (library == CPG) {
    BAD_HANDLE(cpg_max_atomic_msgsize_get(h, &number));
    BAD_HANDLE(cpg_context_get(h, &pointer));
    BAD_HANDLE(cpg_context_set(h, pointer));
    BAD_HANDLE(cpg_join(h, &name));
    BAD_HANDLE(cpg_leave(h, &name));
    BAD_HANDLE(cpg_mcast_joined(h, CPG_TYPE_AGREED, &(struct iovec){buffer, 1}, 1));
    BAD_HANDLE(cpg_membership_get(h, &name, addresses, &count));
    BAD_HANDLE(cpg_local_get(h, &number));
    BAD_HANDLE(cpg_flow_control_state_get(h, &(cpg_flow_control_state_t){0}));
    BAD_HANDLE(cpg_iteration_initialize(h, CPG_ITERATION_ALL, NULL, &new_handle));
    BAD_HANDLE(cpg_iteration_next(h, &description));
    BAD_HANDLE(cpg_iteration_finalize(h));
  } else if (library == QUORUM) {
    BAD_HANDLE(quorum_getquorate(h, &count));
    BAD_HANDLE(quorum_trackstart(h, CS_TRACK_CHANGES));
    BAD_HANDLE(quorum_trackstop(h));
    BAD_HANDLE(quorum_context_get(h, &context));
    BAD_HANDLE(quorum_context_set(h, context));
  } else if (library == CMAP) {
#define X(suffix, type) BAD_HANDLE(cmap_get_##suffix(h, key, &(type){0}));
    FOR_EACH_NUMBER_TYPE(X)
#undef X
    BAD_HANDLE(cmap_context_get(h, &context));
    BAD_HANDLE(cmap_context_set(h, context));
    BAD_HANDLE(cmap_get(h, key, NULL, NULL, NULL));
    BAD_HANDLE(cmap_get_string(h, key, &text));
    BAD_HANDLE(cmap_iter_init(h, key, &new_handle));
    BAD_HANDLE(cmap_iter_next(h, 1, buffer, NULL, NULL));
    BAD_HANDLE(cmap_iter_finalize(h, 1));
    BAD_HANDLE(cmap_track_add(h, key, CMAP_TRACK_ADD, on_key, NULL, &new_handle));
    BAD_HANDLE(cmap_track_delete(h, 1));
  } else {
    BAD_HANDLE(corosync_cfg_kill_node(h, 2, "reason"));
    BAD_HANDLE(corosync_cfg_try_shutdown(h, COROSYNC_CFG_SHUTDOWN_FLAG_IMMEDIATE));
    BAD_HANDLE(corosync_cfg_get_node_addrs(h, 1, 1, &count, &node_address));
    BAD_HANDLE(corosync_cfg_local_get(h, &number));
    BAD_HANDLE(corosync_cfg_reload_config(h));
    BAD_HANDLE(corosync_cfg_reopen_log_files(h));
  }
}

static void invented_stale_and_foreign_handles_are_rejected(void) {
  uint64_t stale[LIBRARIES], valid[LIBRARIES];
  for (int library = 0; library < LIBRARIES; ++library) {
    OK(libraries[library].finalize(stale[library] = connect_to(library)));
    valid[library] = connect_to(library);
  }
  for (int library = 0; library < LIBRARIES; ++library) {
    call_with_bad_handle(library, 0);
    call_with_bad_handle(library, UINT64_MAX);
    for (int other = 0; other < LIBRARIES; ++other) call_with_bad_handle(library, other == library ? stale[other] : valid[other]);
  }
  for (int library = 0; library < LIBRARIES; ++library) OK(libraries[library].finalize(valid[library]));
}

static void omitted_functions_return_not_supported(void) {
  for (int library = 0; library < LIBRARIES; ++library) call_omitted_functions(library, connect_to(library), CS_ERR_NOT_SUPPORTED);
}

static void null_pointers_are_rejected(void) {
  const uint64_t handles[] = {join(name), connect_to(QUORUM), connect_to(CMAP), connect_to(CFG)};
  const uint64_t cpg = handles[CPG], quorum = handles[QUORUM], cmap = handles[CMAP], cfg = handles[CFG];
  for (int library = 0; library < LIBRARIES; ++library) {
    INVALID(libraries[library].fd_get(handles[library], NULL));
    INVALID(libraries[library].dispatch(handles[library], 0));
  }
  INVALID(cpg_initialize(NULL, NULL));
  INVALID(cpg_model_initialize(NULL, CPG_MODEL_V1, NULL, NULL));
  INVALID(cpg_max_atomic_msgsize_get(cpg, NULL));
  INVALID(cpg_context_get(cpg, NULL));
  INVALID(cpg_join(cpg, NULL));
  INVALID(cpg_leave(cpg, NULL));
  INVALID(cpg_mcast_joined(cpg, CPG_TYPE_AGREED, NULL, 1));
  INVALID(cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &(struct iovec){NULL, 1}, 1));
  INVALID(cpg_membership_get(cpg, NULL, addresses, &count));
  INVALID(cpg_membership_get(cpg, &name, NULL, &count));
  INVALID(cpg_membership_get(cpg, &name, addresses, NULL));
  INVALID(cpg_local_get(cpg, NULL));
  INVALID(cpg_flow_control_state_get(cpg, NULL));
  INVALID(cpg_iteration_initialize(cpg, CPG_ITERATION_ALL, NULL, NULL));
  OK(cpg_iteration_initialize(cpg, CPG_ITERATION_ALL, NULL, &new_handle));
  INVALID(cpg_iteration_next(new_handle, NULL));
  INVALID(quorum_initialize(NULL, NULL, &number));
  INVALID(quorum_initialize(&new_handle, NULL, NULL));
  INVALID(quorum_model_initialize(NULL, QUORUM_MODEL_V1, NULL, &number, NULL));
  INVALID(quorum_getquorate(quorum, NULL));
  INVALID(quorum_context_get(quorum, NULL));
  INVALID(cmap_initialize(NULL));
  INVALID(cmap_initialize_map(NULL, CMAP_MAP_STATS));
  INVALID(cmap_context_get(cmap, NULL));
#define X(suffix, type) INVALID(cmap_get_##suffix(cmap, NULL, &(type){0})); INVALID(cmap_get_##suffix(cmap, key, NULL));
  FOR_EACH_NUMBER_TYPE(X)
#undef X
  INVALID(cmap_get_string(cmap, NULL, &text));
  INVALID(cmap_get_string(cmap, "totem.cluster_name", NULL));
  INVALID(corosync_cfg_initialize(NULL, NULL));
  INVALID(corosync_cfg_kill_node(cfg, 9, NULL));
  INVALID(corosync_cfg_try_shutdown(cfg, 9));
  INVALID(corosync_cfg_get_node_addrs(cfg, 1, 1, NULL, &node_address));
  INVALID(corosync_cfg_get_node_addrs(cfg, 1, 1, &count, NULL));
  INVALID(corosync_cfg_local_get(cfg, NULL));
  OK(send_pattern(cpg, 4, 0));
  receive(cpg, 1);
}

static void null_callbacks_are_skipped(void) {
  OK(cpg_model_initialize(&new_handle, CPG_MODEL_V1, NULL, NULL));
  OK(cpg_join(new_handle, &name));
  OK(send_pattern(new_handle, 4, 0));
  for (int event = 0; event < 2; ++event) OK(cpg_dispatch(new_handle, CS_DISPATCH_ONE));
  OK(quorum_model_initialize(&new_handle, QUORUM_MODEL_V1, NULL, &number, NULL));
  OK(quorum_trackstart(new_handle, CS_TRACK_CURRENT));
  OK(quorum_dispatch(new_handle, CS_DISPATCH_ONE));
}

static void contexts_are_stored(void) {
  const uint64_t quorum = connect_to(QUORUM), cmap = connect_to(CMAP);
  OK(cpg_model_initialize(&new_handle, CPG_MODEL_V1, NULL, &name));
  REQUIRE(cpg_context_get(new_handle, &pointer) == CS_OK && pointer == &name);
  REQUIRE(cpg_context_set(new_handle, buffer) == CS_OK && cpg_context_get(new_handle, &pointer) == CS_OK && pointer == buffer);
  REQUIRE(quorum_context_set(quorum, key) == CS_OK && quorum_context_get(quorum, &context) == CS_OK && context == key);
  REQUIRE(cmap_context_set(cmap, buffer) == CS_OK && cmap_context_get(cmap, &context) == CS_OK && context == buffer);
}

static void limits_are_enforced(void) {
  const cpg_handle_t handle = join(name), other = connect_to(CPG);
  const struct cpg_name manager = group_name("resmgr"), reserved = group_name("relevo-libcpg");
  EXPECT(CS_ERR_ACCESS, cpg_join(other, &manager));
  EXPECT(CS_ERR_ACCESS, cpg_join(other, &reserved));
  EXPECT(CS_ERR_TOO_BIG, send_pattern(handle, 16 * MIB + 1, 0));
  EXPECT(CS_ERR_TOO_BIG, cpg_mcast_joined(handle, CPG_TYPE_AGREED, (struct iovec[]){{buffer, 2}, {buffer, SIZE_MAX}}, 2));
  OK(cpg_max_atomic_msgsize_get(handle, &number));
  const size_t sizes[] = {number - 1, number, number + 1, 2 * (size_t)number, 16 * MIB};
  for (uint32_t i = 0; i < 5; ++i) OK(send_pattern(handle, sizes[i], i));
  receive(handle, 5);
  OK(corosync_cfg_get_node_addrs(connect_to(CFG), 1, 1, &count, &node_address));
  REQUIRE(count == 1);  // The node has two addresses.
}

static void a_handle_can_leave_and_join_again(void) {
  const cpg_handle_t handle = join(name);
  const struct cpg_name other = group_name("other");
  EXPECT(CS_ERR_NOT_EXIST, cpg_leave(handle, &other));
  for (uint32_t round = 0; round < 20; ++round) {
    OK(send_pattern(handle, 4, round));
    OK(RETRY(cpg_leave(handle, &name)));
    OK(RETRY(cpg_join(handle, &name)));
    wait_for_members(handle, 0);
    REQUIRE(messages == round + 1);
    wait_for_members(handle, 1);
  }
  OK(RETRY(cpg_leave(handle, &name)));
  wait_for_members(handle, 0);
  const cpg_handle_t successor = join(name);
  OK(send_pattern(successor, 4, 20));
  receive(successor, 21);
  EXPECT(CS_ERR_TRY_AGAIN, cpg_dispatch(handle, CS_DISPATCH_ONE_NONBLOCKING));
}

static void group_names_are_byte_strings(void) {
  const struct cpg_name names[] = {{1, "a"}, {2, "a"}, {3, "a\0b"}, {3, "a\0c"}, {2, "a\xff"}, {2, "a\xfe"}, {3, "a\n\""}};
  for (uint32_t i = 0; i < sizeof names / sizeof *names; ++i) {
    const cpg_handle_t handle = join(names[i]);
    OK(send_pattern(handle, 4, i));
    receive(handle, i + 1);
    OK(cpg_iteration_initialize(handle, CPG_ITERATION_ONE_GROUP, &names[i], &new_handle));
    OK(cpg_iteration_next(new_handle, &description));
    REQUIRE(description.group.length == names[i].length && !memcmp(description.group.value, names[i].value, names[i].length));
    EXPECT(CS_ERR_NO_SECTIONS, cpg_iteration_next(new_handle, &description));
  }
}

static void the_descriptor_is_readable_while_events_are_pending(void) {
  const cpg_handle_t handle = join(name);
  const int descriptor = descriptor_of(CPG, handle);
  for (uint32_t i = 0; i < 100; ++i) OK(send_pattern(handle, 100, i));
  // The answers make the library read the messages that precede them.
  OK(RETRY(cpg_leave(handle, &name)));
  do OK(cpg_membership_get(handle, &name, addresses, &count));
  while (count != 0);
  REQUIRE(messages == 0);
  while (members != 0) {
    const size_t before = messages;
    REQUIRE(is_readable(descriptor, 0));
    OK(cpg_dispatch(handle, CS_DISPATCH_ONE_NONBLOCKING));
    REQUIRE(messages == before + members);
  }
  REQUIRE(messages == 100);
  // A descriptor that stayed readable without events would make its program spin.
  for (int attempt = 0; is_readable(descriptor, 100); ++attempt) REQUIRE(attempt < 10 && cpg_dispatch(handle, CS_DISPATCH_ALL) == CS_OK);
  const quorum_handle_t quorum = connect_to(QUORUM);
  OK(quorum_trackstart(quorum, CS_TRACK_CHANGES));
  REQUIRE(quorum_callbacks == 0 && is_readable(descriptor_of(QUORUM, quorum), PATIENCE_MS));
  OK(quorum_dispatch(quorum, CS_DISPATCH_ONE));
  REQUIRE(quorum_callbacks == 1);
}

static void sending_continues_without_dispatching(void) {
  const cpg_handle_t handle = join(name);
  for (uint32_t i = 0; i < 800; ++i) OK(send_pattern(handle, 64 * 1024, i));
  REQUIRE(messages == 0);
  receive(handle, 800);
}

static cpg_handle_t shared_handle;

static void* send_messages(void*) {
  static atomic_uint senders;
  const uint32_t sender = senders++;
  is_dispatching = false;
  for (uint32_t i = 0; i < MESSAGES_PER_THREAD; ++i) OK(send_pattern(shared_handle, size_of_message(i), sender << 24 | i));
  return NULL;
}

static void threads_send_while_another_dispatches(void) {
  pthread_t threads[THREADS];
  shared_handle = join(name);
  for (int i = 0; i < THREADS; ++i) REQUIRE(pthread_create(&threads[i], NULL, send_messages, NULL) == 0);
  receive(shared_handle, THREADS * MESSAGES_PER_THREAD);
  for (int i = 0; i < THREADS; ++i) pthread_join(threads[i], NULL);
}

static void a_callback_can_finalize_its_handle(void) {
  const cpg_handle_t cpg = join(name);
  const quorum_handle_t quorum = connect_to(QUORUM);
  finalizes_in_callback = true;
  for (uint32_t i = 0; i < 10; ++i) OK(send_pattern(cpg, 1000, i));
  OK(cpg_dispatch(cpg, CS_DISPATCH_BLOCKING));
  OK(quorum_trackstart(quorum, CS_TRACK_CURRENT));
  OK(quorum_trackstart(quorum, CS_TRACK_CURRENT));
  OK(quorum_dispatch(quorum, CS_DISPATCH_BLOCKING));
  REQUIRE(messages == 1 && quorum_callbacks == 1);
}

static size_t open_descriptors(void) {
  size_t total = 0;
  DIR* directory = opendir("/proc/self/fd");
  while (readdir(directory)) ++total;
  closedir(directory);
  return total;
}

static void* dispatch_until_finalized(void* library) {
  // The handle is bad if the other thread was faster.
  const cs_error_t code = ((const Library*)library)->dispatch(shared_handle, CS_DISPATCH_BLOCKING);
  REQUIRE(code == CS_OK || code == CS_ERR_BAD_HANDLE);
  return NULL;
}

static void finalize_ends_a_blocking_dispatch_and_closes_its_descriptors(void) {
  const size_t before = open_descriptors();
  for (unsigned round = 0; round < 100; ++round) {
    const int library = (int)round % LIBRARIES;
    pthread_t thread;
    shared_handle = connect_to(library);
    REQUIRE(pthread_create(&thread, NULL, dispatch_until_finalized, (void*)&libraries[library]) == 0);
    usleep(round * round);
    OK(libraries[library].finalize(shared_handle));
    pthread_join(thread, NULL);
  }
  REQUIRE(open_descriptors() == before);
}

/// The test kills the daemon after the first line of output. It restarts the daemon after the second, and closes the input.
static void outlive_daemon(void) {
  const uint64_t handles[] = {join(name), connect_to(QUORUM), connect_to(CMAP), connect_to(CFG)};
  puts("connected");
  for (int library = 0; library < LIBRARIES; ++library) {
    cs_error_t code = CS_OK;
    while (code == CS_OK) {
      REQUIRE(is_readable(descriptor_of(library, handles[library]), PATIENCE_MS));
      code = libraries[library].dispatch(handles[library], CS_DISPATCH_ALL);
    }
    EXPECT(CS_ERR_LIBRARY, code);
  }
  EXPECT(CS_ERR_LIBRARY, cmap_initialize(&new_handle));
  puts("disconnected");
  getchar();
  EXPECT(CS_ERR_LIBRARY, send_pattern(handles[CPG], 4, 0));
  EXPECT(CS_ERR_LIBRARY, quorum_getquorate(handles[QUORUM], &count));
  EXPECT(CS_ERR_LIBRARY, cmap_get_uint32(handles[CMAP], key, &number));
  EXPECT(CS_ERR_LIBRARY, corosync_cfg_get_node_addrs(handles[CFG], 1, 1, &count, &node_address));
  for (int library = 0; library < LIBRARIES; ++library) {
    REQUIRE(is_readable(descriptor_of(library, handles[library]), 0));
    EXPECT(CS_ERR_LIBRARY, libraries[library].dispatch(handles[library], CS_DISPATCH_BLOCKING));
    OK(libraries[library].finalize(handles[library]));
  }
  join(name);
}

int main(int argc, char** argv) {
#define CHECK(function) {#function, function}
  const struct {
    const char* name;
    void (*run)(void);
  } checks[] = {CHECK(invented_stale_and_foreign_handles_are_rejected),
                CHECK(omitted_functions_return_not_supported),
                CHECK(null_pointers_are_rejected),
                CHECK(null_callbacks_are_skipped),
                CHECK(contexts_are_stored),
                CHECK(limits_are_enforced),
                CHECK(a_handle_can_leave_and_join_again),
                CHECK(group_names_are_byte_strings),
                CHECK(the_descriptor_is_readable_while_events_are_pending),
                CHECK(sending_continues_without_dispatching),
                CHECK(threads_send_while_another_dispatches),
                CHECK(a_callback_can_finalize_its_handle),
                CHECK(finalize_ends_a_blocking_dispatch_and_closes_its_descriptors)};
  setvbuf(stdout, NULL, _IOLBF, 0);
  if (argc > 1 && !strcmp(argv[1], "outlive_daemon")) return outlive_daemon(), 0;
  name.length = (uint32_t)sprintf(name.value, "group%d", getpid());  // The previous check may still be in its group.
  for (size_t i = 0; i < sizeof checks / sizeof *checks; ++i) {
    if (argc == 1) puts(checks[i].name);
    if (argc > 1 && !strcmp(argv[1], checks[i].name)) return checks[i].run(), 0;
  }
  return argc > 1;
}

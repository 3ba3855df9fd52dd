// A client of Corosync's libraries that reads one command from each line of its input, and prints every callback.
// It answers a command with "= CODE". The same binary runs on Corosync and on Relevo.
//
//   cpg FLAGS        connect to libcpg (model V1)      quorum MODEL     connect to libquorum (model 0 or 1)
//   join NAME        join a group; %XX is a byte       track FLAGS      call quorum_trackstart()
//   leave            leave the group                   untrack          call quorum_trackstop()
//   send SIZE        send one message                  addresses        print the addresses of each node that joins
//   flood SIZE       send messages until "flood 0"     kill-node ID     call corosync_cfg_kill_node()
//   finalize         disconnect from libcpg            shutdown FLAGS   call corosync_cfg_try_shutdown()
//   cmap MAP         connect to libcmap                reload           call corosync_cfg_reload_config()
//   keys PREFIX      print keys, types and values      watch KEY        track a key, or a prefix that ends with a dot
#include <arpa/inet.h>

#include "support.h"

static cpg_handle_t cpg;
static quorum_handle_t quorum;
static cmap_handle_t cmap;
static corosync_cfg_handle_t cfg;
static struct cpg_name group;
static size_t flood_size;
static bool prints_addresses;
enum { INPUT, CPG, QUORUM, CMAP, DESCRIPTORS };
static struct pollfd descriptors[DESCRIPTORS] = {{STDIN_FILENO, POLLIN, 0}, {-1, POLLIN, 0}, {-1, POLLIN, 0}, {-1, POLLIN, 0}};

static void print_nodes(const char* title, const uint32_t* nodes, size_t count) {
  printf(" %s=[", title);
  for (size_t i = 0; i < count; ++i) printf("%s%u", i ? " " : "", nodes[i]);
  printf("]");
}

static void print_processes(const char* title, const struct cpg_address* list, size_t count) {
  printf(" %s=[", title);
  for (size_t i = 0; i < count; ++i) printf("%s%u/%u:%u", i ? " " : "", list[i].nodeid, list[i].pid, list[i].reason);
  printf("]");
}

static void print_name(const char* callback, const struct cpg_name* name) {
  printf("%s ", callback);
  for (uint32_t i = 0; i < name->length; ++i) {
    const unsigned char byte = (unsigned char)name->value[i];
    printf(byte > ' ' && byte < 127 ? "%c" : "%%%02X", byte);
  }
}

static struct cpg_name parse_name(const char* text) {
  struct cpg_name name = {0};
  while (*text && name.length < CPG_MAX_NAME_LENGTH) {
    unsigned char byte = (unsigned char)*text++;
    if (byte == '%' && sscanf(text, "%2hhx", &byte) == 1) text += 2;
    name.value[name.length++] = (char)byte;
  }
  return name;
}

static void on_message(cpg_handle_t, const struct cpg_name* name, uint32_t node, uint32_t pid, void* data, size_t size) {
  print_name("message", name);
  printf(" from=%u/%u size=%zu %s\n", node, pid, size, has_pattern(data, size, pid) ? "intact" : "damaged");
}

static void on_group(cpg_handle_t, const struct cpg_name* name, const struct cpg_address* members, size_t member_count,
                     const struct cpg_address* left, size_t left_count, const struct cpg_address* joined,
                     size_t joined_count) {
  print_name("group", name);
  print_processes("members", members, member_count);
  print_processes("left", left, left_count);
  print_processes("joined", joined, joined_count);
  printf("\n");
}

static void on_totem(cpg_handle_t, struct cpg_ring_id ring, uint32_t count, const uint32_t* members) {
  printf("totem ring=%u.%" PRIu64, ring.nodeid, ring.seq);
  print_nodes("members", members, count);
  printf("\n");
}

static void on_quorum_v0(quorum_handle_t, uint32_t quorate, uint64_t sequence, uint32_t count, uint32_t* members) {
  printf("quorum ring=0.%" PRIu64 " quorate=%u", sequence, quorate);
  print_nodes("members", members, count);
  printf("\n");
}

static void on_quorum(quorum_handle_t, uint32_t quorate, struct quorum_ring_id ring, uint32_t count,
                      const uint32_t* members) {
  printf("quorum ring=%u.%" PRIu64 " quorate=%u", ring.nodeid, ring.seq, quorate);
  print_nodes("members", members, count);
  printf("\n");
}

static void print_addresses(uint32_t node) {
  corosync_cfg_node_address_t addresses[CFG_MAX_LINKS];
  int count = 0;
  printf("addresses %u: %s", node, code_name(corosync_cfg_get_node_addrs(cfg, node, CFG_MAX_LINKS, &count, addresses)));
  for (int i = 0; i < count; ++i) {
    struct sockaddr_in address;
    memcpy(&address, addresses[i].address, sizeof address);
    printf(" %s", address.sin_family == AF_INET ? inet_ntoa(address.sin_addr) : "other-family");
  }
  printf("\n");
}

static void on_nodes(quorum_handle_t, struct quorum_ring_id ring, uint32_t member_count, const uint32_t* members,
                     uint32_t joined_count, const uint32_t* joined, uint32_t left_count, const uint32_t* left) {
  printf("nodes ring=%u.%" PRIu64, ring.nodeid, ring.seq);
  print_nodes("members", members, member_count);
  print_nodes("left", left, left_count);
  print_nodes("joined", joined, joined_count);
  printf("\n");
  for (uint32_t i = 0; prints_addresses && i < joined_count; ++i) print_addresses(joined[i]);
}

static void print_value(struct cmap_notify_value value) {
  if (value.len == 0) printf(" none");
  else if (value.type == CMAP_VALUETYPE_STRING) printf(" str:%s", (const char*)value.data);
  else if (value.type == CMAP_VALUETYPE_UINT8) printf(" u8:%u", *(const uint8_t*)value.data);
  else if (value.type == CMAP_VALUETYPE_UINT32) printf(" u32:%u", *(const uint32_t*)value.data);
  else if (value.type == CMAP_VALUETYPE_UINT64) printf(" u64:%" PRIu64, *(const uint64_t*)value.data);
  else printf(" type%d", value.type);
}

static void on_key(cmap_handle_t, cmap_track_handle_t, int32_t event, const char* key, struct cmap_notify_value after,
                   struct cmap_notify_value before, void*) {
  printf("%s %s", event == CMAP_TRACK_ADD ? "added" : event == CMAP_TRACK_DELETE ? "deleted" : "modified", key);
  print_value(before);
  print_value(after);
  printf("\n");
}

static cs_error_t print_keys(const char* prefix) {
  cmap_iter_handle_t iterator = 0;
  char key[CMAP_KEYNAME_MAXLEN + 1];
  REQUIRE(cmap_iter_init(cmap, prefix, &iterator) == CS_OK);
  while (cmap_iter_next(cmap, iterator, key, NULL, NULL) == CS_OK) {
    uint64_t data[128];
    struct cmap_notify_value value = {.len = sizeof data, .data = data};
    REQUIRE(cmap_get(cmap, key, data, &value.len, &value.type) == CS_OK);
    printf("key %s", key);
    print_value(value);
    printf("\n");
  }
  return cmap_iter_finalize(cmap, iterator);
}

static cs_error_t watch(const char* key) {
  const int prefix = key[strlen(key) - 1] == '.' ? CMAP_TRACK_PREFIX : 0;
  const int events = CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_MODIFY;
  return cmap_track_add(cmap, key, events | prefix, on_key, NULL, &(cmap_track_handle_t){0});
}

static cs_error_t connect_cpg(unsigned flags) {
  cpg_model_v1_data_t model = {CPG_MODEL_V1, on_message, on_group, on_totem, flags};
  const cs_error_t code = RETRY(cpg_model_initialize(&cpg, CPG_MODEL_V1, (cpg_model_data_t*)&model, NULL));
  return code == CS_OK ? cpg_fd_get(cpg, &descriptors[CPG].fd) : code;
}

static cs_error_t connect_quorum(unsigned version) {
  quorum_model_v1_data_t model = {QUORUM_MODEL_V1, on_quorum, on_nodes};
  quorum_callbacks_t callbacks = {on_quorum_v0};
  uint32_t type = 0;
  const cs_error_t code =
      RETRY(version == 0 ? quorum_initialize(&quorum, &callbacks, &type)
                         : quorum_model_initialize(&quorum, QUORUM_MODEL_V1, (quorum_model_data_t*)&model, &type, NULL));
  return code == CS_OK ? quorum_fd_get(quorum, &descriptors[QUORUM].fd) : code;
}

static cs_error_t execute(const char* command, const char* argument) {
  const unsigned number = (unsigned)strtoul(argument, NULL, 0);
  if (!strcmp(command, "cpg")) return connect_cpg(number);
  if (!strcmp(command, "quorum")) return connect_quorum(number);
  if (!strcmp(command, "join")) return group = parse_name(argument), RETRY(cpg_join(cpg, &group));
  if (!strcmp(command, "leave")) return RETRY(cpg_leave(cpg, &group));
  if (!strcmp(command, "send")) return send_pattern(cpg, number, (uint32_t)getpid());
  if (!strcmp(command, "flood")) return flood_size = number, CS_OK;
  if (!strcmp(command, "finalize")) return descriptors[CPG].fd = -1, cpg_finalize(cpg);
  if (!strcmp(command, "track")) return RETRY(quorum_trackstart(quorum, number));
  if (!strcmp(command, "untrack")) return RETRY(quorum_trackstop(quorum));
  if (!strcmp(command, "cmap")) return cmap_initialize_map(&cmap, number), cmap_fd_get(cmap, &descriptors[CMAP].fd);
  if (!strcmp(command, "keys")) return print_keys(argument);
  if (!strcmp(command, "watch")) return watch(argument);
  if (!cfg) REQUIRE(RETRY(corosync_cfg_initialize(&cfg, NULL)) == CS_OK);
  if (!strcmp(command, "addresses")) return prints_addresses = true, CS_OK;
  if (!strcmp(command, "kill-node")) return RETRY(corosync_cfg_kill_node(cfg, number, "requested by a test"));
  if (!strcmp(command, "reload")) return RETRY(corosync_cfg_reload_config(cfg));
  REQUIRE(!strcmp(command, "shutdown"));
  return RETRY(corosync_cfg_try_shutdown(cfg, (corosync_cfg_shutdown_flags_t)number));
}

static void dispatch(int library, cs_error_t (*function)(uint64_t, cs_dispatch_flags_t), uint64_t handle) {
  if (!descriptors[library].revents) return;
  const cs_error_t code = function(handle, CS_DISPATCH_ALL);
  if (code == CS_OK) return;
  printf("dispatch %s\n", code_name(code));
  descriptors[library].fd = -1;
}

int main(void) {
  setvbuf(stdin, NULL, _IONBF, 0);  // poll() does not see buffered input
  setvbuf(stdout, NULL, _IOLBF, 0);
  printf("= %d\n", getpid());
  while (poll(descriptors, DESCRIPTORS, flood_size ? 0 : -1) >= 0) {
    dispatch(CPG, cpg_dispatch, cpg);
    dispatch(QUORUM, quorum_dispatch, quorum);
    dispatch(CMAP, cmap_dispatch, cmap);
    if (flood_size) REQUIRE(send_pattern(cpg, flood_size, (uint32_t)getpid()) == CS_OK);
    if (!descriptors[INPUT].revents) continue;
    char line[512], command[32] = "", argument[400] = "";
    if (!fgets(line, sizeof line, stdin)) return 0;
    sscanf(line, "%31s %399s", command, argument);
    printf("= %s\n", code_name(execute(command, argument)));
  }
  return 1;
}

// Prints the results of unusual and incorrect calls. The same binary runs on Corosync and on Relevo.
// It runs on node 1 of three, with two links. guarantees.c has the calls that crash Corosync 3.1.7 or expose its faults.
#include <arpa/inet.h>

#include "support.h"

#define SHOW(call) printf("%s: %s\n", #call, code_name(call))
#define SHOW_VALUE(value) printf("  %s is %lld\n", #value, (long long)(value))

static size_t member_count, message_count;

static void on_message(cpg_handle_t, const struct cpg_name*, uint32_t, uint32_t, void*, size_t size) {
  printf("  message of %zu bytes\n", size);
  ++message_count;
}

static void on_group(cpg_handle_t, const struct cpg_name*, const struct cpg_address*, size_t members,
                     const struct cpg_address*, size_t left, const struct cpg_address*, size_t joined) {
  printf("  group has %zu members, %zu left, %zu joined\n", members, left, joined);
  member_count = members;
}

static cpg_handle_t connect_cpg(void) {
  cpg_handle_t handle = 0;
  REQUIRE(RETRY(cpg_initialize(&handle, &(cpg_callbacks_t){on_message, on_group})) == CS_OK);
  return handle;
}

static void wait_for_members(cpg_handle_t handle, size_t count) {
  for (member_count = SIZE_MAX; member_count != count;) REQUIRE(cpg_dispatch(handle, CS_DISPATCH_ONE) == CS_OK);
}

static void joins(void) {
  const cpg_handle_t first = connect_cpg(), second = connect_cpg(), third = connect_cpg();
  const struct cpg_name one = group_name("one"), other = group_name("other"), empty = {0};
  struct cpg_name longest = {CPG_MAX_NAME_LENGTH, "x"}, too_long = {CPG_MAX_NAME_LENGTH + 1, "x"};
  const struct iovec byte = {"x", 1};
  SHOW(cpg_dispatch(first, CS_DISPATCH_ONE_NONBLOCKING));
  SHOW(cpg_dispatch(first, CS_DISPATCH_ALL));
  SHOW(cpg_mcast_joined(first, CPG_TYPE_AGREED, &byte, 1));
  SHOW(cpg_leave(first, &one));
  SHOW(cpg_join(first, &too_long));
  SHOW(cpg_leave(first, &too_long));
  SHOW(RETRY(cpg_join(first, &one)));
  wait_for_members(first, 1);
  SHOW(cpg_join(first, &one));
  SHOW(cpg_join(first, &other));
  SHOW(cpg_join(second, &one));
  SHOW(RETRY(cpg_leave(first, &one)));
  wait_for_members(first, 0);
  SHOW(cpg_leave(first, &one));
  SHOW(RETRY(cpg_join(third, &empty)));
  SHOW(RETRY(cpg_join(second, &longest)));
  wait_for_members(second, 1);
  SHOW(cpg_finalize(first));
  SHOW(cpg_finalize(first));
}

static void messages(void) {
  const cpg_handle_t handle = connect_cpg();
  const struct cpg_name name = group_name("messages");
  const struct iovec byte = {"x", 1}, nothing = {"", 0};
  SHOW(RETRY(cpg_join(handle, &name)));
  SHOW(RETRY(cpg_mcast_joined(handle, CPG_TYPE_AGREED, &byte, 1)));
  SHOW(RETRY(cpg_mcast_joined(handle, CPG_TYPE_FIFO, &byte, 1)));
  SHOW(RETRY(cpg_mcast_joined(handle, CPG_TYPE_SAFE, &byte, 1)));
  SHOW(RETRY(cpg_mcast_joined(handle, CPG_TYPE_UNORDERED, &byte, 1)));
  SHOW(RETRY(cpg_mcast_joined(handle, CPG_TYPE_AGREED, &nothing, 1)));
  SHOW(RETRY(cpg_mcast_joined(handle, CPG_TYPE_AGREED, &byte, 0)));
  while (message_count < 6) REQUIRE(cpg_dispatch(handle, CS_DISPATCH_ONE) == CS_OK);
  cpg_flow_control_state_t state = CPG_FLOW_CONTROL_ENABLED;
  SHOW(cpg_flow_control_state_get(handle, &state));
  SHOW_VALUE(state);
  SHOW(cpg_finalize(handle));
}

static void iterate_groups(cpg_handle_t handle, cpg_iteration_type_t type, const struct cpg_name* name) {
  cpg_iteration_handle_t iterator = 0;
  cs_error_t code = cpg_iteration_initialize(handle, type, name, &iterator);
  printf("cpg_iteration_initialize(type %d, %s): %s\n", type, name ? name->value : "NULL", code_name(code));
  if (code != CS_OK) return;
  struct cpg_iteration_description_t entry;
  while ((code = cpg_iteration_next(iterator, &entry)) == CS_OK) {
    if (entry.group.length == 6 && !memcmp(entry.group.value, "listed", 6)) {
      printf("  node %u, %s\n", entry.nodeid, entry.pid == (uint32_t)getpid() ? "own PID" : entry.pid ? "other PID" : "PID 0");
    }
  }
  SHOW(code);
  SHOW(cpg_iteration_finalize(iterator));
  SHOW(cpg_iteration_next(iterator, &entry));
}

static void listings(void) {
  const cpg_handle_t member = connect_cpg(), outsider = connect_cpg();
  struct cpg_name listed = group_name("listed"), unknown = group_name("unknown");
  struct cpg_address members[CPG_MEMBERS_MAX];
  int count = CPG_MEMBERS_MAX;
  unsigned node = 0;
  SHOW(RETRY(cpg_join(member, &listed)));
  wait_for_members(member, 1);
  SHOW(cpg_local_get(outsider, &node));
  SHOW_VALUE(node);
  SHOW(cpg_membership_get(outsider, &listed, members, &count));
  SHOW_VALUE(count);
  SHOW_VALUE(members[0].nodeid == node && members[0].pid == (uint32_t)getpid());
  SHOW(cpg_membership_get(outsider, &unknown, members, &count));
  SHOW_VALUE(count);
  for (cpg_iteration_type_t type = CPG_ITERATION_NAME_ONLY; type <= CPG_ITERATION_ALL + 1; ++type) {
    iterate_groups(outsider, type, NULL);
    iterate_groups(outsider, type, &listed);
  }
  iterate_groups(outsider, CPG_ITERATION_ONE_GROUP, &unknown);
  cpg_handle_t handle = 0;
  SHOW(cpg_model_initialize(&handle, 2, NULL, NULL));
  SHOW(cpg_initialize(&handle, NULL));
}

static void quorum_calls(void) {
  quorum_handle_t handle = 0;
  uint32_t type = QUORUM_FREE;
  int quorate = 0;
  SHOW(quorum_model_initialize(&handle, 2, NULL, &type, NULL));
  SHOW(quorum_initialize(&handle, NULL, &type));
  SHOW_VALUE(type);
  SHOW(quorum_getquorate(handle, &quorate));
  SHOW_VALUE(quorate);
  SHOW(quorum_dispatch(handle, CS_DISPATCH_ONE_NONBLOCKING));
  SHOW(quorum_dispatch(handle, 9));
  SHOW(quorum_trackstop(handle));
  SHOW(quorum_trackstart(handle, 0));
  SHOW(quorum_trackstop(handle));
  SHOW(quorum_trackstart(handle, CS_TRACK_CURRENT));
  SHOW(quorum_trackstop(handle));
  SHOW(quorum_trackstart(handle, CS_TRACK_CHANGES));
  SHOW(quorum_trackstart(handle, CS_TRACK_CHANGES));
  SHOW(quorum_trackstart(handle, CS_TRACK_CHANGES_ONLY));
  SHOW(quorum_trackstart(handle, CS_TRACK_CURRENT));
  SHOW(quorum_trackstop(handle));
  SHOW(quorum_trackstop(handle));
  SHOW(quorum_finalize(handle));
}

static void on_key(cmap_handle_t, cmap_track_handle_t, int32_t, const char*, struct cmap_notify_value,
                   struct cmap_notify_value, void*) {}

static void cmap_reads(cmap_handle_t handle) {
  char buffer[CMAP_KEYNAME_MAXLEN + 2] = "", long_key[CMAP_KEYNAME_MAXLEN + 2] = "", *text = NULL;
  memset(long_key, 'k', CMAP_KEYNAME_MAXLEN + 1);
  uint32_t u32 = 0;
  uint8_t u8 = 0;
  int32_t i32 = 0;
  size_t size = 0;
  cmap_value_types_t type = 0;
  SHOW(cmap_get_uint32(handle, "nodelist.node.0.nodeid", &u32));
  SHOW(cmap_get_int32(handle, "nodelist.node.0.nodeid", &i32));
  SHOW(cmap_get_uint8(handle, "nodelist.node.0.nodeid", &u8));
  SHOW(cmap_get_string(handle, "nodelist.node.0.nodeid", &text));
  SHOW(cmap_get_uint32(handle, "totem.cluster_name", &u32));
  SHOW(cmap_get_uint32(handle, "nodelist.node.3.nodeid", &u32));
  SHOW(cmap_get_string(handle, "totem.rrp_mode", &text));
  SHOW(cmap_get_uint8(handle, "quorum.two_node", &u8));
  SHOW(cmap_get_uint32(handle, "ab", &u32));
  SHOW(cmap_get_uint32(handle, "", &u32));
  SHOW(cmap_get_uint32(handle, "not a key!", &u32));
  SHOW(cmap_get_uint32(handle, long_key, &u32));
  SHOW(cmap_get(handle, NULL, NULL, NULL, NULL));
  SHOW(cmap_get(handle, "totem.cluster_name", NULL, NULL, NULL));
  SHOW(cmap_get(handle, "totem.cluster_name", buffer, NULL, NULL));
  SHOW(cmap_get(handle, "totem.cluster_name", NULL, &size, &type));
  SHOW_VALUE(size);
  SHOW_VALUE(type);
  SHOW((size = 3, cmap_get(handle, "totem.cluster_name", buffer, &size, &type)));
  SHOW_VALUE(size);
  SHOW((size = sizeof buffer, cmap_get(handle, "totem.cluster_name", buffer, &size, NULL)));
  SHOW_VALUE(size);
}

static void cmap_calls(void) {
  cmap_handle_t handle = 0;
  SHOW(cmap_initialize_map(&handle, 2));
  SHOW(cmap_initialize(&handle));
  cmap_reads(handle);
  char key[CMAP_KEYNAME_MAXLEN + 1];
  size_t size = 0;
  cmap_value_types_t type = 0;
  cmap_iter_handle_t iterator = 0;
  SHOW(cmap_iter_init(handle, "totem.cluster_n", &iterator));
  SHOW(cmap_iter_next(handle, iterator, NULL, &size, &type));
  SHOW(cmap_iter_next(handle, iterator, key, &size, &type));
  SHOW_VALUE(size);
  SHOW(cmap_iter_next(handle, iterator, key, NULL, NULL));
  SHOW(cmap_iter_finalize(handle, iterator));
  SHOW(cmap_iter_next(handle, iterator, key, NULL, NULL));
  SHOW(cmap_iter_finalize(handle, iterator));
  SHOW(cmap_iter_next(handle, 12345, key, NULL, NULL));
  SHOW(cmap_iter_init(handle, "unknown.", &iterator));
  SHOW(cmap_iter_next(handle, iterator, key, NULL, NULL));
  SHOW(cmap_iter_init(handle, NULL, &iterator));
  SHOW(cmap_iter_next(handle, iterator, key, NULL, NULL));
  SHOW(cmap_iter_init(handle, "totem.", NULL));
  cmap_track_handle_t track = 0;
  SHOW(cmap_track_add(handle, "totem.", 0, on_key, NULL, &track));
  SHOW(cmap_track_add(handle, "totem.", CMAP_TRACK_PREFIX, on_key, NULL, &track));
  SHOW(cmap_track_add(handle, "totem.", CMAP_TRACK_ADD | 16, on_key, NULL, &track));
  SHOW(cmap_track_add(handle, "totem.", CMAP_TRACK_ADD, NULL, NULL, &track));
  SHOW(cmap_track_add(handle, "totem.", CMAP_TRACK_ADD, on_key, NULL, NULL));
  SHOW(cmap_track_add(handle, NULL, CMAP_TRACK_ADD | CMAP_TRACK_PREFIX, on_key, NULL, &track));
  SHOW(cmap_track_add(handle, "unknown.key", CMAP_TRACK_MODIFY, on_key, NULL, &track));
  SHOW(cmap_track_add(handle, "unknown.key", CMAP_TRACK_MODIFY, on_key, NULL, &track));
  SHOW(cmap_track_delete(handle, track));
  SHOW(cmap_track_delete(handle, track));
  SHOW(cmap_dispatch(handle, CS_DISPATCH_ONE_NONBLOCKING));
  SHOW(cmap_finalize(handle));
}

static void cfg_calls(void) {
  corosync_cfg_handle_t handle = 0;
  corosync_cfg_node_address_t addresses[CFG_MAX_LINKS] = {0};
  int count = -1;
  unsigned node = 0;
  SHOW(corosync_cfg_initialize(&handle, NULL));
  SHOW(corosync_cfg_local_get(handle, &node));
  SHOW_VALUE(node);
  SHOW(corosync_cfg_get_node_addrs(handle, 9, CFG_MAX_LINKS, &count, addresses));
  SHOW(corosync_cfg_get_node_addrs(handle, 0, CFG_MAX_LINKS, &count, addresses));
  for (size_t room = 0; room <= 3; ++room) {
    memset(addresses, 0, sizeof addresses);
    SHOW(corosync_cfg_get_node_addrs(handle, 2, room, &count, addresses));
    if (room >= 2) SHOW_VALUE(count);
    for (size_t i = 0; addresses[i].address_length; ++i) {
      struct sockaddr_in address;
      memcpy(&address, addresses[i].address, sizeof address);
      printf("  length %d, family %d, %s, port %d\n", addresses[i].address_length, address.sin_family,
             inet_ntoa(address.sin_addr), ntohs(address.sin_port));
    }
  }
  SHOW(corosync_cfg_kill_node(handle, 9, "unknown node"));
  SHOW(corosync_cfg_dispatch(handle, CS_DISPATCH_ONE_NONBLOCKING));
  SHOW(corosync_cfg_finalize(handle));
}

int main(void) {
  setvbuf(stdout, NULL, _IOLBF, 0);
  joins();
  messages();
  listings();
  quorum_calls();
  cmap_calls();
  cfg_calls();
  return 0;
}

// libcfg.so.7: the addresses of the nodes, and requests to the membership daemon. Source: corosync/cfg.h.
#include <corosync/cfg.h>

#include <algorithm>
#include <cstring>
#include <string>

#include "common/io/dlm.hpp"
#include "common/io/sockaddr.hpp"
#include "membership/corosync/libraries/handles.hpp"

namespace relevo::corosync {
namespace {

constexpr std::size_t max_reason = 256;

/// The daemon never asks a program before it stops, so this library has no callback.
class Cfg : public Connection {
 public:
  static constexpr std::uint32_t handle_tag = 0x63666700;
};

cs_error_t run_command(corosync_cfg_handle_t handle, std::string_view command) {
  return with<Cfg>(handle, [&](Cfg& cfg) { return cfg.control(command); });
}

cs_error_t list_addresses(Cfg& cfg, NodeId node, std::size_t room, int& count, corosync_cfg_node_address_t* target) {
  const auto welcome = cfg.welcome();
  const auto report = cfg.library_report();
  if (!welcome || !report) return CS_ERR_LIBRARY;
  const auto found = report->addresses.find(node == NodeId() ? welcome->local : node);
  if (found == report->addresses.end()) return CS_ERR_NOT_EXIST;
  const auto listed = std::min(room, found->second.size());
  for (std::size_t i = 0; i < listed; ++i) {
    auto address = found->second[i];
    address.port = 0;  // The caller uses its own port.
    const auto socket_address = io::to_sockaddr(address);
    target[i] = {static_cast<int>(socket_address.length), {}};
    std::memcpy(target[i].address, socket_address.get(), socket_address.length);
  }
  count = static_cast<int>(listed);
  return CS_OK;
}

/// Returns the start of a caller's text as one printable line.
std::string log_text(const char* reason) {
  std::string text(reason, ::strnlen(reason, max_reason));
  std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, ' ');
  return text;
}

}  // namespace
}  // namespace relevo::corosync

using namespace relevo::corosync;

cs_error_t corosync_cfg_initialize(corosync_cfg_handle_t* cfg_handle, const corosync_cfg_callbacks_t*) {
  return initialize<Cfg>(cfg_handle, nullptr);
}

cs_error_t corosync_cfg_finalize(corosync_cfg_handle_t cfg_handle) { return finalize<Cfg>(cfg_handle); }
cs_error_t corosync_cfg_fd_get(corosync_cfg_handle_t cfg_handle, std::int32_t* selection_fd) {
  return get_descriptor<Cfg>(cfg_handle, selection_fd);
}
cs_error_t corosync_cfg_dispatch(corosync_cfg_handle_t cfg_handle, cs_dispatch_flags_t dispatch_flags) {
  return dispatch<Cfg>(cfg_handle, dispatch_flags);
}
cs_error_t corosync_cfg_local_get(corosync_cfg_handle_t handle, unsigned* local_nodeid) {
  return get_local_node<Cfg>(handle, local_nodeid);
}
cs_error_t corosync_cfg_reload_config(corosync_cfg_handle_t handle) { return run_command(handle, "reload"); }
cs_error_t corosync_cfg_reopen_log_files(corosync_cfg_handle_t handle) { return run_command(handle, "reopen-logs"); }

cs_error_t corosync_cfg_get_node_addrs(corosync_cfg_handle_t cfg_handle, unsigned nodeid, std::size_t max_addrs,
                                       int* num_addrs, corosync_cfg_node_address_t* addrs) {
  const auto list = [&](Cfg& cfg) { return list_addresses(cfg, relevo::NodeId(nodeid), max_addrs, *num_addrs, addrs); };
  return with<Cfg>(cfg_handle, list, num_addrs, addrs);
}

cs_error_t corosync_cfg_kill_node(corosync_cfg_handle_t cfg_handle, unsigned nodeid, const char* reason) {
  const auto kill = [&](Cfg& cfg) {
    return cfg.control("leave-node " + std::to_string(nodeid) + " " + log_text(reason));
  };
  return with<Cfg>(cfg_handle, kill, reason);
}

cs_error_t corosync_cfg_try_shutdown(corosync_cfg_handle_t cfg_handle, corosync_cfg_shutdown_flags_t flags) {
  return with<Cfg>(cfg_handle, [&](Cfg& cfg) {
    if (value_of(flags) == COROSYNC_CFG_SHUTDOWN_FLAG_REGARDLESS ||
        value_of(flags) == COROSYNC_CFG_SHUTDOWN_FLAG_IMMEDIATE)
      return cfg.control("shutdown");
    if (value_of(flags) != COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST) return CS_ERR_INVALID_PARAM;
    // This is the objection that DLM would raise if it were asked.
    return relevo::io::dlm_lockspaces().empty() ? cfg.control("shutdown") : CS_ERR_BUSY;
  });
}

cs_error_t corosync_cfg_trackstart(corosync_cfg_handle_t cfg_handle, std::uint8_t) {
  return not_supported<Cfg>(cfg_handle);
}
cs_error_t corosync_cfg_trackstop(corosync_cfg_handle_t cfg_handle) { return not_supported<Cfg>(cfg_handle); }
cs_error_t corosync_cfg_replyto_shutdown(corosync_cfg_handle_t cfg_handle, corosync_cfg_shutdown_reply_flags_t) {
  return not_supported<Cfg>(cfg_handle);
}
cs_error_t corosync_cfg_ring_status_get(corosync_cfg_handle_t cfg_handle, char***, char***, unsigned*) {
  return not_supported<Cfg>(cfg_handle);
}
cs_error_t corosync_cfg_node_status_get(corosync_cfg_handle_t cfg_handle, unsigned, corosync_cfg_node_status_version_t,
                                        void*) {
  return not_supported<Cfg>(cfg_handle);
}

// Creates the first node of a cluster and joins further nodes. The work is done by relevo-hostd, as it is for
// `pcs cluster setup` and `pcs cluster node add`.
#include "cli/cluster_admin/vip_cluster.hpp"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <unistd.h>

#include <array>
#include <memory>

#include "cli/cluster_admin/membership_check.hpp"
#include "cli/cluster_admin/new_cluster.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/session/session.hpp"
#include "cli/supervisor/preflight.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::cluster_admin {
namespace {

using hostd::ops;
using hostd::client::Progress;
using hostd::client::request;

/// Returns the first local IP address whose subnet contains `wanted`, or an empty string.
/// The result can be `wanted` itself.
std::string local_address_in_subnet(const Address& wanted) {
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) return {};
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> all(first, ::freeifaddrs);
  const auto text = ip_text(wanted);
  std::array<std::uint8_t, 16> other{};
  const int family = ::inet_pton(AF_INET, text.c_str(), other.data()) == 1    ? AF_INET
                     : ::inet_pton(AF_INET6, text.c_str(), other.data()) == 1 ? AF_INET6
                                                                              : AF_UNSPEC;
  const std::size_t size = family == AF_INET ? 4 : 16;
  for (const auto* one = first; one != nullptr; one = one->ifa_next) {
    if (one->ifa_addr == nullptr || one->ifa_netmask == nullptr || one->ifa_addr->sa_family != family) continue;
    const std::size_t offset = family == AF_INET ? offsetof(sockaddr_in, sin_addr) : offsetof(sockaddr_in6, sin6_addr);
    const auto* own = reinterpret_cast<const std::uint8_t*>(one->ifa_addr) + offset;
    const auto* mask = reinterpret_cast<const std::uint8_t*>(one->ifa_netmask) + offset;
    bool is_in_subnet = true;
    for (std::size_t i = 0; i < size; ++i) is_in_subnet = is_in_subnet && ((own[i] ^ other[i]) & mask[i]) == 0;
    std::array<char, INET6_ADDRSTRLEN> name{};
    if (is_in_subnet && ::inet_ntop(family, own, name.data(), name.size()) != nullptr) return name.data();
  }
  return {};
}

constexpr const char* cluster_name = "servers";

/// A new cluster has no fence device, so it would start nothing with fencing enabled. No other cluster property is
/// set: whatever an address needs is a meta attribute of that address.
Status disable_fencing() {
  auto session = session::Session::open({});
  if (!session) return pass(session.error());
  auto change = edit::set_properties({session->document(), false, true}, {{"stonith-enabled", "false"}});
  session::CommitOptions commit_options;
  commit_options.client = "vip";
  return session->commit(std::move(change.operations), commit_options);
}

/// Returns whether create_cluster() wrote cluster.conf but was interrupted before its last step, disable_fencing().
bool is_interrupted() {
  const auto root = io::find_root("");
  const auto config = supervisor::check_config(root);
  if (!config || config->totem.cluster_name != cluster_name || config->nodes.size() != 1) return false;
  if (!io::file_exists(root.cib_file())) return true;
  const auto stored = io::read_file(root.cib_file()).and_then(cib::Document::parse);
  return stored && !stored->section("resources").first_child() && !cib::property(*stored, "stonith-enabled");
}

}  // namespace

Result<session::Session> open_cluster() {
  auto session = session::Session::open({});
  if (!session && session.error().kind == ErrorKind::not_connected)
    return fail(ErrorKind::not_connected, msg::vip_command::cluster_not_running());
  if (!session && session.error().kind == ErrorKind::permission && ::geteuid() != 0)
    return fail(ErrorKind::permission, msg::vip_command::root_required());
  return session;
}

std::string host_name() {
  std::array<char, 256> name{};
  ::gethostname(name.data(), name.size() - 1);
  return name.data();
}

bool has_cluster_config() {
  const auto root = io::find_root("");
  if (!io::file_exists(supervisor::config_path(root))) return false;
  const auto config = supervisor::check_config(root);
  return !config || !config::is_unfinished(*config);
}

bool needs_setup() { return !has_cluster_config() || (::geteuid() == 0 && is_interrupted()); }

Result<std::string> node_address_for(const Address& address) {
  auto own = local_address_in_subnet(address);
  if (own.empty()) return fail(ErrorKind::not_found, msg::vip_command::address_outside_subnets(ip_text(address)));
  if (own == ip_text(address)) return fail(ErrorKind::invalid, msg::vip_command::address_is_local(own));
  return own;
}

Status create_cluster(const Address& address, const std::string& node_address) {
  const auto own = node_address.empty() ? node_address_for(address) : Result<std::string>(node_address);
  if (!own) return pass(own.error());
  const auto root = io::find_root("");
  const auto name = host_name();
  if (!has_cluster_config()) {
    NewCluster wanted;
    wanted.name = cluster_name;
    wanted.nodes = {{name, {*own}}};
    const auto made = request(root, ops.set_up, {.hosts = {name}, .config = config_text(wanted)}, Progress::hidden);
    if (!made) return pass(made.error());
  }
  for (const auto& operation : {ops.start_hosts, ops.enable_hosts})
    if (const auto done = request(root, operation, {.hosts = {name}}, Progress::hidden); !done)
      return pass(done.error());
  return disable_fencing();
}

void destroy_cluster() {
  (void)request(io::find_root(""), ops.destroy_hosts, {.hosts = {host_name()}}, Progress::hidden);
}

Result<std::string> create_join_command() {
  const auto root = io::find_root("");
  const auto config = supervisor::check_config(root);
  std::string address;
  if (config)
    for (const auto& node : config->nodes)
      if (node.name == host_name()) address = config::first_address(node);
  const auto made = request(root, ops.invite, {address});
  if (!made) return pass(made.error());
  return "relevo vip join " + made->line;
}

Result<std::string> join_cluster(const std::string& line) {
  const auto root = io::find_root("");
  const auto accepted = request(root, ops.accept_invitation, {line});
  if (!accepted) return pass(accepted.error());
  auto name = accepted->name;
  const auto added = hostd::client::request_on(root, name, ops.add_sender);
  // An inviting node of an earlier release does not verify the join itself.
  const auto joined = added ? wait_for_members(root, {name}, default_join_limit) : pass(added.error());
  if (joined) return name;
  // A node that is configured but cannot join would count against the quorum of the others.
  const bool is_undone = !has_cluster_config() || hostd::client::request_on(root, name, ops.remove_sender).has_value();
  return fail(joined.error().kind, is_undone
                                       ? msg::vip_command::join_undone(joined.error().reason, name)
                                       : msg::vip_command::join_pending(joined.error().reason, host_name(), name));
}

}  // namespace relevo::cli::cluster_admin

// Creates the first node of a cluster and joins further nodes. The work is done by relevo-hostd, as it is for
// `pcs cluster setup` and `pcs cluster node add`.
#include "cli/admin/cluster/vip_cluster.hpp"

#include <unistd.h>

#include <array>

#include "cli/admin/cluster/cloud.hpp"
#include "cli/admin/cluster/membership_check.hpp"
#include "cli/admin/cluster/new_cluster.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "cli/session/session.hpp"
#include "cli/supervisor/other_stack.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/dmi.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/cloud.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::cluster_admin {
namespace {

using hostd::ops;
using hostd::client::Progress;
using hostd::client::request;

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

/// Adds the ports to the reason of a failed join, because a cloud filters traffic outside the host.
UserMessage with_cloud_ports(const io::Root& root, const UserMessage& reason) {
  const auto* cloud = local_cloud(root);
  if (cloud == nullptr || !reason.find(msg::hostd::join_token_expired).empty() ||
      !reason.find(msg::hostd::duplicate_host_name).empty())
    return reason;
  return msg::cloud::join_blocked(reason, cloud->title, hostd::read_settings(root).value_or(hostd::Settings{}).port);
}

}  // namespace

Status check_no_corosync() {
  return supervisor::check_no_other_stack() ? Status() : fail(msg::cloud::corosync_running());
}

Result<session::Session> open_cluster() {
  auto session = session::Session::open({});
  if (!session && session.error().kind == ErrorKind::not_connected) {
    if (const auto alone = check_no_corosync(); !alone) return fail(ErrorKind::not_connected, alone.error().reason);
    return fail(ErrorKind::not_connected,
                has_cluster_config() ? msg::cloud::configured_but_stopped(supervisor::config_path(io::find_root("")))
                                     : msg::vip_command::cluster_not_running());
  }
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

Status create_cluster(const Address& address, const std::string& node_address) {
  if (auto alone = check_no_corosync(); !alone) return alone;
  const auto own = node_address.empty() ? node_address_for(address) : Result<std::string>(node_address);
  if (!own) return pass(own.error());
  const auto root = io::find_root("");
  const auto name = host_name();
  if (!has_cluster_config()) {
    NewCluster wanted;
    wanted.name = cluster_name;
    wanted.nodes = {{name, {*own}}};
    const auto text = with_cloud_timers(root, config_text(wanted), false);
    const auto made = request(root, ops.set_up, {.hosts = {name}, .config = text}, Progress::hidden);
    if (!made) return pass(made.error());
    print_cloud_timers(root, text);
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
  if (!accepted) return fail(accepted.error().kind, with_cloud_ports(root, accepted.error().reason));
  auto name = accepted->name;
  const auto added = hostd::client::request_on(root, name, ops.add_sender);
  // An inviting node of an earlier release does not verify the join itself.
  const auto joined = added ? wait_for_members(root, {name}, default_join_limit) : pass(added.error());
  if (joined) return name;
  // A node that is configured but cannot join would count against the quorum of the others.
  const bool is_undone = !has_cluster_config() || hostd::client::request_on(root, name, ops.remove_sender).has_value();
  const auto reason = with_cloud_ports(root, joined.error().reason);
  return fail(joined.error().kind, is_undone ? msg::vip_command::join_undone(reason, name)
                                             : msg::vip_command::join_pending(reason, host_name(), name));
}

}  // namespace relevo::cli::cluster_admin

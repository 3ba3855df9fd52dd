// Reads the host list from cluster.conf or from relevo-hostd, and forwards requests to the hosts.
#include "cli/diagnosis/doctor/hosts.hpp"

#include <sys/utsname.h>

#include "cli/diagnosis/doctor/codec.hpp"
#include "cli/diagnosis/doctor/parallel.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/resolve.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/doctor.hpp"

namespace relevo::cli::doctor {
namespace {

void add_authenticated_hosts(const io::Root& root, HostList& list) {
  using Known = hostd::ByHost<hostd::KnownHost>;
  const auto ask = [root] { return hostd::client::request(root, hostd::ops.known_hosts).value_or(Known()); };
  for (const auto& [name, host] : Parallel<Known>({ask}, 1, Clock::now() + 5s).take(0).value_or(Known())) {
    list.addresses[name] = {host.address};
    if (host.is_this) list.local = name;
  }
}

void add_nodes(const config::ClusterConfig& config, HostList& list) {
  const auto short_name = [](const std::string& name) { return name.substr(0, name.find('.')); };
  std::string by_name;
  for (const auto& node : config.nodes) {
    list.addresses[node.name] = node.addresses;
    if (node.name == list.local || (by_name.empty() && short_name(node.name) == short_name(list.local)))
      by_name = node.name;
  }
  const auto has_own_address = [](const config::NodeConfig& node) {
    return std::ranges::any_of(config::link_addresses(node),
                               [](const auto& name) { return find_own_address(name).has_value(); });
  };
  if (!by_name.empty())
    list.local = by_name;
  else if (const auto found = std::ranges::find_if(config.nodes, has_own_address); found != config.nodes.end())
    list.local = found->name;
  else
    list.config_error = msg::doctor::not_a_node();
}

}  // namespace

std::optional<net::InterfaceAddress> find_own_address(const std::string& name) {
  const auto all = net::addresses();
  if (!all) return std::nullopt;
  for (const auto& address : resolve_name(name))
    for (const auto& own : *all)
      if (ip_text(own.ip) == address) return own;
  return std::nullopt;
}

HostList list_hosts(const io::Root& root) {
  HostList list;
  if (utsname system{}; ::uname(&system) == 0) list.local = system.nodename;
  auto config = supervisor::check_config(root);
  if (config && !config::is_unfinished(*config)) {
    add_nodes(*config, list);
    list.config = std::move(*config);
  } else {
    if (!config && io::file_exists(supervisor::config_path(root))) list.config_error = config.error().reason;
    add_authenticated_hosts(root, list);
  }
  // A host that has not been authenticated has no address yet.
  if (auto& own = list.addresses[list.local]; !list.config) std::erase(own, "");
  return list;
}

relevo::doctor::PeerFacts measure_peer(const io::Root& root, const std::string& name) {
  const auto now_ms = [] { return std::chrono::system_clock::now().time_since_epoch() / 1ms; };
  const std::int64_t sent = now_ms();
  const auto reply = hostd::client::request_on(root, name, hostd::ops.doctor_clock);
  if (!reply) return {reply.error().reason};
  // The peer has read its clock at an unknown moment between the request and the reply.
  const auto remote = std::max<std::int64_t>(reply->time_ms, 0);
  return {{}, reply->running, remote - std::clamp(remote, sent, std::max<std::int64_t>(sent, now_ms()))};
}

relevo::doctor::HostFacts request_facts(const io::Root& root, const std::string& name, const Selection& selection) {
  // A host gathers the facts of a whole area, and an earlier release rejects the IDs that it does not know.
  // The areas `cluster` and `configuration` need no work on the host.
  const auto area = selection.only.substr(0, selection.only.find('.'));
  const auto reply = hostd::client::request_on(root, name, hostd::ops.doctor_facts,
                                               {area == "cluster" ? "configuration" : area, selection.record});
  if (reply) return decode_facts(reply->text);
  relevo::doctor::HostFacts facts;
  facts.error = reply.error().reason;
  return facts;
}

}  // namespace relevo::cli::doctor

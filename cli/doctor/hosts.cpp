// Reads the host list from cluster.conf or from relevo-hostd, and forwards requests to the hosts.
#include "cli/doctor/hosts.hpp"

#include <sys/utsname.h>

#include <nlohmann/json.hpp>

#include "cli/doctor/codec.hpp"
#include "cli/doctor/parallel.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/hostd/protocol/doctor_requests.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/resolve.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::doctor {
namespace {

Result<nlohmann::json> forward(const io::Root& root, const std::string& name, const char* request,
                               const Selection& selection = {}) {
  auto reply = hostd::client::request_hostd(
      root, hostd::protocol::doctor_forward_request,
      {{"name", name}, {"request", request}, {"only", selection.only}, {"record", selection.record}}, false);
  // An earlier release answers 404. It may send the reason without a code.
  if (!reply && reply.error().kind == ErrorKind::not_found &&
      !reply.error().reason.is_any_of({msg::hostd::host_unknown, msg::hostd::address_unknown}))
    return fail(ErrorKind::unsupported, msg::doctor::host_too_old());
  return reply;
}

void add_authenticated_hosts(const io::Root& root, HostList& list) {
  const auto ask = [root] {
    const auto none = nlohmann::json::object();
    return hostd::client::request_hostd(root, "known", none, false).value_or(none);
  };
  const auto known = Parallel<nlohmann::json>({ask}, 1, Clock::now() + 5s).take(0);
  if (!known) return;
  for (const auto& [name, entry] : known->items()) {
    list.addresses[name] = {resmgr::text_of(entry, "address")};
    if (resmgr::flag_of(entry, "is_this")) list.local = name;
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
  const auto reply = forward(root, name, hostd::protocol::doctor_clock_request);
  if (!reply) return {reply.error().reason};
  // The peer has read its clock at an unknown moment between the request and the reply.
  const auto remote = std::max<std::int64_t>(resmgr::signed_of(*reply, "time_ms"), 0);
  return {{},
          resmgr::flag_of(*reply, "running"),
          remote - std::clamp(remote, sent, std::max<std::int64_t>(sent, now_ms()))};
}

relevo::doctor::HostFacts request_facts(const io::Root& root, const std::string& name, const Selection& selection) {
  // A host gathers the facts of a whole area, and an earlier release rejects the IDs that it does not know.
  // The areas `cluster` and `configuration` need no work on the host.
  const auto area = selection.only.substr(0, selection.only.find('.'));
  const auto request = [&](const std::string& only) {
    return forward(root, name, hostd::protocol::doctor_facts_request, {only, selection.record});
  };
  auto reply = request(area == "cluster" ? "configuration" : area);
  if (!reply && area == "storage") reply = request("configuration");
  if (reply) return decode_facts(resmgr::text_of(*reply, "text"));
  relevo::doctor::HostFacts facts;
  facts.error = reply.error().reason;
  return facts;
}

}  // namespace relevo::cli::doctor

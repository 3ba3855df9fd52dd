// The coordinator of a cluster setup: run_preflight(), prepare(), decide() and commit(). See
// docs/internals/hostd.md.
#include "cli/hostd/daemon/setup.hpp"

#include <sodium.h>

#include <algorithm>
#include <compare>
#include <ctime>
#include <filesystem>
#include <set>

#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/protocol/loopback.hpp"
#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hostd.hpp"
#include "membership/stack/level.hpp"
#include "resmgr/cib/apply.hpp"

namespace relevo::cli::hostd {

struct SetupState {
  Responder responder;
  std::vector<std::string> hosts;
  std::string id, text, key;  ///< the setup ID, the configuration text, and the cluster key in base64
  bool force = false, joins = false;
  config::ClusterConfig config{};
};

namespace {

using protocol::is_loopback_address;
using NodeStates = ByHost<Answered<NodeState>>;

constexpr std::int64_t max_clock_skew = 5;
constexpr std::size_t key_size = 256;

/// Validates a setup ID. The ID comes from another host and becomes part of a file name.
bool is_setup_id(const std::string& text) {
  return !text.empty() && text.size() <= 64 && text.find_first_not_of("0123456789abcdef") == std::string::npos;
}

std::string random_bytes(std::size_t size) {
  std::string bytes(size, '\0');
  randombytes_buf(bytes.data(), size);
  return bytes;
}

std::string new_id() {
  std::string out;
  const auto bytes = random_bytes(12);
  for (const auto byte : as_bytes(bytes)) out += fmt::format("{:02x}", byte);
  return out;
}

/// Returns an error for each configured IP address that its host does not have, which usually indicates a typo.
/// name_resolution_errors() checks the addresses that are names.
std::vector<UserMessage> missing_address_errors(const SetupState& setup, const NodeStates& states) {
  std::vector<UserMessage> out;
  for (const auto& node : setup.config.nodes) {
    const auto state = states.find(node.name);
    if (state == states.end()) continue;
    // The list is empty if the host has not answered, which is a separate error.
    const auto& own = state->second.answer.addresses;
    for (const auto& address : config::link_addresses(node))
      if (const auto ip = parse_ip(address);
          ip && !own.empty() && std::find(own.begin(), own.end(), ip_text(*ip)) == own.end())
        out.push_back(msg::hostd::address_not_on_host(node.name, address));
  }
  return out;
}

/// Returns the node addresses in the configuration that are host names.
std::vector<std::string> address_names(const config::ClusterConfig& config) {
  std::vector<std::string> names;
  for (const auto& node : config.nodes)
    for (const auto& address : config::link_addresses(node))
      if (!parse_ip(address)) names.push_back(address);
  return names;
}

/// Returns the addresses that the other nodes could never reach. Debian's installer maps a host's name to 127.0.1.1.
std::vector<UserMessage> loopback_errors(const SetupState& setup, const NodeStates& states) {
  std::vector<UserMessage> out;
  if (setup.config.nodes.size() < 2) return out;
  for (const auto& [host, state] : states)
    for (const auto& [name, ips] : state.answer.resolved)
      if (!ips.empty() && is_loopback_address(ips.front()))
        out.push_back(msg::hostd::name_resolves_to_loopback(host, name, ips.front()));
  for (const auto& node : setup.config.nodes)
    for (const auto& address : config::link_addresses(node))
      if (is_loopback_address(address) && !config::is_unfinished(setup.config))
        out.push_back(msg::hostd::loopback_address(node.name, address));
  return out;
}

/// Returns the names that a host cannot resolve, or that lead a host to an address that it does not have.
std::vector<UserMessage> name_resolution_errors(const SetupState& setup, const NodeStates& states) {
  std::vector<UserMessage> out;
  for (const auto& [host, state] : states) {
    const auto& resolved = state.answer.resolved;
    const auto& own = state.answer.addresses;
    const auto is_own = [&own](const std::string& ip) {
      return is_loopback_address(ip) || std::ranges::count(own, ip);
    };
    for (const auto& node : setup.config.nodes)
      for (const auto& name : config::link_addresses(node)) {
        if (!resolved.contains(name)) continue;
        const auto& ips = resolved.at(name);
        if (ips.empty())
          out.push_back(msg::hostd::name_unresolved(host, name));
        else if (node.name == host && std::ranges::none_of(ips, is_own))
          out.push_back(msg::hostd::resolved_address_not_on_host(host, ips[0], name));
      }
  }
  return out;
}

/// Returns the UDP addresses and ports that the cluster will bind. A name can resolve to any address of its host, so
/// the wildcard address is checked in its place.
std::vector<UdpPort> ring_ports(const config::ClusterConfig& config) {
  std::vector<UdpPort> out;
  for (const auto& node : config.nodes)
    for (const auto link : config::link_numbers(node))
      out.push_back(
          {parse_ip(node.addresses[link]) ? node.addresses[link] : "0.0.0.0", config::port_of_link(config, link)});
  return out;
}

/// The release that a host runs. Sorts from oldest to newest. An earlier release reports no protocol level, and gets 0.
struct Release {
  unsigned level = 0;
  UserMessage version;
  std::string host;
  std::strong_ordering operator<=>(const Release&) const = default;
};

UserMessage version_of(const NodeState& state) {
  const auto& version = state.version;
  return version.empty() ? msg::hostd::version_unknown() : verbatim(version);
}

std::vector<Release> releases_of(const SetupState& setup, const NodeStates& states, const std::string& own_name) {
  std::vector<Release> out;
  for (const auto& [name, state] : states)
    if (state.ok()) out.push_back({state.answer.level, version_of(state.answer), name});
  // The existing nodes are not queried. They run the same release as this host, or an adjacent one.
  if (setup.joins) out.push_back({stack::own_level, verbatim(RELEVO_VERSION), own_name});
  std::sort(out.begin(), out.end());
  return out;
}

/// Returns whether the releases can form a cluster. Adjacent protocol levels can, which allows a rolling upgrade.
bool are_compatible_releases(const std::vector<Release>& releases) {
  return releases.empty() || stack::are_compatible(releases.front().level, releases.back().level);
}

/// Returns the error or warning about mixed releases, or an empty message if all hosts run the same version.
UserMessage release_mismatch_message(const std::vector<Release>& releases) {
  if (!are_compatible_releases(releases)) {
    const auto &oldest = releases.front(), &newest = releases.back();
    return msg::hostd::releases_incompatible(oldest.host, oldest.version, newest.host, newest.version);
  }
  std::vector<UserMessage> each;
  std::set<UserMessage> versions;
  for (const auto& one : releases) {
    versions.insert(one.version);
    each.push_back(msg::general::context(one.host, one.version));
  }
  return versions.size() < 2 ? UserMessage() : msg::hostd::releases_differ(join_messages(each, ", "));
}

/// Returns the problems that prevent the setup, one line for each.
std::vector<UserMessage> preflight_errors(const SetupState& setup, const NodeStates& states, std::int64_t now) {
  std::vector<UserMessage> out;
  bool taken = false;
  for (const auto& [name, state] : states) {
    if (!state.ok()) {
      out.push_back(state.message_of(name));
      continue;
    }
    const auto& answer = state.answer;
    const auto skew = std::clamp<std::int64_t>(answer.time, 0, INT64_MAX / 2) - now;
    if (skew > max_clock_skew || skew < -max_clock_skew)
      out.push_back(skew < 0 ? msg::hostd::clock_behind(name, -skew) : msg::hostd::clock_ahead(name, skew));
    // If a cluster is running there, its own daemon holds the port, and releases it when that cluster is destroyed.
    if (!answer.running)
      for (const auto port : std::set(answer.taken.begin(), answer.taken.end()))
        out.push_back(msg::hostd::port_in_use(name, port));
    if (setup.force) continue;
    if (answer.running)
      out.push_back(msg::hostd::cluster_services_running(name)), taken = true;
    else if (answer.configured)
      out.push_back(msg::hostd::cluster_configuration_found(name)), taken = true;
  }
  if (!setup.force)
    for (const auto& list : {missing_address_errors(setup, states), name_resolution_errors(setup, states)})
      out.insert(out.end(), list.begin(), list.end());
  for (auto& one : loopback_errors(setup, states)) out.push_back(std::move(one));
  if (taken) out.push_back(msg::hostd::setup_needs_force());
  return out;
}

}  // namespace

std::string initial_cib(const std::string& host) {
  constexpr const char* defaults =
      R"(<meta_attributes id="build-resource-defaults"><nvpair id="build-resource-stickiness" name="resource-stickiness" value="1"/></meta_attributes>)";
  const cib::Change change{
      {{cib::Verb::create, "rsc_defaults", defaults}}, host, "pcs", "root", WallTime{std::time(nullptr)}};
  const auto made = cib::apply(cib::Document(), change);
  return made ? made->document.disk_text() : std::string();
}

void SetupCoordinator::set_up(const Setup& request, const Responder& responder) {
  const auto setup =
      std::make_shared<SetupState>(SetupState{responder, request.hosts, new_id(), request.config,
                                              to_base64(random_bytes(key_size)), request.force, request.join});
  if (setup->hosts.empty()) return responder.end(error_reply(400, msg::hostd::setup_without_hosts()));
  const auto source = msg::hostd::configuration();
  auto config = config::parse_cluster_config(setup->text, source.text());
  if (!config) return responder.end(error_reply(400, config.error().reason.with_argument("file", source)));
  setup->config = std::move(*config);
  if (!setup->joins) return run_preflight(setup);
  // Hosts that join this host's cluster need its existing key instead of a new one.
  helper_.request(ops.read_cluster_key, {}, [this, setup](const auto& reply) {
    if (!reply.ok()) return setup->responder.end(reply);
    setup->key = reply.answer.key;
    run_preflight(setup);
  });
}

/// Runs the preflight checks on all hosts, and continues with prepare() if they pass.
void SetupCoordinator::run_preflight(const SetupPtr& setup) {
  const NodeQuery query{.resolve = address_names(setup->config), .ports = ring_ports(setup->config)};
  hosts_.request_each(setup->hosts, ops.node_state, query, [this, setup](const NodeStates& states) {
    auto errors = preflight_errors(*setup, states, std::time(nullptr));
    const auto releases = releases_of(*setup, states, shared_data_.own_name());
    const auto mismatch = release_mismatch_message(releases);
    if (!are_compatible_releases(releases)) errors.push_back(mismatch);
    if (!errors.empty()) return setup->responder.end(error_reply(409, join_messages(errors, "\n")));
    for (const auto& one : setup->force ? missing_address_errors(*setup, states) : std::vector<UserMessage>())
      setup->responder.warn(one);
    for (const auto& one : name_resolution_errors(*setup, states)) setup->responder.warn(one);
    if (!mismatch.empty()) setup->responder.warn(mismatch);
    std::vector<std::string> old;
    for (const auto& [name, state] : states)
      if (state.answer.running || state.answer.configured) old.push_back("'" + name + "'");
    if (!old.empty()) setup->responder.progress(fmt::format("Destroying cluster on hosts: {}...", join(old, ", ")));
    prepare(setup);
  });
}

void SetupCoordinator::prepare(const SetupPtr& setup) {
  undecided_.insert(setup->id);
  const auto own_name = shared_data_.own_name();
  const SetupFiles files{setup->id,   own_name, setup->text, setup->key, setup->joins ? "" : initial_cib(own_name),
                         setup->force};
  hosts_.request_each(setup->hosts, ops.prepare_setup, files,
                      [this, setup](const auto& replies) { decide(setup, errors_of(replies)); });
}

/// Commits the setup if all hosts have staged the files, and aborts it otherwise.
void SetupCoordinator::decide(const SetupPtr& setup, std::vector<UserMessage> errors) {
  Status decided;
  // This write is the commit point. After it, the setup completes even if the coordinator or another host restarts.
  if (errors.empty()) decided = io::write_file_durably(decision_file(setup->id), "commit", 0600);
  undecided_.erase(setup->id);
  if (errors.empty() && decided) return commit(setup);
  if (!decided) errors.push_back(decided.error().reason);
  hosts_.request_each(setup->hosts, ops.abort_setup, {setup->id}, [setup, errors](const auto&) {
    setup->responder.end(error_reply(409, msg::hostd::setup_aborted(join_messages(errors, "\n"))));
  });
}

/// Sends `commit` to all hosts.
void SetupCoordinator::commit(const SetupPtr& setup) {
  hosts_.request_each(setup->hosts, ops.commit_setup, {setup->id}, [this, setup](const auto& replies) {
    const auto errors = errors_of(replies);
    for (const auto& error : errors) setup->responder.warn(msg::hostd::commit_pending(error));
    std::error_code ignored;
    // Keep the decision while any host has not committed, because that host will ask for the outcome.
    if (errors.empty()) std::filesystem::remove(decision_file(setup->id), ignored);
    if (errors.empty() && !setup->joins) setup->responder.progress("Cluster has been successfully set up.");
    std::vector<std::string> names;
    for (const auto& node : setup->config.nodes) {
      names.push_back(node.name);
      for (auto& address : config::link_addresses(node)) names.push_back(std::move(address));
    }
    const auto result = errors.empty() || setup->joins ? Reply{} : error_reply(503, msg::hostd::setup_incomplete());
    certificate_.extend(names, [setup, result] { setup->responder.end(result); });
  });
}

void SetupCoordinator::report_outcome(const SetupId& setup, const Respond<Outcome>& respond) const {
  if (!is_setup_id(setup.id)) return respond.fail(400, msg::hostd::setup_id_invalid());
  // An unknown setup counts as aborted. This covers a coordinator that restarted before it recorded a decision.
  respond({io::file_exists(decision_file(setup.id)) ? "commit" : undecided_.contains(setup.id) ? "open" : "abort"});
}

std::string SetupCoordinator::decision_file(const std::string& id) const {
  return root_.hostd_dir() + "/decided-" + id;
}

}  // namespace relevo::cli::hostd

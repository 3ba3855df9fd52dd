// Collects the configuration and the state of this node, and passes them to the checks in judge.cpp.
#include "cli/migrate/look.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "cli/catalogue/catalogue.hpp"
#include "cli/cluster/preflight.hpp"
#include "cli/migrate/places.hpp"
#include "cli/migrate/stack.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/echo.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"

namespace relevo::cli::migrate {
namespace {

void add(Findings& to, Findings from) { std::move(from.begin(), from.end(), std::back_inserter(to)); }

/// The input of the remaining checks. It is available only if the current stack is running and its files are readable.
struct Subject {
  config::ClusterConfig config;
  cib::Document cib;
};

/// Checks the prerequisites, and reads the configuration and the CIB. Adds any failures to `out`.
std::optional<Subject> find_subject(const Stack& from, const Stack& to, Findings& out) {
  for (const auto* stack : {&from, &to})
    if (const auto there = check_installed(*stack); !there) out.push_back({Grade::fail, there.error().message});
  const io::Root root;
  if (io::file_exists(root.cluster_conf()))
    out.push_back({Grade::fail,
                   fmt::format("{} is there: Relevo reads it and not {}, and Corosync does not know it",
                               root.cluster_conf(), root.corosync_conf()),
                   fmt::format("where it says what {} says, move it away on every node", root.corosync_conf())});
  if (exit_code(out) != 0) return std::nullopt;
  auto config = cluster::check_config(root);
  if (!config) out.push_back({Grade::fail, config.error().message});
  if (config)
    if (const auto key = cluster::check_key(root, *config); !key) out.push_back({Grade::fail, key.error().message});
  if (!is_active(from.manager)) {
    out.push_back({Grade::fail,
                   fmt::format("{} does not run on this node: what runs in the cluster cannot be seen", from.name),
                   fmt::format("'systemctl start {}', or type this on a node where it runs", from.manager)});
    return std::nullopt;
  }
  auto cib = read_cib(from);
  if (!cib) out.push_back({Grade::fail, "the cluster's configuration: " + cib.error().message});
  if (!config || !cib) return std::nullopt;
  return Subject{std::move(*config), std::move(*cib)};
}

Findings judge_members(const std::set<std::string>& online, const config::ClusterConfig& config) {
  Findings out;
  for (const auto& node : config.nodes)
    if (!online.contains(node.name))
      out.push_back(
          {Grade::warn, fmt::format("{} is not in the cluster", node.name),
           fmt::format("start it; where it is switched off, add '--without {}' to what you type", node.name)});
  if (out.empty()) out.push_back({Grade::pass, fmt::format("all {} nodes are in the cluster", config.nodes.size())});
  return out;
}

/// Reports the online nodes that do not answer an ICMP echo request. Relevo detects a node failure sooner if they do.
/// Addresses that are host names are not checked.
Findings judge_echo(const Stack& from, const std::set<std::string>& online, const config::ClusterConfig& config) {
  const auto self = ask(from, "crm_node", {"--name"});
  const auto own = std::find_if(config.nodes.begin(), config.nodes.end(),
                                [&](const auto& node) { return self && node.name == trim(*self); });
  const auto local = own == config.nodes.end() ? std::nullopt : parse_ip(own->addresses.front());
  auto socket = local ? io::EchoSocket::open(*local) : Result<io::EchoSocket>(fail("no address"));
  if (!socket) return {};
  std::map<Address, std::string> silent;
  for (const auto& node : config.nodes)
    if (const auto address = parse_ip(node.addresses.front());
        address && *address != *local && online.contains(node.name))
      silent[*address] = node.name;
  for (const auto& [address, name] : silent) socket->ask(address);
  (void)wait_until(
      [&] {
        for (const auto& address : socket->answers()) silent.erase(address);
        return silent.empty();
      },
      std::chrono::seconds(1));
  Findings out;
  for (const auto& [address, name] : silent)
    out.push_back({Grade::warn,
                   fmt::format("{} ({}) answers no ping: its death would be noticed later", name, ip_text(address)),
                   "let ICMP echo pass between the nodes"});
  return out;
}

std::set<std::string> process_names() {
  std::set<std::string> names;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", ignored))
    if (const auto name = io::read_file(entry.path() / "comm", 64)) names.emplace(trim(*name));
  return names;
}

}  // namespace

Findings look_at_pacemaker() {
  Findings out;
  const auto subject = find_subject(pacemaker_stack(), relevo_stack(), out);
  if (!subject) return out;
  const auto online = online_nodes(subject->cib, io::local_now());
  add(out, judge_members(online, subject->config));
  add(out, judge_echo(pacemaker_stack(), online, subject->config));
  add(out, judge_ring(subject->config, io::Root{}.corosync_conf(), subject->cib));
  add(out, judge_cib(subject->cib));
  add(out, judge_host(process_names(), io::read_file("/proc/mounts").value_or("")));
  add(out, judge_agents(subject->cib, [](const auto& standard, const auto& provider, const auto& type) {
        const auto there = catalogue::types(standard, provider);
        return std::find(there.begin(), there.end(), type) != there.end();
      }));
  for (const auto* name : {"corosync", "pacemaker", "sbd"})
    if (const auto text = io::read_file(std::string("/etc/default/") + name))
      add(out, judge_settings(std::string("/etc/default/") + name, *text));
  add(out, judge_places(subject->cib, io::local_now()));
  return out;
}

Findings look_at_relevo() {
  Findings out;
  const auto subject = find_subject(relevo_stack(), pacemaker_stack(), out);
  if (!subject) return out;
  add(out, judge_members(online_nodes(subject->cib, io::local_now()), subject->config));
  if (const auto right = ask(pacemaker_stack(), "corosync", {"-t"}); !right)
    out.push_back({Grade::fail, "Corosync does not take corosync.conf as it is: " + right.error().message});
  const auto key = io::read_file(io::Root{}.corosync_authkey());
  add(out, judge_return(subject->cib, subject->config, key.value_or("")));
  return out;
}

}  // namespace relevo::cli::migrate

// Commands run on the hosts of a lab, and waiting for what they promise.
#include "cli/lab/start_cluster.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <nlohmann/json.hpp>

#include "cli/lab/enter.hpp"
#include "cli/lab/interrupt.hpp"
#include "cli/support/self.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/lab.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli::lab {
namespace {

std::vector<Host> nodes_of(const Lab& lab) {
  auto hosts = hosts_of(lab);
  std::erase_if(hosts, [](const Host& host) { return host.role != Host::Role::node; });
  return hosts;
}

/// What `relevo cluster status --json` says of a node: its ring has all members, it may act, both daemons answer.
bool sees_all(const Lab& lab, const Host& host) {
  const auto status = relevo_on(lab, host, {"cluster", "status", "--json"}, std::chrono::seconds(5));
  if (!status) return false;
  const auto json = parse_json(*status);
  return json.is_object() && json.value("quorate", false) && json.value("members_online", 0U) == lab.nodes &&
         json.value("resource_manager", false);
}

/// All nodes in parallel: with wait-for-all each would otherwise wait for the next.
Status start_all(const Lab& lab, const std::vector<Host>& nodes) {
  std::vector<std::pair<pid_t, Host>> children;
  for (const auto& node : nodes) {
    const auto child = ::fork();
    if (child < 0) return fail(msg::cli::fork_failed(io::errno_text(errno)));
    if (child == 0) {
      const auto done = relevo_on(lab, node, {"cluster", "start", "--no-wait"});
      if (!done) static_cast<void>(!::write(2, (done.error().message + "\n").c_str(), done.error().message.size() + 1));
      ::_exit(done ? 0 : 1);
    }
    children.emplace_back(child, node);
  }
  Status result;
  for (const auto& [child, node] : children) {
    int status = 0;
    while (::waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
    if (status != 0 && result) result = fail(msg::lab::cluster_start_failed(node.name));
  }
  return result;
}

Status make_vip(const Lab& lab, const Host& node) {
  const auto parts = split(lab.vip, '/');
  auto done = relevo_on(lab, node,
                        {"resource", "create", "VIP", "ocf:heartbeat:IPaddr2", "ip=" + parts[0],
                         "cidr_netmask=" + parts[1], "op", "monitor", "interval=10s"});
  if (!done) return in_context(done.error(), msg::lab::vip_creation_failed());
  return {};
}

}  // namespace

Result<std::string> relevo_on(const Lab& lab, const Host& host, const std::vector<std::string>& args,
                              std::chrono::milliseconds limit) {
  std::vector<std::string> command = {self_path()};
  command.insert(command.end(), args.begin(), args.end());
  auto done = capture_in(lab, host, command, limit);
  if (!done) return pass(done.error());
  if (done->exit_code != 0) return fail(msg::lab::command_failed(host.name, join(args, " "), trim(done->out)));
  return std::move(done->out);
}

Status start_cluster_on(const Lab& lab, const Host& host) {
  // What is enabled was started by the boot.
  if (lab.systemd && relevo_on(lab, host, {"cluster", "status"}, std::chrono::seconds(5))) return {};
  auto done = relevo_on(lab, host, {"cluster", "start"});
  if (!done) return pass(done.error());
  return {};
}

Status start_cluster(const Lab& lab, const std::function<void(const std::string&)>& tell) {
  const auto nodes = nodes_of(lab);
  tell(fmt::format("Starting the cluster on {} nodes", nodes.size()));
  if (auto started = start_all(lab, nodes); !started) return started;
  for (const auto& node : nodes)
    if (!wait_until([&] { return interrupted() || sees_all(lab, node); }, std::chrono::seconds(30),
                    std::chrono::milliseconds(50)))
      return fail(ErrorKind::timeout, msg::lab::cluster_not_formed(node.name, lab.nodes, lab.name));
  if (interrupted()) return fail(msg::lab::interrupted());
  tell(fmt::format("All {} nodes have joined, and the cluster has quorum", nodes.size()));
  // The lab starts the cluster at each power-on. Without this setting, `relevo doctor` would report that it does not.
  if (!lab.systemd)
    for (const auto& node : nodes)
      if (const auto enabled = relevo_on(lab, node, {"cluster", "enable"}); !enabled) return pass(enabled.error());
  auto set = relevo_on(lab, nodes[0], {"property", "set", "stonith-enabled=false"});
  if (!set) return pass(set.error());
  // As pcs sets it in a new cluster: a host that comes back does not take from the others what runs well there.
  auto sticky = relevo_on(lab, nodes[0], {"resource", "defaults", "update", "resource-stickiness=1"});
  if (!sticky) return pass(sticky.error());
  if (lab.vip.empty()) return {};
  return make_vip(lab, nodes[0]);
}

}  // namespace relevo::cli::lab

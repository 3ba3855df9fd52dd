// Sends cluster commands and status queries to several hosts, and coordinates a stop of several nodes.
#include "cli/hostd/daemon/multi_host.hpp"

#include <algorithm>
#include <set>

#include "common/message/codes/general.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::cli::hostd {
namespace {

/// The timeout for a node that the cluster considers offline. Such a host is usually powered off, but it is still
/// queried because only its cluster daemons may have stopped.
constexpr Duration offline_host_timeout = 1s;

}  // namespace

/// A cluster command on one host, with the progress lines before and after it.
struct MultiHostCommands::Verb {
  const Operation<ClusterCommand, Nothing>* operation;
  std::string_view before, after;
};

void MultiHostCommands::add_handlers(Handlers& handlers) {
  const auto run = &MultiHostCommands::run_on_hosts;
  handlers.add(ops.start_hosts, run, this, Verb{&ops.start, "Starting Cluster...", ""});
  handlers.add(ops.stop_hosts, run, this, Verb{&ops.stop, "Stopping Cluster...", ""});
  handlers.add(ops.enable_hosts, run, this, Verb{&ops.enable, "", "Cluster Enabled"});
  handlers.add(ops.disable_hosts, run, this, Verb{&ops.disable, "", "Cluster Disabled"});
  handlers.add(ops.destroy_hosts, run, this, Verb{&ops.destroy, "", "Successfully destroyed cluster"});
  handlers.add(ops.renew_hosts, run, this, Verb{&ops.renew, "", "Now running the installed version"});
  handlers.add(ops.node_states, &MultiHostCommands::query_host_states, this);
}

void MultiHostCommands::run_on_hosts(const Verb& verb, const ClusterCommand& command, const Responder& responder) {
  for (const auto& name : command.hosts)
    if (!verb.before.empty()) responder.progress(fmt::format("{}: {}", name, verb.before));
  const auto args =
      encode(ClusterCommand{.wait = command.wait, .force = command.force, .check_quorum = command.check_quorum});
  // `unreachable` has the errors of the hosts that already failed to answer. They are reported and not contacted again.
  const auto run = [this, verb, names = command.hosts, args, responder](const ByHost<Reply>& unreachable) {
    const auto run_on = [&](const std::string& name, std::function<void(Reply)> end) {
      const auto report = [name, responder, verb, end = std::move(end)](const Reply& reply) {
        if (reply.ok() && !verb.after.empty()) responder.progress(fmt::format("{}: {}", name, verb.after));
        if (reply.body.contains("kept_guards"))
          for (const auto& unit : decode<Strings>(reply.body["kept_guards"]))
            responder.progress(fmt::format("{}: Warning: {}", name,
                                           msg::unit_guard::kept_for_boot(unit, unit_guard::guard_path(unit))));
        if (!reply.ok() && responder.host_error) responder.host_error(reply.message_of(name));
        end(reply);
      };
      if (const auto found = unreachable.find(name); found != unreachable.end()) return report(found->second);
      hosts_.send(name, *verb.operation, args, {{}, report});
    };
    request_all(names, run_on, [responder](const ByHost<Reply>& replies) {
      const auto errors = errors_of(replies);
      if (errors.empty()) return responder.end({});
      auto end = error_reply(500, join_messages(errors, "\n"));
      // The command must not print the errors again if it received them through `host_error`.
      end.body["told"] = static_cast<bool>(responder.host_error);
      responder.end(std::move(end));
    });
  };
  if (command.hosts.size() < 2 || (verb.operation != &ops.stop && verb.operation != &ops.destroy)) return run({});
  helper_.request(ops.offline_nodes, {}, [this, command, responder, run](const auto& offline) {
    drain_nodes(command, offline.answer.nodes, responder, run);
  });
}

/// Stops or moves the resources of all named hosts before any daemon stops. Otherwise resources would move to a node
/// that is about to stop, and the last node would lose quorum while it is still stopping resources.
///
/// Each host first receives the list of stopping nodes, so it can continue if this host fails (see
/// coordinated_stop.hpp). A host that does not answer could not be stopped afterward either, so it is not marked and
/// keeps its resources. `then` receives the errors of those hosts.
///
/// Without `force`, the request ends without a change if a host cannot release its DLM lockspaces.
void MultiHostCommands::drain_nodes(const ClusterCommand& command, const Strings& offline, const Responder& responder,
                                    const std::function<void(const ByHost<Reply>& unreachable)>& then) {
  const auto query = [&](const std::string& name, std::function<void(Reply)> end) {
    auto operation = ops.node_state;
    if (std::ranges::count(offline, name) != 0) operation.timeout = offline_host_timeout;
    hosts_.send(name, operation, operation.arguments({.dlm = !command.force}), {{}, std::move(end)});
  };
  request_all(command.hosts, query, [this, responder, then](ByHost<Reply> replies) {
    std::vector<UserMessage> refusals;
    StopGroup group{{}, std::to_string(loop_.wall().seconds)};
    for (const auto& [name, reply] : replies) {
      const auto state = Answered<NodeState>(reply).answer;
      if (!state.dlm_error.empty()) refusals.push_back(msg::general::context(name, state.dlm_error));
      if (state.running) group.nodes.push_back(name);
    }
    if (!refusals.empty()) return responder.end(error_reply(500, join_messages(refusals, "\n")));
    std::erase_if(replies, [](const auto& reply) { return reply.second.ok(); });
    const auto done = [then, unreachable = std::move(replies)] { then(unreachable); };
    if (group.nodes.empty()) return done();
    // The cluster must be running on the host that marks the nodes.
    const auto own = std::ranges::find(group.nodes, shared_data_.own_name());
    const auto drain_host = own != group.nodes.end() ? *own : group.nodes.front();
    // A host that has missed the announcement still stops when it receives `stop`.
    hosts_.request_each(group.nodes, ops.announce_stop, group, [this, drain_host, group, done](const auto&) {
      hosts_.request_each({drain_host}, ops.drain_nodes, group, [done](const auto&) { done(); });
    });
  });
}

void MultiHostCommands::query_host_states(const NodeQuery& query, const Responder& responder) {
  const bool query_all = query.hosts.empty();
  const auto names = query_all ? shared_data_.store().names("host/") : query.hosts;
  // A viewer may send this request, and must not make the helpers bind ports.
  const NodeQuery forwarded{.ring = query.ring, .dlm = query.dlm, .resolve = query.resolve};
  hosts_.request_each(names, ops.node_state, forwarded, [this, responder, query_all](const auto& states) {
    ByHost<Reply> replies(states.begin(), states.end());
    if (query_all) {
      std::set<std::string> nodes;
      for (const auto& [name, state] : states)
        for (const auto& node : state.answer.nodes) nodes.insert(node.name);
      const auto shown = unique_host_names(shared_data_.store(), nodes);
      std::erase_if(replies, [&](const auto& reply) { return !shown.contains(reply.first); });
    }
    responder.end(combine_replies(ops.node_state, replies));
  });
}

}  // namespace relevo::cli::hostd

// Sends cluster commands and status queries to several hosts, and coordinates a stop of several nodes.
#include "cli/hostd/daemon/multi_host.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/helper/coordinated_stop.hpp"
#include "cli/hostd/protocol/service_requests.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration host_query_timeout = 5s, host_command_timeout = std::chrono::minutes(31);
/// The timeout for a node that the cluster considers offline. Such a host is usually powered off, but it is still
/// queried because only its cluster daemons may have stopped.
constexpr Duration offline_host_timeout = 1s;
/// Longer than the time that the helper allows for the request.
constexpr Duration sbd_request_timeout = 35s;

}  // namespace

void MultiHostCommands::run_on_hosts(const nlohmann::json& args, const Responder& responder) {
  const auto verb = text_of(args, "verb");
  struct HostCommand {
    const char *name, *start_message, *done;
  };
  static constexpr std::array<HostCommand, 6> verbs = {{{"start", "Starting Cluster...", ""},
                                                        {"stop", "Stopping Cluster...", ""},
                                                        {"enable", "", "Cluster Enabled"},
                                                        {"disable", "", "Cluster Disabled"},
                                                        {"destroy", "", "Successfully destroyed cluster"},
                                                        {"renew", "", "Now running the installed version"}}};
  const auto* found = std::find_if(verbs.begin(), verbs.end(), [&](const auto& v) { return verb == v.name; });
  if (found == verbs.end()) return responder.end(error_reply(400, msg::hostd::unknown_cluster_command(verb)));
  const auto names = texts_of(args.value("hosts", nlohmann::json()));
  for (const auto& name : names)
    if (*found->start_message != '\0') responder.progress(fmt::format("{}: {}", name, found->start_message));
  const bool force = resmgr::flag_of(args, "force");
  const nlohmann::json command_args{{"wait", resmgr::number_of(args, "wait")},
                                    {"force", force},
                                    {"check_quorum", resmgr::flag_of(args, "check_quorum")}};
  // `unreachable` has the errors of the hosts that already failed to answer. They are reported and not contacted again.
  const auto run = [this, names, verb, command_args, responder,
                    done = std::string(found->done)](const std::map<std::string, Reply>& unreachable) {
    request_all(
        names,
        [&](const std::string& name, std::function<void(Reply)> end) {
          const auto report = [name, responder, done](const Reply& reply) {
            if (reply.ok() && !done.empty()) responder.progress(fmt::format("{}: {}", name, done));
            if (!reply.ok() && responder.host_error) responder.host_error(reply.message_of(name));
          };
          if (const auto found = unreachable.find(name); found != unreachable.end()) {
            report(found->second);
            return end(found->second);
          }
          hosts_.request(name, verb, command_args, host_command_timeout,
                         {{}, [report, end = std::move(end)](Reply reply) {
                            report(reply);
                            end(std::move(reply));
                          }});
        },
        [responder](const std::map<std::string, Reply>& replies) {
          std::vector<UserMessage> errors;
          for (const auto& [name, reply] : replies)
            if (!reply.ok()) errors.push_back(reply.message_of(name));
          if (errors.empty()) return responder.end({});
          auto end = error_reply(500, join_messages(errors, "\n"));
          // The command must not print the errors again if it received them through `host_error`.
          end.body["told"] = static_cast<bool>(responder.host_error);
          responder.end(std::move(end));
        });
  };
  if (names.size() < 2 || (verb != "stop" && verb != "destroy")) return run({});
  helper_.request("lost", nlohmann::json::object(),
                  {{}, [this, names, force, responder, run](const Reply& offline) {
                     drain_nodes(names, texts_of(offline.body.value("nodes", nlohmann::json())), force, responder, run);
                   }});
}

/// Stops or moves the resources of all named hosts before any daemon stops. Otherwise resources would move to a node
/// that is about to stop, and the last node would lose quorum while it is still stopping resources.
///
/// Each host first receives the list of stopping nodes, so it can continue if this host fails (see
/// coordinated_stop.hpp). A host that does not answer could not be stopped afterward either, so it is not marked and
/// keeps its resources. `then` receives the errors of those hosts.
///
/// Unless `force` is set, the request ends without a change if a host cannot release its DLM lockspaces.
void MultiHostCommands::drain_nodes(const std::vector<std::string>& names, const std::vector<std::string>& offline,
                                    bool force, const Responder& responder,
                                    const std::function<void(const std::map<std::string, Reply>& unreachable)>& then) {
  request_all(
      names,
      [this, &offline, force](const std::string& name, std::function<void(Reply)> end) {
        const bool is_offline = std::find(offline.begin(), offline.end(), name) != offline.end();
        hosts_.request(name, "node", {{"dlm", !force}}, is_offline ? offline_host_timeout : host_query_timeout,
                       {{}, std::move(end)});
      },
      [this, responder, then](std::map<std::string, Reply> states) {
        std::vector<UserMessage> refusals;
        for (const auto& [name, state] : states)
          if (const auto error = text_of(state.body, "dlm_error"); !error.empty())
            refusals.push_back(msg::general::context(name, error));
        if (!refusals.empty()) return responder.end(error_reply(500, join_messages(refusals, "\n")));
        StopGroup group{{}, std::to_string(loop_.wall().seconds)};
        for (const auto& [name, state] : states)
          if (state.ok() && resmgr::flag_of(state.body, "running")) group.nodes.push_back(name);
        std::erase_if(states, [](const auto& state) { return state.second.ok(); });
        const auto done = [then, unreachable = std::move(states)] { then(unreachable); };
        if (group.nodes.empty()) return done();
        const auto own = std::find(group.nodes.begin(), group.nodes.end(), shared_data_.own_name());
        // The `empty` request must go to a host on which the cluster is running.
        const auto drain_host = own != group.nodes.end() ? *own : group.nodes.front();
        request_all(
            group.nodes,
            [this, args = group.to_json()](const std::string& name, std::function<void(Reply)> end) {
              hosts_.request(name, "leave", args, host_query_timeout, {{}, std::move(end)});
            },
            // Ignore errors: an earlier release does not support `leave`, but it still stops when it receives `stop`.
            [this, drain_host, args = group.to_json(), done](const std::map<std::string, Reply>&) {
              hosts_.request(drain_host, "empty", args, host_command_timeout, {{}, [done](const Reply&) { done(); }});
            });
      });
}

void MultiHostCommands::forward_sbd_requests(const nlohmann::json& args, const Responder& responder) {
  forward_requests("sbd", sbd_request_timeout, args, responder);
}

void MultiHostCommands::forward_service_requests(const nlohmann::json& args, const Responder& responder) {
  forward_requests(protocol::service_request, protocol::service_request_timeout + 5s, args, responder);
}

void MultiHostCommands::forward_requests(const char* operation, Duration limit, const nlohmann::json& args,
                                         const Responder& responder) {
  const auto requests = object_of(args, "requests");
  std::vector<std::string> names;
  for (const auto& [name, request] : requests.items()) names.push_back(name);
  request_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        hosts_.request(name, operation, requests.at(name), limit, {{}, std::move(end)});
      },
      [responder](const std::map<std::string, Reply>& replies) {
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies)
          out[name] = with_message({{"status", reply.status}, {"text", text_of(reply.body, "text")}}, "message",
                                   reply.reason());
        responder.end({200, std::move(out)});
      });
}

void MultiHostCommands::query_host_states(const nlohmann::json& args, const Responder& responder) {
  auto names = texts_of(args.value("hosts", nlohmann::json()));
  const bool query_all = names.empty();
  if (query_all) names = shared_data_.store().names("host/");
  request_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        const nlohmann::json request = {{"ring", resmgr::flag_of(args, "ring")},
                                        {"dlm", resmgr::flag_of(args, "dlm")},
                                        {"resolve", texts_of(args.value("resolve", nlohmann::json()))}};
        hosts_.request(name, "node", request, host_query_timeout, {{}, std::move(end)});
      },
      [this, responder, query_all](std::map<std::string, Reply> replies) {
        if (query_all) {
          std::set<std::string> nodes;
          for (const auto& [name, reply] : replies)
            for (const auto& node : reply.body.value("nodes", nlohmann::json::array()))
              nodes.insert(text_of(node, "name"));
          const auto shown = unique_host_names(shared_data_.store(), nodes);
          std::erase_if(replies, [&](const auto& reply) { return !shown.contains(reply.first); });
        }
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies)
          out[name] = with_message({{"status", reply.status}, {"answer", reply.body}}, "message", reply.reason());
        responder.end({200, std::move(out)});
      });
}

}  // namespace relevo::cli::hostd

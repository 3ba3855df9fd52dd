// Operations that a local command requests on several hosts: authentication, removal, start, stop and status.
#include <algorithm>
#include <array>
#include <set>

#include "cli/hostd/daemon/host.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration host_query_timeout = 5s, host_auth_timeout = 15s, host_command_timeout = std::chrono::minutes(31);
/// The timeout for a node that the cluster considers offline. Such a host is usually powered off, but it is still
/// queried because only its cluster daemons may have stopped.
constexpr Duration offline_host_timeout = 1s;

}  // namespace

void request_all(const std::vector<std::string>& names,
                 const std::function<void(const std::string&, std::function<void(Reply)>)>& each,
                 std::function<void(std::map<std::string, Reply>)> done) {
  struct Collector {
    std::map<std::string, Reply> replies;
    std::size_t pending;
    std::function<void(std::map<std::string, Reply>)> done;
  };
  const auto all = std::make_shared<Collector>(Collector{{}, names.size(), std::move(done)});
  if (names.empty()) return all->done({});
  for (const auto& name : names)
    each(name, [all, name](Reply reply) {
      all->replies[name] = std::move(reply);
      if (--all->pending == 0) all->done(std::move(all->replies));
    });
}

/// The first step of `pcs host auth`. Fetches the key of each host and compares it with the stored key, before any
/// password is sent.
void Host::fetch_host_keys(const nlohmann::json& args, const Responder& responder) {
  std::vector<std::string> names;
  const auto hosts = object_of(args, "hosts");
  for (const auto& [name, entry] : hosts.items()) {
    if (!is_host_name(name)) return responder.end(error_reply(400, invalid_host_name_message(name)));
    names.push_back(name);
  }
  const auto keys = std::make_shared<std::map<std::string, std::string>>();
  request_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        auto to = destination_for(name, hosts[name]);
        to.key.clear();
        peers_.request(to, "", {}, host_query_timeout, {{}, std::move(end)},
                       [keys, name](const std::string& key) { (*keys)[name] = key; });
      },
      [this, keys, responder](const std::map<std::string, Reply>& replies) {
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies) {
          const auto& key = (*keys)[name];
          const auto known = text_of(shared_store_.get("host/" + name), "key");
          const auto* state = key == identity_.key() ? "self"
                              : known.empty()        ? "new"
                              : known == key         ? "known"
                                                     : "changed";
          out[name] = reply.ok() ? nlohmann::json{{"key", key}, {"fingerprint", fingerprint(key)}, {"state", state}}
                                 : with_message(nlohmann::json::object(), "error", reply.reason());
          if (!known.empty()) out[name]["stored"] = fingerprint(known);
        }
        responder.end({200, std::move(out)});
      });
}

/// The second step of `pcs host auth`. Sends the password to each host so that it trusts this one. Then distributes the
/// merged shared data, so that all hosts trust each other.
void Host::authenticate_hosts(const nlohmann::json& args, const Responder& responder) {
  const auto hosts = object_of(args, "hosts");
  const auto user = text_of(args, "user"), password = text_of(args, "password");
  std::vector<std::string> names;
  std::string local_name;
  for (const auto& [name, entry] : hosts.items()) {
    names.push_back(name);
    if (text_of(entry, "key") == identity_.key()) local_name = name;
  }
  const auto own_address =
      text_of(shared_store_.get("host/" + (local_name.empty() ? own_name() : local_name)), "address");
  request_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        const auto to = destination_for(name, hosts[name]);
        const nlohmann::json request = {{"user", user},
                                        {"password", password},
                                        {"you", name},
                                        {"address", to.address},
                                        {"name", local_name.empty() ? own_name() : local_name},
                                        {"own_address", own_address},
                                        {"port", own_port()}};
        if (name == local_name) return handle_password_auth({identity_.key(), ""}, request, {{}, std::move(end)});
        peers_.request(to, "trust", request, host_auth_timeout, {{}, std::move(end)});
      },
      [this, hosts, responder](const std::map<std::string, Reply>& replies) {
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies) {
          out[name] = with_message({{"status", reply.status}}, "message", reply.reason());
          if (reply.ok()) merge_shared_store(text_of(reply.body, "text"));
        }
        for (const auto& [name, reply] : replies) {
          const auto to = destination_for(name, hosts[name]);
          const nlohmann::json entry = {{"key", to.key}, {"address", to.address}, {"port", to.port}};
          if (reply.ok() && shared_store_.get("host/" + name) != entry) write("host/" + name, entry);
        }
        sync_with_all();
        responder.end({200, std::move(out)});
      });
}

/// Returns whether `name` is the system's host name, in its short or fully qualified form. An entry that has this
/// host's key under any other name is a mistake, which `pcs host deauth` may remove.
bool Host::is_own_name(const std::string& name) const {
  return name == settings_.name || settings_.name.starts_with(name + ".") || name.starts_with(settings_.name + ".");
}

/// Implements `pcs host deauth`. Removes the named hosts, or all hosts if none is named, but keeps this host's entry.
void Host::deauthenticate_hosts(const nlohmann::json& args, const Responder& responder) {
  auto names = texts_of(args.value("hosts", nlohmann::json()));
  std::vector<std::string> unknown;
  for (const auto& name : names)
    if (shared_store_.get("host/" + name).is_null()) unknown.push_back("'" + name + "'");
  if (!unknown.empty()) return responder.end(error_reply(404, msg::hostd::hosts_not_found(join(unknown, ", "))));
  if (names.empty()) names = shared_store_.names("host/");
  for (const auto& name : names)
    if (text_of(shared_store_.get("host/" + name), "key") != identity_.key() || !is_own_name(name))
      write("host/" + name, nullptr);
  // A removed host knows the session key and the certificate's private key. Replace both, so that it can neither create
  // sessions nor impersonate the web UI.
  write("session/key", new_secret());
  if (has_custom_certificate()) {
    responder.warn(msg::hostd::removed_host_has_certificate_key());
    return responder.end({});
  }
  make_certificate(
      [responder](const Status& made) { responder.end(made ? Reply{} : error_reply(503, made.error().reason)); });
}

/// Runs a cluster command, such as `start` or `stop`, on several hosts in parallel.
void Host::run_on_hosts(const nlohmann::json& args, const Responder& responder) {
  const auto verb = text_of(args, "verb");
  struct HostCommand {
    const char *name, *start_message, *done;
  };
  static constexpr std::array<HostCommand, 6> verbs = {{{"start", "Starting Cluster...", ""},
                                                        {"stop", "Stopping Cluster...", ""},
                                                        {"enable", "", "Cluster Enabled"},
                                                        {"disable", "", "Cluster Disabled"},
                                                        {"destroy", "", "Successfully destroyed cluster"},
                                                        {"renew", "", "Runs what is installed"}}};
  const auto* found = std::find_if(verbs.begin(), verbs.end(), [&](const auto& v) { return verb == v.name; });
  if (found == verbs.end()) return responder.end(error_reply(400, msg::hostd::unknown_cluster_command(verb)));
  const auto names = texts_of(args.value("hosts", nlohmann::json()));
  for (const auto& name : names)
    if (*found->start_message != '\0') responder.progress(fmt::format("{}: {}", name, found->start_message));
  const nlohmann::json command_args{{"wait", resmgr::number_of(args, "wait")}};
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
          request_host(name, verb, command_args, host_command_timeout,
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
                  {{}, [this, names, run](const Reply& offline) {
                     drain_nodes(names, texts_of(offline.body.value("nodes", nlohmann::json())), run);
                   }});
}

/// Stops or moves the resources of all named hosts before any daemon stops. Otherwise resources would move to a node
/// that is about to stop, and the last node would lose quorum while it is still stopping resources.
///
/// Each host first receives the list of stopping nodes, so it can continue if this host fails (see
/// coordinated_stop.hpp). A host that does not answer could not be stopped afterward either, so it is not marked and
/// keeps its resources. `then` receives the errors of those hosts.
void Host::drain_nodes(const std::vector<std::string>& names, const std::vector<std::string>& offline,
                       const std::function<void(const std::map<std::string, Reply>& silent)>& then) {
  request_all(
      names,
      [this, &offline](const std::string& name, std::function<void(Reply)> end) {
        const bool is_offline = std::find(offline.begin(), offline.end(), name) != offline.end();
        request_host(name, "node", nlohmann::json::object(), is_offline ? offline_host_timeout : host_query_timeout,
                     {{}, std::move(end)});
      },
      [this, then](std::map<std::string, Reply> states) {
        StopGroup group{{}, std::to_string(loop_.wall().seconds)};
        for (const auto& [name, state] : states)
          if (state.ok() && resmgr::flag_of(state.body, "running")) group.nodes.push_back(name);
        std::erase_if(states, [](const auto& state) { return state.second.ok(); });
        const auto done = [then, unreachable = std::move(states)] { then(unreachable); };
        if (group.nodes.empty()) return done();
        const auto own = std::find(group.nodes.begin(), group.nodes.end(), own_name());
        // The `empty` request must go to a host on which the cluster is running.
        const auto drain_host = own != group.nodes.end() ? *own : group.nodes.front();
        request_all(
            group.nodes,
            [this, args = group.to_json()](const std::string& name, std::function<void(Reply)> end) {
              request_host(name, "leave", args, host_query_timeout, {{}, std::move(end)});
            },
            // Ignore errors: an earlier release does not support `leave`, but it still stops when it receives `stop`.
            [this, drain_host, args = group.to_json(), done](const std::map<std::string, Reply>&) {
              request_host(drain_host, "empty", args, host_command_timeout, {{}, [done](const Reply&) { done(); }});
            });
      });
}

/// Returns the state of the named hosts, or of all known hosts if none is named.
void Host::query_host_states(const nlohmann::json& args, const Responder& responder) {
  auto names = texts_of(args.value("hosts", nlohmann::json()));
  const bool query_all = names.empty();
  if (query_all) names = shared_store_.names("host/");
  request_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        const nlohmann::json request = {{"ring", resmgr::flag_of(args, "ring")},
                                        {"resolve", texts_of(args.value("resolve", nlohmann::json()))}};
        request_host(name, "node", request, host_query_timeout, {{}, std::move(end)});
      },
      [this, responder, query_all](std::map<std::string, Reply> replies) {
        if (query_all) {
          std::set<std::string> nodes;
          for (const auto& [name, reply] : replies)
            for (const auto& node : reply.body.value("nodes", nlohmann::json::array()))
              nodes.insert(text_of(node, "name"));
          const auto shown = unique_host_names(shared_store_, nodes);
          std::erase_if(replies, [&](const auto& reply) { return !shown.contains(reply.first); });
        }
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies)
          out[name] = with_message({{"status", reply.status}, {"answer", reply.body}}, "message", reply.reason());
        responder.end({200, std::move(out)});
      });
}

}  // namespace relevo::cli::hostd

// Authenticates and executes the requests of the original pcs client. routes.cpp has the routes and their minimum
// roles.
#include "cli/hostd/pcsd/pcsd_handler.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/routes.hpp"
#include "cli/hostd/api/state_serializer.hpp"
#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/daemon/setup.hpp"
#include "cli/hostd/daemon/tokens.hpp"
#include "cli/hostd/pcsd/responses.hpp"
#include "common/base/text.hpp"
#include "common/config/fencing_section.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::pcsd {
namespace {

using nlohmann::json;
using resmgr::text_of;

constexpr const char* known_hosts_file = "known-hosts";

/// Returns the JSON in the form field `data_json`, or null if it is invalid.
json data_of(const Form& form) { return api::read_body(form.value("data_json")).value_or(json()); }

json member(const json& object, const char* name) { return object.is_object() ? object.value(name, json()) : json(); }

io::HttpResponse not_found_response() { return text_response(msg::hostd::pcsd_unknown_path().text() + "\n", 404); }

}  // namespace

bool is_pcsd_path(std::string_view target) { return target.starts_with(prefix); }

void PcsdHandler::handle(const io::HttpRequest& request, const Respond& respond) {
  if (!settings_.current().compat_pcsd) {
    // The client reports only that it cannot communicate, so log the actual cause.
    if (disabled_log_limit_.pass("", services_.loop.now()))
      log::write(Level::notice, msg::hostd::pcsd_disabled(ip_text(request.peer), settings_file(services_.root)));
    return respond(not_found_response());
  }
  const auto form = Form::read(request);
  if (!form) return respond(error_text_response(form.error().reason, 400));
  const auto all = routes();
  const auto route = std::find_if(all.begin(), all.end(),
                                  [&](const Route& r) { return form->path().substr(prefix.size()) == r.name; });
  if (route == all.end()) return respond(not_found_response());
  if (request.method != "POST" && (!route->allows_get || request.method != "GET")) {
    auto refusal = text_response(msg::hostd::pcsd_post_required().text() + "\n", 405);
    refusal.headers.emplace_back("Allow", route->allows_get ? "GET, POST" : "POST");
    return respond(std::move(refusal));
  }
  if (route->operation == Operation::login) return log_in(request, *form, respond);
  const auto token = cookie_in(request.header("cookie"), "token");
  const auto user =
      token.empty() ? std::nullopt : owner_of_token(services_.shared_store(), token, services_.loop.wall());
  if (!user) return respond(unauthorized_response());
  const std::string cib_user(cookie_in(request.header("cookie"), "CIB_user"));
  services_.accounts.role_of(*user,
                             [this, respond, route, cib_user, user = *user, form = *form](const Result<Role>& role) {
                               if (!role) return respond(error_text_response(role.error().reason, 503));
                               if (*role == Role::none) return respond(unauthorized_response());
                               if (*role < route->role)
                                 return respond(error_text_response(msg::hostd::pcsd_permission_denied(), 403));
                               if (user != "hacluster" || cib_user.empty() || cib_user == "root" || cib_user == user)
                                 return serve_if_allowed(*route, user, form, respond);
                               // All users of the client machine share its hacluster token. `CIB_user` names the user
                               // who runs pcs, and that user gets the role that the same account has on this host.
                               services_.accounts.role_of(cib_user, [=, this](const Result<Role>& cib_user_role) {
                                 if (!cib_user_role)
                                   return respond(error_text_response(cib_user_role.error().reason, 503));
                                 if (*cib_user_role < route->role)
                                   return respond(error_text_response(msg::hostd::pcsd_permission_denied(), 403));
                                 serve_if_allowed(*route, cib_user, form, respond);
                               });
                             });
}

void PcsdHandler::log_in(const io::HttpRequest& request, const Form& form, const Respond& respond) {
  const auto user = form.value("username"), address = ip_text(request.peer);
  if (const auto wait = services_.login_limiter.begin(user, address, services_.loop.now()); wait > Duration{}) {
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(wait).count();
    auto refusal = error_text_response(msg::hostd::pcsd_login_rate_limited(seconds), 429);
    refusal.headers.emplace_back("Retry-After", fmt::format("{}", seconds));
    return respond(std::move(refusal));
  }
  const auto password = form.value("password");
  services_.accounts.log_in(user, password, address, [this, user, address, respond](const Result<Role>& role) {
    services_.login_limiter.record_result(user, address, role.has_value(), services_.loop.now());
    if (!role && role.error().kind != ErrorKind::permission)
      return respond(error_text_response(role.error().reason, 503));
    // The client interprets an empty body as a wrong password.
    if (!role || *role == Role::none) return respond(text_response(""));
    log::write(Level::notice, msg::hostd::pcsd_login(user, address));
    respond(text_response(
        issue_token(services_.shared_store(), services_.write, services_.host, user, address, services_.loop.wall())));
  });
}

void PcsdHandler::serve_if_allowed(const Route& route, const std::string& user, const Form& form,
                                   const Respond& respond) {
  const auto right = required_right(route.operation);
  if (!right) return serve(route, user, form, respond);
  resmgr::check_right(services_.loop, services_.root, user, *right, [=, this](const Status& allowed) {
    if (!allowed) return respond(error_text_response(allowed.error().reason, 403));
    serve(route, user, form, respond);
  });
}

void PcsdHandler::serve(const Route& route, const std::string& user, const Form& form, const Respond& respond) {
  if (route.role == Role::admin) log::write(Level::notice, msg::hostd::pcsd_request(user, route.name));
  const auto node = [&](json (*build_body)(const NodeState&)) {
    ask_helper(ops.node_state, {}, [=](const auto& reply) { respond(json_response(build_body(reply.answer))); });
  };
  switch (route.operation) {
    case Operation::login:
      return;
    case Operation::check_login:
      return respond(json_response({{"success", true}}));
    case Operation::check_host:
      return node(check_host_body);
    case Operation::status:
      return node(host_status);
    case Operation::node_status:
      return get_node_status(respond);
    case Operation::quorum:
      return ask_helper(ops.quorum_report, {}, [respond](const Reply& reply) {
        // The tool prints its report also without quorum, when its exit code is not 0.
        const auto found = decode<Text>(reply.body).text;
        // pcs matches this text of corosync-quorumtool, so it is not in the catalogue.
        respond(text_response(found.empty() ? "Cannot initialize CMAP service" : found));
      });
    case Operation::read_config:
      return ask_helper(ops.read_config, {}, [respond](const auto& reply) {
        respond(reply.ok() ? text_response(reply.answer.text) : error_text_response(reply.reason(), 400));
      });
    case Operation::check_peer_hosts:
      return check_peer_hosts(user, member(data_of(form), "known_hosts_add"), respond);
    case Operation::remove_file: {
      // pcs removes the settings file of pcsd. That file does not exist here: hosts and roles are in the shared data.
      auto files = json::object();
      const auto wanted = data_of(form);
      for (const auto& [label, file] : wanted.items())
        files[label] = {{"code", text_of(file, "type") == "pcsd_settings" ? "not_found" : "unexpected"},
                        {"message", ""}};
      return respond(json_response({{"files", files}}));
    }
    case Operation::put_file:
      return put_files(data_of(form), respond);
    case Operation::write_config:
      return ask_helper(ops.write_config, {.content = to_base64(form.value("corosync_conf")), .replace = true},
                        [respond](const Reply& reply) {
                          respond(reply.ok() ? text_response("Succeeded") : error_text_response(reply.reason(), 400));
                        });
    case Operation::reload:
      return reload(respond);
    case Operation::remove_nodes:
      return remove_nodes(decode<Strings>(member(data_of(form), "node_list")), respond);
    case Operation::start:
      return run_cluster_command(ops.start, "Starting Cluster...", respond);
    case Operation::stop:
      // pcs stops Pacemaker and Corosync with two requests. The first stops both daemons, in the correct order, and the
      // second has no effect. DLM needs quorum until all nodes have unmounted, so a node with lockspaces keeps its
      // membership daemon until the second request.
      return run_cluster_command(
          ops.stop,
          fmt::format("Stopping Cluster ({})...", form.value("component") == "corosync" ? "corosync" : "pacemaker"),
          respond, form.value("component") == "pacemaker");
    case Operation::enable:
      return run_cluster_command(ops.enable, "Cluster Enabled", respond);
    case Operation::disable:
      return run_cluster_command(ops.disable, "Cluster Disabled", respond);
    case Operation::destroy:
      return run_cluster_command(ops.destroy, "Successfully destroyed cluster", respond);
    case Operation::disable_sbd:
      return ask_helper(ops.read_config, {}, [respond](const auto& reply) {
        const auto config = config::parse_cluster_config(reply.answer.text, "cluster.conf");
        respond(config && config::fencing_of(*config).watchdog
                    ? error_text_response(msg::sbd_command::pcsd_cannot_disable(), 400)
                    : text_response("SBD is not in use on this node"));
      });
    case Operation::certificate:
      return services_.request(
          user, ops.install_certificate, {form.value("ssl_cert"), form.value("ssl_key")},
          [respond](const Reply& reply) {
            respond(reply.ok() ? text_response("success") : error_text_response(reply.reason(), 400));
          });
    case Operation::get_known_hosts:
      return get_known_hosts(form.value("cluster_name"), respond);
    case Operation::store_known_hosts:
      return store_known_hosts(api::read_body(form.value("configs")).value_or(json()), respond);
  }
}

/// Stores the `known-hosts` file. When pcs runs on a cluster node, it sends that file to all nodes and reads the local
/// copy. After a rejection, it fetches the copies, merges them, and sends the result with a higher version.
void PcsdHandler::store_known_hosts(const json& sent, const Respond& respond) {
  const auto configs = member(sent, "configs");
  if (!configs.is_object()) return respond(error_text_response(msg::hostd::pcsd_configs_missing(), 400));
  auto results = json::object();
  for (const auto& [name, file] : configs.items()) results[name] = "not_supported";
  const auto end = [respond](const json& all) { respond(json_response({{"status", "ok"}, {"result", all}})); };
  if (!configs.contains(known_hosts_file)) return end(results);
  ask_helper(ops.sync_pcs_hosts, {text_of(sent, "cluster_name"), text_of(member(configs, known_hosts_file), "text")},
             [respond, end, results](const auto& reply) {
               if (!reply.ok()) return respond(error_text_response(reply.reason(), 400));
               auto all = results;
               all[known_hosts_file] = reply.answer.outcome;
               end(all);
             });
}

void PcsdHandler::get_known_hosts(const std::string& cluster, const Respond& respond) {
  ask_helper(ops.sync_pcs_hosts, {cluster}, [cluster, respond](const Answered<PcsHosts>& reply) {
    if (!reply.ok()) return respond(error_text_response(reply.reason(), 400));
    auto files = json::object();
    if (!reply.answer.text.empty()) files[known_hosts_file] = {{"type", "file"}, {"text", reply.answer.text}};
    respond(json_response({{"status", "ok"}, {"cluster_name", cluster}, {"configs", files}}));
  });
}

void PcsdHandler::run_cluster_command(const hostd::Operation<ClusterCommand, Nothing>& verb, std::string done,
                                      const Respond& respond, bool keeps_membership) {
  ask_helper(verb, {.keep_membership = keeps_membership}, [respond, done = std::move(done)](const Reply& reply) {
    respond(reply.ok() ? text_response(done) : error_text_response(reply.reason(), 400));
  });
}

/// Checks that relevo-hostd answers on all other members. pcs sends this list to a new member before it changes
/// anything there. A mix of Relevo and Pacemaker hosts could never form a cluster, so it is refused at this point.
void PcsdHandler::check_peer_hosts(const std::string& user, const json& hosts, const Respond& respond) {
  HostLogin wanted;
  if (hosts.is_object())
    for (const auto& [name, host] : hosts.items()) {
      const auto destinations = member(host, "dest_list");
      const auto first = destinations.is_array() && !destinations.empty() ? destinations[0] : json::object();
      wanted.hosts[name] = {text_of(first, "addr", name), "", decode<HostAddress>(first).port.value_or(default_port)};
    }
  services_.request(user, ops.fetch_host_keys, wanted, [respond](const auto& reply) {
    if (!reply.ok()) return respond(error_text_response(reply.reason(), 400));
    std::vector<UserMessage> errors;
    for (const auto& [name, host] : reply.answer)
      if (!host.error.empty()) errors.push_back(host.error);
    if (errors.empty()) return respond(text_response(""));
    respond(error_text_response(msg::hostd::pcsd_peers_without_hostd(join_messages(errors, "; ")), 400));
  });
}

void PcsdHandler::put_files(const json& files, const Respond& respond) {
  struct Progress {
    json files = json::object();
    std::size_t pending = 1;  ///< starts at 1, so that no response is sent before the loop below has ended
  };
  const auto progress = std::make_shared<Progress>();
  const auto finish_one = [progress, respond] {
    if (--progress->pending == 0) respond(json_response({{"files", progress->files}}));
  };
  if (files.is_object())
    for (const auto& [label, file] : files.items()) {
      const auto type = text_of(file, "type"), content = text_of(file, "data");
      // Two files are acknowledged but not stored: Relevo has only one key, and roles are in the shared data.
      const bool is_unused = type == "pcmk_remote_authkey" || type == "pcs_settings_conf";
      progress->files[label] = {{"code", is_unused ? "written" : "unexpected"}, {"message", ""}};
      if (type != "corosync_authkey" && type != "corosync_conf") continue;
      const bool is_key = type == "corosync_authkey";
      ++progress->pending;
      const ClusterFileContent sent{is_key ? content : to_base64(content), is_key ? "" : initial_cib(services_.host),
                                    resmgr::flag_of(file, "rewrite_existing")};
      ask_helper(is_key ? ops.write_key : ops.write_config, sent,
                 [progress, finish_one, label = label](const Answered<Outcome>& reply) {
                   progress->files[label] = {{"code", reply.ok() ? reply.answer.outcome : "unexpected"},
                                             {"message", reply.message()}};
                   finish_one();
                 });
    }
  finish_one();
}

void PcsdHandler::reload(const Respond& respond) {
  ask_helper(ops.node_state, {}, [this, respond](const Answered<NodeState>& node) {
    if (!node.answer.running) return respond(json_response({{"code", "not_running"}, {"message", ""}}));
    ask_helper(ops.reload_config, {}, [respond](const Reply& reply) {
      respond(json_response({{"code", reply.ok() ? "reloaded" : "failed"}, {"message", reply.message()}}));
    });
  });
}

/// Removes nodes from the CIB one at a time, because each removal changes the same configuration.
void PcsdHandler::remove_nodes(const std::vector<std::string>& names, const Respond& respond) {
  if (names.empty()) return respond(json_response({{"code", "success"}, {"message", ""}}));
  ask_helper(ops.forget_node, {names.front()}, [this, respond, names](const Reply& reply) {
    if (!reply.ok()) return respond(json_response({{"code", "failed"}, {"message", reply.message()}}));
    remove_nodes({names.begin() + 1, names.end()}, respond);
  });
}

void PcsdHandler::get_node_status(const Respond& respond) {
  if (!resmgr_) resmgr_ = std::make_unique<ResmgrConnection>(services_.loop, services_.root.resmgr_socket());
  resmgr_->snapshot(5s, [this, respond](Result<resmgr::Snapshot> snapshot) {
    const auto flags = std::make_shared<json>(node_flags(nullptr));
    if (!snapshot) return respond(json_response(*flags));
    services_.loop.offload(
        [current = std::move(*snapshot), flags, now = services_.loop.wall()] {
          const auto parsed = api::parse_snapshot(current);
          const auto cluster =
              parsed ? status::build(parsed->document, parsed->snapshot, io::local_time(now)) : pass(parsed.error());
          if (!cluster) return;
          const auto local_node = std::find_if(cluster->nodes.begin(), cluster->nodes.end(), [&](const auto& node) {
            return node.name == parsed->snapshot.local_node;
          });
          if (local_node != cluster->nodes.end()) *flags = node_flags(&*local_node);
        },
        [flags, respond] { respond(json_response(*flags)); }, io::Loop::Helping::configuration);
  });
}

}  // namespace relevo::cli::hostd::pcsd

// Routes HTTP requests to their handlers. cli/hostd/schema/route_table.cpp has the routes and their requirements.
#include "cli/hostd/api/router.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/authenticator.hpp"
#include "cli/hostd/api/change_handler.hpp"
#include "cli/hostd/api/details.hpp"
#include "cli/hostd/api/events.hpp"
#include "cli/hostd/api/placement.hpp"
#include "cli/hostd/api/preview.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/api/routes.hpp"
#include "cli/hostd/api/said.hpp"
#include "cli/hostd/api/service_handler.hpp"
#include "cli/hostd/api/settings_lists.hpp"
#include "cli/hostd/api/state_publisher.hpp"
#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/protocol/reply.hpp"
#include "cli/hostd/schema/openapi.hpp"
#include "cli/hostd/web/files.hpp"
#include "cli/supervisor/preflight.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/http_api.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/manifest/manifest.hpp"
#include "resmgr/status/conditions.hpp"

namespace relevo::cli::hostd::api {

/// A parsed request. It exists only during the call of a handler, so asynchronous handlers must copy what they need.
struct Call {
  io::HttpRequest request;
  ResponseChannel channel;
  RouteMatch match;
  Target target;
  nlohmann::json body;
};

namespace {

using nlohmann::json;

/// Removes the port from a Host header: `172.31.0.100:2224` yields `172.31.0.100`, and `[fd00::1]:2224` yields
/// `fd00::1`.
std::string address_of(std::string_view host) {
  if (host.starts_with('[')) return std::string(host.substr(1, host.find(']') - 1));
  return std::string(host.substr(0, host.find(':')));
}

/// Returns the known host for a node name. The shared data may list a host by the short form of its node name.
std::optional<std::string> host_of_node(const std::vector<std::string>& known, const std::string& node) {
  if (std::ranges::find(known, node) != known.end()) return node;
  const auto found = std::ranges::find_if(known, [&](const std::string& one) { return node.starts_with(one + "."); });
  return found == known.end() ? std::nullopt : std::optional(*found);
}

/// Returns the nodes of the local cluster, or only this host if it has no cluster. This does not use the shared
/// data, which can also list the hosts of other clusters. Errors: the configuration cannot be read.
Result<std::vector<std::string>> local_cluster_nodes(const DaemonServices& services) {
  const auto config = supervisor::check_config(services.root);
  if (!config && config.error().kind != ErrorKind::not_found) return pass(config.error());
  if (!config || config::is_unfinished(*config)) return std::vector<std::string>{services.host};
  std::vector<std::string> names;
  names.reserve(config->nodes.size());
  for (const auto& node : config->nodes) names.push_back(node.name);
  return names;
}

void get_state(UserView& view, const Call& call) {
  if (call.request.header("accept").starts_with("text/plain"))
    return view.changes.respond_with_status_text(call.channel);
  view.publisher.get_state([channel = call.channel](const json& state) { channel.answer(json_response(state)); });
}

void get_events(UserView& view, const Call& call) {
  constexpr std::int64_t max_events = 1000;
  EventRange range;
  for (const auto* name : {"before", "limit"})
    if (const auto value = call.target.value(name); !value.empty() && !parse_int(value))
      return call.channel.answer(error_response(400, "invalid", msg::api::request_number_expected(name)));
  range.before = parse_int(call.target.value("before")).value_or(0);
  const auto limit = parse_int(call.target.value("limit")).value_or(100);
  range.limit = static_cast<std::size_t>(std::clamp<std::int64_t>(limit, 1, max_events));
  view.publisher.read_history(range, [&view, channel = call.channel, range](SharedText text) {
    view.changes.build_events(std::move(text), range,
                              [channel](const json& events) { channel.answer(json_response(events)); });
  });
}

void get_placement(UserView& view, const io::Root& root, const ResponseChannel& channel) {
  view.publisher.read_history(StatePublisher::recent_history, [&view, root, channel](const SharedText& text) {
    view.changes.answer_without_cluster(channel,
                                        [=] { return placement_of(events::decode(*text), detection_time(root)); });
  });
}

void apply_change(UserView& view, const AuthenticatedUser& caller, const Call& call) {
  constexpr std::int64_t max_wait_seconds = 600;
  const bool has_wait = std::ranges::any_of(call.target.query, [](const auto& pair) { return pair.first == "wait"; });
  const auto seconds = parse_int(call.target.value("wait")).value_or(0);
  if (has_wait && (seconds < 1 || seconds > max_wait_seconds))
    return call.channel.answer(error_response(400, "invalid", msg::http_api::wait_invalid(max_wait_seconds)));
  view.changes.apply(caller, call.channel, call.body, address_of(call.request.header("host")),
                     std::chrono::seconds(seconds));
}

/// Adds `said` to the report of `relevo doctor`.
json with_translatable_findings(const json& report) {
  MessageIndex index;
  for (const auto& finding : report.value("findings", json::array()))
    for (const auto& [typed, text] : {std::pair("typed_evidence", "evidence"), std::pair("typed_remedy", "remedy")})
      index.add(message_from_json(finding.value(typed, json()), resmgr::text_of(finding, text)));
  return index.with_said(report);
}

bool has_token_parameter(const Target& target) {
  return std::ranges::any_of(target.query, [](const auto& pair) {
    return pair.first == "token" || pair.first == "access_token" || pair.second.starts_with(api_token_prefix);
  });
}

/// Parses the JSON body of a POST request. The result is empty for the other methods.
Result<json> body_of(const Route& route, const io::HttpRequest& request) {
  if (route.method != "POST") return json::object();
  auto body = read_body(request.body);
  if (body && !route.takes_change())
    if (const auto known = check_members(*body, route.members); !known) return pass(known.error());
  return body;
}

}  // namespace

void Router::handle(const io::HttpRequest& request, const ResponseChannel& channel) {
  const auto target = read_target(request.target);
  if (!target) return channel.answer(error_response(target.error()));
  if (!target->path.starts_with(api_prefix)) return serve_file(request, channel, target->path);
  const auto found = find_route(request.method, target->path);
  if (found.route == nullptr && found.allowed.empty())
    return channel.answer(error_response(404, "not_found", msg::api::request_path_unknown()));
  if (found.route == nullptr) {
    auto answer = error_response(405, "method", msg::api::request_method_not_allowed(found.allowed));
    answer.headers.emplace_back("Allow", found.allowed);
    return channel.answer(std::move(answer));
  }
  const auto& route = *found.route;
  if (has_token_parameter(*target))
    return channel.answer(error_response(400, "invalid", msg::http_api::token_in_url()));
  // A browser never adds a bearer token by itself, so another site cannot forge such a request.
  const bool uses_token = route.role != Role::none && bearer_of(request);
  if (route.method != "GET" && !uses_token && !is_same_origin(request))
    return channel.answer(error_response(403, "origin", msg::api::request_origin_rejected()));
  auto body = body_of(route, request);
  if (route.effect == Effect::credential && !request.header("idempotency-key").empty())
    body = fail(ErrorKind::invalid, msg::http_api::key_unsupported());
  const auto parsed = body ? Status() : pass(body.error());
  const auto call =
      std::make_shared<const Call>(Call{request, channel, found, *target, std::move(body).value_or(json())});
  if (route.role == Role::none) return parsed ? handle_public(*call) : channel.answer(error_response(parsed.error()));
  authenticator_.authorize(request, channel, route, [this, parsed, call](const AuthenticatedUser& caller) {
    if (!parsed) return call->channel.answer(error_response(parsed.error()));
    handle_authorized(caller, call);
  });
}

void Router::handle_public(const Call& call) {
  if (call.match.route->endpoint == Endpoint::openapi)
    return call.channel.answer({200, common_headers("application/json"), openapi_document()});
  if (call.match.route->endpoint == Endpoint::login)
    return authenticator_.log_in(call.request, call.channel, call.body);
  // A browser that waits for a virtual IP to return may learn without a login that this node is starting a resource.
  shared_view_.publisher.get_state([channel = call.channel](const json& state) {
    const auto& resources = state["resources"];
    const bool is_taking_over = std::any_of(resources.begin(), resources.end(), [&](const json& one) {
      const auto& nodes = one["nodes"];
      return one["state"] == "starting" && std::find(nodes.begin(), nodes.end(), state["host"]) != nodes.end();
    });
    auto answer = json{{"relevo", 1}};
    if (is_taking_over) answer["taking_over"] = true;
    channel.answer(json_response(answer));
  });
}

void Router::handle_authorized(const AuthenticatedUser& caller, const std::shared_ptr<const Call>& call) {
  if (call->match.route->effect != Effect::changes || call->request.header("idempotency-key").empty())
    return dispatch(caller, *call);
  const auto& owner = caller.token ? caller.token->digest : caller.session.user;
  idempotent_requests_.run(owner, call->request, call->channel, [this, caller, call](const ResponseChannel& recording) {
    dispatch(caller, {call->request, recording, call->match, call->target, call->body});
  });
}

UserView& Router::view_of(const AuthenticatedUser& caller) {
  if (!resmgr::is_restricted(services_.root, caller.account())) return shared_view_;
  return filtered_views_.try_emplace(caller.account(), services_, authenticator_, caller.account()).first->second;
}

void Router::dispatch(const AuthenticatedUser& caller, const Call& call) {
  auto& view = view_of(caller);
  const auto& channel = call.channel;
  const auto& name = call.match.name;
  const auto now = io::local_time(services_.loop.wall());
  const auto respond_with_list = [&](json (*list)(const cib::Document&)) {
    view.changes.respond_with_query(channel, [list](const ParsedSnapshot& parsed) { return list(parsed.document); });
  };
  const auto ask_for_password = [&] { channel.answer(error_response(403, "confirm", msg::api::password_required())); };
  const ServiceCall service_call{services_, view.changes, caller, channel, address_of(call.request.header("host"))};
  switch (call.match.route->endpoint) {
    case Endpoint::about:
    case Endpoint::openapi:
    case Endpoint::login:
      return handle_public(call);
    case Endpoint::confirm:
      return authenticator_.confirm(caller, call.request, channel, call.body);
    case Endpoint::logout:
      return authenticator_.log_out(caller, channel);
    case Endpoint::me:
      return get_current_user(caller, call);
    case Endpoint::active:
      return authenticator_.extend_session(caller, channel);
    case Endpoint::state:
      return get_state(view, call);
    case Endpoint::live:
      return view.publisher.stream(caller, channel);
    case Endpoint::events:
      return get_events(view, call);
    case Endpoint::placement:
      return get_placement(view, services_.root, channel);
    case Endpoint::latency:
      return channel.answer(json_response(latency_.history().to_json(now.at)));
    case Endpoint::constraints:
      return respond_with_list(list_constraints);
    case Endpoint::properties:
      return respond_with_list(list_properties);
    case Endpoint::fencing:
      return respond_with_list(list_fencing);
    case Endpoint::alerts:
      return respond_with_list(list_alerts);
    case Endpoint::doctor:
      return run_admin_request(caller, channel, ops.doctor, {std::string(call.target.value("only"))},
                               [](const json& report) { return with_translatable_findings(report); });
    case Endpoint::explain:
      return view.changes.respond_with_query(channel, [=, root = services_.root](const ParsedSnapshot& parsed) {
        return explanation_of(parsed.document, name, status::conditions_of(parsed.snapshot, root, now));
      });
    case Endpoint::resource:
      return view.changes.respond_with_query(channel,
                                             [=, load_metadata = view.changes.agents()](const ParsedSnapshot& parsed) {
                                               return settings_of(parsed.document, name, load_metadata);
                                             });
    case Endpoint::agents:
      return view.changes.answer_without_cluster(channel, [] { return agent_names(); });
    case Endpoint::agent:
      return view.changes.answer_without_cluster(
          channel, [=, load_metadata = view.changes.agents()] { return agent_metadata_json(name, load_metadata); });
    case Endpoint::plan:
      return view.changes.plan(caller, channel, call.body, address_of(call.request.header("host")));
    case Endpoint::apply:
      return apply_change(view, caller, call);
    // A whole configuration can contain passwords, so reading or writing it needs a recent password entry.
    case Endpoint::export_config:
      return authenticator_.has_recent_password(caller) ? view.config.get(channel) : ask_for_password();
    case Endpoint::apply_config:
      if (!authenticator_.has_recent_password(caller)) return ask_for_password();
      return view.config.put(caller, call.request, call.target, channel);
    case Endpoint::cluster:
      return authenticator_.may_change(caller) ? start_or_stop_cluster(caller, call) : ask_for_password();
    case Endpoint::plan_stop:
      return start_or_stop_cluster(caller, call);
    case Endpoint::services:
      return get_services(service_call);
    case Endpoint::service_logs:
      return get_service_logs(service_call, name, call.target);
    case Endpoint::plan_service:
      return change_service(service_call, *call.match.route, call.body);
    case Endpoint::change_service:
      return authenticator_.may_change(caller) ? change_service(service_call, *call.match.route, call.body)
                                               : ask_for_password();
    case Endpoint::roles:
      return authenticator_.list_roles(channel);
    case Endpoint::assign_role:
      return authenticator_.assign_role(caller, channel, call.body);
    case Endpoint::hosts:
      return get_hosts(caller, channel);
    case Endpoint::invite:
      return create_join_token(caller, call);
    case Endpoint::tokens:
      return serve_token_request(caller, call, ops.list_api_tokens);
    case Endpoint::create_token:
      if (!authenticator_.has_recent_password(caller)) return ask_for_password();
      return serve_token_request(caller, call, ops.create_api_token);
    case Endpoint::revoke_token:
      return authenticator_.may_change(caller) ? serve_token_request(caller, call, ops.revoke_api_token)
                                               : ask_for_password();
  }
}

template <class Op>
void Router::serve_token_request(const AuthenticatedUser& caller, const Call& call, const Op& operation) {
  const auto request = decode<typename Op::Request>(call.body);
  services_.request(caller.session.user, operation, request, [channel = call.channel](const Reply& reply) {
    if (reply.ok()) return channel.answer(json_response(reply.body));
    channel.answer(error_response(reply.status, reply.status == 404 ? "not_found" : "invalid", reply.reason()));
  });
}

/// Starts or stops the cluster on the named nodes, or on all nodes of the local cluster if none is named.
/// A preview of a stop passes the same checks of its request.
void Router::start_or_stop_cluster(const AuthenticatedUser& caller, const Call& call) {
  const auto verb = call.match.route->path.substr(call.match.route->path.find('/') + 1);
  auto known = services_.shared_store().names("host/");
  // Before the first `pcs host auth`, the shared data does not list even this host.
  if (known.empty()) known.push_back(services_.host);
  Strings hosts, node_names;
  if (const auto nodes = call.body.find("nodes"); nodes != call.body.end()) {
    if (!nodes->is_array() || nodes->empty())
      return call.channel.answer(error_response(400, "invalid", msg::api::request_nodes_invalid()));
    for (const auto& node : *nodes) {
      const auto name = node.is_string() ? node.get<std::string>() : std::string();
      const auto found = host_of_node(known, name);
      if (!found) return call.channel.answer(error_response(404, "not_found", msg::api::host_unknown(name)));
      hosts.push_back(*found);
      node_names.push_back(name);
    }
  } else {
    const auto names = local_cluster_nodes(services_);
    if (!names) return call.channel.answer(error_response(names.error()));
    // A node that is not authenticated stays in the list, so that the response reports it.
    for (const auto& name : *names) hosts.push_back(host_of_node(known, name).value_or(name));
    node_names = *names;
  }
  // A request without this field stops the nodes in any case, as in earlier releases. Several nodes are first marked as
  // shutting down, which cannot be undone, so only the stop of one node can be checked.
  const auto check = call.body.value("check_quorum", json(false));
  if (!check.is_boolean() || (check.get<bool>() && hosts.size() != 1))
    return call.channel.answer(error_response(400, "invalid", msg::api::request_check_quorum_invalid()));
  if (call.match.route->endpoint == Endpoint::plan_stop)
    return view_of(caller).changes.respond_with_query(
        call.channel, [node_names, check, root = services_.root, now = io::local_time(services_.loop.wall()),
                       address = address_of(call.request.header("host"))](const ParsedSnapshot& parsed) {
          return stop_preview(parsed.document, node_names, check.get<bool>(),
                              status::conditions_of(parsed.snapshot, root, now), address);
        });
  log::write(Level::notice, msg::http_api::log_admin_request(caller.session.user, call.match.route->path));
  const auto run = [=, this, channel = call.channel] {
    run_admin_request(caller, channel, verb == "stop" ? ops.stop_hosts : ops.start_hosts,
                      {.hosts = hosts, .check_quorum = check.get<bool>()});
  };
  // Stopping one node moves its resources as a standby does, so announce those moves first. Nothing is announced for
  // several nodes: if all of them stop, no node takes over.
  if (verb != "stop" || hosts.size() != 1) return run();
  shared_view_.changes.announce_moves({{"do", "standby"}, {"node", hosts[0]}}, run);
}

template <class Op>
void Router::run_admin_request(const AuthenticatedUser& caller, const ResponseChannel& channel, const Op& operation,
                               const typename Op::Request& request,
                               std::function<json(const typename Op::Answer&)> to_body) {
  services_.request(caller.session.user, operation, request,
                    [channel, to_body = std::move(to_body)](const auto& reply) {
                      channel.answer(reply.ok() ? json_response(to_body(reply.answer))
                                                : error_response(reply.status, "host", reply.reason()));
                    });
}

void Router::get_hosts(const AuthenticatedUser& caller, const ResponseChannel& channel) {
  run_admin_request(caller, channel, ops.node_states, {}, [this](const ByHost<HostResult<NodeState>>& states) {
    auto list = json::array();
    MessageIndex index;
    for (const auto& [name, state] : states) {
      const auto entry = decode<HostAddress>(services_.shared_store().get("host/" + name));
      list.push_back({{"name", name},
                      {"address", entry.address},
                      {"port", entry.port.value_or(0)},
                      {"key", fingerprint(entry.key)},
                      {"version", state.answer.version},
                      {"running", state.answer.running},
                      {"trouble", index.add(state.message)}});
    }
    return index.with_said({{"hosts", std::move(list)}});
  });
}

/// Creates a join token. The host that uses it gains full control of the cluster, so this counts as a change.
void Router::create_join_token(const AuthenticatedUser& caller, const Call& call) {
  if (!authenticator_.may_change(caller))
    return call.channel.answer(error_response(403, "confirm", msg::api::password_required()));
  run_admin_request(caller, call.channel, ops.invite, {resmgr::text_of(call.body, "address")});
}

void Router::get_current_user(const AuthenticatedUser& caller, const Call& call) {
  shared_view_.publisher.get_state([caller, channel = call.channel](const json& state) {
    channel.answer(json_response({{"user", caller.session.user},
                                  {"role", role_name(caller.role)},
                                  {"host", state["host"]},
                                  {"cluster", state["cluster"]["name"]},
                                  {"change_until", caller.session.change_until.seconds},
                                  {"watch_until", caller.session.expires_at.seconds}}));
  });
}

void Router::serve_file(const io::HttpRequest& request, const ResponseChannel& channel, const std::string& path) {
  if (request.method != "GET" && request.method != "HEAD")
    return channel.answer(error_response(405, "method", msg::api::request_method_not_allowed("GET")));
  if (path == "/" || path == "/ui" || path == "/ui/" || path == "/manage/") {
    auto answer = io::HttpResponse{303, common_headers("text/plain"), ""};
    answer.headers.emplace_back("Location", "/manage");
    return channel.answer(std::move(answer));
  }
  const auto* file = web::find_file(path);
  if (file == nullptr) return channel.answer(error_response(404, "not_found", msg::api::request_path_unknown()));
  auto answer = io::HttpResponse{200, common_headers(file->type), ""};
  const bool use_gzip = request.header("accept-encoding").find("gzip") != std::string_view::npos;
  if (use_gzip) answer.headers.emplace_back("Content-Encoding", "gzip");
  answer.body = use_gzip ? file->gzip : file->plain;
  channel.answer(std::move(answer));
}

std::size_t Router::max_body_size(const io::HttpRequest& request) const {
  // An order can contain all parameters of a resource, and a pcs client sends whole configuration files.
  constexpr std::size_t max_change_body = 128U << 10, max_other_body = 64U << 10, max_form_body = 32U << 10,
                        max_get_body = 1U << 10;
  const auto target = read_target(request.target);
  const auto* route = target ? find_route(request.method, target->path).route : nullptr;
  if (route == nullptr) return max_other_body;
  if (!route->takes_change() && route->endpoint != Endpoint::apply_config)
    return route->method == "GET" ? max_get_body : max_form_body;
  if (!authenticator_.has_credential(request)) return max_other_body;
  return route->takes_change() ? max_change_body : manifest::max_manifest_bytes;
}

}  // namespace relevo::cli::hostd::api

// Routes the requests of the web UI to their handlers. routes.cpp has the routes and their minimum roles.
#include "cli/hostd/page/front.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/cluster/preflight.hpp"
#include "cli/hostd/identity.hpp"
#include "cli/hostd/page/answers.hpp"
#include "cli/hostd/page/desk.hpp"
#include "cli/hostd/page/details.hpp"
#include "cli/hostd/page/gate.hpp"
#include "cli/hostd/page/past.hpp"
#include "cli/hostd/page/routes.hpp"
#include "cli/hostd/page/said.hpp"
#include "cli/hostd/page/watch.hpp"
#include "cli/hostd/talk.hpp"
#include "cli/hostd/web/files.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::page {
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
Result<std::vector<std::string>> local_cluster_nodes(const SiteSurroundings& around) {
  const auto config = cluster::check_config(around.root);
  if (!config && config.error().kind != ErrorKind::not_found) return pass(config.error());
  if (!config || config::is_unfinished(*config)) return std::vector<std::string>{around.host};
  std::vector<std::string> names;
  names.reserve(config->nodes.size());
  for (const auto& node : config->nodes) names.push_back(node.name);
  return names;
}

}  // namespace

/// A parsed request. Its references are valid only during the call, so asynchronous handlers must copy what they need.
struct Call {
  const io::HttpRequest& request;
  const Browser& browser;
  const Found& found;
  const Target& target;
  json body;
};

void Front::handle(const io::HttpRequest& request, const Browser& browser) {
  const auto target = read_target(request.target);
  if (!target) return browser.answer(error_answer(target.error()));
  if (!target->path.starts_with(api_prefix)) return answer_file(request, browser, target->path);
  const auto found = find_route(request.method, target->path);
  if (found.route == nullptr && found.allowed.empty())
    return browser.answer(error_answer(404, "not_found", "There is no such address"));
  if (found.route == nullptr) {
    auto answer = error_answer(405, "method", "This address takes " + found.allowed);
    answer.headers.emplace_back("Allow", found.allowed);
    return browser.answer(std::move(answer));
  }
  const auto& route = *found.route;
  if (route.method != "GET" && !is_from_our_page(request))
    return browser.answer(error_answer(403, "origin", "Changes are taken from this host's own page only"));
  auto body = route.method == "GET" ? Result<json>(json::object()) : read_body(request.body);
  if (body && route.page != Page::plan && route.page != Page::apply)
    if (const auto known = check_members(*body, route.members); !known) body = pass(known.error());
  if (!body && route.role == Role::nobody) return browser.answer(error_answer(body.error()));
  if (route.role == Role::nobody) return answer_anyone({request, browser, found, *target, std::move(*body)});
  gate_.admit(request, browser, route.role, [=, this](const Asker& asker) {
    if (!body) return browser.answer(error_answer(body.error()));
    answer_asker(asker, {request, browser, found, *target, *body});
  });
}

void Front::answer_anyone(const Call& call) {
  if (call.found.route->page == Page::login) return gate_.log_in(call.request, call.browser, call.body);
  // A browser that waits for a virtual IP to return may learn without a login that this node is starting a resource.
  watch_.ask([browser = call.browser](const json& state) {
    const auto& resources = state["resources"];
    const bool is_taking_over = std::any_of(resources.begin(), resources.end(), [&](const json& one) {
      const auto& nodes = one["nodes"];
      return one["state"] == "starting" && std::find(nodes.begin(), nodes.end(), state["host"]) != nodes.end();
    });
    auto answer = json{{"relevo", 1}};
    if (is_taking_over) answer["taking_over"] = true;
    browser.answer(data_answer(answer));
  });
}

void Front::answer_asker(const Asker& asker, const Call& call) {
  const auto& browser = call.browser;
  const auto& name = call.found.name;
  const auto now = io::local_time(around_.loop.wall());
  switch (call.found.route->page) {
    case Page::about:
    case Page::login:
      return answer_anyone(call);
    case Page::confirm:
      return gate_.confirm(asker, call.request, browser, call.body);
    case Page::logout:
      return gate_.log_out(asker, browser);
    case Page::me:
      return tell_me(asker, call);
    case Page::active:
      return gate_.stay_active(asker, browser);
    case Page::state:
      return tell_state(call);
    case Page::live:
      return watch_.stream(asker, browser);
    case Page::events:
      return tell_events(call);
    case Page::explain:
      return desk_.answer(browser, [=](const Sight& sight) { return explanation_of(sight.document, name, now); });
    case Page::resource:
      return desk_.answer(
          browser, [=, ask = desk_.agents()](const Sight& sight) { return settings_of(sight.document, name, ask); });
    case Page::agents:
      return desk_.answer_alone(browser, [] { return agent_names(); });
    case Page::agent:
      return desk_.answer_alone(browser, [=, ask = desk_.agents()] { return agent_facts(name, ask); });
    case Page::plan:
      return desk_.plan(asker, browser, call.body, address_of(call.request.header("host")));
    case Page::apply:
      return desk_.apply(asker, browser, call.body, address_of(call.request.header("host")));
    case Page::cluster:
      if (!gate_.may_change(asker))
        return browser.answer(error_answer(403, "confirm", "Type your password again to change something"));
      return carry_out(asker, call);
    case Page::roles:
      return gate_.tell_roles(browser);
    case Page::give_role:
      return gate_.give_role(asker, browser, call.body);
    case Page::hosts:
      return tell_hosts(asker, browser);
    case Page::invite:
      return invite(asker, call);
  }
}

/// Starts or stops the cluster on the named nodes, or on all nodes of the local cluster if none is named.
void Front::carry_out(const Asker& asker, const Call& call) {
  const auto verb = call.found.route->path.substr(call.found.route->path.find('/') + 1);
  auto known = around_.book().names("host/");
  // Before the first `pcs host auth`, the shared data does not list even this host.
  if (known.empty()) known.push_back(around_.host);
  auto hosts = json::array();
  if (const auto nodes = call.body.find("nodes"); nodes != call.body.end()) {
    if (!nodes->is_array() || nodes->empty())
      return call.browser.answer(error_answer(400, "invalid", "'nodes' is a list of names; without it all are meant"));
    for (const auto& node : *nodes) {
      const auto name = node.is_string() ? node.get<std::string>() : std::string();
      const auto found = host_of_node(known, name);
      if (!found)
        return call.browser.answer(error_answer(404, "not_found", "No host is known by the name '" + name + "'"));
      hosts.push_back(*found);
    }
  } else {
    const auto names = local_cluster_nodes(around_);
    if (!names) return call.browser.answer(error_answer(names.error()));
    // A node that is not authenticated stays in the list, so that the response reports it.
    for (const auto& name : *names) hosts.push_back(host_of_node(known, name).value_or(name));
  }
  const auto go = [=, this, browser = call.browser] {
    ask_hosts(asker, browser, "all", {{"verb", verb}, {"hosts", hosts}},
              [browser](const json& answer) { browser.answer(data_answer(answer)); });
  };
  // Stopping one node moves its resources as a standby does, so announce those moves first. Nothing is announced for
  // several nodes: if all of them stop, no node takes over.
  if (verb != "stop" || hosts.size() != 1) return go();
  desk_.foretell({{"do", "standby"}, {"node", hosts[0]}}, go);
}

void Front::ask_hosts(const Asker& asker, const Browser& browser, const std::string& what, const json& words,
                      std::function<void(const json&)> done) {
  around_.carry_out(
      asker.session.user, what, words, [browser, done = std::move(done)](unsigned status, const json& answer) {
        if (status == 200) return done(answer);
        browser.answer(error_answer(status, "host", resmgr::text_of(answer.value("error", json::object()), "message")));
      });
}

void Front::tell_hosts(const Asker& asker, const Browser& browser) {
  ask_hosts(asker, browser, "states", {{"hosts", json::array()}}, [this, browser](const json& states) {
    auto list = json::array();
    for (const auto& [name, state] : states.items()) {
      const auto& entry = around_.book().get("host/" + name);
      const auto facts = object_of(state, "answer");
      list.push_back({{"name", name},
                      {"address", resmgr::text_of(entry, "address")},
                      {"port", resmgr::number_of(entry, "port")},
                      {"key", fingerprint(resmgr::text_of(entry, "key"))},
                      {"version", resmgr::text_of(facts, "version")},
                      {"running", resmgr::flag_of(facts, "running")},
                      {"trouble", resmgr::text_of(state, "message")}});
    }
    browser.answer(data_answer(with_said({{"hosts", std::move(list)}})));
  });
}

/// Creates a join token. The host that uses it gains full control of the cluster, so this counts as a change.
void Front::invite(const Asker& asker, const Call& call) {
  if (!gate_.may_change(asker))
    return call.browser.answer(error_answer(403, "confirm", "Type your password again to change something"));
  ask_hosts(asker, call.browser, "invite", {{"address", resmgr::text_of(call.body, "address")}},
            [browser = call.browser](const json& answer) { browser.answer(data_answer(answer)); });
}

void Front::tell_me(const Asker& asker, const Call& call) {
  watch_.ask([asker, browser = call.browser](const json& state) {
    browser.answer(data_answer({{"user", asker.session.user},
                                {"role", role_name(asker.role)},
                                {"host", state["host"]},
                                {"cluster", state["cluster"]["name"]},
                                {"change_until", asker.session.change_until.seconds},
                                {"watch_until", asker.session.watch_until.seconds}}));
  });
}

void Front::tell_state(const Call& call) {
  if (call.request.header("accept").starts_with("text/plain")) return desk_.answer_text(call.browser);
  watch_.ask([browser = call.browser](const json& state) { browser.answer(data_answer(state)); });
}

void Front::tell_events(const Call& call) {
  constexpr std::int64_t most = 1000;
  EventsWanted wanted;
  for (const auto* name : {"before", "limit"})
    if (const auto value = call.target.value(name); !value.empty() && !parse_int(value))
      return call.browser.answer(error_answer(400, "invalid", fmt::format("'{}' is a number", name)));
  wanted.before = parse_int(call.target.value("before")).value_or(0);
  const auto limit = parse_int(call.target.value("limit")).value_or(100);
  wanted.most = static_cast<std::size_t>(std::clamp<std::int64_t>(limit, 1, most));
  around_.carry_out("", "history", {{"before", wanted.before}, {"limit", wanted.most}},
                    [this, browser = call.browser, wanted](unsigned, const json& answer) {
                      desk_.tell_past(std::make_shared<const std::string>(resmgr::text_of(answer, "text")), wanted,
                                      [browser](const json& events) { browser.answer(data_answer(events)); });
                    });
}

void Front::answer_file(const io::HttpRequest& request, const Browser& browser, const std::string& path) {
  if (request.method != "GET" && request.method != "HEAD")
    return browser.answer(error_answer(405, "method", "This address takes GET"));
  if (path == "/" || path == "/ui" || path == "/ui/" || path == "/manage/") {
    auto answer = io::HttpResponse{303, common_headers("text/plain"), ""};
    answer.headers.emplace_back("Location", "/manage");
    return browser.answer(std::move(answer));
  }
  const auto* file = web::find_file(path);
  if (file == nullptr) return browser.answer(error_answer(404, "not_found", "There is no such address"));
  auto answer = io::HttpResponse{200, common_headers(file->type), ""};
  const bool is_packed = request.header("accept-encoding").find("gzip") != std::string_view::npos;
  if (is_packed) answer.headers.emplace_back("Content-Encoding", "gzip");
  answer.body = is_packed ? file->gzip : file->plain;
  browser.answer(std::move(answer));
}

std::size_t Front::longest_body(const io::HttpRequest& request) const {
  // An order can contain all parameters of a resource, and a pcs client sends whole configuration files.
  constexpr std::size_t for_order = 128U << 10, for_others = 64U << 10, for_form = 32U << 10, for_get = 1U << 10;
  const auto target = read_target(request.target);
  const auto* route = target ? find_route(request.method, target->path).route : nullptr;
  if (route == nullptr) return for_others;
  if (route->page != Page::plan && route->page != Page::apply) return route->method == "GET" ? for_get : for_form;
  return gate_.session_of(request) ? for_order : for_others;
}

}  // namespace relevo::cli::hostd::page

// Authenticates and executes the requests of the original pcs client. table.cpp has the routes and their minimum roles.
#include "cli/hostd/compat/door.hpp"

#include <algorithm>

#include "cli/hostd/compat/answers.hpp"
#include "cli/hostd/identity.hpp"
#include "cli/hostd/page/painter.hpp"
#include "cli/hostd/page/routes.hpp"
#include "cli/hostd/setup.hpp"
#include "cli/hostd/tokens.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::compat {
namespace {

using nlohmann::json;
using resmgr::text_of;

constexpr const char* client_hosts = "known-hosts";

/// Returns the JSON in the form field `data_json`, or null if it is invalid.
json data_of(const Form& form) { return page::read_body(form.value("data_json")).value_or(json()); }

json member(const json& object, const char* name) { return object.is_object() ? object.value(name, json()) : json(); }

}  // namespace

bool is_for_door(std::string_view target) { return target.starts_with(prefix); }

void Door::handle(const io::HttpRequest& request, const Answer& answer) {
  if (!settings_.now().compat_pcsd) {
    // The client reports only that it cannot communicate, so log the actual cause.
    if (closed_.pass("", around_.loop.now()))
      log::write(Level::notice, "a pcs client at {} is not answered: 'compat-pcsd: yes' in {} changes that",
                 ip_text(request.peer), settings_file(around_.root));
    return answer(text("There is no such address\n", 404));
  }
  const auto form = Form::read(request);
  if (!form) return answer(text(form.error().message, 400));
  const auto all = routes();
  const auto route = std::find_if(all.begin(), all.end(),
                                  [&](const Route& r) { return form->path().substr(prefix.size()) == r.name; });
  if (route == all.end()) return answer(text("There is no such address\n", 404));
  if (request.method != "POST" && (!route->by_get || request.method != "GET")) {
    auto refusal = text("This address takes POST\n", 405);
    refusal.headers.emplace_back("Allow", route->by_get ? "GET, POST" : "POST");
    return answer(std::move(refusal));
  }
  if (route->ask == Ask::login) return log_in(request, *form, answer);
  const auto token = cookie_in(request.header("cookie"), "token");
  const auto user = token.empty() ? std::nullopt : owner_of_token(around_.book(), token, around_.loop.wall());
  if (!user) return answer(log_in_first());
  const std::string typing(cookie_in(request.header("cookie"), "CIB_user"));
  around_.people.role_of(*user, [this, answer, route, typing, user = *user, form = *form](const Result<Role>& role) {
    if (!role) return answer(text(role.error().message, 503));
    if (*role == Role::nobody) return answer(log_in_first());
    if (*role < route->role) return answer(text("Permission denied", 403));
    if (user != "hacluster" || typing.empty() || typing == "root" || typing == user)
      return serve(*route, user, form, answer);
    // All users of the client machine share its hacluster token. `CIB_user` names the user who runs pcs, and that user
    // gets the role that the same account has on this host.
    around_.people.role_of(typing, [=, this](const Result<Role>& theirs) {
      if (!theirs) return answer(text(theirs.error().message, 503));
      if (*theirs < route->role) return answer(text("Permission denied", 403));
      serve(*route, typing, form, answer);
    });
  });
}

void Door::log_in(const io::HttpRequest& request, const Form& form, const Answer& answer) {
  const auto user = form.value("username"), address = ip_text(request.peer);
  if (const auto wait = around_.attempts.begin(user, address, around_.loop.now()); wait > Duration{}) {
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(wait).count();
    auto refusal = text(fmt::format("Too many tries: wait {} s", seconds), 429);
    refusal.headers.emplace_back("Retry-After", fmt::format("{}", seconds));
    return answer(std::move(refusal));
  }
  const auto password = form.value("password");
  around_.people.log_in(user, password, address, [this, user, address, answer](const Result<Role>& role) {
    around_.attempts.has_ended(user, address, role.has_value(), around_.loop.now());
    if (!role && role.error().kind != ErrorKind::permission) return answer(text(role.error().message, 503));
    // The client interprets an empty body as a wrong password.
    if (!role || *role == Role::nobody) return answer(text(""));
    log::write(Level::notice, "{} logs in by pcs from {}", user, address);
    answer(text(give_token(around_.book(), around_.write, around_.host, user, address, around_.loop.wall())));
  });
}

void Door::serve(const Route& route, const std::string& user, const Form& form, const Answer& answer) {
  if (route.role == Role::admin) log::write(Level::notice, "{} asks by pcs: {}", user, route.name);
  const auto node = [&](json (*facts)(const json&)) {
    hand_("node", json::object(), [answer, facts](const Reply& reply) { answer(data(facts(reply.answer))); });
  };
  switch (route.ask) {
    case Ask::login:
      return;
    case Ask::check_login:
      return answer(data({{"success", true}}));
    case Ask::check_host:
      return node(host_facts);
    case Ask::status:
      return node(host_status);
    case Ask::node_status:
      return tell_node(answer);
    case Ask::quorum:
      return hand_("quorum", json::object(), [answer](const Reply& reply) {
        const auto found = text_of(reply.answer, "text");
        answer(text(found.empty() ? "Cannot initialize CMAP service" : found));
      });
    case Ask::read_config:
      return hand_("config", json::object(), [answer](const Reply& reply) {
        answer(reply.is_good() ? text(text_of(reply.answer, "text")) : text(reply.message(), 400));
      });
    case Ask::know_hosts:
      return know_hosts(user, member(data_of(form), "known_hosts_add"), answer);
    case Ask::remove_file: {
      // pcs removes the settings file of pcsd. That file does not exist here: hosts and roles are in the shared data.
      auto files = json::object();
      const auto wanted = data_of(form);
      for (const auto& [label, file] : wanted.items())
        files[label] = {{"code", text_of(file, "type") == "pcsd_settings" ? "not_found" : "unexpected"},
                        {"message", ""}};
      return answer(data({{"files", files}}));
    }
    case Ask::put_file:
      return put_files(data_of(form), answer);
    case Ask::write_config:
      return hand_(
          "put", {{"file", "config"}, {"content", to_base64(form.value("corosync_conf"))}, {"replace", true}},
          [answer](const Reply& reply) { answer(reply.is_good() ? text("Succeeded") : text(reply.message(), 400)); });
    case Ask::reload:
      return reload(answer);
    case Ask::forget_nodes:
      return forget_nodes(texts_of(member(data_of(form), "node_list")), answer);
    case Ask::start:
      return order("start", "Starting Cluster...", answer);
    case Ask::stop:
      // pcs stops Pacemaker and Corosync with two requests. The first stops both daemons, in the correct order, and the
      // second has no effect.
      return order(
          "stop",
          fmt::format("Stopping Cluster ({})...", form.value("component") == "corosync" ? "corosync" : "pacemaker"),
          answer);
    case Ask::enable:
      return order("enable", "Cluster Enabled", answer);
    case Ask::disable:
      return order("disable", "Cluster Disabled", answer);
    case Ask::destroy:
      return order("destroy", "Successfully destroyed cluster", answer);
    case Ask::no_watchdog:
      return answer(text("SBD is not used here"));
    case Ask::certificate:
      return around_.carry_out(user, "certificate",
                               {{"certificate", form.value("ssl_cert")}, {"key", form.value("ssl_key")}},
                               [answer](unsigned status, const json& said) {
                                 const Reply reply{status, said};
                                 answer(reply.is_good() ? text("success") : text(reply.message(), 400));
                               });
    case Ask::read_client_hosts:
      return tell_client_hosts(form.value("cluster_name"), answer);
    case Ask::keep_client_hosts:
      return keep_client_hosts(page::read_body(form.value("configs")).value_or(json()), answer);
  }
}

/// Stores the `known-hosts` file. When pcs runs on a cluster node, it sends that file to all nodes and reads the local
/// copy. After a rejection, it fetches the copies, merges them, and sends the result with a higher version.
void Door::keep_client_hosts(const json& sent, const Answer& answer) {
  const auto configs = member(sent, "configs");
  if (!configs.is_object()) return answer(text("'configs' has no files", 400));
  auto results = json::object();
  for (const auto& [name, file] : configs.items()) results[name] = "not_supported";
  const auto end = [answer](const json& all) { answer(data({{"status", "ok"}, {"result", all}})); };
  if (!configs.contains(client_hosts)) return end(results);
  hand_("client-hosts",
        {{"cluster", text_of(sent, "cluster_name")}, {"text", text_of(member(configs, client_hosts), "text")}},
        [answer, end, results](const Reply& reply) {
          if (!reply.is_good()) return answer(text(reply.message(), 400));
          auto all = results;
          all[client_hosts] = text_of(reply.answer, "outcome");
          end(all);
        });
}

void Door::tell_client_hosts(const std::string& cluster, const Answer& answer) {
  hand_("client-hosts", {{"cluster", cluster}}, [cluster, answer](const Reply& reply) {
    if (!reply.is_good()) return answer(text(reply.message(), 400));
    auto files = json::object();
    if (const auto found = text_of(reply.answer, "text"); !found.empty())
      files[client_hosts] = {{"type", "file"}, {"text", found}};
    answer(data({{"status", "ok"}, {"cluster_name", cluster}, {"configs", files}}));
  });
}

void Door::order(const std::string& verb, std::string done, const Answer& answer) {
  hand_(verb, json::object(), [answer, done = std::move(done)](const Reply& reply) {
    answer(reply.is_good() ? text(done) : text(reply.message(), 400));
  });
}

/// Checks that relevo-hostd answers on all other members. pcs sends this list to a new member before it changes
/// anything there. A mix of Relevo and Pacemaker hosts could never form a cluster, so it is refused at this point.
void Door::know_hosts(const std::string& user, const json& hosts, const Answer& answer) {
  auto wanted = json::object();
  if (hosts.is_object())
    for (const auto& [name, host] : hosts.items()) {
      const auto places = member(host, "dest_list");
      const auto first = places.is_array() && !places.empty() ? places[0] : json::object();
      wanted[name] = {{"address", text_of(first, "addr", name)},
                      {"port", resmgr::number_of(first, "port", usual_port)}};
    }
  around_.carry_out(user, "look", {{"hosts", wanted}}, [answer](unsigned status, const json& found) {
    if (const Reply reply{status, found}; !reply.is_good()) return answer(text(reply.message(), 400));
    std::vector<std::string> wrong;
    for (const auto& [name, host] : found.items())
      if (const auto error = text_of(host, "error"); !error.empty()) wrong.push_back(error);
    if (wrong.empty()) return answer(text(""));
    answer(
        text(fmt::format("Relevo makes clusters with hosts that run relevo-hostd only: {}", join(wrong, "; ")), 400));
  });
}

void Door::put_files(const json& files, const Answer& answer) {
  struct Progress {
    json files = json::object();
    std::size_t missing = 1;  ///< starts at 1, so that no response is sent before the loop below has ended
  };
  const auto progress = std::make_shared<Progress>();
  const auto end_one = [progress, answer] {
    if (--progress->missing == 0) answer(data({{"files", progress->files}}));
  };
  if (files.is_object())
    for (const auto& [label, file] : files.items()) {
      const auto type = text_of(file, "type"), content = text_of(file, "data");
      // Two files are acknowledged but not stored: Relevo has only one key, and roles are in the shared data.
      const bool is_unused = type == "pcmk_remote_authkey" || type == "pcs_settings_conf";
      progress->files[label] = {{"code", is_unused ? "written" : "unexpected"}, {"message", ""}};
      if (type != "corosync_authkey" && type != "corosync_conf") continue;
      const bool is_key = type == "corosync_authkey";
      ++progress->missing;
      hand_("put",
            {{"file", is_key ? "key" : "config"},
             {"content", is_key ? content : to_base64(content)},
             {"cib", is_key ? std::string() : first_configuration(around_.host)},
             {"replace", resmgr::flag_of(file, "rewrite_existing")}},
            [progress, end_one, label = label](const Reply& reply) {
              progress->files[label] = {{"code", text_of(reply.answer, "outcome", "unexpected")},
                                        {"message", reply.message()}};
              end_one();
            });
    }
  end_one();
}

void Door::reload(const Answer& answer) {
  hand_("node", json::object(), [this, answer](const Reply& node) {
    if (!resmgr::flag_of(node.answer, "running")) return answer(data({{"code", "not_running"}, {"message", ""}}));
    hand_("reload", json::object(), [answer](const Reply& reply) {
      answer(data({{"code", reply.is_good() ? "reloaded" : "failed"}, {"message", reply.message()}}));
    });
  });
}

/// Removes nodes from the CIB one at a time, because each removal changes the same configuration.
void Door::forget_nodes(const std::vector<std::string>& names, const Answer& answer) {
  if (names.empty()) return answer(data({{"code", "success"}, {"message", ""}}));
  hand_("forget", {{"node", names.front()}}, [this, answer, names](const Reply& reply) {
    if (!reply.is_good()) return answer(data({{"code", "failed"}, {"message", reply.message()}}));
    forget_nodes({names.begin() + 1, names.end()}, answer);
  });
}

void Door::tell_node(const Answer& answer) {
  if (!link_) link_ = std::make_unique<page::ClusterLink>(around_.loop, around_.root.resmgr_socket(), [] {});
  const auto event = link_->latest();
  const auto flags = std::make_shared<json>(node_flags(nullptr));
  if (!event) return answer(data(*flags));
  around_.loop.offload(
      [event, flags, now = around_.loop.wall()] {
        const auto sight = page::read_sight(*event);
        const auto cluster =
            sight ? view::build(sight->document, sight->snapshot, io::local_time(now)) : pass(sight.error());
        if (!cluster) return;
        const auto here = std::find_if(cluster->nodes.begin(), cluster->nodes.end(),
                                       [&](const auto& node) { return node.name == sight->snapshot.local_node; });
        if (here != cluster->nodes.end()) *flags = node_flags(&*here);
      },
      [flags, answer] { answer(data(*flags)); }, io::Loop::Helping::configuration);
}

}  // namespace relevo::cli::hostd::compat

// Authorizes and dispatches the requests of other hosts and of local commands. The other parts of Host are in
// replication.cpp, multi_host.cpp, cluster_key_auth.cpp, join_tokens.cpp, history_sync.cpp and web_certificate.cpp.
#include "cli/hostd/daemon/host.hpp"

#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "cli/hostd/daemon/setup.hpp"
#include "cli/hostd/daemon/tokens.hpp"
#include "cli/hostd/helper/pam_check.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration outcome_timeout = 5s;
constexpr Duration setup_outcome_delay = 10s, setup_retry = 2s;
constexpr Duration node_add_timeout = 120s, node_remove_timeout = std::chrono::minutes(31);
constexpr std::size_t max_connections = 256, max_connections_per_address = 32;
constexpr std::string_view admin_user = "hacluster";

/// Validates a setup ID. The ID comes from another host and becomes part of a file name.
bool is_setup_id(const std::string& text) {
  return !text.empty() && text.size() <= 64 && text.find_first_not_of("0123456789abcdef") == std::string::npos;
}

std::string user_name(uid_t uid) {
  const auto* entry = ::getpwuid(uid);
  return entry == nullptr ? std::to_string(uid) : entry->pw_name;
}

}  // namespace

Host::Host(io::Loop& loop, HostSettings settings, Identity identity, SharedStore book)
    : loop_(loop),
      settings_(std::move(settings)),
      identity_(std::move(identity)),
      shared_store_(std::move(book)),
      helper_(loop, settings_.root.hostd_helper_socket()),
      peers_(loop, identity_),
      sync_delay_timer_(loop),
      periodic_sync_timer_(loop),
      initial_sync_timer_(loop),
      certificate_timer_(loop),
      setup_timer_(loop),
      node_auth_timer_(loop),
      history_timer_(loop) {}

Result<std::unique_ptr<Host>> Host::make(io::Loop& loop, HostSettings settings) {
  auto identity = Identity::load(settings.root.hostd_dir() + "/identity");
  if (!identity) return pass(identity.error());
  SharedStore book;
  if (const auto file = shared_store_file(settings.root); io::file_exists(file)) {
    const auto text = io::read_file(file);
    auto read = text ? SharedStore::parse(*text) : pass(text.error());
    if (read) {
      book = std::move(*read);
    } else {
      // The other hosts have a copy, so it is better to start with empty data than not to start.
      log::write(Level::error, msg::hostd::shared_data_discarded(read.error().reason, file));
      if (auto kept = io::rename_durably(file, file + ".bad"); !kept) return pass(kept.error());
    }
  }
  return std::unique_ptr<Host>(new Host(loop, std::move(settings), std::move(*identity), std::move(book)));
}

Status Host::listen() {
  io::TlsLimits limits;
  limits.max_queued = 16U << 20;
  auto server = io::TlsServer::listen(
      loop_, settings_.listen, limits, max_connections, [this](std::unique_ptr<io::TlsConnection> connection) {
        peers_.receive(
            std::move(connection),
            [this](const Peers::Peer& from, const std::string& operation, const nlohmann::json& args,
                   const Responder& responder) { serve_host(from, operation, args, responder); },
            [this](const std::string& key) { return !name_of(key).empty(); });
      });
  if (!server) return pass(server.error());
  server_ = std::move(*server);
  auto local = io::UnixServer::listen(
      loop_, settings_.root.hostd_socket(), 0660,
      [this](std::unique_ptr<io::Connection> connection) { serve_local(std::move(connection)); });
  if (!local) return pass(local.error());
  local_ = std::move(*local);
  load_certificate();
  initial_sync();
  resolve_staged_setup();
  authenticate_cluster_nodes();
  sync_history();
  return {};
}

void Host::serve_web(std::shared_ptr<const io::HttpService> service) {
  server_->serve_web(std::move(service), max_connections_per_address);
}

// ---- accounts and roles

Role Host::role_for(const std::string& user, const Reply& account) const {
  if (const auto given = role_from(text_of(shared_store_.get("role/" + user), "role"))) return *given;
  if (user == admin_user || user == "root") return Role::admin;
  const auto groups = texts_of(account.body.value("groups", nlohmann::json()));
  return std::find(groups.begin(), groups.end(), operator_group) != groups.end() ? Role::operating : Role::none;
}

void Host::log_in(const std::string& user, const std::string& password, const std::string& address,
                  std::function<void(Result<Role>)> done) {
  helper_.request(
      "account", {{"user", user}, {"password", password}, {"address", address}},
      {{}, [this, user, done = std::move(done)](const Reply& reply) {
         if (!reply.ok())
           return done(fail(reply.status == 401 ? ErrorKind::permission : ErrorKind::timeout, reply.reason()));
         done(role_for(user, reply));
       }});
}

void Host::role_of(const std::string& user, std::function<void(Result<Role>)> done) {
  helper_.request("account", {{"user", user}}, {{}, [this, user, done = std::move(done)](const Reply& reply) {
                                                  if (!reply.ok() && reply.status != 401)
                                                    return done(fail(ErrorKind::try_again, reply.reason()));
                                                  done(reply.ok() ? role_for(user, reply) : Role::none);
                                                }});
}

// ---- shared data

std::string Host::name_of(const std::string& key) const {
  for (const auto& name : shared_store_.names("host/"))
    if (text_of(shared_store_.get("host/" + name), "key") == key) return name;
  return {};
}

std::string Host::own_name() const {
  if (text_of(shared_store_.get("host/" + settings_.name), "key") == identity_.key()) return settings_.name;
  const auto known = name_of(identity_.key());
  return known.empty() ? settings_.name : known;
}

void Host::read_history(std::function<void(std::string)> done) {
  helper_.request("history", nlohmann::json::object(),
                  {{}, [done = std::move(done)](const Reply& reply) { done(text_of(reply.body, "text")); }});
}

// ---- other hosts

void Host::request_host(const std::string& name, const std::string& operation, const nlohmann::json& args,
                        Duration limit, Responder responder) {
  const auto& entry = shared_store_.get("host/" + name);
  const auto to = destination_of(name, entry);
  if (to.key == identity_.key() || (entry.is_null() && name == settings_.name)) {
    return serve_host({identity_.key(), ""}, operation, args, responder);
  }
  if (entry.is_null())
    return loop_.post([responder, name] { responder.end(error_reply(404, msg::hostd::host_unknown(name))); });
  if (to.address.empty())
    return loop_.post([responder, name] { responder.end(error_reply(404, msg::hostd::address_unknown(name))); });
  peers_.request(to, operation, args, limit, std::move(responder));
}

void Host::serve_host(const Peers::Peer& from, const std::string& operation, const nlohmann::json& args,
                      const Responder& responder) {
  const auto& key = from.key;
  // These three requests carry their own credential: a password, a proof of the cluster key, or a join token.
  // All other requests require a trusted host key.
  if (operation == "trust") return after_initial_sync([=, this] { handle_password_auth(from, args, responder); });
  if (operation == "meet") return handle_cluster_key_auth(from, args, responder);
  if (operation == "invited") return handle_join_token(from, args, responder);
  if (key != identity_.key() && name_of(key).empty())
    return responder.end(error_reply(401, msg::hostd::requester_not_trusted(own_name())));
  // Status queries and periodic synchronization are too frequent to log.
  if (operation != "node" && operation != "book" && operation != "seen" && key != identity_.key())
    log::write(Level::notice, msg::hostd::remote_request(name_of(key), fmt::format("{:.60}", operation)));
  if (operation == "commit") {
    auto wrapped = responder;
    wrapped.end = [this, responder](Reply reply) {
      authenticate_cluster_nodes();  // authenticate to the nodes of the new cluster
      responder.end(std::move(reply));
    };
    return helper_.request(operation, args, wrapped);
  }
  for (const auto* verb :
       {"node", "start", "stop", "enable", "disable", "destroy", "renew", "leave", "empty", "abort", "seen"})
    if (operation == verb) return helper_.request(operation, args, responder);
  // Another host can never request the cluster key. A new node receives it together with its configuration.
  if (operation == "key" && key == identity_.key()) return helper_.request(operation, args, responder);
  // The name comes from the verified key, so with these two requests a host can add or remove only itself.
  if (operation == "release") return helper_.request(operation, {{"name", name_of(key)}}, responder);
  if (operation == "adopt")
    return helper_.request(operation, {{"name", name_of(key)}, {"address", from.address}}, responder);
  if (operation == "prepare") {
    setup_timer_.after(setup_outcome_delay, [this] { resolve_staged_setup(); });
    return helper_.request(operation, args, responder);
  }
  if (operation == "outcome") {
    const auto id = text_of(args, "id");
    if (!is_setup_id(id)) return responder.end(error_reply(400, msg::hostd::setup_id_invalid()));
    // An unknown setup counts as aborted. This covers a coordinator that restarted before it recorded a decision.
    const auto* outcome = io::file_exists(decision_file(id)) ? "commit"
                          : undecided_setups.contains(id)    ? "open"
                                                             : "abort";
    return responder.end({200, {{"outcome", outcome}}});
  }
  if (operation == "book") {
    merge_shared_store(text_of(args, "text"));
    return responder.end({200, {{"text", shared_store_.text()}}});
  }
  responder.end(error_reply(404, msg::hostd::unknown_request()));
}

std::string Host::decision_file(const std::string& id) const { return settings_.root.hostd_dir() + "/decided-" + id; }

void Host::resolve_staged_setup() {
  helper_.request("node", nlohmann::json::object(),
                  {{}, [this](const Reply& state) {
                     const auto staged = object_of(state.body, "prepared");
                     if (!state.ok()) return setup_timer_.after(setup_retry, [this] { resolve_staged_setup(); });
                     const auto id = text_of(staged, "id");
                     if (id.empty()) return;
                     request_host(text_of(staged, "from"), "outcome", {{"id", id}}, outcome_timeout,
                                  {{}, [this, id](const Reply& reply) {
                                     const auto outcome = text_of(reply.body, "outcome");
                                     if (outcome == "commit" || outcome == "abort")
                                       helper_.request(outcome, {{"id", id}}, {{}, [](const Reply&) {}});
                                     setup_timer_.after(setup_retry, [this] { resolve_staged_setup(); });
                                   }});
                   }});
}

/// Handles `pcs host auth` on the target host. Trusts the requesting host if it sends an administrator's password.
void Host::handle_password_auth(const Peers::Peer& from, const nlohmann::json& args, const Responder& responder) {
  const auto user = text_of(args, "user");
  const bool is_local = from.key == identity_.key();
  const auto wait = is_local ? Duration{} : login_limiter_.begin(user, from.address, loop_.now());
  if (wait > Duration{}) return responder.end(error_reply(429, msg::hostd::login_rate_limited(to_ms(wait) / 1000 + 1)));
  const auto password = text_of(args, "password");
  log_in(user, password, from.address, [this, user, from, is_local, args, responder](const Result<Role>& role) {
    if (!is_local) login_limiter_.record_result(user, from.address, role.has_value(), loop_.now());
    if (!role)
      return responder.end(error_reply(role.error().kind == ErrorKind::permission ? 401 : 503, role.error().reason));
    if (*role != Role::admin) return responder.end(error_reply(403, msg::hostd::admin_role_required()));
    const auto local_name = text_of(args, "you"), peer_name = text_of(args, "name");
    for (const auto& name : {local_name, peer_name})
      if (!name.empty() && !is_host_name(name)) return responder.end(error_reply(400, invalid_host_name_message(name)));
    if (!local_name.empty())
      write("host/" + local_name,
            {{"key", identity_.key()}, {"address", text_of(args, "address")}, {"port", own_port()}});
    // Include the address, because in a merge this entry can replace the one that the other hosts have for that host.
    if (!peer_name.empty() && name_of(from.key).empty())
      write("host/" + peer_name, {{"key", from.key},
                                  {"address", text_of(args, "own_address")},
                                  {"port", destination_of(peer_name, args).port}});
    responder.end({200, {{"text", shared_store_.text()}}});
  });
}

// ---- local commands

void Host::serve_local(std::unique_ptr<io::Connection> made) {
  const auto id = ++last_id_;
  const std::shared_ptr<io::Connection> connection(std::move(made));
  commands_[id] = connection;
  connection->start(
      [this, weak = std::weak_ptr(connection)](const io::Frame& frame) {
        const auto alive = weak.lock();
        const auto request = resmgr::read_json(as_text(frame.payload));
        if (!alive) return;
        const auto send_frame = [weak](std::uint16_t type, const nlohmann::json& args) {
          if (const auto locked = weak.lock()) locked->send(type, as_bytes(resmgr::write_json(args)));
        };
        const Responder responder{
            [send_frame](const std::string& line) { send_frame(frame_progress, {{"line", line}}); },
            [send_frame](const Reply& reply) {
              send_frame(frame_reply, {{"status", reply.status}, {"answer", reply.body}});
            },
            [send_frame](const UserMessage& host_error) {
              send_frame(frame_progress, with_message(nlohmann::json::object(), "trouble", host_error));
            }};
        if (!request) return responder.end(error_reply(400, request.error().reason));
        const auto operation = text_of(*request, "what");
        const auto args = object_of(*request, "words");
        const auto uid = alive->peer().uid;
        if (uid == 0) return execute(operation, args, responder);
        // Other local users have the same role as in the web UI.
        const bool is_read_only = operation == "known" || operation == "states" || operation == "shown-certificate";
        role_of(user_name(uid), [=, this](const Result<Role>& role) {
          if (!role) return responder.end(error_reply(503, role.error().reason));
          if (*role < (is_read_only ? Role::viewer : Role::admin))
            return responder.end(error_reply(403, msg::hostd::local_request_denied(admin_user)));
          execute(operation, args, responder);
        });
      },
      [this, id](const UserMessage&) { commands_.erase(id); });
}

void Host::execute(const std::string& operation, const nlohmann::json& args, const Responder& responder) {
  if (operation != "look" && operation != "known" && operation != "states" && operation != "links" &&
      operation != "history")
    log::write(Level::notice, msg::hostd::local_request(operation, text_of(args, "verb")));
  if (operation == "certificate") return replace_certificate(args, responder);
  if (operation == "sync-certificate") return distribute_certificate(responder);
  if (operation == "new-certificate") return renew_certificate(args, responder);
  if (operation == "shown-certificate") return describe_certificate(responder);
  if (operation == "look") return fetch_host_keys(args, responder);
  if (operation == "join") return authenticate_hosts(args, responder);
  if (operation == "part") return deauthenticate_hosts(args, responder);
  if (operation == "all") return run_on_hosts(args, responder);
  if (operation == "known") {
    auto out = nlohmann::json::object();
    for (const auto& name : shared_store_.names("host/"))
      out[name] = {{"address", text_of(shared_store_.get("host/" + name), "address")}, {"is_this", name == own_name()}};
    return responder.end({200, std::move(out)});
  }
  if (operation == "states") return query_host_states(args, responder);
  if (operation == "links" || operation == "history") return helper_.request(operation, args, responder);
  // Asks the host that invited this one to add this host to its cluster.
  if (operation == "come-in")
    return request_host(text_of(args, "name"), "adopt", nlohmann::json::object(), node_add_timeout, responder);
  // Asks a node that stays in the cluster to remove this host.
  if (operation == "go-out")
    return request_host(text_of(args, "name"), "release", nlohmann::json::object(), node_remove_timeout, responder);
  if (operation == "setup") return set_up(*this, args, responder);
  if (operation == "invite") return create_join_token(args, responder);
  if (operation == "accept") return use_join_token(args, responder);
  if (operation == "tokens") return responder.end({200, list_tokens(shared_store_, loop_.wall())});
  if (operation == "end-token") {
    const auto name = text_of(args, "name");
    const auto writer = [this](const std::string& entry, nlohmann::json value) { write(entry, std::move(value)); };
    return responder.end(
        revoke_tokens(shared_store_, writer, name) ? Reply{} : error_reply(404, msg::hostd::token_missing(name)));
  }
  responder.end(error_reply(404, msg::hostd::unsupported_operation(operation)));
}

}  // namespace relevo::cli::hostd

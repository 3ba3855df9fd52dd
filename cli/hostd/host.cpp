// Authorizes and dispatches the requests of other hosts and of local commands. The other parts of Host are in
// sharing.cpp, together.cpp, meeting.cpp, invitations.cpp, missed.cpp and shown_certificate.cpp.
#include "cli/hostd/host.hpp"

#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "cli/hostd/account.hpp"
#include "cli/hostd/setup.hpp"
#include "cli/hostd/tokens.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration short_limit = 5s;
constexpr Duration setup_patience = 10s, setup_retry = 2s;
constexpr Duration adoption_limit = 120s, release_limit = std::chrono::minutes(31);
constexpr std::size_t most_connections = 256, most_of_one_address = 32;
constexpr std::string_view admin_user = "hacluster";

/// Validates a setup ID. The ID comes from another host and becomes part of a file name.
bool is_id(const std::string& text) {
  return !text.empty() && text.size() <= 64 && text.find_first_not_of("0123456789abcdef") == std::string::npos;
}

std::string user_name(uid_t uid) {
  const auto* entry = ::getpwuid(uid);
  return entry == nullptr ? std::to_string(uid) : entry->pw_name;
}

}  // namespace

Host::Host(io::Loop& loop, HostSettings settings, Identity identity, Book book)
    : loop_(loop),
      settings_(std::move(settings)),
      identity_(std::move(identity)),
      book_(std::move(book)),
      hands_(loop, settings_.root.hostd_helper_socket()),
      peers_(loop, identity_),
      spread_timer_(loop),
      compare_timer_(loop),
      catch_up_timer_(loop),
      certificate_timer_(loop),
      setup_timer_(loop),
      meet_timer_(loop),
      past_timer_(loop) {}

Result<std::unique_ptr<Host>> Host::make(io::Loop& loop, HostSettings settings) {
  auto identity = Identity::load(settings.root.hostd_dir() + "/identity");
  if (!identity) return pass(identity.error());
  Book book;
  if (const auto file = book_file(settings.root); io::file_exists(file)) {
    const auto text = io::read_file(file);
    auto read = text ? Book::parse(*text) : pass(text.error());
    if (read) {
      book = std::move(*read);
    } else {
      // The other hosts have a copy, so it is better to start with empty data than not to start.
      log::write(Level::error,
                 fmt::format("{}; it is kept as {}.bad, and the other hosts are asked", read.error().message, file));
      if (auto kept = io::rename_durably(file, file + ".bad"); !kept) return pass(kept.error());
    }
  }
  return std::unique_ptr<Host>(new Host(loop, std::move(settings), std::move(*identity), std::move(book)));
}

Status Host::listen() {
  io::TlsLimits limits;
  limits.max_queued = 16U << 20;
  auto server = io::TlsServer::listen(
      loop_, settings_.listen, limits, most_connections, [this](std::unique_ptr<io::TlsConnection> connection) {
        peers_.receive(
            std::move(connection),
            [this](const Peers::Other& from, const std::string& what, const nlohmann::json& words, const Talk& talk) {
              serve_host(from, what, words, talk);
            },
            [this](const std::string& key) { return !name_of(key).empty(); });
      });
  if (!server) return pass(server.error());
  server_ = std::move(*server);
  auto local = io::UnixServer::listen(
      loop_, settings_.root.hostd_socket(), 0660,
      [this](std::unique_ptr<io::Connection> connection) { serve_local(std::move(connection)); });
  if (!local) return pass(local.error());
  local_ = std::move(*local);
  show_certificate();
  catch_up();
  look_after_setup();
  introduce();
  compare_past();
  return {};
}

void Host::serve_web(std::shared_ptr<const io::WebDoor> door) {
  server_->serve_web(std::move(door), most_of_one_address);
}

// ---- accounts and roles

Role Host::role_for(const std::string& user, const Reply& account) const {
  if (const auto given = role_from(text_of(book_.get("role/" + user), "role"))) return *given;
  if (user == admin_user || user == "root") return Role::admin;
  const auto groups = texts_of(account.answer.value("groups", nlohmann::json()));
  return std::find(groups.begin(), groups.end(), operator_group) != groups.end() ? Role::operating : Role::nobody;
}

void Host::log_in(const std::string& user, const std::string& password, const std::string& address,
                  std::function<void(Result<Role>)> done) {
  hands_.ask(
      "account", {{"user", user}, {"password", password}, {"address", address}},
      {{}, [this, user, done = std::move(done)](const Reply& reply) {
         if (!reply.is_good())
           return done(fail(reply.status == 401 ? ErrorKind::permission : ErrorKind::timeout, "{}", reply.message()));
         done(role_for(user, reply));
       }});
}

void Host::role_of(const std::string& user, std::function<void(Result<Role>)> done) {
  hands_.ask("account", {{"user", user}}, {{}, [this, user, done = std::move(done)](const Reply& reply) {
                                             if (!reply.is_good() && reply.status != 401)
                                               return done(fail(ErrorKind::try_again, "{}", reply.message()));
                                             done(reply.is_good() ? role_for(user, reply) : Role::nobody);
                                           }});
}

// ---- shared data

std::string Host::name_of(const std::string& key) const {
  for (const auto& name : book_.names("host/"))
    if (text_of(book_.get("host/" + name), "key") == key) return name;
  return {};
}

std::string Host::own_name() const {
  if (text_of(book_.get("host/" + settings_.name), "key") == identity_.key()) return settings_.name;
  const auto known = name_of(identity_.key());
  return known.empty() ? settings_.name : known;
}

void Host::read_history(std::function<void(std::string)> done) {
  hands_.ask("history", nlohmann::json::object(),
             {{}, [done = std::move(done)](const Reply& reply) { done(text_of(reply.answer, "text")); }});
}

// ---- other hosts

void Host::ask_host(const std::string& name, const std::string& what, const nlohmann::json& words, Duration limit,
                    Talk talk) {
  const auto& entry = book_.get("host/" + name);
  const auto to = destination_of(name, entry);
  if (to.key == identity_.key() || (entry.is_null() && name == settings_.name)) {
    return serve_host({identity_.key(), ""}, what, words, talk);
  }
  if (entry.is_null())
    return loop_.post([talk, name] {
      talk.end(refuse(404, fmt::format("this host does not know '{}': try 'pcs host auth {}'", name, name)));
    });
  if (to.address.empty())
    return loop_.post([talk, name] {
      talk.end(refuse(404, fmt::format("the address of {0} is not known: try 'pcs host auth {0}'", name)));
    });
  peers_.ask(to, what, words, limit, std::move(talk));
}

void Host::serve_host(const Peers::Other& from, const std::string& what, const nlohmann::json& words,
                      const Talk& talk) {
  const auto& key = from.key;
  // These three requests carry their own credential: a password, a proof of the cluster key, or a join token.
  // All other requests require a trusted host key.
  if (what == "trust") return when_caught_up([=, this] { trust(from, words, talk); });
  if (what == "meet") return meet(from, words, talk);
  if (what == "invited") return welcome(from, words, talk);
  if (key != identity_.key() && name_of(key).empty())
    return talk.end(
        refuse(401, fmt::format("{} does not know the host that asks: try 'pcs host auth' there", own_name())));
  // Status queries and periodic synchronization are too frequent to log.
  if (what != "node" && what != "book" && what != "seen" && key != identity_.key())
    log::write(Level::notice, fmt::format("{} asks: {:.60}", name_of(key), what));
  if (what == "commit") {
    auto told = talk;
    told.end = [this, talk](Reply reply) {
      introduce();  // authenticate to the nodes of the new cluster
      talk.end(std::move(reply));
    };
    return hands_.ask(what, words, told);
  }
  for (const auto* verb :
       {"node", "start", "stop", "enable", "disable", "destroy", "renew", "leave", "empty", "abort", "seen"})
    if (what == verb) return hands_.ask(what, words, talk);
  // Another host can never request the cluster key. A new node receives it together with its configuration.
  if (what == "key" && key == identity_.key()) return hands_.ask(what, words, talk);
  // The name comes from the verified key, so with these two requests a host can add or remove only itself.
  if (what == "release") return hands_.ask(what, {{"name", name_of(key)}}, talk);
  if (what == "adopt") return hands_.ask(what, {{"name", name_of(key)}, {"address", from.address}}, talk);
  if (what == "prepare") {
    setup_timer_.after(setup_patience, [this] { look_after_setup(); });
    return hands_.ask(what, words, talk);
  }
  if (what == "outcome") {
    const auto id = text_of(words, "id");
    if (!is_id(id)) return talk.end(refuse(400, "no id"));
    // An unknown setup counts as aborted. This covers a coordinator that restarted before it recorded a decision.
    const auto* outcome = io::file_exists(decision_file(id)) ? "commit" : open_setups.contains(id) ? "open" : "abort";
    return talk.end({200, {{"outcome", outcome}}});
  }
  if (what == "book") {
    take_book(text_of(words, "text"));
    return talk.end({200, {{"text", book_.text()}}});
  }
  talk.end(refuse(404, "unknown word"));
}

std::string Host::decision_file(const std::string& id) const { return settings_.root.hostd_dir() + "/decided-" + id; }

void Host::look_after_setup() {
  hands_.ask("node", nlohmann::json::object(),
             {{}, [this](const Reply& state) {
                const auto waiting = object_of(state.answer, "prepared");
                if (!state.is_good()) return setup_timer_.after(setup_retry, [this] { look_after_setup(); });
                const auto id = text_of(waiting, "id");
                if (id.empty()) return;
                ask_host(text_of(waiting, "from"), "outcome", {{"id", id}}, short_limit,
                         {{}, [this, id](const Reply& reply) {
                            const auto outcome = text_of(reply.answer, "outcome");
                            if (outcome == "commit" || outcome == "abort")
                              hands_.ask(outcome, {{"id", id}}, {{}, [](const Reply&) {}});
                            setup_timer_.after(setup_retry, [this] { look_after_setup(); });
                          }});
              }});
}

/// Handles `pcs host auth` on the target host. Trusts the requesting host if it sends an administrator's password.
void Host::trust(const Peers::Other& from, const nlohmann::json& words, const Talk& talk) {
  const auto user = text_of(words, "user");
  const bool is_here = from.key == identity_.key();
  const auto wait = is_here ? Duration{} : attempts_.begin(user, from.address, loop_.now());
  if (wait > Duration{})
    return talk.end(refuse(429, fmt::format("too many wrong passwords: try again in {} s", to_ms(wait) / 1000 + 1)));
  const auto password = text_of(words, "password");
  log_in(user, password, from.address, [this, user, from, is_here, words, talk](const Result<Role>& role) {
    if (!is_here) attempts_.has_ended(user, from.address, role.has_value(), loop_.now());
    if (!role) return talk.end(refuse(role.error().kind == ErrorKind::permission ? 401 : 503, role.error().message));
    if (*role != Role::admin) return talk.end(refuse(403, "this account may not do that"));
    const auto me = text_of(words, "you"), them = text_of(words, "name");
    for (const auto& name : {me, them})
      if (!name.empty() && !is_host_name(name)) return talk.end(refuse(400, no_host_name(name)));
    if (!me.empty())
      write("host/" + me, {{"key", identity_.key()}, {"address", text_of(words, "address")}, {"port", own_port()}});
    // Include the address, because in a merge this entry can replace the one that the other hosts have for that host.
    if (!them.empty() && name_of(from.key).empty())
      write(
          "host/" + them,
          {{"key", from.key}, {"address", text_of(words, "own_address")}, {"port", destination_of(them, words).port}});
    talk.end({200, {{"text", book_.text()}}});
  });
}

// ---- local commands

void Host::serve_local(std::unique_ptr<io::Connection> made) {
  const auto id = ++last_;
  const std::shared_ptr<io::Connection> connection(std::move(made));
  commands_[id] = connection;
  connection->start(
      [this, weak = std::weak_ptr(connection)](const io::Frame& frame) {
        const auto alive = weak.lock();
        const auto order = resmgr::read_json(as_text(frame.payload));
        if (!alive) return;
        const auto say = [weak](std::uint16_t type, const nlohmann::json& words) {
          if (const auto still = weak.lock()) still->send(type, as_bytes(resmgr::write_json(words)));
        };
        const Talk talk{
            [say](const std::string& line) { say(frame_line, {{"line", line}}); },
            [say](const Reply& reply) { say(frame_end, {{"status", reply.status}, {"answer", reply.answer}}); },
            [say](const std::string& trouble) { say(frame_line, {{"trouble", trouble}}); }};
        if (!order) return talk.end(refuse(400, order.error().message));
        const auto what = text_of(*order, "what");
        const auto words = object_of(*order, "words");
        const auto uid = alive->peer().uid;
        if (uid == 0) return carry_out(what, words, talk);
        // Other local users have the same role as in the web UI.
        const bool only_looks = what == "known" || what == "states" || what == "shown-certificate";
        role_of(user_name(uid), [=, this](const Result<Role>& role) {
          if (!role) return talk.end(refuse(503, role.error().message));
          if (*role < (only_looks ? Role::viewer : Role::admin))
            return talk.end(refuse(403, fmt::format("this account may not do that: try again as root or {}, or have it "
                                                    "made an administrator on the page",
                                                    admin_user)));
          carry_out(what, words, talk);
        });
      },
      [this, id](const std::string&) { commands_.erase(id); });
}

void Host::carry_out(const std::string& what, const nlohmann::json& words, const Talk& talk) {
  if (what != "look" && what != "known" && what != "states" && what != "links" && what != "history")
    log::write(Level::notice, fmt::format("asked on this host: {} {}", what, text_of(words, "verb")));
  if (what == "certificate") return replace_certificate(words, talk);
  if (what == "sync-certificate") return distribute_certificate(talk);
  if (what == "new-certificate") return renew_certificate(words, talk);
  if (what == "shown-certificate") return describe_certificate(talk);
  if (what == "look") return look(words, talk);
  if (what == "join") return greet(words, talk);
  if (what == "part") return part(words, talk);
  if (what == "all") return all(words, talk);
  if (what == "known") {
    auto out = nlohmann::json::object();
    for (const auto& name : book_.names("host/"))
      out[name] = {{"address", text_of(book_.get("host/" + name), "address")}, {"is_this", name == own_name()}};
    return talk.end({200, std::move(out)});
  }
  if (what == "states") return states(words, talk);
  if (what == "links" || what == "history") return hands_.ask(what, words, talk);
  // Asks the host that invited this one to add this host to its cluster.
  if (what == "come-in")
    return ask_host(text_of(words, "name"), "adopt", nlohmann::json::object(), adoption_limit, talk);
  // Asks a node that stays in the cluster to remove this host.
  if (what == "go-out")
    return ask_host(text_of(words, "name"), "release", nlohmann::json::object(), release_limit, talk);
  if (what == "setup") return set_up(*this, words, talk);
  if (what == "invite") return invite(words, talk);
  if (what == "accept") return accept(words, talk);
  if (what == "tokens") return talk.end({200, list_tokens(book_, loop_.wall())});
  if (what == "end-token") {
    const auto name = text_of(words, "name");
    const auto writer = [this](const std::string& entry, nlohmann::json value) { write(entry, std::move(value)); };
    return talk.end(end_tokens(book_, writer, name) ? Reply{} : refuse(404, fmt::format("no token is '{}'", name)));
  }
  talk.end(refuse(404, fmt::format("relevo-hostd does not know '{}': it is of another version", what)));
}

}  // namespace relevo::cli::hostd

// The operations of the privileged helper, and the client that requests them.
#include "cli/hostd/helper.hpp"

#include <ifaddrs.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "cli/cluster/lasting.hpp"
#include "cli/cluster/preflight.hpp"
#include "cli/cluster/running.hpp"
#include "cli/cluster/systemd.hpp"
#include "cli/hostd/account.hpp"
#include "cli/hostd/cluster_files.hpp"
#include "cli/hostd/identity.hpp"
#include "cli/hostd/journal_words.hpp"
#include "cli/hostd/node_facts.hpp"
#include "cli/verbs/virtual_addresses.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/sockaddr.hpp"
#include "common/log/log.hpp"
#include "membership/stack/level.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

/// A stop may take as long as the slowest resource.
constexpr Duration longest_verb = std::chrono::minutes(31);
constexpr Duration short_look = 10s, longest_reload = 55s;
/// Every rejected password takes this long, so that the response time does not reveal which accounts exist. Even a busy
/// host checks a password in less time.
constexpr Duration refusal_time = 1s;

/// Describes a run of the `relevo` tool with a fixed environment. PATH is needed because the tool runs other programs.
io::ChildSpec own_command(std::vector<std::string> words, Duration limit) {
  io::ChildSpec spec;
  spec.program = io::installation().tool;
  spec.arguments = std::move(words);
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}, {"LC_ALL", "C.UTF-8"}, {"HOME", "/root"}};
  spec.timeout = limit;
  return spec;
}

io::ChildSpec cluster_command(const io::Root& root, const std::string& verb) {
  auto spec = own_command({"cluster", verb}, longest_verb);
  if (!root.prefix.empty()) spec.arguments.insert(spec.arguments.end(), {"--root", root.prefix});
  return spec;
}

/// Returns whether this host has a cluster configuration. The sample file of the Corosync package does not count, but a
/// file that cannot be parsed does.
bool is_configured(const io::Root& root) {
  if (!io::file_exists(cluster::config_path(root))) return false;
  const auto config = cluster::check_config(root);
  return !config || !config::is_unfinished(*config);
}

nlohmann::json own_addresses() {
  auto out = nlohmann::json::array();
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) return out;
  for (const auto* one = first; one != nullptr; one = one->ifa_next)
    if (one->ifa_addr != nullptr && (one->ifa_addr->sa_family == AF_INET || one->ifa_addr->sa_family == AF_INET6))
      out.push_back(ip_text(io::from_sockaddr(one->ifa_addr)));
  ::freeifaddrs(first);
  return out;
}

/// Returns whether a UDP address and port is in use. An address that this host does not have counts as free, because
/// the host that has it makes the same check.
bool is_taken(const nlohmann::json& place) {
  const auto address =
      parse_ip(text_of(place, "address"), static_cast<std::uint16_t>(resmgr::number_of(place, "port")));
  if (!address) return false;
  const auto name = io::to_sockaddr(*address);
  const io::Fd socket(::socket(name.get()->sa_family, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  return socket.valid() && ::bind(socket.get(), name.get(), name.length) != 0 && errno == EADDRINUSE;
}

/// Returns the error message of a failed command, without its `Error: ` prefix.
std::string complaint(const io::ChildResult& result) {
  if (!result.started) return result.error;
  auto text = std::string(trim(result.err.empty() ? result.out : result.err));
  if (text.starts_with("Error: ")) text.erase(0, 7);
  return text.empty() ? fmt::format("it ended with exit code {}", result.exit_code) : text;
}

}  // namespace

Helper::Helper(io::Loop& loop, io::Root root, uid_t served)
    : loop_(loop),
      root_(std::move(root)),
      served_(served),
      staging_(root_),
      leaving_(loop, root_, [this] { stop_alone(); }),
      refusal_timer_(loop) {}

Status Helper::listen() {
  const auto path = root_.hostd_helper_socket();
  auto server = io::UnixServer::listen(loop_, path, 0600, [this](std::unique_ptr<io::Connection> made) {
    const auto who = made->peer().uid;
    if (who != 0 && who != served_) return made->close();
    const auto id = ++last_;
    const std::shared_ptr<io::Connection> connection(std::move(made));
    clients_[id] = connection;
    connection->start(
        [this, connection = std::weak_ptr(connection)](const io::Frame& frame) {
          if (const auto alive = connection.lock()) take(alive, frame);
        },
        [this, id](const std::string&) { clients_.erase(id); });
  });
  if (!server) return pass(server.error());
  if (::chown(path.c_str(), served_, static_cast<gid_t>(-1)) != 0) return fail("{}: {}", path, io::errno_text(errno));
  server_ = std::move(*server);
  return {};
}

void Helper::begin() {
  if (auto done = staging_.recover([this] { return clear_old(); }); !done)
    log::write(Level::error, "a set-up could not be finished: " + done.error().message);
  leaving_.resume();
  // Start the cluster only once per boot, not after a restart of this daemon. /run is empty after a boot.
  const auto mark = root_.run_dir() + "/booted";
  if (io::file_exists(mark)) return;
  (void)io::write_file_durably(mark, "", 0644);
  if (!cluster::starts_at_boot(root_) || cluster::any_daemon(cluster::what_runs(root_))) return;
  run_cluster_verb("start", {{}, [](const Reply& reply) {
                               if (!reply.is_good()) log::write(Level::error, reply.message());
                             }});
}

std::string Helper::vouch_for(const std::string& key) const {
  const auto secret = io::read_file(cluster::usual_key_path(root_), 1U << 20);
  return secret ? keyed_digest(*secret, "relevo host " + key) : std::string();
}

Status Helper::clear_old() const {
  if (!is_configured(root_) && !cluster::any_daemon(cluster::what_runs(root_))) return {};
  const auto done = io::run_and_wait(cluster_command(root_, "destroy"));
  return done.exit_code == 0 ? Status{} : fail("the cluster that was here: {}", complaint(done));
}

void Helper::take(const std::shared_ptr<io::Connection>& from, const io::Frame& frame) {
  const auto order = resmgr::read_json(as_text(frame.payload));
  if (frame.type != frame_order || !order || !order->is_object()) return from->close();
  const std::weak_ptr<io::Connection> to = from;
  const auto say = [to](std::uint16_t type, const nlohmann::json& words) {
    if (const auto alive = to.lock()) alive->send(type, as_bytes(resmgr::write_json(words)));
  };
  serve(text_of(*order, "what"), object_of(*order, "words"),
        {[say](const std::string& line) { say(frame_line, {{"line", line}}); },
         [say](const Reply& reply) { say(frame_end, {{"status", reply.status}, {"answer", reply.answer}}); }});
}

void Helper::run_cluster_verb(const std::string& verb, Talk talk, std::uint64_t wait) {
  // In a command for several hosts, some are often in the requested state already. That counts as success.
  const auto running = cluster::what_runs(root_);
  const auto runs = [](const cluster::DaemonRecord& daemon) { return is_alive(daemon.process); };
  const bool is_up = std::all_of(running.daemons.begin(), running.daemons.end(), runs);
  if (!cluster::any_daemon(running)) leaving_.forget();  // any coordinated stop is complete on this host
  if (verb == "start" && leaving_.has_begun())
    return talk.end(refuse(409, "this host is stopping together with others: try again in a moment"));
  if ((verb == "start" && is_up) || (verb == "stop" && !cluster::any_daemon(running))) return talk.end({});
  // A stop that fails because another process stopped the daemons at the same time counts as success.
  if (verb == "stop")
    talk.end = [this, end = std::move(talk.end)](const Reply& reply) {
      end(cluster::any_daemon(cluster::what_runs(root_)) ? reply : Reply{});
    };
  auto command = cluster_command(root_, verb);
  if (verb == "start" && wait != 0) command.arguments.push_back(fmt::format("--wait={}", wait));
  run(std::move(command), std::move(talk));
}

void Helper::run(io::ChildSpec spec, Talk talk) {
  if (!root_.prefix.empty()) spec.environment["RELEVO_ROOT"] = root_.prefix;
  const auto id = ++last_;
  children_[id] =
      io::Child::run(loop_, std::move(spec), [this, id, talk = std::move(talk)](const io::ChildResult& result) {
        // This callback belongs to the child object, so destroy the object only after the callback has returned.
        loop_.post([kept = std::make_shared<std::unique_ptr<io::Child>>(std::move(children_[id]))] {});
        children_.erase(id);
        auto reply = result.exit_code == 0 ? Reply{} : refuse(500, complaint(result));
        reply.answer["text"] = result.out;
        talk.end(std::move(reply));
      });
}

bool Helper::serve_old_client(const std::string& what, const nlohmann::json& words, const Talk& talk) {
  if (what == "config") {
    const auto text = io::read_file(path_of(root_, ClusterFile::config), 1U << 20);
    talk.end(text ? Reply{200, {{"text", *text}}} : refuse(404, text.error().message));
  } else if (what == "put") {
    const auto kind = text_of(words, "file");
    if (kind != "config" && kind != "key") return false;
    const auto done = put_cluster_file(root_, kind == "key" ? ClusterFile::key : ClusterFile::config,
                                       from_base64(text_of(words, "content")), resmgr::flag_of(words, "replace"));
    // A host without a configuration either starts a new cluster, which needs the initial CIB, or joins an existing
    // cluster, whose CIB replaces it.
    const auto begun = done && *done == "written" ? put_first_cib(root_, text_of(words, "cib")) : Status{};
    if (!begun) log::write(Level::warning, begun.error().message);
    talk.end(done ? Reply{200, {{"outcome", *done}}} : refuse(400, done.error().message));
  } else if (what == "client-hosts") {
    talk.end(share_client_hosts(root_, words));
  } else if (what == "quorum") {
    run(own_command({"corosync-quorumtool", "-p", "-s"}, short_look), talk);
  } else if (what == "reload") {
    run(own_command({"corosync-cfgtool", "-R"}, longest_reload), talk);
  } else if (what == "forget") {
    const auto name = text_of(words, "node");
    if (name.empty() || name.starts_with('-')) return false;
    run(own_command({"crm_node", "--force", "--remove", name}, longest_reload), talk);
  } else {
    return false;
  }
  return true;
}

std::vector<std::string> Helper::cluster_names() const {
  std::vector<std::string> names;
  if (const auto config = cluster::check_config(root_); config && !config::is_unfinished(*config))
    for (const auto& node : config->nodes) {
      names.push_back(node.name);
      names.insert(names.end(), node.addresses.begin(), node.addresses.end());
    }
  const auto text = io::read_file(root_.cib_file());
  const auto document = text ? cib::Document::parse(*text) : pass(text.error());
  if (document)
    for (auto& address : verbs::virtual_addresses(*document)) names.push_back(std::move(address));
  return names;
}

Reply Helper::describe(const nlohmann::json& ports) const {
  const auto running = cluster::what_runs(root_);
  nlohmann::json out = {{"running", cluster::any_daemon(running)},
                        {"configured", is_configured(root_)},
                        {"time", loop_.wall().seconds},
                        {"addresses", own_addresses()},
                        {"enabled", cluster::is_enabled(root_)},
                        {"version", RELEVO_VERSION},
                        {"level", stack::own_level}};
  if (ports.is_array())
    for (const auto& place : ports)
      if (is_taken(place)) out["taken"].push_back(resmgr::number_of(place, "port"));
  if (const auto config = cluster::check_config(root_); config && !config::is_unfinished(*config)) {
    out["cluster"] = config->totem.cluster_name;
    for (const auto& node : config->nodes)
      out["nodes"].push_back({{"name", node.name}, {"address", node.addresses.at(0)}});
  }
  if (const auto waiting = staging_.waiting()) out["prepared"] = {{"id", waiting->id}, {"from", waiting->from}};
  return {200, std::move(out)};
}

void Helper::check_account(const nlohmann::json& words, const Talk& talk) {
  const auto reply = std::make_shared<Reply>();
  const bool with = words.contains("password");
  const auto due = loop_.now() + refusal_time;
  const auto client = parse_ip(text_of(words, "address"));
  const auto address = client ? ip_text(*client) : std::string();
  loop_.offload([reply, with, address, user = text_of(words, "user"),
                 password = text_of(words, "password")] { *reply = ask_account(user, password, with, address); },
                [this, reply, with, talk, due, address] {
                  log_failed_login(*reply, address);
                  if (reply->is_good() || !with) return talk.end(std::move(*reply));
                  // Delay only the reply, so that the worker thread can check the next account meanwhile.
                  refusals_.emplace_back(due, [reply, talk] { talk.end(std::move(*reply)); });
                  refuse_in_time();
                },
                io::Loop::Helping::names);
}

void Helper::stop_alone() {
  if (!children_.empty()) return;  // a command is running, possibly the stop; Leaving calls again in a second
  log::write(Level::notice, "the host that led the stop of several is silent: this one stops by itself");
  run_cluster_verb("stop", {{}, [](const Reply& reply) {
                              if (!reply.is_good()) log::write(Level::error, reply.message());
                            }});
}

void Helper::refuse_in_time() {
  while (!refusals_.empty() && refusals_.front().first <= loop_.now()) {
    const auto refuse_now = std::move(refusals_.front().second);
    refusals_.pop_front();
    refuse_now();
  }
  if (!refusals_.empty()) refusal_timer_.after(refusals_.front().first - loop_.now(), [this] { refuse_in_time(); });
}

void Helper::serve(const std::string& what, const nlohmann::json& words, Talk talk) {
  for (const auto* verb : {"start", "stop", "enable", "disable", "destroy", "renew"})
    if (what == verb) return run_cluster_verb(what, std::move(talk), resmgr::number_of(words, "wait"));
  // `adopt` adds the requesting host to this host's cluster, and `release` removes it.
  if (what == "adopt") {
    const auto name = text_of(words, "name"), address = text_of(words, "address");
    if (!is_host_name(name) || !is_host_name(address)) return talk.end(refuse(400, "no name of a host"));
    return run(own_command({"cluster", "node", "add", name, "addr=" + address, "--start", "--enable"}, longest_verb),
               std::move(talk));
  }
  if (what == "release") {
    const auto name = text_of(words, "name");
    if (!is_host_name(name)) return talk.end(refuse(400, "no name of a host"));
    return run(own_command({"cluster", "node", "remove", name}, longest_verb), std::move(talk));
  }
  if (what == "node")
    return add_node_facts(loop_, root_, words, describe(words.value("ports", nlohmann::json())), talk);
  if (what == "names") return talk.end({200, {{"names", cluster_names()}}});
  if (what == "account") return check_account(words, talk);
  if (what == "leave") {
    const auto noted = leaving_.expect(Party::read(words));
    return talk.end(noted ? Reply{} : refuse(500, noted.error().message));
  }
  if (what == "lost") {
    const auto nodes = std::make_shared<std::vector<std::string>>();
    return loop_.offload([nodes, root = root_] { *nodes = lost_nodes(root); },
                         [nodes, talk] { talk.end({200, {{"nodes", *nodes}}}); }, io::Loop::Helping::configuration);
  }
  if (what == "empty")
    return loop_.offload([root = root_, party = Party::read(words)] { empty_nodes(root, party, longest_verb); },
                         [talk] { talk.end({}); }, io::Loop::Helping::configuration);
  // The membership daemon accepts requests only from root.
  if (what == "links") return run(own_command({"membership", "links", "--json"}, short_look), std::move(talk));
  if (what == "key") {
    const auto key = io::read_file(cluster::usual_key_path(root_), 1U << 20);
    return talk.end(key ? Reply{200, {{"key", to_base64(*key)}}} : refuse(404, key.error().message));
  }
  if (what == "vouch") {
    const auto said = vouch_for(text_of(words, "key"));
    return talk.end(said.empty() ? refuse(404, "there is no cluster's key here") : Reply{200, {{"word", said}}});
  }
  if (serve_journal(loop_, root_, what, words, talk)) return;
  if (serve_old_client(what, words, talk)) return;
  const auto answer = [&talk](const Status& done) {
    talk.end(done ? Reply{} : refuse(done.error().kind == ErrorKind::exists ? 409 : 500, done.error().message));
  };
  const auto id = text_of(words, "id");
  if (what == "prepare") {
    if (!resmgr::flag_of(words, "force") && (is_configured(root_) || cluster::any_daemon(cluster::what_runs(root_))))
      return talk.end(refuse(409, "a cluster is configured here already: --force replaces it"));
    return answer(staging_.prepare({id, text_of(words, "from")}, text_of(words, "config"),
                                   from_base64(text_of(words, "key")), text_of(words, "cib")));
  }
  if (what == "abort") return answer(staging_.abort(id));
  if (what == "commit") {
    // A commit may have to stop the previous cluster first, which must not block the event loop.
    auto done = std::make_shared<Status>();
    return loop_.offload([this, done, id] { *done = staging_.commit(id, [this] { return clear_old(); }); },
                         [done, answer = [talk](const Status& end) {
                           talk.end(end ? Reply{} : refuse(500, end.error().message));
                         }] { answer(*done); });
  }
  talk.end(refuse(404, "unknown word"));
}

void Hands::ask(const std::string& what, const nlohmann::json& words, Talk talk) {
  auto made = io::connect_unix(loop_, path_);
  if (!made)
    return loop_.post([talk = std::move(talk), message = made.error().message] { talk.end(refuse(503, message)); });
  const auto id = ++last_;
  auto& connection = open_[id] = std::move(*made);
  const auto end = [this, id, talk](Reply reply) {
    const auto found = open_.find(id);
    if (found == open_.end()) return;
    // This runs in a handler of the connection, so destroy the connection only after the handler has returned.
    loop_.post([kept = std::make_shared<std::unique_ptr<io::Connection>>(std::move(found->second))] {});
    open_.erase(found);
    talk.end(std::move(reply));
  };
  connection->start(
      [talk, end](const io::Frame& frame) {
        const auto message = resmgr::read_json(as_text(frame.payload));
        if (!message || !message->is_object())
          return end(refuse(503, "relevo-hostd's other half cannot be understood"));
        if (frame.type == frame_end)
          return end(
              {static_cast<unsigned>(resmgr::number_of(*message, "status", 500)), object_of(*message, "answer")});
        if (talk.line) talk.line(text_of(*message, "line"));
      },
      [end](const std::string& reason) { end(refuse(503, "relevo-hostd's other half is gone: " + reason)); });
  connection->send(frame_order, as_bytes(resmgr::write_json({{"what", what}, {"words", words}})));
}

}  // namespace relevo::cli::hostd

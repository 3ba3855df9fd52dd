// The operations of the privileged helper, and the client that requests them.
#include "cli/hostd/helper/helper.hpp"

#include <ifaddrs.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include <nlohmann/json.hpp>

#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/helper/cluster_files.hpp"
#include "cli/hostd/helper/node_info.hpp"
#include "cli/hostd/helper/pam_check.hpp"
#include "cli/hostd/protocol/doctor_requests.hpp"
#include "cli/hostd/protocol/report_requests.hpp"
#include "cli/hostd/protocol/service_requests.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/service_manager.hpp"
#include "common/base/text.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/dlm.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/sockaddr.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd.hpp"
#include "membership/stack/level.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/edit/virtual_addresses.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

/// A stop may take as long as the slowest resource.
constexpr Duration cluster_command_timeout = std::chrono::minutes(31);
constexpr Duration status_query_timeout = 10s, reload_timeout = 55s, sbd_timeout = 30s;
/// Every rejected password takes this long, so that the response time does not reveal which accounts exist. Even a busy
/// host checks a password in less time.
constexpr Duration rejection_delay = 1s;

/// Describes a run of the `relevo` tool with a fixed environment. PATH is needed because the tool runs other programs.
io::ChildSpec relevo_command(std::vector<std::string> args, Duration limit) {
  io::ChildSpec spec;
  spec.program = io::installation().tool;
  spec.arguments = std::move(args);
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}, {"LC_ALL", "C.UTF-8"}, {"HOME", "/root"}};
  spec.timeout = limit;
  return spec;
}

/// Every user can read the arguments of a process, so the member `secret` goes to standard input.
io::ChildSpec fencing_request_command(nlohmann::json request) {
  auto secret = resmgr::text_of(request, "secret");
  if (request.is_object()) request.erase("secret");
  auto spec = relevo_command({"fencing", "node-request", resmgr::write_json(request)}, sbd_timeout);
  spec.input = std::move(secret);
  return spec;
}

io::ChildSpec cluster_command(const io::Root& root, const std::string& verb) {
  auto spec = relevo_command({"cluster", verb}, cluster_command_timeout);
  if (!root.prefix.empty()) spec.arguments.insert(spec.arguments.end(), {"--root", root.prefix});
  return spec;
}

/// Returns whether this host has a cluster configuration. The sample file of the Corosync package does not count, but a
/// file that cannot be parsed does.
bool is_configured(const io::Root& root) {
  if (!io::file_exists(supervisor::config_path(root))) return false;
  const auto config = supervisor::check_config(root);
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
bool is_port_in_use(const nlohmann::json& endpoint) {
  const auto address =
      parse_ip(text_of(endpoint, "address"), static_cast<std::uint16_t>(resmgr::number_of(endpoint, "port")));
  if (!address) return false;
  const auto name = io::to_sockaddr(*address);
  const io::Fd socket(::socket(name.get()->sa_family, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  return socket.valid() && ::bind(socket.get(), name.get(), name.length) != 0 && errno == EADDRINUSE;
}

/// Returns the error message of a failed command, without its `Error: ` prefix.
UserMessage child_error_message(const io::ChildResult& result) {
  // The prefix belongs to the output format of print_error(), not to the catalogue.
  constexpr std::string_view error_prefix = "Error: ";
  if (!result.started) return result.error;
  auto text = std::string(trim(result.err.empty() ? result.out : result.err));
  if (text.starts_with(error_prefix)) text.erase(0, error_prefix.size());
  return text.empty() ? msg::hostd::command_exit_code(result.exit_code) : verbatim(text);
}

}  // namespace

Helper::Helper(io::Loop& loop, io::Root root, uid_t client_uid)
    : loop_(loop),
      root_(std::move(root)),
      client_uid_(client_uid),
      staging_(root_),
      coordinated_stop_(loop, root_, [this] { stop_without_coordinator(); }),
      doctor_(loop, root_,
              [this](std::vector<std::string> args, Duration limit, Responder responder) {
                auto spec = relevo_command(std::move(args), limit);
                spec.output_limit = protocol::max_doctor_output;
                run(std::move(spec), std::move(responder));
              }),
      reports_(loop,
               [this](std::vector<std::string> args, Duration limit, std::size_t max_output, Responder responder) {
                 auto spec = relevo_command(std::move(args), limit);
                 spec.output_limit = max_output;
                 run(std::move(spec), std::move(responder));
               }),
      rejection_timer_(loop) {}

Status Helper::listen() {
  const auto path = root_.hostd_helper_socket();
  auto server = io::UnixServer::listen(loop_, path, 0600, [this](std::unique_ptr<io::Connection> made) {
    const auto peer_uid = made->peer().uid;
    if (peer_uid != 0 && peer_uid != client_uid_) return made->close();
    const auto id = ++last_id_;
    const std::shared_ptr<io::Connection> connection(std::move(made));
    clients_[id] = connection;
    connection->start(
        [this, connection = std::weak_ptr(connection)](const io::Frame& frame) {
          if (const auto alive = connection.lock()) on_frame(alive, frame);
        },
        [this, id](const UserMessage&) { clients_.erase(id); });
  });
  if (!server) return pass(server.error());
  if (::chown(path.c_str(), client_uid_, static_cast<gid_t>(-1)) != 0)
    return fail(msg::hostd::set_owner_failed(path, io::errno_text(errno)));
  server_ = std::move(*server);
  return {};
}

void Helper::start() {
  if (auto done = staging_.recover([this] { return destroy_existing_cluster(); }); !done)
    log::write(Level::error, msg::hostd::setup_recovery_failed(done.error().reason));
  coordinated_stop_.resume();
  // Start the cluster only once per boot, not after a restart of this daemon. /run is empty after a boot.
  const auto boot_marker = root_.run_dir() + "/booted";
  if (io::file_exists(boot_marker)) return;
  (void)io::write_file_durably(boot_marker, "", 0644);
  if (!supervisor::hostd_starts_cluster(root_) || supervisor::any_daemon(supervisor::what_runs(root_))) return;
  run_cluster_command("start", {{}, [](const Reply& reply) {
                                  if (!reply.ok()) log::write(Level::error, reply.reason());
                                }});
}

std::string Helper::cluster_key_proof(const std::string& key) const {
  const auto secret = io::read_file(supervisor::usual_key_path(root_), 1U << 20);
  return secret ? keyed_digest(*secret, "relevo host " + key) : std::string();
}

Status Helper::destroy_existing_cluster() const {
  if (!is_configured(root_) && !supervisor::any_daemon(supervisor::what_runs(root_))) return {};
  auto command = cluster_command(root_, "destroy");
  // Only a setup with --force replaces a cluster.
  if (!io::dlm_lockspaces().empty()) command.arguments.emplace_back("--force");
  const auto done = io::run_and_wait(command);
  return done.exit_code == 0 ? Status{} : fail(msg::hostd::destroy_existing_failed(child_error_message(done)));
}

void Helper::on_frame(const std::shared_ptr<io::Connection>& from, const io::Frame& frame) {
  const auto request = resmgr::read_json(as_text(frame.payload));
  if (frame.type != frame_request || !request || !request->is_object()) return from->close();
  const std::weak_ptr<io::Connection> to = from;
  const auto send_frame = [to](std::uint16_t type, const nlohmann::json& args) {
    if (const auto alive = to.lock()) alive->send(type, as_bytes(resmgr::write_json(args)));
  };
  serve(text_of(*request, "what"), object_of(*request, "words"),
        {[send_frame](const std::string& line) { send_frame(frame_progress, {{"line", line}}); },
         [send_frame](const Reply& reply) {
           send_frame(frame_reply, {{"status", reply.status}, {"answer", reply.body}});
         }});
}

void Helper::run_cluster_command(const std::string& verb, Responder responder, const nlohmann::json& args) {
  // In a command for several hosts, some are often in the requested state already. That counts as success.
  const auto running = supervisor::what_runs(root_);
  const auto runs = [](const supervisor::DaemonRecord& daemon) { return is_alive(daemon.process); };
  const bool is_up = std::all_of(running.daemons.begin(), running.daemons.end(), runs);
  if (!supervisor::any_daemon(running)) coordinated_stop_.clear();  // any coordinated stop is complete on this host
  if (verb == "start" && coordinated_stop_.has_begun())
    return responder.end(error_reply(409, msg::hostd::coordinated_stop_in_progress()));
  if ((verb == "start" && is_up) || (verb == "stop" && !supervisor::any_daemon(running))) return responder.end({});
  // A stop that fails because another process stopped the daemons at the same time counts as success.
  if (verb == "stop")
    responder.end = [this, end = std::move(responder.end)](const Reply& reply) {
      end(supervisor::any_daemon(supervisor::what_runs(root_)) ? reply : Reply{});
    };
  auto command = cluster_command(root_, verb);
  const bool skips_quorum_check = verb == "stop" && !resmgr::flag_of(args, "check_quorum");
  const bool uses_dlm = !io::dlm_lockspaces().empty(), force = resmgr::flag_of(args, "force");
  if (skips_quorum_check || (verb == "destroy" && uses_dlm && force)) command.arguments.emplace_back("--force");
  if (const auto wait = resmgr::number_of(args, "wait"); verb == "start" && wait != 0)
    command.arguments.push_back(fmt::format("--wait={}", wait));
  if (!skips_quorum_check || !uses_dlm || force) return run(std::move(command), std::move(responder));
  // --force also skips the release of the lockspaces, so a separate command does that first.
  run(cluster_command(root_, "release-dlm"),
      {{}, [this, command, responder, keeps_membership = resmgr::flag_of(args, "keep_membership")](Reply released) {
         if (!released.ok() || keeps_membership) return responder.end(std::move(released));
         run(command, responder);
       }});
}

void Helper::serve_node_request(const nlohmann::json& args, const Responder& responder) {
  const auto answer = [this, args, responder](const Reply& checked) {
    auto reply = describe(args.value("ports", nlohmann::json()));
    if (!checked.ok()) reply.body["dlm_error"] = checked.message();
    add_node_info(loop_, root_, args, std::move(reply), responder);
  };
  if (!resmgr::flag_of(args, "dlm") || io::dlm_lockspaces().empty()) return answer({});
  auto check = cluster_command(root_, "release-dlm");
  check.arguments.emplace_back("--check");
  // The requesting host waits 5 seconds. It must get a refusal, or it would consider this host unreachable.
  check.timeout = 4s;
  run(std::move(check), {{}, answer});
}

void Helper::run(io::ChildSpec spec, Responder responder) {
  if (!root_.prefix.empty()) spec.environment["RELEVO_ROOT"] = root_.prefix;
  const auto id = ++last_id_;
  children_[id] = io::Child::run(
      loop_, std::move(spec), [this, id, responder = std::move(responder)](const io::ChildResult& result) {
        // This callback belongs to the child object, so destroy the object only after the callback has returned.
        loop_.post([kept = std::make_shared<std::unique_ptr<io::Child>>(std::move(children_[id]))] {});
        children_.erase(id);
        auto reply = result.exit_code == 0 ? Reply{} : error_reply(500, child_error_message(result));
        reply.body["text"] = result.out;
        responder.end(std::move(reply));
      });
}

bool Helper::serve_pcsd_request(const std::string& operation, const nlohmann::json& args, const Responder& responder) {
  if (operation == "config") {
    const auto text = io::read_file(path_of(root_, ClusterFile::config), 1U << 20);
    responder.end(text ? Reply{200, {{"text", *text}}} : error_reply(404, text.error().reason));
  } else if (operation == "put") {
    const auto kind = text_of(args, "file");
    if (kind != "config" && kind != "key") return false;
    const auto done = put_cluster_file(root_, kind == "key" ? ClusterFile::key : ClusterFile::config,
                                       from_base64(text_of(args, "content")), resmgr::flag_of(args, "replace"));
    // A host without a configuration either starts a new cluster, which needs the initial CIB, or joins an existing
    // cluster, whose CIB replaces it.
    const auto cib_written = done && *done == "written" ? write_initial_cib(root_, text_of(args, "cib")) : Status{};
    if (!cib_written) log::write(Level::warning, cib_written.error().reason);
    responder.end(done ? Reply{200, {{"outcome", *done}}} : error_reply(400, done.error().reason));
  } else if (operation == "client-hosts") {
    responder.end(sync_pcs_known_hosts(root_, args));
  } else if (operation == "quorum") {
    run(relevo_command({"corosync-quorumtool", "-p", "-s"}, status_query_timeout), responder);
  } else if (operation == "reload") {
    run(relevo_command({"corosync-cfgtool", "-R"}, reload_timeout), responder);
  } else if (operation == "forget") {
    const auto name = text_of(args, "node");
    if (name.empty() || name.starts_with('-')) return false;
    run(relevo_command({"crm_node", "--force", "--remove", name}, reload_timeout), responder);
  } else {
    return false;
  }
  return true;
}

std::vector<std::string> Helper::cluster_names() const {
  std::vector<std::string> names;
  if (const auto config = supervisor::check_config(root_); config && !config::is_unfinished(*config))
    for (const auto& node : config->nodes) {
      names.push_back(node.name);
      for (auto& address : config::link_addresses(node)) names.push_back(std::move(address));
    }
  const auto text = io::read_file(root_.cib_file());
  const auto document = text ? cib::Document::parse(*text) : pass(text.error());
  if (document)
    for (auto& address : edit::virtual_addresses(*document)) names.push_back(std::move(address));
  return names;
}

Reply Helper::describe(const nlohmann::json& ports) const {
  const auto running = supervisor::what_runs(root_);
  nlohmann::json out = {{"running", supervisor::any_daemon(running)},
                        {"configured", is_configured(root_)},
                        {"time", loop_.wall().seconds},
                        {"addresses", own_addresses()},
                        {"enabled", supervisor::ServiceManager::select(root_)->is_enabled()},
                        {"version", RELEVO_VERSION},
                        {"level", stack::own_level},
                        {"link_gaps", true}};
  if (const auto lockspaces = io::dlm_lockspaces(); !lockspaces.empty()) out["lockspaces"] = join(lockspaces, ", ");
  if (ports.is_array())
    for (const auto& endpoint : ports)
      if (is_port_in_use(endpoint)) out["taken"].push_back(resmgr::number_of(endpoint, "port"));
  if (const auto config = supervisor::check_config(root_); config && !config::is_unfinished(*config)) {
    out["cluster"] = config->totem.cluster_name;
    for (const auto& node : config->nodes)
      out["nodes"].push_back({{"name", node.name}, {"address", config::first_address(node)}});
  }
  if (const auto staged = staging_.staged()) out["prepared"] = {{"id", staged->id}, {"from", staged->coordinator}};
  return {200, std::move(out)};
}

void Helper::check_account(const nlohmann::json& args, const Responder& responder) {
  const auto reply = std::make_shared<Reply>();
  const bool with_password = args.contains("password");
  const auto due = loop_.now() + rejection_delay;
  const auto client = parse_ip(text_of(args, "address"));
  const auto address = client ? ip_text(*client) : std::string();
  loop_.offload(
      [reply, with_password, address, user = text_of(args, "user"), password = text_of(args, "password")] {
        *reply = verify_account(user, password, with_password, address);
      },
      [this, reply, with_password, responder, due, address] {
        log_failed_login(*reply, address);
        if (reply->ok() || !with_password) return responder.end(std::move(*reply));
        // Delay only the reply, so that the worker thread can check the next account meanwhile.
        rejections_.emplace_back(due, [reply, responder] { responder.end(std::move(*reply)); });
        send_due_rejections();
      },
      io::Loop::Helping::names);
}

void Helper::stop_without_coordinator() {
  // A command, possibly the stop, is running. CoordinatedStop retries in a second.
  if (children_.size() > doctor_.running_commands() + reports_.running_commands()) return;
  // The stop would be refused every second until an administrator has released the lockspaces.
  if (!io::dlm_lockspaces().empty()) return;
  log::write(Level::notice, msg::hostd::stop_coordinator_lost());
  run_cluster_command("stop", {{}, [](const Reply& reply) {
                                 if (!reply.ok()) log::write(Level::error, reply.reason());
                               }});
}

void Helper::send_due_rejections() {
  while (!rejections_.empty() && rejections_.front().first <= loop_.now()) {
    const auto send_rejection = std::move(rejections_.front().second);
    rejections_.pop_front();
    send_rejection();
  }
  if (!rejections_.empty())
    rejection_timer_.after(rejections_.front().first - loop_.now(), [this] { send_due_rejections(); });
}

void Helper::serve(const std::string& operation, const nlohmann::json& args, Responder responder) {
  for (const auto* verb : {"start", "stop", "enable", "disable", "destroy", "renew"})
    if (operation == verb) return run_cluster_command(operation, std::move(responder), args);
  // `adopt` adds the requesting host to this host's cluster, and `release` removes it.
  if (operation == "adopt") {
    const auto name = text_of(args, "name"), address = text_of(args, "address");
    if (!is_host_name(name) || !is_host_name(address))
      return responder.end(error_reply(400, msg::hostd::node_name_invalid()));
    return run(relevo_command({"cluster", "node", "add", name, "addr=" + address, "--start", "--enable"},
                              cluster_command_timeout),
               std::move(responder));
  }
  if (operation == "release") {
    const auto name = text_of(args, "name");
    if (!is_host_name(name)) return responder.end(error_reply(400, msg::hostd::node_name_invalid()));
    return run(relevo_command({"cluster", "node", "remove", name}, cluster_command_timeout), std::move(responder));
  }
  if (operation == "node") return serve_node_request(args, responder);
  if (operation == "names") return responder.end({200, {{"names", cluster_names()}}});
  if (operation == "metrics") return metrics_.collect(std::move(responder));
  if (operation == "account") return check_account(args, responder);
  if (operation == "leave") {
    const auto recorded = coordinated_stop_.begin(StopGroup::from_json(args));
    return responder.end(recorded ? Reply{} : error_reply(500, recorded.error().reason));
  }
  if (operation == "lost") {
    const auto nodes = std::make_shared<std::vector<std::string>>();
    return loop_.offload([nodes, root = root_] { *nodes = offline_nodes(root); },
                         [nodes, responder] { responder.end({200, {{"nodes", *nodes}}}); },
                         io::Loop::Helping::configuration);
  }
  if (operation == "empty")
    return loop_.offload(
        [root = root_, group = StopGroup::from_json(args)] { drain_nodes(root, group, cluster_command_timeout); },
        [responder] { responder.end({}); }, io::Loop::Helping::configuration);
  // The membership daemon accepts requests only from root.
  if (operation == "membership") return report_membership(loop_, root_, responder);
  if (operation == "links")
    return run(relevo_command({"membership", "links", "--json"}, status_query_timeout), std::move(responder));
  if (operation == "sbd") return run(fencing_request_command(args), std::move(responder));
  if (operation == protocol::service_request) {
    auto command = relevo_command({"service-node", "--", resmgr::write_json(args)}, protocol::service_request_timeout);
    command.output_limit = protocol::max_doctor_output;
    return run(std::move(command), std::move(responder));
  }
  if (operation == "key") {
    const auto key = io::read_file(supervisor::usual_key_path(root_), 1U << 20);
    return responder.end(key ? Reply{200, {{"key", to_base64(*key)}}} : error_reply(404, key.error().reason));
  }
  if (operation == "vouch") {
    const auto proof = cluster_key_proof(text_of(args, "key"));
    return responder.end(proof.empty() ? error_reply(404, msg::hostd::cluster_key_missing())
                                       : Reply{200, {{"word", proof}}});
  }
  if (history_.serve(operation, args, responder)) return;
  if (operation == protocol::report_request) return responder.end(reports_.serve(args));
  if (doctor_.serve(operation, args, responder)) return;
  if (serve_pcsd_request(operation, args, responder)) return;
  const auto answer = [&responder](const Status& done) {
    responder.end(done ? Reply{}
                       : error_reply(done.error().kind == ErrorKind::exists ? 409 : 500, done.error().reason));
  };
  const auto id = text_of(args, "id");
  if (operation == "prepare") {
    if (!resmgr::flag_of(args, "force") &&
        (is_configured(root_) || supervisor::any_daemon(supervisor::what_runs(root_))))
      return responder.end(error_reply(409, msg::hostd::already_configured()));
    return answer(staging_.prepare({id, text_of(args, "from")}, text_of(args, "config"),
                                   from_base64(text_of(args, "key")), text_of(args, "cib")));
  }
  if (operation == "abort") return answer(staging_.abort(id));
  if (operation == "commit") {
    // A commit may have to stop the previous cluster first, which must not block the event loop.
    auto done = std::make_shared<Status>();
    return loop_.offload(
        [this, done, id] { *done = staging_.commit(id, [this] { return destroy_existing_cluster(); }); },
        [done, answer = [responder](const Status& end) {
          responder.end(end ? Reply{} : error_reply(500, end.error().reason));
        }] { answer(*done); });
  }
  responder.end(error_reply(404, msg::hostd::unknown_request()));
}

void HelperClient::request(const std::string& operation, const nlohmann::json& args, Responder responder) {
  auto made = io::connect_unix(loop_, path_);
  if (!made)
    return loop_.post([responder = std::move(responder), message = made.error().reason] {
      responder.end(error_reply(503, message));
    });
  const auto id = ++last_id_;
  auto& connection = connections_[id] = std::move(*made);
  const auto end = [this, id, responder](Reply reply) {
    const auto found = connections_.find(id);
    if (found == connections_.end()) return;
    // This runs in a handler of the connection, so destroy the connection only after the handler has returned.
    loop_.post([kept = std::make_shared<std::unique_ptr<io::Connection>>(std::move(found->second))] {});
    connections_.erase(found);
    responder.end(std::move(reply));
  };
  connection->start(
      [responder, end](const io::Frame& frame) {
        const auto message = resmgr::read_json(as_text(frame.payload));
        if (!message || !message->is_object()) return end(error_reply(503, msg::hostd::helper_reply_unreadable()));
        if (frame.type == frame_reply)
          return end(
              {static_cast<unsigned>(resmgr::number_of(*message, "status", 500)), object_of(*message, "answer")});
        if (responder.progress) responder.progress(text_of(*message, "line"));
      },
      [end](const UserMessage& reason) { end(error_reply(503, msg::hostd::helper_connection_lost(reason))); });
  connection->send(frame_request, as_bytes(resmgr::write_json({{"what", operation}, {"words", args}})));
}

}  // namespace relevo::cli::hostd

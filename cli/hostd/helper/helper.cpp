// The operations of the privileged helper.
#include "cli/hostd/helper/helper.hpp"

#include <ifaddrs.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/helper/cluster_files.hpp"
#include "cli/hostd/helper/node_info.hpp"
#include "cli/hostd/helper/pam_check.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/service_manager.hpp"
#include "cli/support/child_errors.hpp"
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
#include "resmgr/unit_guard/host/guard_files.hpp"

namespace relevo::cli::hostd {
namespace {

/// Every rejected password takes this long, so that the response time does not reveal which accounts exist. Even a busy
/// host checks a password in less time.
constexpr Duration rejection_delay = 1s;

/// Describes a run of the `relevo` tool with a fixed environment. PATH is needed because the tool runs other programs.
io::ChildSpec relevo_command(std::vector<std::string> args, Duration limit) {
  io::ChildSpec spec;
  spec.program = io::installation().tool;
  spec.arguments = std::move(args);
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}, {"LC_ALL", "C.UTF-8"}, {"HOME", "/root"}};
  spec.environment[error_reader_variable] = std::to_string(::getpid());
  spec.timeout = limit;
  return spec;
}

io::ChildSpec cluster_command(const io::Root& root, const OperationRow& command) {
  auto spec = relevo_command({"cluster", command.wire.name}, command.timeout);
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

Strings own_addresses() {
  Strings out;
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
bool is_port_in_use(const UdpPort& endpoint) {
  const auto address = parse_ip(endpoint.address, endpoint.port);
  if (!address) return false;
  const auto name = io::to_sockaddr(*address);
  const io::Fd socket(::socket(name.get()->sa_family, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  return socket.valid() && ::bind(socket.get(), name.get(), name.length) != 0 && errno == EADDRINUSE;
}

UserMessage child_error_message(const io::ChildResult& result) {
  if (!result.started) return result.error;
  const auto message = decode_error_lines(result.err.empty() ? result.out : result.err);
  return message.empty() ? msg::hostd::command_exit_code(result.exit_code) : message;
}

void log_failure(const Reply& reply) {
  if (!reply.ok()) log::write(Level::error, reply.reason());
}

void answer_staging_step(const Status& done, const Respond<>& respond) {
  respond.with(done, !done && done.error().kind == ErrorKind::exists ? 409 : 500);
}

}  // namespace

Helper::Helper(io::Loop& loop, io::Root root, uid_t client_uid)
    : loop_(loop),
      root_(std::move(root)),
      client_uid_(client_uid),
      staging_(root_),
      coordinated_stop_(loop, root_, [this] { stop_without_coordinator(); }),
      doctor_(loop, root_, std::bind_front(&Helper::run_child, this)),
      file_catch_up_(loop, root_, std::bind_front(&Helper::run_child, this)),
      reports_(loop, std::bind_front(&Helper::run_child, this)),
      rejection_timer_(loop) {
  add_cluster_handlers();
  add_setup_handlers();
  add_status_handlers();
  add_pcsd_handlers();
  handlers_.assert_complete(Process::helper);
}

void Helper::add_cluster_handlers() {
  for (const auto* command : {&ops.start, &ops.stop, &ops.enable, &ops.disable, &ops.destroy, &ops.renew})
    handlers_.add(*command, &Helper::run_cluster_command, this, command);
  handlers_.add(ops.announce_stop, [this](const StopGroup& group, const Respond<>& respond) {
    respond.with(coordinated_stop_.begin(group));
  });
  handlers_.add(ops.drain_nodes, [this](const StopGroup& group, const Respond<>& respond) {
    loop_.offload([root = root_, group] { drain_nodes(root, group, ops.drain_nodes.timeout); },
                  [respond] { respond(); }, io::Loop::Helping::configuration);
  });
  handlers_.add(ops.offline_nodes, [this](const Respond<NodeNames>& respond) {
    const auto offline = std::make_shared<NodeNames>();
    loop_.offload([offline, root = root_] { offline->nodes = offline_nodes(root); },
                  [offline, respond] { respond(*offline); }, io::Loop::Helping::configuration);
  });
  // The timeout of these two commands is not that of the requesting host, because they must not stop halfway.
  handlers_.add(ops.add_sender, [this](const NodeAddress& node, const Respond<>& respond) {
    if (!is_host_name(node.name) || !is_host_name(node.address))
      return respond.fail(400, msg::hostd::node_name_invalid());
    run(relevo_command({"cluster", "node", "add", node.name, "addr=" + node.address, "--start", "--enable"},
                       ops.start.timeout),
        respond);
  });
  handlers_.add(ops.remove_sender, [this](const Name& node, const Respond<>& respond) {
    if (!is_host_name(node.name)) return respond.fail(400, msg::hostd::node_name_invalid());
    run(relevo_command({"cluster", "node", "remove", node.name}, ops.destroy.timeout), respond);
  });
}

void Helper::add_setup_handlers() {
  handlers_.add(ops.check_account, &Helper::check_account, this);
  handlers_.add(ops.read_cluster_key, [this](const Respond<Key>& respond) {
    respond.with(io::read_file(supervisor::usual_key_path(root_), 1U << 20).map(to_base64), 404);
  });
  handlers_.add(ops.prove_cluster_key, [this](const Key& host, const Respond<KeyProof>& respond) {
    const auto secret = io::read_file(supervisor::usual_key_path(root_), 1U << 20);
    if (!secret) return respond.fail(404, msg::hostd::cluster_key_missing());
    respond({keyed_digest(*secret, "relevo host " + host.key)});
  });
  handlers_.add(ops.prepare_setup, [this](const SetupFiles& files, const Respond<>& respond) {
    if (!files.force && (is_configured(root_) || supervisor::any_daemon(supervisor::what_runs(root_))))
      return respond.fail(409, msg::hostd::already_configured());
    answer_staging_step(staging_.prepare({files.id, files.from}, files.config, from_base64(files.key), files.cib),
                        respond);
  });
  handlers_.add(ops.abort_setup, [this](const SetupId& setup, const Respond<>& respond) {
    answer_staging_step(staging_.abort(setup.id), respond);
  });
  handlers_.add(ops.commit_setup, [this](const SetupId& setup, const Respond<>& respond) {
    // A commit may have to stop the previous cluster first, which must not block the event loop.
    const auto done = std::make_shared<Status>();
    loop_.offload(
        [this, done, setup] { *done = staging_.commit(setup.id, [this] { return destroy_existing_cluster(); }); },
        [done, respond] { respond.with(*done); });
  });
}

void Helper::add_status_handlers() {
  handlers_.add(ops.node_state, &Helper::report_node_state, this);
  handlers_.add(ops.cluster_names, [this](const Respond<Names>& respond) { respond({cluster_names()}); });
  handlers_.add(ops.collect_metrics, &HostMetrics::collect, &metrics_);
  // The membership daemon accepts requests only from root.
  handlers_.add(ops.membership_report, report_membership, std::ref(loop_), root_);
  handlers_.add(ops.link_report, &Helper::run, this,
                relevo_command({"membership", "links", "--json"}, ops.link_report.timeout));
  history_.add_handlers(handlers_);
  doctor_.add_handlers(handlers_);
  reports_.add_handlers(handlers_);
}

void Helper::add_pcsd_handlers() {
  handlers_.add(ops.read_config, [this](const Respond<Text>& respond) {
    respond.with(io::read_file(path_of(root_, ClusterFile::config), 1U << 20), 404);
  });
  const auto put = [this](ClusterFile file, const ClusterFileContent& sent, const Respond<Outcome>& respond) {
    const auto done = put_cluster_file(root_, file, from_base64(sent.content), sent.replace);
    // A host without a configuration either starts a new cluster, which needs the initial CIB, or joins an existing
    // cluster, whose CIB replaces it.
    const auto cib_written = done && *done == "written" ? write_initial_cib(root_, sent.cib) : Status{};
    if (!cib_written) log::write(Level::warning, cib_written.error().reason);
    respond.with(done, 400);
  };
  handlers_.add(ops.write_config, put, ClusterFile::config);
  handlers_.add(ops.write_key, put, ClusterFile::key);
  handlers_.add(ops.sync_pcs_hosts, [this](const PcsHostsRequest& request, const Respond<PcsHosts>& respond) {
    respond.with(sync_pcs_known_hosts(root_, request), 409);
  });
  handlers_.add(ops.quorum_report, &Helper::run, this,
                relevo_command({"corosync-quorumtool", "-p", "-s"}, ops.quorum_report.timeout));
  handlers_.add(ops.reload_config, &Helper::run, this,
                relevo_command({"corosync-cfgtool", "-R"}, ops.reload_config.timeout));
  handlers_.add(ops.forget_node, [this](const NodeName& name, const Respond<>& respond) {
    if (name.node.empty() || name.node.starts_with('-')) return respond.fail(400, msg::hostd::node_name_invalid());
    run(relevo_command({"crm_node", "--force", "--remove", name.node}, ops.forget_node.timeout), respond);
  });
}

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
  // The unit that coordinates an update is transient, so a reboot removes it.
  if (io::file_exists(root_.state_dir() + "/update/owner"))
    run_child({ops.continue_update, encode(Nothing{})}, {{}, log_failure});
  // Start the cluster only once per boot, not after a restart of this daemon. /run is empty after a boot.
  const auto boot_marker = root_.run_dir() + "/booted";
  if (io::file_exists(boot_marker)) return;
  (void)io::write_file_durably(boot_marker, "", 0644);
  if (!supervisor::hostd_starts_cluster(root_) || supervisor::any_daemon(supervisor::what_runs(root_))) return;
  run_cluster_command(&ops.start, {}, {{}, log_failure});
}

Status Helper::destroy_existing_cluster() const {
  if (!is_configured(root_) && !supervisor::any_daemon(supervisor::what_runs(root_))) return {};
  auto command = cluster_command(root_, ops.destroy);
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
  const Responder responder{[send_frame](const std::string& line) { send_frame(frame_progress, {{"line", line}}); },
                            [send_frame](const Reply& reply) {
                              send_frame(frame_reply, {{"status", reply.status}, {"answer", reply.body}});
                            }};
  const auto args = object_of(*request, "words");
  const auto* operation = find_operation(Channel::helper_socket, resmgr::text_of(*request, "what"), args);
  if (operation == nullptr) return responder.end(error_reply(404, msg::hostd::unknown_request()));
  // The largest revision has 2 MiB of contents and as much of names, and is sent in base64.
  const auto max_answer = operation == &ops.read_files ? 2 * max_child_answer : max_child_answer;
  if (!handlers_.run(*operation, args, responder)) run_child({*operation, args, max_answer}, responder);
}

void Helper::run_cluster_command(const OperationRow* verb, const ClusterCommand& request, Responder responder) {
  // In a command for several hosts, some are often in the requested state already. That counts as success.
  const auto running = supervisor::what_runs(root_);
  const auto runs = [](const supervisor::DaemonRecord& daemon) { return is_alive(daemon.process); };
  const bool is_up = std::all_of(running.daemons.begin(), running.daemons.end(), runs);
  if (!supervisor::any_daemon(running)) coordinated_stop_.clear();  // any coordinated stop is complete on this host
  if (verb == &ops.start && coordinated_stop_.has_begun())
    return responder.end(error_reply(409, msg::hostd::coordinated_stop_in_progress()));
  if ((verb == &ops.start && is_up) || (verb == &ops.stop && !supervisor::any_daemon(running)))
    return responder.end({});
  // A stop that fails because another process stopped the daemons at the same time counts as success.
  if (verb == &ops.stop)
    responder.end = [this, end = std::move(responder.end)](const Reply& reply) {
      end(supervisor::any_daemon(supervisor::what_runs(root_)) ? reply : Reply{});
    };
  // The caller does not see the warnings of the command, so the reply names the units that still cannot start.
  if (verb == &ops.destroy && root_.prefix.empty())
    responder.end = [end = std::move(responder.end)](Reply reply) {
      if (reply.ok())
        for (const auto& [unit, guard] : unit_guard::installed_guards()) reply.body["kept_guards"].push_back(unit);
      end(std::move(reply));
    };
  auto command = cluster_command(root_, *verb);
  const bool skips_quorum_check = verb == &ops.stop && !request.check_quorum;
  const bool uses_dlm = !io::dlm_lockspaces().empty(), force = request.force;
  if (skips_quorum_check || (verb == &ops.destroy && uses_dlm && force)) command.arguments.emplace_back("--force");
  if (verb == &ops.start && request.wait != 0) command.arguments.push_back(fmt::format("--wait={}", request.wait));
  if (!skips_quorum_check || !uses_dlm || force) return run(std::move(command), std::move(responder));
  // --force also skips the release of the lockspaces, so a separate command does that first.
  run_child({ops.release_dlm, encode(DlmRelease{})},
            {{}, [this, command, responder, keeps_membership = request.keep_membership](Reply released) {
               if (!released.ok() || keeps_membership) return responder.end(std::move(released));
               run(command, responder);
             }});
}

void Helper::report_node_state(const NodeQuery& query, const Respond<NodeState>& respond) {
  const auto answer = [this, query, respond](const Reply& checked) {
    auto state = describe(query.ports);
    state.dlm_error = checked.message();
    add_node_info(loop_, root_, query, std::move(state), respond);
  };
  if (!query.dlm || io::dlm_lockspaces().empty()) return answer({});
  ChildRequest check{ops.release_dlm, encode(DlmRelease{.only_check = true})};
  // The requesting host must get a refusal in time, or it would consider this host unreachable.
  check.operation.timeout = ops.node_state.timeout - 1s;
  run_child(check, {{}, answer});
}

void Helper::run_child(const ChildRequest& request, Responder responder) {
  auto spec = relevo_command({"host-operation", request.operation.wire.name}, request.operation.timeout);
  spec.input = resmgr::write_json(request.args);
  spec.output_limit = request.max_answer;
  run(std::move(spec), std::move(responder));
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

NodeState Helper::describe(const std::vector<UdpPort>& ports) const {
  NodeState state{.running = supervisor::any_daemon(supervisor::what_runs(root_)),
                  .configured = is_configured(root_),
                  .enabled = supervisor::ServiceManager::select(root_)->is_enabled(),
                  .time = loop_.wall().seconds,
                  .level = stack::own_level,
                  .version = RELEVO_VERSION,
                  .lockspaces = join(io::dlm_lockspaces(), ", "),
                  .addresses = own_addresses()};
  for (const auto& endpoint : ports)
    if (is_port_in_use(endpoint)) state.taken.push_back(endpoint.port);
  if (const auto config = supervisor::check_config(root_); config && !config::is_unfinished(*config)) {
    state.cluster = config->totem.cluster_name;
    for (const auto& node : config->nodes) state.nodes.push_back({node.name, config::first_address(node)});
  }
  if (const auto staged = staging_.staged()) state.prepared = {staged->id, staged->coordinator};
  return state;
}

void Helper::check_account(const Account& account, const Responder& responder) {
  const auto reply = std::make_shared<Reply>();
  const bool with_password = account.password.has_value();
  const auto due = loop_.now() + rejection_delay;
  const auto client = parse_ip(account.address);
  const auto address = client ? ip_text(*client) : std::string();
  loop_.offload(
      [reply, with_password, address, account] {
        *reply = verify_account(account.user, account.password.value_or(""), with_password, address);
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
  if (children_.size() > doctor_.running_commands() + reports_.running_commands() + file_catch_up_.running_commands())
    return;
  // The stop would be refused every second until an administrator has released the lockspaces.
  if (!io::dlm_lockspaces().empty()) return;
  log::write(Level::notice, msg::hostd::stop_coordinator_lost());
  run_cluster_command(&ops.stop, {}, {{}, log_failure});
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

}  // namespace relevo::cli::hostd

// Connects the components of the network process. Authorizes the requests of other hosts, and dispatches those and the
// administrative requests to the components.
#include "cli/hostd/daemon/host.hpp"

#include <utility>

#include "cli/hostd/daemon/api_token_requests.hpp"
#include "cli/hostd/daemon/deauth.hpp"
#include "cli/hostd/daemon/tokens.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::size_t max_connections = 256, max_connections_per_address = 32;

}  // namespace

Host::Host(io::Loop& loop, HostSettings settings, Identity identity, SharedStore store)
    : loop_(loop),
      settings_(std::move(settings)),
      identity_(std::move(identity)),
      shared_data_(shared_store_file(settings_.root), std::move(store),
                   {settings_.name, identity_.key(), settings_.listen.port},
                   [this](SharedData::Change change) { on_shared_data_change(change); }),
      helper_(loop, settings_.root.hostd_helper_socket()),
      peers_(loop, identity_),
      hosts_(loop, shared_data_, peers_, std::bind_front(&Host::serve_host, this)),
      replicator_(
          loop, shared_data_, peers_, [this] { certificate_.create_if_needed(); }, settings_.sync),
      certificate_(loop, shared_data_, helper_, replicator_,
                   [this](const io::Certificate& certificate) { return server_->use_certificate(certificate); }),
      accounts_(shared_data_, helper_),
      password_auth_(loop, shared_data_, peers_, replicator_, accounts_, login_limiter_),
      cluster_key_auth_(loop, shared_data_, peers_, helper_),
      join_token_auth_(loop, shared_data_, peers_),
      setup_coordinator_(settings_.root, shared_data_, hosts_, helper_, certificate_),
      setup_recovery_(loop, hosts_, helper_),
      multi_host_(loop, shared_data_, hosts_, helper_),
      history_sync_(loop, shared_data_, hosts_, helper_, settings_.sync,
                    [this](const std::string& name) { replicator_.sync_with(name); }),
      local_server_(loop, accounts_, std::bind_front(&Host::execute, this)) {
  add_trust_handlers();
  add_credential_handlers();
  add_cluster_handlers();
}

void Host::add_trust_handlers() {
  handlers_.add(ops.fetch_host_keys, &PasswordAuth::fetch_host_keys, &password_auth_);
  handlers_.add(ops.authenticate_hosts, &PasswordAuth::authenticate_hosts, &password_auth_);
  handlers_.add(ops.log_in_with_password, [this](const TrustRequest& request, const Respond<Text>& respond) {
    replicator_.after_initial_sync([=, this] { password_auth_.handle_request(request, respond); });
  });
  handlers_.add(ops.deauthenticate_hosts, deauthenticate_hosts, std::ref(shared_data_), std::ref(certificate_));
  handlers_.add(ops.invite, &JoinTokenAuth::create_token, &join_token_auth_);
  handlers_.add(ops.accept_invitation, &JoinTokenAuth::use_token, &join_token_auth_);
  handlers_.add(ops.log_in_with_token, &JoinTokenAuth::handle_request, &join_token_auth_);
  handlers_.add(ops.log_in_with_key, &ClusterKeyAuth::handle_request, &cluster_key_auth_);
  handlers_.add(ops.exchange_shared_data, [this](const Text& theirs, const Respond<Text>& respond) {
    shared_data_.merge(theirs.text);
    respond({shared_data_.store().text()});
  });
  handlers_.add(ops.known_hosts, [this](const Respond<ByHost<KnownHost>>& respond) {
    ByHost<KnownHost> hosts;
    for (const auto& name : shared_data_.store().names("host/"))
      hosts[name] = {decode<HostAddress>(shared_data_.store().get("host/" + name)).address,
                     name == shared_data_.own_name()};
    respond(hosts);
  });
}

void Host::add_credential_handlers() {
  handlers_.add(ops.show_certificate, &WebCertificate::describe, &certificate_);
  handlers_.add(ops.renew_certificate, &WebCertificate::renew, &certificate_);
  handlers_.add(ops.install_certificate, &WebCertificate::install, &certificate_);
  handlers_.add(ops.distribute_certificate, &WebCertificate::distribute, &certificate_);
  handlers_.add(ops.list_login_tokens, [this](const Respond<ByHost<LoginToken>>& respond) {
    respond(list_tokens(shared_data_.store(), loop_.wall()));
  });
  handlers_.add(ops.revoke_login_token, [this](const Name& token, const Respond<>& respond) {
    if (revoke_tokens(shared_data_.store(), writer_of(shared_data_), token.name)) return respond();
    respond.fail(404, msg::hostd::token_missing(token.name));
  });
  add_api_token_handlers(handlers_, loop_, shared_data_, replicator_);
}

void Host::add_cluster_handlers() {
  multi_host_.add_handlers(handlers_);
  drill_probe_.add_handlers(handlers_);
  handlers_.add(ops.set_up, &SetupCoordinator::set_up, &setup_coordinator_);
  handlers_.add(ops.setup_outcome, &SetupCoordinator::report_outcome, &setup_coordinator_);
  // The helper performs the remaining operations. These handlers add a step before or after that.
  handlers_.add(ops.prepare_setup, [this](const SetupFiles& files, const Respond<>& respond) {
    setup_recovery_.schedule();
    helper_.request(ops.prepare_setup, files, respond.end);
  });
  handlers_.add(ops.commit_setup, [this](const SetupId& setup, const Respond<>& respond) {
    helper_.request(ops.commit_setup, setup, [this, respond](const Reply& reply) {
      cluster_key_auth_.authenticate_cluster_nodes();  // authenticate to the nodes of the new cluster
      respond.end(reply);
    });
  });
  handlers_.add(ops.fetch_history, [this](const HistorySummary& theirs, const Responder& responder) {
    helper_.send(ops.fetch_history.wire.name, encode(theirs), responder);
    history_sync_.note_request(shared_data_.name_of(responder.sender.key), theirs);
  });
  // The name comes from the verified key, so a host can add or remove only itself.
  handlers_.add(ops.add_sender, [this](const NodeAddress&, const Respond<>& respond) {
    helper_.request(ops.add_sender, {shared_data_.name_of(respond.sender.key), respond.sender.address}, respond.end);
  });
  handlers_.add(ops.remove_sender, [this](const Name&, const Respond<>& respond) {
    helper_.request(ops.remove_sender, {shared_data_.name_of(respond.sender.key)}, respond.end);
  });
}

Result<std::unique_ptr<Host>> Host::make(io::Loop& loop, HostSettings settings) {
  auto identity = Identity::load(settings.root.hostd_dir() + "/identity");
  if (!identity) return pass(identity.error());
  auto store = load_shared_store(settings.root);
  if (!store) return pass(store.error());
  return std::unique_ptr<Host>(new Host(loop, std::move(settings), std::move(*identity), std::move(*store)));
}

void Host::on_shared_data_change(SharedData::Change change) {
  // A merge can bring a new certificate. WebCertificate itself activates a certificate that it writes.
  if (change == SharedData::Change::merged) certificate_.load();
  replicator_.schedule_sync(change);
  for (const auto& observer : observers_) observer();
}

Status Host::listen() {
  io::TlsLimits limits;
  limits.max_queued = 16U << 20;
  auto server = io::TlsServer::listen(
      loop_, settings_.listen, limits, max_connections, [this](std::unique_ptr<io::TlsConnection> connection) {
        peers_.receive(std::move(connection), std::bind_front(&Host::serve_host, this),
                       [this](const std::string& key) { return !shared_data_.name_of(key).empty(); });
      });
  if (!server) return pass(server.error());
  server_ = std::move(*server);
  shared_data_.set_own_port(server_->port());
  if (auto local = local_server_.listen(settings_.root); !local) return local;
  certificate_.load();
  replicator_.start();
  setup_recovery_.resolve();
  cluster_key_auth_.authenticate_cluster_nodes();
  history_sync_.sync();
  return {};
}

void Host::serve_web(std::shared_ptr<const io::HttpService> service) {
  server_->serve_web(std::move(service), max_connections_per_address);
}

void Host::read_history(std::function<void(std::string)> done) {
  helper_.request(ops.read_history, {}, [done = std::move(done)](const auto& reply) { done(reply.answer.text); });
}

void Host::serve_host(const std::string& name, const nlohmann::json& args, const Responder& responder) {
  const auto* operation = find_operation(Channel::host_port, name, args);
  const bool is_own = responder.sender.key == identity_.key();
  const auto sender = shared_data_.name_of(responder.sender.key);
  if (!is_own && sender.empty() && (operation == nullptr || operation->callers != Callers::strangers))
    return responder.end(error_reply(401, msg::hostd::requester_not_trusted(shared_data_.own_name())));
  if (!is_own && (operation == nullptr || operation->is_logged))
    log::write(Level::notice, msg::hostd::remote_request(sender, fmt::format("{:.60}", name)));
  if (operation == nullptr) return responder.end(error_reply(404, msg::hostd::unknown_request()));
  perform(*operation, args, responder);
}

void Host::execute(const std::string& name, const nlohmann::json& args, const Responder& responder) {
  const auto* operation = find_operation(Channel::local_socket, name, args);
  if (operation == nullptr || operation->is_logged) {
    const auto* verb = operation == nullptr || args.contains("requests") ? "" : operation->wire.value;
    log::write(Level::notice, msg::hostd::local_request(fmt::format("{:.60}", name), verb));
  }
  if (operation == nullptr) return responder.end(error_reply(404, msg::hostd::unsupported_operation(name)));
  if (operation->callers != Callers::relayed) return perform(*operation, args, responder);
  if (!args.contains("requests")) return hosts_.send(decode<Name>(args).name, *operation, args, responder);
  hosts_.send_to_each(
      *operation, decode<ByHost<nlohmann::json>>(args["requests"]),
      [operation, responder](const auto& replies) { responder.end(combine_replies(*operation, replies)); });
}

void Host::perform(const OperationRow& operation, const nlohmann::json& args, const Responder& responder) {
  if (!handlers_.run(operation, args, responder)) helper_.send(operation.wire.name, args, responder);
}

}  // namespace relevo::cli::hostd

// Connects the components of the network process. Authorizes the requests of other hosts, and dispatches those and the
// administrative requests to the components.
#include "cli/hostd/daemon/host.hpp"

#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/api_token_requests.hpp"
#include "cli/hostd/daemon/deauth.hpp"
#include "cli/hostd/daemon/tokens.hpp"
#include "cli/hostd/protocol/doctor_requests.hpp"
#include "cli/hostd/protocol/probe_target.hpp"
#include "cli/hostd/protocol/report_requests.hpp"
#include "cli/hostd/protocol/service_requests.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration probe_request_timeout = 5s, node_add_timeout = 120s, node_remove_timeout = std::chrono::minutes(31);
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
      replicator_(loop, shared_data_, peers_, [this] { certificate_.create_if_needed(); }),
      certificate_(loop, shared_data_, helper_, replicator_,
                   [this](const io::Certificate& certificate) { return server_->use_certificate(certificate); }),
      accounts_(shared_data_, helper_),
      password_auth_(loop, shared_data_, peers_, replicator_, accounts_, login_limiter_),
      cluster_key_auth_(loop, shared_data_, peers_, helper_),
      join_token_auth_(loop, shared_data_, peers_),
      setup_coordinator_(settings_.root, shared_data_, hosts_, certificate_),
      setup_recovery_(loop, hosts_, helper_),
      multi_host_(loop, shared_data_, hosts_, helper_),
      history_sync_(loop, shared_data_, hosts_, helper_),
      local_server_(loop, accounts_, std::bind_front(&Host::execute, this)) {}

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
  for (const auto& extension : extensions_) extension.on_shared_data_change();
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
  helper_.request("history", nlohmann::json::object(),
                  {{}, [done = std::move(done)](const Reply& reply) { done(text_of(reply.body, "text")); }});
}

void Host::serve_host(const Peers::Peer& from, const std::string& operation, const nlohmann::json& args,
                      const Responder& responder) {
  const auto& key = from.key;
  // These three requests carry their own credential: a password, a proof of the cluster key, or a join token.
  // All other requests require a trusted host key.
  if (operation == "trust")
    return replicator_.after_initial_sync([=, this] { password_auth_.handle_request(from, args, responder); });
  if (operation == "meet") return cluster_key_auth_.handle_request(from, args, responder);
  if (operation == "invited") return join_token_auth_.handle_request(from, args, responder);
  if (key != identity_.key() && shared_data_.name_of(key).empty())
    return responder.end(error_reply(401, msg::hostd::requester_not_trusted(shared_data_.own_name())));
  if (operation == protocol::probe_request) return responder.end(drill_probe_.serve(args));
  if (operation == protocol::doctor_clock_request || operation == protocol::doctor_facts_request)
    return helper_.request(operation, args, responder);
  if (operation == protocol::report_request) {
    if (text_of(args, "step") == "start")
      log::write(Level::notice, msg::hostd::remote_request(shared_data_.name_of(key), operation));
    return helper_.request(operation, args, responder);
  }
  // Status queries and periodic synchronization are too frequent to log.
  if (operation != "node" && operation != "book" && operation != "seen" && key != identity_.key())
    log::write(Level::notice, msg::hostd::remote_request(shared_data_.name_of(key), fmt::format("{:.60}", operation)));
  if (operation == "commit") {
    auto wrapped = responder;
    wrapped.end = [this, responder](Reply reply) {
      cluster_key_auth_.authenticate_cluster_nodes();  // authenticate to the nodes of the new cluster
      responder.end(std::move(reply));
    };
    return helper_.request(operation, args, wrapped);
  }
  for (const auto* verb :
       {"node", "start", "stop", "enable", "disable", "destroy", "renew", "leave", "empty", "abort", "seen", "sbd"})
    if (operation == verb) return helper_.request(operation, args, responder);
  if (operation == protocol::service_request) return helper_.request(operation, args, responder);
  // Another host can never request the cluster key. A new node receives it together with its configuration.
  if (operation == "key" && key == identity_.key()) return helper_.request(operation, args, responder);
  // The name comes from the verified key, so with these two requests a host can add or remove only itself.
  if (operation == "release") return helper_.request(operation, {{"name", shared_data_.name_of(key)}}, responder);
  if (operation == "adopt")
    return helper_.request(operation, {{"name", shared_data_.name_of(key)}, {"address", from.address}}, responder);
  if (operation == "prepare") {
    setup_recovery_.schedule();
    return helper_.request(operation, args, responder);
  }
  if (operation == "outcome") return responder.end(setup_coordinator_.outcome_of(text_of(args, "id")));
  if (operation == "book") {
    shared_data_.merge(text_of(args, "text"));
    return responder.end({200, {{"text", shared_data_.store().text()}}});
  }
  for (const auto& extension : extensions_)
    if (extension.serve_host(operation, args, responder)) return;
  responder.end(error_reply(404, msg::hostd::unknown_request()));
}

void Host::execute(const std::string& operation, const nlohmann::json& args, const Responder& responder) {
  if (operation == protocol::probe_request)
    return hosts_.request(text_of(args, "name"), operation, args, probe_request_timeout, responder);
  if (operation == protocol::report_request)
    return hosts_.request(text_of(args, "name"), operation, args, protocol::report_silence_limit, responder);
  if (operation == protocol::doctor_request || operation == "membership")
    return helper_.request(operation, args, responder);
  if (operation == protocol::doctor_forward_request) {
    const auto request = text_of(args, "request");
    if (request == protocol::doctor_clock_request || request == protocol::doctor_facts_request)
      return hosts_.request(text_of(args, "name"), request, args, 30s, responder);
  }
  if (operation != "look" && operation != "known" && operation != "states" && operation != "links" &&
      operation != "history")
    log::write(Level::notice, msg::hostd::local_request(operation, text_of(args, "verb")));
  if (operation == "certificate") return certificate_.install(args, responder);
  if (operation == "sync-certificate") return certificate_.distribute(responder);
  if (operation == "new-certificate") return certificate_.renew(args, responder);
  if (operation == "shown-certificate") return certificate_.describe(responder);
  if (operation == "look") return password_auth_.fetch_host_keys(args, responder);
  if (operation == "join") return password_auth_.authenticate_hosts(args, responder);
  if (operation == "part") return deauthenticate_hosts(shared_data_, certificate_, args, responder);
  if (operation == "all") return multi_host_.run_on_hosts(args, responder);
  if (operation == "sbd") return multi_host_.forward_sbd_requests(args, responder);
  if (operation == protocol::service_request) return multi_host_.forward_service_requests(args, responder);
  if (operation == "known") {
    auto out = nlohmann::json::object();
    for (const auto& name : shared_data_.store().names("host/"))
      out[name] = {{"address", text_of(shared_data_.store().get("host/" + name), "address")},
                   {"is_this", name == shared_data_.own_name()}};
    return responder.end({200, std::move(out)});
  }
  if (operation == "states") return multi_host_.query_host_states(args, responder);
  if (operation == "links" || operation == "history") return helper_.request(operation, args, responder);
  // Asks the host that invited this one to add this host to its cluster.
  if (operation == "come-in")
    return hosts_.request(text_of(args, "name"), "adopt", nlohmann::json::object(), node_add_timeout, responder);
  // Asks a node that stays in the cluster to remove this host.
  if (operation == "go-out")
    return hosts_.request(text_of(args, "name"), "release", nlohmann::json::object(), node_remove_timeout, responder);
  if (operation == "setup") return setup_coordinator_.set_up(args, responder);
  if (operation == "invite") return join_token_auth_.create_token(args, responder);
  if (operation == "accept") return join_token_auth_.use_token(args, responder);
  if (operation == "tokens") return responder.end({200, list_tokens(shared_data_.store(), loop_.wall())});
  if (operation == "api-token")
    return serve_api_token_request(shared_data_, replicator_, loop_.wall(), args, responder);
  if (operation == "end-token") {
    const auto name = text_of(args, "name");
    const auto writer = [this](const std::string& entry, nlohmann::json value) {
      shared_data_.write(entry, std::move(value));
    };
    return responder.end(revoke_tokens(shared_data_.store(), writer, name)
                             ? Reply{}
                             : error_reply(404, msg::hostd::token_missing(name)));
  }
  for (const auto& extension : extensions_)
    if (extension.execute(operation, args, responder)) return;
  responder.end(error_reply(404, msg::hostd::unsupported_operation(operation)));
}

}  // namespace relevo::cli::hostd

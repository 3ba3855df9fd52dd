// The network process of relevo-hostd. It runs without privileges and serves other hosts, local commands and browsers.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "cli/hostd/daemon/cluster_key_auth.hpp"
#include "cli/hostd/daemon/drill_probe.hpp"
#include "cli/hostd/daemon/history_sync.hpp"
#include "cli/hostd/daemon/host_client.hpp"
#include "cli/hostd/daemon/join_token_auth.hpp"
#include "cli/hostd/daemon/local_server.hpp"
#include "cli/hostd/daemon/login_limiter.hpp"
#include "cli/hostd/daemon/multi_host.hpp"
#include "cli/hostd/daemon/password_auth.hpp"
#include "cli/hostd/daemon/peers.hpp"
#include "cli/hostd/daemon/replicator.hpp"
#include "cli/hostd/daemon/setup.hpp"
#include "cli/hostd/daemon/setup_recovery.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/daemon/system_accounts.hpp"
#include "cli/hostd/daemon/web_certificate.hpp"
#include "cli/hostd/helper/helper_client.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// The startup parameters of the network process.
struct HostSettings {
  io::Root root;
  std::string name;  ///< the system's host name
  Address listen{Address::Family::none, {}, default_port, 0};
  SyncIntervals sync{};
};

/// Owns the components of the network process, connects them, and dispatches requests to them.
///
/// The components refer to each other, and their asynchronous callbacks capture `this`. They are therefore destroyed
/// only together. Their timers and connections are cancelled then, but callbacks from io::Loop::post() are not.
///
/// Warning: if the loop runs after the Host is destroyed, such a callback can use freed memory.
class Host {
 public:
  /// Loads the host key and the shared data. A shared data file that cannot be read is renamed to `*.bad`.
  /// Errors: the host key cannot be loaded or created, or the rename fails.
  static Result<std::unique_ptr<Host>> make(io::Loop& loop, HostSettings settings);
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  /// Opens the TLS port and the local socket, and starts the periodic tasks. Errors: a socket cannot be opened, for
  /// example because the port is in use.
  Status listen();
  /// Serves HTTP on the same port. Browsers and hosts share a limit of 256 connections, with 32 for each address.
  void serve_web(std::shared_ptr<const io::HttpService> service);

  /// Returns the handlers of this process. A component in a higher module adds its own.
  Handlers& handlers() { return handlers_; }
  /// Calls `observer` after each change of the shared data, for as long as the loop runs.
  void observe_shared_data(std::function<void()> observer) { observers_.push_back(std::move(observer)); }

  /// Executes the request of a local command or of the web UI. The caller must have checked the permissions.
  void execute(const std::string& name, const nlohmann::json& args, const Responder& responder);
  /// Reads the recent part of the local event history through the helper. The text is empty after an error.
  void read_history(std::function<void(std::string)> done);

  /// Returns the TLS server, which exists after listen().
  io::TlsServer& server() { return *server_; }
  /// Returns this host's copy of the shared data. Changes to it are sent to the other hosts.
  SharedData& shared_data() { return shared_data_; }
  /// Returns the component that synchronizes the shared data.
  Replicator& replicator() { return replicator_; }
  /// Returns the component that manages the certificate of the web UI.
  WebCertificate& certificate() { return certificate_; }
  /// Returns the component that checks accounts and passwords.
  Accounts& accounts() { return accounts_; }
  /// Returns the login rate limiter.
  LoginLimiter& login_limiter() { return login_limiter_; }
  /// Returns the client of the privileged helper.
  HelperClient& helper() { return helper_; }
  /// Returns the client that sends requests to hosts by name.
  HostClient& host_client() { return hosts_; }

 private:
  Host(io::Loop& loop, HostSettings settings, Identity identity, SharedStore store);

  void add_trust_handlers();
  void add_credential_handlers();
  void add_cluster_handlers();
  /// Authorizes and performs a request from another host, or from this host through HostClient.
  void serve_host(const std::string& name, const nlohmann::json& args, const Responder& responder);
  /// Passes a request to its handler, or else to the helper.
  void perform(const OperationRow& operation, const nlohmann::json& args, const Responder& responder);
  void on_shared_data_change(SharedData::Change change);

  // A member holds references only to the members above it, which are destroyed after it. It reaches a member below it
  // through a callback. No constructor or destructor calls such a callback.
  io::Loop& loop_;
  HostSettings settings_;
  Identity identity_;
  SharedData shared_data_;
  HelperClient helper_;
  Peers peers_;
  HostClient hosts_;
  Replicator replicator_;
  WebCertificate certificate_;
  SystemAccounts accounts_;
  LoginLimiter login_limiter_;
  PasswordAuth password_auth_;
  ClusterKeyAuth cluster_key_auth_;
  JoinTokenAuth join_token_auth_;
  SetupCoordinator setup_coordinator_;
  SetupRecovery setup_recovery_;
  MultiHostCommands multi_host_;
  HistorySync history_sync_;
  DrillProbe drill_probe_;
  std::unique_ptr<io::TlsServer> server_;
  LocalServer local_server_;
  Handlers handlers_;
  std::vector<std::function<void()>> observers_;
};

}  // namespace relevo::cli::hostd

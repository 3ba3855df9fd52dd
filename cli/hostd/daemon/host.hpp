// The network process of relevo-hostd. It runs without privileges and serves other hosts, local commands and browsers.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "cli/hostd/daemon/accounts.hpp"
#include "cli/hostd/daemon/join_tokens.hpp"
#include "cli/hostd/daemon/login_limiter.hpp"
#include "cli/hostd/daemon/peers.hpp"
#include "cli/hostd/daemon/shared_store.hpp"
#include "cli/hostd/helper/helper.hpp"
#include "common/io/root.hpp"
#include "common/io/unix_socket.hpp"

namespace relevo::cli::hostd {

/// The startup parameters of the network process.
struct HostSettings {
  io::Root root;
  std::string name;  ///< the system's host name
  Address listen{Address::Family::none, {}, default_port, 0};
};

/// The local host as seen by other hosts. Owns the host key, the shared data and the listening sockets, and coordinates
/// operations on several hosts.
class Host : public Accounts {
 public:
  /// Loads the host key and the shared data. A shared data file that cannot be read is renamed to `*.bad`.
  /// Errors: the host key cannot be loaded or created, or the rename fails.
  static Result<std::unique_ptr<Host>> make(io::Loop& loop, HostSettings settings);

  /// Opens the TLS port and the local socket, and starts the periodic tasks. Errors: a socket cannot be opened, for
  /// example because the port is in use.
  Status listen();
  /// Calls `callback` after the first synchronization with the other hosts, which takes at most 2 s. Logins and
  /// sessions wait for it, because a session or a role may have been revoked while this host was down.
  void after_initial_sync(std::function<void()> callback);
  io::TlsServer& server() { return *server_; }
  /// Serves HTTP on the same port. Browsers and hosts share a limit of 256 connections, with 32 for each address.
  void serve_web(std::shared_ptr<const io::HttpService> service);
  /// Returns the login rate limiter.
  LoginLimiter& login_limiter() { return login_limiter_; }

  void log_in(const std::string& user, const std::string& password, const std::string& address,
              std::function<void(Result<Role>)> done) override;
  void role_of(const std::string& user, std::function<void(Result<Role>)> done) override;

  /// Returns the shared data.
  [[nodiscard]] const SharedStore& shared_store() const { return shared_store_; }
  /// Sets an entry of the shared data, saves it to disk, and schedules its distribution to the other hosts.
  void write(const std::string& name, nlohmann::json value);
  /// Returns the name under which the shared data lists this host, or the system's host name if it is not listed.
  [[nodiscard]] std::string own_name() const;
  [[nodiscard]] const Identity& identity() const { return identity_; }
  /// Returns the client of the privileged helper.
  HelperClient& helper() { return helper_; }

  /// Executes an administrative request. Does not check permissions, so the caller must have done that.
  void execute(const std::string& operation, const nlohmann::json& args, const Responder& responder);
  /// Reads the recent part of the local event history through the helper. The text is empty after an error.
  void read_history(std::function<void(std::string)> done);
  /// Sends a request to the named host, or handles it locally if the name refers to this host. `limit` is the longest
  /// time without a message from a remote host.
  void request_host(const std::string& name, const std::string& operation, const nlohmann::json& args, Duration limit,
                    Responder responder);

  // ---- cluster setup (setup.cpp)
  /// Returns the path of the file whose existence records the decision to commit a setup.
  [[nodiscard]] std::string decision_file(const std::string& id) const;
  std::set<std::string> undecided_setups;  ///< the IDs of the undecided setups that this host coordinates
  /// Creates a new self-signed web certificate if the current one lacks the name of any host. `nodes` has the names and
  /// addresses of the new nodes. A certificate that the administrator installed is kept.
  void extend_certificate(const std::vector<std::string>& nodes, std::function<void()> done);

 private:
  Host(io::Loop& loop, HostSettings settings, Identity identity, SharedStore book);

  /// Returns the assigned role of a user, or else the default role. `account` is the result of the account check.
  [[nodiscard]] Role role_for(const std::string& user, const Reply& account) const;
  void serve_local(std::unique_ptr<io::Connection> connection);
  /// Handles a request from another host, or from this host through request_host().
  void serve_host(const Peers::Peer& from, const std::string& operation, const nlohmann::json& args,
                  const Responder& responder);
  void handle_password_auth(const Peers::Peer& from, const nlohmann::json& args, const Responder& responder);
  /// Contacts the cluster nodes that are not in the shared data yet, and repeats that every 10 s. Nodes of one cluster
  /// authenticate each other with the cluster key, so they need no password.
  void authenticate_cluster_nodes();
  void publish_own_address(const std::string& address);
  void authenticate_node(const std::string& name, const std::string& address, const std::string& proof);
  /// Answers the request that authenticate_node() sends.
  void handle_cluster_key_auth(const Peers::Peer& from, const nlohmann::json& args, const Responder& responder);
  /// Fetches the events that the local history lacks from the other nodes, and repeats that every 20 s.
  void sync_history();
  void fetch_history(const std::vector<std::string>& names, const nlohmann::json& known);
  void verify_key_proof(const std::string& key, const std::string& proof, std::function<void()> on_valid,
                        std::function<void()> on_invalid);
  /// Creates a join token.
  void create_join_token(const nlohmann::json& args, const Responder& responder);
  void use_join_token(const nlohmann::json& args, const Responder& responder);
  void handle_join_token(const Peers::Peer& from, const nlohmann::json& args, const Responder& responder);
  void save();
  /// Synchronizes the shared data for the first time after startup. See after_initial_sync().
  void initial_sync();
  /// Synchronizes the shared data with all other hosts, and repeats that every minute.
  void sync_with_all();
  /// Sends the shared data to one host, and merges the copy that the host returns.
  void sync_with(const std::string& name, std::function<void(Reply)> done);
  /// Merges another host's copy of the shared data, and distributes the result if the local copy changed.
  void merge_shared_store(const std::string& text);
  /// Returns the names of the other hosts whose address is known.
  [[nodiscard]] std::vector<std::string> other_hosts() const;
  [[nodiscard]] std::uint16_t own_port() const { return server_ ? server_->port() : settings_.listen.port; }
  /// Like destination_of(), but a missing port defaults to the stored port of that host, and then to the local port.
  [[nodiscard]] Destination destination_for(const std::string& name, const nlohmann::json& entry) const;
  /// Makes the TLS server use the certificate in the shared data, if there is one.
  void load_certificate();
  /// Creates a self-signed certificate if there is none, or if the current self-signed one is about to expire.
  void ensure_certificate();
  [[nodiscard]] bool needs_certificate() const;
  /// Returns whether the administrator installed the certificate. No host can renew such a certificate.
  [[nodiscard]] bool has_custom_certificate() const;
  void make_certificate(std::function<void(Status)> done);
  /// Creates a self-signed certificate for `names`, stores it in the shared data, and starts to use it.
  Status issue_certificate(const std::vector<std::string>& names);
  [[nodiscard]] std::vector<std::string> all_reachable_names(std::vector<std::string> names) const;
  [[nodiscard]] std::vector<std::string> certificate_names() const;
  /// Returns a reply with the current certificate and its names.
  [[nodiscard]] Reply certificate_reply() const;
  void describe_certificate(const Responder& responder);
  void replace_certificate(const nlohmann::json& args, const Responder& responder);
  /// Sends the certificate to all other hosts, and fails if one of them cannot be reached.
  void distribute_certificate(const Responder& responder);
  void renew_certificate(const nlohmann::json& args, const Responder& responder);
  /// Asks the coordinator for the outcome of a setup that is prepared on this host, and commits or aborts it. Retries
  /// until no prepared setup remains.
  void resolve_staged_setup();
  /// Returns the name of the host with this public key, or an empty string if the key is not trusted.
  [[nodiscard]] std::string name_of(const std::string& key) const;
  [[nodiscard]] bool is_own_name(const std::string& name) const;

  // ---- operations on several hosts (multi_host.cpp)
  void fetch_host_keys(const nlohmann::json& args, const Responder& responder);
  void authenticate_hosts(const nlohmann::json& args, const Responder& responder);
  void deauthenticate_hosts(const nlohmann::json& args, const Responder& responder);
  void run_on_hosts(const nlohmann::json& args, const Responder& responder);
  void drain_nodes(const std::vector<std::string>& names, const std::vector<std::string>& offline,
                   const std::function<void(const std::map<std::string, Reply>& unreachable)>& then);
  void query_host_states(const nlohmann::json& args, const Responder& responder);

  io::Loop& loop_;
  HostSettings settings_;
  Identity identity_;
  SharedStore shared_store_;
  HelperClient helper_;
  Peers peers_;
  LoginLimiter login_limiter_;
  JoinTokenStore join_tokens_;
  std::unique_ptr<io::TlsServer> server_;
  std::unique_ptr<io::UnixServer> local_;
  std::map<std::uint64_t, std::shared_ptr<io::Connection>> commands_;
  std::uint64_t last_id_ = 0;
  io::Timer sync_delay_timer_, periodic_sync_timer_, initial_sync_timer_, certificate_timer_, setup_timer_,
      node_auth_timer_, history_timer_;
  bool initial_sync_done_ = false, is_making_certificate_ = false, is_syncing_history_ = false;
  std::map<std::string, Instant> history_retry_at_;  ///< hosts without history synchronization, and when to retry
  std::vector<std::function<void()>> after_sync_callbacks_;  ///< the pending callbacks of after_initial_sync()
  std::string active_certificate_;
};

/// Returns the path of the file that holds the shared data.
[[nodiscard]] std::string shared_store_file(const io::Root& root);

/// Calls `each` for all names without waiting for replies, and calls `done` with all replies after the last one.
void request_all(const std::vector<std::string>& names,
                 const std::function<void(const std::string& name, std::function<void(Reply)> end)>& each,
                 std::function<void(std::map<std::string, Reply>)> done);

}  // namespace relevo::cli::hostd

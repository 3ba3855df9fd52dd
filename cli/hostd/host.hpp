// The network process of relevo-hostd. It runs without privileges and serves other hosts, local commands and browsers.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "cli/hostd/attempts.hpp"
#include "cli/hostd/book.hpp"
#include "cli/hostd/helper.hpp"
#include "cli/hostd/invitations.hpp"
#include "cli/hostd/peers.hpp"
#include "cli/hostd/people.hpp"
#include "common/io/root.hpp"
#include "common/io/unix_socket.hpp"

namespace relevo::cli::hostd {

/// The startup parameters of the network process.
struct HostSettings {
  io::Root root;
  std::string name;  ///< the system's host name
  Address listen{Address::Family::none, {}, usual_port, 0};
};

/// The local host as seen by other hosts. Owns the host key, the shared data and the listening sockets, and coordinates
/// operations on several hosts.
class Host : public People {
 public:
  /// Loads the host key and the shared data. A shared data file that cannot be read is renamed to `*.bad`.
  /// Errors: the host key cannot be loaded or created, or the rename fails.
  static Result<std::unique_ptr<Host>> make(io::Loop& loop, HostSettings settings);

  /// Opens the TLS port and the local socket, and starts the periodic tasks. Errors: a socket cannot be opened, for
  /// example because the port is in use.
  Status listen();
  /// Calls `go` after the first synchronization with the other hosts, which takes at most 2 s. Logins and sessions wait
  /// for it, because a session or a role may have been revoked while this host was down.
  void when_caught_up(std::function<void()> go);
  io::TlsServer& server() { return *server_; }
  /// Serves HTTP on the same port. Browsers and hosts share a limit of 256 connections, with 32 for each address.
  void serve_web(std::shared_ptr<const io::WebDoor> door);
  /// Returns the login rate limiter.
  Attempts& attempts() { return attempts_; }

  void log_in(const std::string& user, const std::string& password, const std::string& address,
              std::function<void(Result<Role>)> done) override;
  void role_of(const std::string& user, std::function<void(Result<Role>)> done) override;

  /// Returns the shared data.
  [[nodiscard]] const Book& book() const { return book_; }
  /// Sets an entry of the shared data, saves it to disk, and schedules its distribution to the other hosts.
  void write(const std::string& name, nlohmann::json value);
  /// Returns the name under which the shared data lists this host, or the system's host name if it is not listed.
  [[nodiscard]] std::string own_name() const;
  [[nodiscard]] const Identity& identity() const { return identity_; }
  /// Returns the client of the privileged helper.
  Hands& hands() { return hands_; }

  /// Executes an administrative request. Does not check permissions, so the caller must have done that.
  void carry_out(const std::string& what, const nlohmann::json& words, const Talk& talk);
  /// Reads the recent part of the local event history through the helper. The text is empty after an error.
  void read_history(std::function<void(std::string)> done);
  /// Sends a request to the named host, or handles it locally if the name refers to this host. `limit` is the longest
  /// time without a message from a remote host.
  void ask_host(const std::string& name, const std::string& what, const nlohmann::json& words, Duration limit,
                Talk talk);

  // ---- cluster setup (setup.cpp)
  /// Returns the path of the file whose existence records the decision to commit a setup.
  [[nodiscard]] std::string decision_file(const std::string& id) const;
  std::set<std::string> open_setups;  ///< the IDs of the undecided setups that this host coordinates
  /// Creates a new self-signed web certificate if the current one lacks the name of any host. `nodes` has the names and
  /// addresses of the new nodes. A certificate that the administrator installed is kept.
  void certify_together(const std::vector<std::string>& nodes, std::function<void()> done);

 private:
  Host(io::Loop& loop, HostSettings settings, Identity identity, Book book);

  /// Returns the assigned role of a user, or else the default role. `account` is the result of the account check.
  [[nodiscard]] Role role_for(const std::string& user, const Reply& account) const;
  void serve_local(std::unique_ptr<io::Connection> connection);
  /// Handles a request from another host, or from this host through ask_host().
  void serve_host(const Peers::Other& from, const std::string& what, const nlohmann::json& words, const Talk& talk);
  void trust(const Peers::Other& from, const nlohmann::json& words, const Talk& talk);
  /// Contacts the cluster nodes that are not in the shared data yet, and repeats that every 10 s. Nodes of one cluster
  /// authenticate each other with the cluster key, so they need no password.
  void introduce();
  void tell_own_address(const std::string& address);
  void introduce_to(const std::string& name, const std::string& address, const std::string& word);
  /// Answers the request that introduce_to() sends.
  void meet(const Peers::Other& from, const nlohmann::json& words, const Talk& talk);
  /// Fetches the events that the local history lacks from the other nodes, and repeats that every 20 s.
  void compare_past();
  void ask_for_past(const std::vector<std::string>& names, const nlohmann::json& known);
  void check_word(const std::string& key, const std::string& word, std::function<void()> good,
                  std::function<void()> bad);
  /// Creates a join token.
  void invite(const nlohmann::json& words, const Talk& talk);
  void accept(const nlohmann::json& words, const Talk& talk);
  void welcome(const Peers::Other& from, const nlohmann::json& words, const Talk& talk);
  void save();
  /// Synchronizes the shared data for the first time after startup. See when_caught_up().
  void catch_up();
  /// Synchronizes the shared data with all other hosts, and repeats that every minute.
  void spread();
  /// Sends the shared data to one host, and merges the copy that the host returns.
  void compare_with(const std::string& name, std::function<void(Reply)> done);
  /// Merges another host's copy of the shared data, and distributes the result if the local copy changed.
  void take_book(const std::string& text);
  /// Returns the names of the other hosts whose address is known.
  [[nodiscard]] std::vector<std::string> others() const;
  [[nodiscard]] std::uint16_t own_port() const { return server_ ? server_->port() : settings_.listen.port; }
  /// Like destination_of(), but a missing port defaults to the stored port of that host, and then to the local port.
  [[nodiscard]] Destination place_of(const std::string& name, const nlohmann::json& entry) const;
  /// Makes the TLS server use the certificate in the shared data, if there is one.
  void show_certificate();
  /// Creates a self-signed certificate if there is none, or if the current self-signed one is about to expire.
  void look_after_certificate();
  [[nodiscard]] bool needs_certificate() const;
  /// Returns whether the administrator installed the certificate. No host can renew such a certificate.
  [[nodiscard]] bool shows_site_certificate() const;
  void make_certificate(std::function<void(Status)> done);
  /// Creates a self-signed certificate for `names`, stores it in the shared data, and starts to use it.
  Status certify(const std::vector<std::string>& names);
  [[nodiscard]] std::vector<std::string> names_of_today(std::vector<std::string> names) const;
  [[nodiscard]] std::vector<std::string> certified_names() const;
  /// Returns a reply with the current certificate and its names.
  [[nodiscard]] Reply tell_certificate() const;
  void describe_certificate(const Talk& talk);
  void replace_certificate(const nlohmann::json& words, const Talk& talk);
  /// Sends the certificate to all other hosts, and fails if one of them cannot be reached.
  void distribute_certificate(const Talk& talk);
  void renew_certificate(const nlohmann::json& words, const Talk& talk);
  /// Asks the coordinator for the outcome of a setup that is prepared on this host, and commits or aborts it. Retries
  /// until no prepared setup remains.
  void look_after_setup();
  /// Returns the name of the host with this public key, or an empty string if the key is not trusted.
  [[nodiscard]] std::string name_of(const std::string& key) const;
  [[nodiscard]] bool is_own(const std::string& name) const;

  // ---- operations on several hosts (together.cpp)
  void look(const nlohmann::json& words, const Talk& talk);
  void greet(const nlohmann::json& words, const Talk& talk);
  void part(const nlohmann::json& words, const Talk& talk);
  void all(const nlohmann::json& words, const Talk& talk);
  void empty_together(const std::vector<std::string>& names, const std::vector<std::string>& lost,
                      const std::function<void(const std::map<std::string, Reply>& silent)>& then);
  void states(const nlohmann::json& words, const Talk& talk);

  io::Loop& loop_;
  HostSettings settings_;
  Identity identity_;
  Book book_;
  Hands hands_;
  Peers peers_;
  Attempts attempts_;
  Invitations invitations_;
  std::unique_ptr<io::TlsServer> server_;
  std::unique_ptr<io::UnixServer> local_;
  std::map<std::uint64_t, std::shared_ptr<io::Connection>> commands_;
  std::uint64_t last_ = 0;
  io::Timer spread_timer_, compare_timer_, catch_up_timer_, certificate_timer_, setup_timer_, meet_timer_, past_timer_;
  bool has_caught_up_ = false, is_making_certificate_ = false, is_comparing_past_ = false;
  std::map<std::string, Instant> deaf_until_;   ///< hosts without history synchronization, and when to retry
  std::vector<std::function<void()>> waiting_;  ///< the pending callbacks of when_caught_up()
  std::string shown_certificate_;
};

/// Returns the path of the file that holds the shared data.
[[nodiscard]] std::string book_file(const io::Root& root);

/// Calls `each` for all names without waiting for replies, and calls `done` with all replies after the last one.
void ask_all(const std::vector<std::string>& names,
             const std::function<void(const std::string& name, std::function<void(Reply)> end)>& each,
             std::function<void(std::map<std::string, Reply>)> done);

}  // namespace relevo::cli::hostd

// The half of relevo-hostd that meets the network: other hosts, commands of this host, browsers.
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

struct HostSettings {
  io::Root root;
  std::string name;  ///< as the machine calls itself
  Address listen{Address::Family::none, {}, usual_port, 0};
};

class Host : public People {
 public:
  /// Errors: no identity, a book that cannot be read.
  static Result<std::unique_ptr<Host>> make(io::Loop& loop, HostSettings settings);

  /// Errors: the port is taken.
  Status listen();
  /// Whoever was away may have missed the end of a session, or of a role. Calls `go` once the other hosts have told, or
  /// did not answer for 2 s: logins and sessions wait for that.
  void when_caught_up(std::function<void()> go);
  io::TlsServer& server() { return *server_; }
  /// Browsers on the same port. All together have 256 connections, hosts among them, and each address has 32.
  void serve_web(std::shared_ptr<const io::WebDoor> door);
  Attempts& attempts() { return attempts_; }

  void log_in(const std::string& user, const std::string& password, const std::string& address,
              std::function<void(Result<Role>)> done) override;
  void role_of(const std::string& user, std::function<void(Result<Role>)> done) override;

  [[nodiscard]] const Book& book() const { return book_; }
  /// Writes an entry, to disk and to the other hosts.
  void write(const std::string& name, nlohmann::json value);
  /// By what name the hosts know this one.
  [[nodiscard]] std::string own_name() const;
  [[nodiscard]] const Identity& identity() const { return identity_; }
  /// The privileged half of this host.
  Hands& hands() { return hands_; }

  /// An order of somebody who may give any: root, or an administrator.
  void carry_out(const std::string& what, const nlohmann::json& words, const Talk& talk);
  /// What the privileged half reads of this host's journal.
  void read_history(std::function<void(std::string)> done);
  /// The same work on another host, or on this one when it is meant.
  void ask_host(const std::string& name, const std::string& what, const nlohmann::json& words, Duration limit,
                Talk talk);

  // ---- for set-ups
  [[nodiscard]] std::string decision_file(const std::string& id) const;
  std::set<std::string> open_setups;  ///< led by this host, not decided yet
  /// The web certificate has the names of all hosts from now on. `nodes`: names and addresses of the new ones.
  void certify_together(const std::vector<std::string>& nodes, std::function<void()> done);

 private:
  Host(io::Loop& loop, HostSettings settings, Identity identity, Book book);

  [[nodiscard]] Role role_for(const std::string& user, const Reply& account) const;
  void serve_local(std::unique_ptr<io::Connection> connection);
  void serve_host(const Peers::Other& from, const std::string& what, const nlohmann::json& words, const Talk& talk);
  void trust(const Peers::Other& from, const nlohmann::json& words, const Talk& talk);
  /// Nodes of one cluster need no password for each other: who has the cluster's key may vouch for a host.
  void introduce();
  void tell_own_address(const std::string& address);
  void introduce_to(const std::string& name, const std::string& address, const std::string& word);
  void meet(const Peers::Other& from, const nlohmann::json& words, const Talk& talk);
  /// What happened to the cluster without being seen here: the others know.
  void compare_past();
  void ask_for_past(const std::vector<std::string>& names, const nlohmann::json& known);
  void check_word(const std::string& key, const std::string& word, std::function<void()> good,
                  std::function<void()> bad);
  void invite(const nlohmann::json& words, const Talk& talk);
  void accept(const nlohmann::json& words, const Talk& talk);
  void welcome(const Peers::Other& from, const nlohmann::json& words, const Talk& talk);
  void save();
  void catch_up();
  void spread();
  void compare_with(const std::string& name, std::function<void(Reply)> done);
  void take_book(const std::string& text);
  /// Those that can be reached.
  [[nodiscard]] std::vector<std::string> others() const;
  [[nodiscard]] std::uint16_t own_port() const { return server_ ? server_->port() : settings_.listen.port; }
  /// A port that nobody has told is the one that is known of the host, else this host's own.
  [[nodiscard]] Destination place_of(const std::string& name, const nlohmann::json& entry) const;
  /// The one that all hosts have, if there is one.
  void show_certificate();
  /// Makes one where there is none, and another one before its end.
  void look_after_certificate();
  [[nodiscard]] bool needs_certificate() const;
  /// One that no host has made, and none can make anew.
  [[nodiscard]] bool shows_site_certificate() const;
  void make_certificate(std::function<void(Status)> done);
  Status certify(const std::vector<std::string>& names);
  [[nodiscard]] std::vector<std::string> names_of_today(std::vector<std::string> names) const;
  [[nodiscard]] std::vector<std::string> certified_names() const;
  [[nodiscard]] Reply tell_certificate() const;
  void describe_certificate(const Talk& talk);
  void replace_certificate(const nlohmann::json& words, const Talk& talk);
  /// Sends the certificate to all other hosts, and fails if one of them cannot be reached.
  void distribute_certificate(const Talk& talk);
  void renew_certificate(const nlohmann::json& words, const Talk& talk);
  /// A set-up that waits here and hears nothing of its end asks the host that leads it.
  void look_after_setup();
  [[nodiscard]] std::string name_of(const std::string& key) const;
  [[nodiscard]] bool is_own(const std::string& name) const;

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
  std::map<std::string, Instant> deaf_until_;   ///< hosts that have no past to compare
  std::vector<std::function<void()>> waiting_;  ///< for that
  std::string shown_certificate_;
};

/// Where a host keeps its book.
[[nodiscard]] std::string book_file(const io::Root& root);

/// Gives `each` every name at the same time, and `done` all answers when the last has come.
void ask_all(const std::vector<std::string>& names,
             const std::function<void(const std::string& name, std::function<void(Reply)> end)>& each,
             std::function<void(std::map<std::string, Reply>)> done);

}  // namespace relevo::cli::hostd

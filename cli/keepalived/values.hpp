// What a keepalived.conf says, as values: addresses, priorities, checks and scripts. Who holds what follows from
// priority.hpp.
#pragma once

#include <chrono>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/keepalived/finding.hpp"
#include "cli/keepalived/syntax.hpp"

namespace relevo::cli::keepalived {

/// Most instances in the files of one server.
constexpr std::size_t most_instances = 10'000;

using Seconds = std::chrono::microseconds;  ///< written in seconds, with fractions

/// What is looked at: a program's exit code, a running process, a number in a file, a network interface.
enum class CheckKind { script, process, file, interface };
struct CheckId {
  CheckKind kind = CheckKind::script;
  std::string name;
  auto operator<=>(const CheckId&) const = default;
};

/// Points for the priority. 0 points: it decides whether a server may hold the address at all.
struct Weight {
  int points = 0;
  bool reverse = false;
  auto operator<=>(const Weight&) const = default;
};

/// Which processes a vrrp_track_process means, and how many there must be.
struct Processes {
  std::string match = "name";  ///< or by the command line: `exact`, `partial` (its first words), `initial`
  std::uint32_t least = 1;
  std::optional<std::uint32_t> most;
};

struct Check {
  CheckId id;
  std::string command;  ///< as written; the process; the path of the file
  Processes processes;
  std::string first_number;  ///< that a tracked file gets; with ` overwrite` at each start
  std::string user;
  Seconds interval = std::chrono::seconds(1);
  std::optional<Seconds> timeout;  ///< without: the interval
  int fall = 1;
  int rise = 1;
  bool init_fail = false;
  bool sleeps = false;  ///< counts only once it has been well
  Weight weight;
  Place at;
};

/// A line in a track_ block.
struct Use {
  CheckId check;
  std::optional<Weight> weight;  ///< without: that of the check
  Place at;
};

struct VirtualAddress {
  std::string ip;
  int prefix = 32;
  std::string interface;
  std::string label;
  std::string broadcast, preferred_lft;
  bool has_no_route = false;  ///< noprefixroute
  bool is_tracked = true;     ///< its interface must be up
  Place at;
  /// Set if a server has this IP address on several interfaces. The same address has the same zone on all servers.
  std::string zone;
  /// Returns what identifies the address across servers: `10.0.0.1`, or `fe80::1%eth0`.
  [[nodiscard]] std::string identity() const { return zone.empty() ? ip : ip + "%" + zone; }
};

/// One that goes with the addresses, or that a server always has.
struct Route {
  std::string destination;  ///< with its prefix length, or `default`
  std::string gateway, interface, source, table;
  Place at;
};

struct Notify {
  std::string event;  ///< `master`, `backup`, `fault`, `stop`, or empty for all
  std::string command;
  std::string user;
  Place at;
};

struct Instance {
  std::string name;
  Place at;
  std::string interface;
  int router_id = 0;
  int priority = 100;
  bool nopreempt = false;
  bool watches_interface = true;
  Seconds preempt_delay{0};
  Seconds advert = std::chrono::seconds(1);
  bool follows_advert = false;  ///< VRRP 3: a backup takes the advert_int of the server with the address
  std::string source;           ///< the server's own address, where it is said
  bool is_unicast = false;
  /// Set by use_vmac and use_ipvlan: the name of the interface that keepalived creates, or empty for the default name.
  std::optional<std::string> virtual_interface;
  std::string password;
  int announcements = 5;  ///< that tell the neighbours, after the address has come
  int reminders = 0;      ///< the same, now and then
  bool sends_mail = false;
  std::vector<VirtualAddress> addresses;
  std::vector<Route> routes;
  std::vector<Use> uses;
  std::vector<Notify> scripts;
};

struct SyncGroup {
  std::string name;
  Place at;
  std::vector<std::string> members;
  bool has_own_weights = false;  ///< the members' weighted checks count, too
  std::vector<Use> uses;
  std::vector<Notify> scripts;
  bool sends_mail = false;
};

/// Where mail about events goes.
struct Mail {
  std::vector<std::string> to;
  std::string from, server = "127.0.0.1", port = "25", helo;
  std::optional<Place> at;
};

/// A named pipe that events are written to, and the program that reads there.
struct Pipe {
  std::string path, reader;
};

/// So long an interface must be down or up before it counts.
struct Patience {
  Seconds down{0}, up{0};
};

/// All files of one server.
struct Configuration {
  std::string file;
  std::string router_id;
  std::string script_user;
  std::optional<Place> script_security;  ///< enable_script_security
  Mail mail;
  bool sends_mail = false;                   ///< of instances that say nothing else
  std::map<std::string, Pipe> pipes;         ///< by their keywords
  std::map<std::string, Patience> patience;  ///< by interface
  std::string default_interface;
  std::string vmac_prefix = "vrrp";
  std::optional<Place> missing_include;  ///< the first include of a file that does not exist
  int version = 2;
  int announcements = 5, reminders = 0;  ///< of instances that say nothing else
  std::optional<Place> load_balancing;   ///< the first virtual_server
  std::string balancing;                 ///< all that is about it, as a keepalived.conf
  std::map<CheckId, Check> checks;
  std::vector<Instance> instances;
  std::vector<SyncGroup> groups;
  std::vector<Route> routes;  ///< `static_routes`
  Findings findings;
};

[[nodiscard]] Configuration read_values(const std::string& file, Text text);

}  // namespace relevo::cli::keepalived

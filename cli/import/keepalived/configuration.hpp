// The contents of one node's keepalived.conf as typed values: instances, addresses, priorities, checks and scripts.
// priority.hpp computes from these which node holds an address.
#pragma once

#include <chrono>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/import/keepalived/finding.hpp"
#include "cli/import/keepalived/syntax.hpp"

namespace relevo::cli::keepalived {

/// The maximum number of instances in the files of one node.
constexpr std::size_t max_instances = 10'000;

using Microseconds = std::chrono::microseconds;  ///< the file gives seconds, but `Microseconds(1)` is one microsecond

/// What a check tests: a program's exit status, a running process, a number in a file, or a network interface.
enum class CheckKind { script, process, file, interface };
/// Identifies a check. Names are unique only within one kind.
struct CheckId {
  CheckKind kind = CheckKind::script;
  std::string name;
  auto operator<=>(const CheckId&) const = default;
};

/// The effect of a check on the priority. With 0 points, the check determines whether the node is eligible at all.
struct Weight {
  int points = 0;
  bool reverse = false;  ///< negates the points, or with 0 points inverts the result
  auto operator<=>(const Weight&) const = default;
};

/// How a vrrp_track_process matches processes, and how many must be running.
struct Processes {
  /// `name` compares the process name. `exact`, `partial` (the first words) and `initial` compare the command line.
  std::string match = "name";
  std::uint32_t min_count = 1;             ///< quorum
  std::optional<std::uint32_t> max_count;  ///< quorum_max
};

/// The definition of a health check: a `vrrp_script`, `vrrp_track_process` or `track_file` block.
struct Check {
  CheckId id;
  std::string command;  ///< the command for /bin/sh, the process, or the path of the file
  Processes processes;
  std::string initial_value;  ///< the initial value of a tracked file; ` overwrite` resets it at each start
  std::string user;
  Microseconds interval = std::chrono::seconds(1);
  std::optional<Microseconds> timeout;  ///< defaults to the interval
  int fall = 1;
  int rise = 1;
  bool init_fail = false;
  bool ignores_initial_failures = false;  ///< failures are ignored until the check has passed once
  Weight weight;
  SourceLocation at;
};

/// A reference to a check, from a line in a `track_*` block.
struct CheckReference {
  CheckId check;
  std::optional<Weight> weight;  ///< defaults to the weight in the check's definition
  SourceLocation at;
};

/// An entry of `virtual_ipaddress` or `virtual_ipaddress_excluded`.
struct VirtualAddress {
  std::string ip;
  int prefix = 32;
  std::string interface;
  std::string label;
  std::string broadcast, preferred_lft;
  bool has_no_route = false;  ///< noprefixroute
  bool is_tracked = true;     ///< its interface must be up; false with no_track
  SourceLocation at;
  /// Set if a node has this IP address on several interfaces. The same address has the same zone on all nodes.
  std::string zone;
  /// Returns the key that identifies the address across nodes: `10.0.0.1`, or `fe80::1%eth0`.
  [[nodiscard]] std::string identity() const { return zone.empty() ? ip : ip + "%" + zone; }
};

/// An entry of `virtual_routes` or `static_routes`.
struct Route {
  std::string destination;  ///< with its prefix length, or `default`
  std::string gateway, interface, source, table;
  SourceLocation at;
};

/// A notify script.
struct Notify {
  std::string event;  ///< `master`, `backup`, `fault`, `stop`, or empty for all
  std::string command;
  std::string user;
  SourceLocation at;
};

/// A `vrrp_instance` block.
struct Instance {
  std::string name;
  SourceLocation at;
  std::string interface;
  int router_id = 0;  ///< virtual_router_id; 0 if missing or invalid
  int priority = 100;
  bool nopreempt = false;
  bool watches_interface = true;  ///< false with dont_track_primary
  Microseconds preempt_delay{0};
  Microseconds advert_interval = std::chrono::seconds(1);  ///< advert_int
  bool follows_advert = false;                             ///< VRRP version 3: a backup adopts the master's advert_int
  std::string source;                                      ///< unicast_src_ip or mcast_src_ip; may be empty
  bool is_unicast = false;
  /// Set by use_vmac and use_ipvlan: the name of the interface that keepalived creates, or empty for the default name.
  std::optional<std::string> virtual_interface;
  std::string password;        ///< auth_pass; used only to detect differences between the files
  int garp_count = 5;          ///< the number of gratuitous ARP packets when an address starts
  int garp_refresh_count = 0;  ///< the number at each monitor operation; 1 with garp_master_refresh
  bool sends_mail = false;     ///< smtp_alert
  std::vector<VirtualAddress> addresses;
  std::vector<Route> routes;
  std::vector<CheckReference> tracked;
  std::vector<Notify> scripts;
};

/// A `vrrp_sync_group` block, whose instances fail over together.
struct SyncGroup {
  std::string name;
  SourceLocation at;
  std::vector<std::string> members;
  bool has_own_weights = false;  ///< the weighted checks of the members also count
  std::vector<CheckReference> tracked;
  std::vector<Notify> scripts;
  bool sends_mail = false;
};

/// The SMTP settings for mail notifications.
struct Mail {
  std::vector<std::string> to;
  std::string from, server = "127.0.0.1", port = "25", helo;
  std::optional<SourceLocation> at;
};

/// A notification FIFO, and the program that reads from it.
struct NotifyFifo {
  std::string path, reader;
};

/// Debounce delays: how long an interface must stay down or up before the change takes effect.
struct InterfaceDelays {
  Microseconds down{0}, up{0};
};

/// The keepalived configuration of one node, including all included files.
struct Configuration {
  std::string file;
  std::string router_id;
  std::string script_user;
  std::optional<SourceLocation> script_security;  ///< enable_script_security
  Mail mail;
  bool sends_mail = false;                                  ///< the default smtp_alert for instances
  std::map<std::string, NotifyFifo> fifos;                  ///< by keyword: `notify_fifo` or `vrrp_notify_fifo`
  std::map<std::string, InterfaceDelays> interface_delays;  ///< by interface
  std::string default_interface;
  std::string vmac_prefix = "vrrp";
  std::vector<MissingInclude> missing_includes;
  int version = 2;                               ///< the default VRRP version
  int garp_count = 5, garp_refresh_count = 0;    ///< the defaults for instances
  std::optional<SourceLocation> load_balancing;  ///< the first virtual_server, virtual_server_group or SSL block
  std::string balancing_config;                  ///< the result of load_balancing_config()
  std::map<CheckId, Check> checks;
  std::vector<Instance> instances;
  std::vector<SyncGroup> groups;
  std::vector<Route> routes;  ///< `static_routes`
  Findings findings;
};

/// Interprets the parsed statements of `file`. The result's findings include those of the parser.
[[nodiscard]] Configuration read_configuration(const std::string& file, ParsedConfig text);

}  // namespace relevo::cli::keepalived

// The facts that `relevo doctor` gathers on each host. An empty `*_error` means success. No member contains a secret.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/firewall.hpp"
#include "common/message/message.hpp"
#include "resmgr/doctor/inventory.hpp"
#include "resmgr/takeover/checks.hpp"
#include "resmgr/takeover/listeners.hpp"
#include "resmgr/takeover/observations.hpp"

namespace relevo::doctor {

/// The result of a network test. Hosts exchange these numbers, so they must not change.
enum class Probe : std::uint8_t { untested = 0, passed = 1, failed = 2 };

/// The result of a request to the relevo-hostd of another host.
struct PeerFacts {
  UserMessage error;
  bool is_running = false;  ///< the peer runs the membership daemon
  /// How far the peer's clock is at least ahead or, if negative, behind. The request's own delay is excluded.
  std::int64_t clock_offset_ms = 0;
};

/// The path to one peer on one link.
struct PathFacts {
  Probe icmp = Probe::untested;   ///< the peer answers echo requests
  Probe udp = Probe::untested;    ///< the peer's packets arrive at the port of the link
  std::uint32_t max_payload = 0;  ///< the largest UDP payload that passes; 0 if unknown
};

/// This host's end of a cluster link.
struct LinkFacts {
  std::string address;
  std::string interface;  ///< empty if no interface has the address
  std::uint16_t port = 0;
  std::uint32_t mtu = 0;
  bool is_dynamic = false;                 ///< the address has a limited lifetime
  std::map<std::string, PathFacts> paths;  ///< by peer
};

/// A file that a parameter names.
struct FileFacts {
  bool exists = false;
  std::string digest;  ///< empty unless it is a small regular file
};

/// The results for one primitive that earlier releases do not report.
struct ServiceFacts {
  takeover::Coverage coverage;
  UserMessage configuration_error;
  bool is_exact_test = false;  ///< the configuration test has used the program and the options of the real start
};

/// The IDs of container images, by name. The ID of a missing image is empty.
using Images = std::map<std::string, std::string>;
/// Replaces an ID that could not be read.
inline constexpr const char* unknown_image_id = "unknown";

/// The ports of one protocol that a firewall closes to all clients.
struct ClosedPorts {
  Firewall::Kind kind = Firewall::Kind::none;  ///< `none` stands for plain nftables
  std::string place{};  ///< `FAMILY TABLE CHAIN` in nftables, or the zone of firewalld; empty for the default zone
  bool is_udp = false;
  std::vector<std::pair<std::uint64_t, std::uint64_t>> ranges{};  ///< the first and the last port of each
};

/// What a host's firewall does to the clients of a service.
struct FirewallFacts {
  bool is_unknown = false;  ///< some rules could not be read
  std::vector<ClosedPorts> closed{};
};

/// The package versions and the configuration files of a service.
struct Installed {
  bool is_known = false;
  std::map<std::string, std::string> packages{};
  FileDigests files{};
};

/// What a host knows about its starts of one primitive. An earlier release reports none of this.
struct StartFacts {
  takeover::StartEvidence evidence{};
  UserMessage trial_error{};
  Installed installed{};
};

/// The takeover checks of one primitive.
struct ResourceFacts {
  bool is_complete = false;    ///< the checks ended within the time limit
  bool is_active = false;      ///< the resource is active on this host
  bool lacks_storage = false;  ///< the resource needs storage that is not active on this host
  UserMessage agent_error, unit_error, unit_warning, interface_error, validation_error;
  std::map<std::string, FileFacts> files;  ///< by parameter, or by path for a file in a unit's command
  ServiceFacts service;
  Images images{};
  StartFacts start{};
  ResourceInventory inventory{};
};

/// A status query to a fence device.
struct FenceFacts {
  std::string device, target;
  UserMessage error;
};

/// A problem that a check of the area `storage` has found.
struct StorageProblem {
  std::string check, resource;
  bool is_failure = false;  ///< otherwise a warning
  UserMessage evidence, remedy;
};

/// The accesses that SELinux has denied to the cluster.
struct Denials {
  bool is_unreadable = false;  ///< SELinux is enabled, but the log could not be read
  std::uint64_t count = 0;
  std::string last{};  ///< the program, the permissions and the target of the latest one
};

/// A node's view of the witness.
struct WitnessFacts {
  std::string state{}, trouble{};  ///< empty unless the membership daemon reports a witness
  std::int64_t checked_ms_ago = 0;
  UserMessage credentials_error{};
  std::int64_t token_expiry = 0;  ///< of a SAS token, in seconds since 1970; 0 if unknown
  bool has_temporary_key = false;
};

/// Everything that one host reports.
struct HostFacts {
  UserMessage error;  ///< why the host did not report; the other members are then empty
  std::string version;
  bool is_configured = false, is_running = false, starts_at_boot = false, is_arbiter_unreachable = false;
  UserMessage config_error, daemon_error, record_error;
  std::map<std::string, std::uint64_t> free_bytes;  ///< by directory
  std::int64_t longest_stall_ms = 0, link_timeout_ms = 0;
  std::map<std::string, PeerFacts> peers;
  std::vector<LinkFacts> links;  ///< by link number; a gap has no address and no port
  std::map<std::string, ResourceFacts> resources;
  std::vector<FenceFacts> fences;
  std::optional<std::vector<StorageProblem>> storage;  ///< an earlier release does not report it
  std::optional<takeover::Listeners> listeners;        ///< the same
  std::optional<Denials> denials;                      ///< the same
  Firewall firewall;
  WitnessFacts witness{};
  std::map<std::string, FirewallFacts> service_firewalls{};  ///< by the resource of a service's unit
  std::optional<takeover::DataPaths> data{};  ///< what this host has found; an earlier release does not search
  std::optional<HostInventory> inventory{};   ///< an earlier release does not report it
};

/// The facts by host name.
using Hosts = std::map<std::string, HostFacts>;

}  // namespace relevo::doctor

// The options of `relevo service add` and `relevo service update` and of their forms in the web UI, and their
// validation. options.toml describes each member of Request to the front ends.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/plans/service/health_check.hpp"
#include "resmgr/edit/change.hpp"

namespace relevo::cli::service {

/// A list of units, addresses, nodes or resource IDs.
using Names = std::vector<std::string>;
/// Returns whether the list has the name.
[[nodiscard]] bool is_listed(const Names& names, std::string_view name);

/// The value that clears a check, the gateway, the device, a list of files or a timeout.
inline constexpr const char* no_value = "none";

/// The options as the user has entered them. An empty member means that the option was not given.
struct Request {
  std::string service{};  ///< the service to update; empty for an addition
  std::string unit{};     ///< `nginx`, `nginx.service` or `worker@1`
  std::string vip{};      ///< `ADDRESS` or `ADDRESS/PREFIX`
  std::string name{};     ///< the name of the service; by default, derived from its first unit
  std::string http{};     ///< the path or the URL of a check that replaces the HTTP and HTTPS checks
  std::string tcp{};      ///< the port of a check that replaces the TCP checks
  std::string gateway{};
  std::string device{}, directory{}, fstype{};
  std::string start_timeout{}, stop_timeout{};
  /// An update replaces the lists of the service with these, and an addition extends them. `unit` and `vip` count as
  /// their first elements.
  std::vector<std::string> units{}, vips{}, checks{};
  std::vector<std::string> add_units{}, add_vips{}, add_checks{};
  std::vector<std::string> remove_units{}, remove_vips{}, remove_checks{};
  std::vector<std::string> local_files{};  ///< each has one pattern, or several that are separated by commas
  std::vector<std::string> files{};        ///< the paths that `relevo service sync` copies
  std::string mirror{};                    ///< the local device of each node that holds `directory`
  bool everywhere = false;                 ///< run the units on all nodes, and move only the addresses
  bool no_everywhere = false;              ///< run the units only on the node with the addresses
  bool force = false;                      ///< create an address even if another host answers for it
  bool operator==(const Request&) const = default;
};

/// A file system on a shared disk or on a mirror.
struct FileSystem {
  std::string device, directory, type;
  bool operator==(const FileSystem&) const = default;
};

/// The disk that DRBD mirrors between two nodes. The file system of the service is on it.
struct MirrorDisk {
  std::string name;    ///< of the DRBD resource; a new name of the service does not change it
  std::string device;  ///< the latest value of --mirror

  /// Returns the file system on the mirror.
  [[nodiscard]] FileSystem file_system(const std::string& directory) const {
    return {"/dev/drbd/by-res/" + name + "/0", directory, "ext4"};
  }
  bool operator==(const MirrorDisk&) const = default;
};

/// The settings of a service in canonical form.
struct Definition {
  std::string name;
  std::string unit;                      ///< the first of `units`
  std::string address;                   ///< the first of `addresses`, which the health checks use by default
  std::vector<std::string> units{};      ///< full names such as `nginx.service`, in the order of their start
  std::vector<std::string> addresses{};  ///< without prefix lengths
  bool everywhere = false;
  std::vector<HealthCheck> checks{};
  std::string gateway{};
  std::optional<FileSystem> file_system{};
  /// A timeout that is not set is derived from the units.
  std::optional<std::chrono::milliseconds> start_timeout{}, stop_timeout{};
  /// The patterns of the files that each node keeps for itself, which the units have in relevo-local-files.
  std::vector<std::string> local_files{};
  std::vector<std::string> files{};  ///< the paths that the units have in relevo-files
  std::optional<MirrorDisk> mirror{};
  bool operator==(const Definition&) const = default;
};

/// Applies the request to the `current` settings of a service. Adds each mistake to `result`, with the name of the
/// member of Request as its option. The mistakes in the lists have the options `unit`, `vip` and `check`.
/// The definition is usable only if no error was added. Without `current`, only the syntax of an update is validated.
[[nodiscard]] Definition parse_request(const Request& request, edit::EditResult& result,
                                       const Definition& current = {});

/// Returns the update that would give a service these settings.
[[nodiscard]] Request request_of(const Definition& definition);

/// Returns whether the value of --http has only a path, and so names no address and no port.
[[nodiscard]] bool is_path_only(std::string_view http);
/// Returns whether the request adds a check that release 0.4.0 cannot run.
[[nodiscard]] bool has_checks_of_release_0_5(const Request& request);
/// Returns the addresses that the request adds or keeps, as they were typed.
[[nodiscard]] std::vector<std::string> typed_addresses(const Request& request);
/// Returns the ports on the service's addresses to which its health checks connect.
[[nodiscard]] std::set<std::uint16_t> checked_ports(const Definition& definition);
/// Returns a timeout as the configuration has it, such as `100s`.
[[nodiscard]] std::string timeout_text(std::chrono::milliseconds time);
/// Returns the unit's name without the suffix `.service`, which is the type of its resource.
[[nodiscard]] std::string short_unit_name(const std::string& unit);
/// Returns the default name of a service that has this unit.
[[nodiscard]] std::string default_name(const std::string& unit);

}  // namespace relevo::cli::service

// The facts that a host reports for its comparison with other hosts, apart from its configuration files.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/takeover/comparison.hpp"

namespace relevo::doctor {

/// The digests of files, by path. Two files are equal if they share a digest.
using FileDigests = std::map<std::string, std::vector<std::string>>;
/// The user ID and the primary group ID of accounts, as `UID:GID`, by name.
using AccountIds = std::map<std::string, std::string>;

/// What one primitive uses on a host.
struct ResourceInventory {
  bool is_known = false;      ///< false after a timeout, and for an earlier release
  FileDigests named_files{};  ///< the programs and files that its units or parameters name, unless packages own them
  std::vector<takeover::Certificate> certificates{};
  std::set<std::string> accounts{};     ///< those that probably own its data
  bool awaits_file_system = false;      ///< the cluster mounts a file system on this host before it starts the resource
  std::uint16_t closed_probe_port = 0;  ///< the port of `via=probe:PORT`, if the firewall closes it
  UserMessage probe_port_remedy{};
};

/// A route of the main table.
struct RouteFacts {
  std::string destination{};  ///< the address of the network
  std::uint8_t prefix = 0;
  std::string gateway{}, interface{}, source{};  ///< each can be empty
  bool is_direct = false;                        ///< the route needs no gateway
  bool is_dynamic = false;                       ///< it is neither static, nor from the kernel or from DHCP
};

/// What all resources of a host share.
struct HostInventory {
  std::vector<RouteFacts> routes{};
  std::set<std::string> interfaces{}, addresses{};
  AccountIds accounts{};  ///< those in /etc/passwd
};

}  // namespace relevo::doctor

// What a node stores and reports about the mirror of a service, and the orders that it performs. The member names are
// those of the stored record and of the requests between nodes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/hostd/protocol/codec.hpp"
#include "common/base/result.hpp"
#include "resmgr/takeover/drbd_state.hpp"

namespace relevo::cli::mirror {

/// The settings that both nodes share.
struct Settings {
  std::string id{};  ///< the UUID of the file system
  std::string secret{};
  std::string directory{};
  std::uint32_t minor = 0;
  std::uint16_t port = 0;
  std::map<std::string, std::string> addresses{};  ///< by node
  RELEVO_WIRE(id, secret, directory, minor, port, addresses)
  bool operator==(const Settings&) const = default;
};

/// What a node stores before it writes to its device. It is not in the CIB, so no undo or restore can change it.
struct Record {
  Settings settings{};
  std::string device{};
  std::string metadata_id{};  ///< the UUID of DRBD's metadata; empty until that has been written
  /// The mirror has replaced the directory as the current copy of the data. This is never reset.
  bool is_in_use = false;
  RELEVO_WIRE(settings, device, metadata_id, is_in_use)
  bool operator==(const Record&) const = default;
};

/// A file system, partition table or other format on a device, as wipefs(8) lists it.
struct Signature {
  std::string type{}, uuid{};
  RELEVO_WIRE(type, uuid)
  bool operator==(const Signature&) const = default;
};

/// The device that an order names.
struct Device {
  UserMessage problem{};  ///< why no mirror can use it, whatever it contains
  std::uint64_t bytes = 0;
  bool is_recorded = false;  ///< it is the device of the node's record
  bool is_busy = false;      ///< it is mounted, or part of a device other than this mirror
  std::vector<Signature> signatures{};
  std::string superblock{};  ///< a digest of the part of ext4 that each writable mount changes
  std::string generation{};  ///< the current UUID in DRBD's metadata; empty if there is none
  RELEVO_WIRE(problem, bytes, is_recorded, is_busy, signatures, superblock, generation)
};

/// The directory that an order names.
struct Directory {
  UserMessage problem{};  ///< why it cannot be copied or replaced
  bool exists = false;
  bool has_predecessor = false;  ///< DIRECTORY.before-mirror exists
  bool is_asserted = false;      ///< the units cannot start unless it is a mount point
  std::uint64_t bytes = 0;
  std::int64_t changed_at = 0;  ///< the latest modification of a file, in seconds since the epoch
  RELEVO_WIRE(problem, exists, has_predecessor, is_asserted, bytes, changed_at)
};

/// The state of one node.
struct Survey {
  UserMessage problem{};  ///< why the node cannot run any mirror
  std::string address{};
  std::optional<Record> record{};
  Device device{};
  Device disk{};  ///< the device of the record, which can be another one
  Directory directory{};
  bool runs_units = false;
  bool has_foreign_resource = false;  ///< DRBD has a resource of this name that has no record
  std::vector<std::uint32_t> used_minors{}, used_ports{};
  std::string drbd{};  ///< see takeover::encode_drbd_states(); it has only this mirror
  std::uint64_t mirror_bytes = 0;
  RELEVO_WIRE(problem, address, record, device, disk, directory, runs_units, has_foreign_resource, used_minors,
              used_ports, drbd, mirror_bytes)

  /// Returns the state of the mirror, or nothing if DRBD does not run it.
  [[nodiscard]] std::optional<takeover::DrbdState> state() const;
  [[nodiscard]] bool is_in_use() const { return record && record->is_in_use; }
};
/// The surveys by node.
using Surveys = std::map<std::string, Survey>;

/// What a node must do. Each action can be repeated.
enum class Action : std::uint8_t {
  survey,      ///< change nothing
  guard,       ///< let the units start only while the directory is a mount point, and end an earlier attempt
  initialize,  ///< store a record, write new metadata, and start DRBD without fencing
  copy,        ///< create the file system, copy the directory to it, and compare both
  commit,      ///< mark the record as in use
  activate,    ///< mark it too, rename the directory, and run DRBD with fencing
  abandon,     ///< stop DRBD, delete its resource file, and let the units start on the directory again
  replace,     ///< make an empty device, or one with this mirror, the disk of a mirror that is in use
  configure,   ///< store new addresses, and apply them
  disconnect,  ///< stop connecting to the peer, before a discard
  discard,     ///< connect, and give up the local changes of a split-brain
  connect,     ///< connect, and wait for the peer
  force,       ///< declare the local copy current
};

/// One request to one node.
struct Order {
  Action action = Action::survey;
  std::string name{};  ///< of the DRBD resource
  std::string device{};
  std::vector<std::vector<std::string>> units{};  ///< the members of each unit of the service
  Settings settings{};                            ///< a survey needs only the directory
  RELEVO_WIRE(action, name, device, units, settings)
};
/// An action has its name on the wire. An unknown name becomes a value that check_syntax() refuses.
[[nodiscard]] nlohmann::json to_wire(Action action);
void from_wire(const nlohmann::json& in, Action& out);

/// The suffix of the directory that keeps the data from before the conversion.
inline constexpr const char* old_directory_suffix = ".before-mirror";
/// Return the paths of the resource file and of the record.
[[nodiscard]] std::string resource_path(const std::string& name);
[[nodiscard]] std::string record_path(const std::string& name);

/// Returns whether the path is absolute, and needs no quoting anywhere.
[[nodiscard]] bool is_plain_path(const std::string& path);
/// Returns whether DRBD and its agent accept the name for a resource.
[[nodiscard]] bool is_resource_name(std::string_view name);
/// Fails if a value of the order could not be an argument of a tool, or a part of the resource file.
Status check_syntax(const Order& order);
/// Returns the resource file for DRBD 8.4. `tools` is the directory of the commands that the handlers call.
[[nodiscard]] std::string resource_text(const std::string& name, const Record& record, const std::string& tools);

}  // namespace relevo::cli::mirror

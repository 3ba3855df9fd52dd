// Records the fence devices that are distrusted for each node (rule P10 in docs/internals/safety.md).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "common/base/bytes.hpp"
#include "resmgr/scheduler/fence_devices/distrust.hpp"

namespace relevo::controller {

/// A device has ended a boot of a node, or has reported the running node as off.
struct DeviceVerdict {
  fencer::DeviceUse use;
  bool is_trusted = false;
  std::uint64_t number = 0;  ///< a later verdict on the same device and target has a greater number
  std::string ended_boot{};  ///< of a trusted device: the target's boot ID at its success, if that is known
  bool operator==(const DeviceVerdict&) const = default;
};

/// Writes the verdicts in the format of the messages and of the disk.
void put_verdicts(Writer& out, const std::vector<DeviceVerdict>& verdicts);
/// Reads what put_verdicts() has written.
[[nodiscard]] std::vector<DeviceVerdict> get_verdicts(Reader& in);

/// The latest verdict on each device, target and set of parameters.
///
/// A sync merges the verdicts of all members, whichever CIB wins. The node that has seen the evidence may have the
/// older CIB, and a node that was away must not bring back a distrust that a test has ended.
class DeviceTrust {
 public:
  /// Keeps the verdict unless a later one is known. The order of the calls does not matter. Returns whether the device
  /// has become trusted or distrusted by it.
  bool merge(const DeviceVerdict& verdict);
  /// Returns a verdict that outranks the known ones. `ring` is the sequence number of the Totem ring.
  [[nodiscard]] DeviceVerdict next(fencer::DeviceUse use, bool is_trusted, std::uint64_t ring) const;
  [[nodiscard]] std::vector<DeviceVerdict> verdicts() const;
  [[nodiscard]] std::vector<fencer::DeviceUse> distrusted() const;
  /// Returns the verdicts that distrust each device which has claimed to end this boot of the node.
  [[nodiscard]] std::vector<DeviceVerdict> refute(const std::string& node, const std::string& boot,
                                                  std::uint64_t ring) const;

  /// Returns the verdicts for the disk. The text is empty if there are none.
  [[nodiscard]] std::string stored_form() const;
  /// Merges the verdicts from the disk. Returns false if they are damaged.
  bool merge_stored(const std::string& stored);

 private:
  void forget_oldest_parameters(const fencer::DeviceUse& use);

  /// The key is the device, the target and the digest. An undo can bring earlier parameters back.
  std::map<std::tuple<std::string, std::string, std::string>, DeviceVerdict> verdicts_;
};

}  // namespace relevo::controller

// Decides whether the owner of a temporary setting is gone, and what the cluster then reverts.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/model/fence.hpp"
#include "resmgr/temporary/record.hpp"

namespace relevo::temporary {

/// The private attribute in which a node reports those of its owners that are gone.
inline constexpr const char* ended_owners_attribute = "relevo-ended-owners";

/// What the cluster knows about an owner.
enum class Fate : std::uint8_t {
  running,
  absent,    ///< its node is offline, which proves nothing: the command may continue when the node returns
  ended,     ///< its process or its procedure has ended
  rebooted,  ///< its node has a new boot ID
  fenced,
  removed,  ///< its node is no longer part of the cluster
};

/// The settings of one owner and purpose.
struct Holding {
  Owner owner;
  Purpose purpose = Purpose::restart;
  std::string service{};
  Fate fate = Fate::running;
  std::vector<Setting> settings{};

  /// Returns whether it is proven that the owner will not remove the settings.
  [[nodiscard]] bool is_abandoned() const { return fate != Fate::running && fate != Fate::absent; }
  /// Returns whether the cluster may revert the settings once they are abandoned.
  [[nodiscard]] bool is_revertible() const { return purpose <= Purpose::fencing_test; }
};

/// Returns the settings in force by their owners. `reports` are the private attributes of the nodes.
[[nodiscard]] std::vector<Holding> read_holdings(const cib::Document& document,
                                                 const std::vector<attributes::PrivateAttribute>& reports,
                                                 const std::vector<model::Fence>& fences);
/// Returns the reports of the nodes from a replica's CIB. A client finds them in its snapshot instead.
[[nodiscard]] std::vector<attributes::PrivateAttribute> stored_reports(const cib::Document& document);
/// Returns the number of the last fence that has taken the node down, or 0.
[[nodiscard]] std::uint64_t last_fence_of(const std::string& node, const std::vector<model::Fence>& fences);

/// Returns the value of `ended_owners_attribute` for the node that has booted as `boot`, or nothing if it needs none.
/// `has_ended` is asked about each owner of this boot whose end has not been reported yet.
[[nodiscard]] std::optional<std::string> report_ended_owners(const std::vector<Holding>& holdings,
                                                             const std::string& node, const std::string& boot,
                                                             const std::function<bool(const Owner&)>& has_ended);

/// Returns a copy of the CIB without the settings that the cluster would revert if their owners were gone.
[[nodiscard]] cib::Document without_revertible_settings(const cib::Document& document);

/// A change that the DC makes.
struct Cleanup {
  cib::Change change;                 ///< starts with a version guard
  std::vector<UserMessage> events{};  ///< to be recorded if the change succeeds
};

/// Returns the change that reverts the abandoned settings and removes the records that are out of date, if any is due.
/// A move keeps its constraints until `may_end_moves` is set, because a revert would cancel a move that is only slow.
[[nodiscard]] std::optional<Cleanup> next_cleanup(const cib::Document& document, const std::vector<Holding>& holdings,
                                                  bool may_end_moves);

}  // namespace relevo::temporary

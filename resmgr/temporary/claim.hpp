// How a command tells the cluster that it makes a change only for its own use. See docs/internals/procedures.md.
//
// A claim is an ordinary operation that changes nothing. Files, previews and the resource manager of release 0.4.0
// therefore ignore it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/apply.hpp"

namespace relevo::temporary {

/// Why a command needs a setting. The numbers are stored in the CIB, so add a new purpose only at the end.
enum class Purpose : std::uint8_t {
  restart,
  move,
  drill,
  fencing_test,
  deletion,
  service_removal,
  service_update,
  cluster_update,
  renewal,
  apply,
};

/// Returns the purpose with this number, if this release knows it.
[[nodiscard]] std::optional<Purpose> parse_purpose(std::string_view number);

/// States that the sender of a change owns the standby, bans, target roles and maintenance mode that it sets.
struct Claim {
  Purpose purpose = Purpose::restart;
  std::string service{};    ///< for the purposes that concern a service
  std::string id_suffix{};  ///< selects the temporary elements of a change that also makes lasting ones
  std::uint64_t run = 0;    ///< distinguishes the procedures of one process, which relevo-hostd needs
};

/// Returns the operations with the claim at their end. An empty list stays empty.
[[nodiscard]] std::vector<cib::Operation> with_claim(std::vector<cib::Operation> operations, const Claim& claim);
/// Removes the claim from the operations, and returns it.
[[nodiscard]] std::optional<Claim> take_claim(std::vector<cib::Operation>& operations);

/// Returns operations that make a temporary target-role=Stopped of these resources permanent.
///
/// A request to stop such a resource would otherwise change nothing, and the cluster could start it again.
[[nodiscard]] std::vector<cib::Operation> keep_stopped(const cib::Document& document,
                                                       const std::vector<std::string>& resources);
/// Returns operations that make the temporary values of these constraints permanent.
[[nodiscard]] std::vector<cib::Operation> keep_constraints(const cib::Document& document,
                                                           const std::vector<std::string>& ids);

}  // namespace relevo::temporary

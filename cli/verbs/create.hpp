// Creates a primitive, optionally in a group, clone or bundle.
#pragma once

#include <optional>
#include <string>

#include "cli/verbs/addresses.hpp"
#include "cli/verbs/agent.hpp"
#include "cli/verbs/change.hpp"
#include "cli/verbs/clones.hpp"
#include "cli/verbs/groups.hpp"
#include "cli/verbs/operations.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::verbs {

/// The requested settings of a new primitive.
struct NewResource {
  std::string id;
  Agent agent;
  Pairs parameters{}, meta{};
  OperationSpecs operations{};
  bool disabled = false;
  bool only_monitors = false;  ///< --no-default-ops: of the agent's suggested operations, add only monitors

  // The parent of the primitive. At most one of these three is set.
  std::string group{};
  std::optional<CloneSpec> clone{};
  std::string bundle{};

  Beside beside{};     ///< the position in `group`
  std::string with{};  ///< --with: colocate with this resource and start after it
};

/// Validates the primitive against the agent's metadata and adds it to the configuration.
/// If `look` is set, it is used to check a virtual IP against the local network.
[[nodiscard]] Change create(const Asked& asked, const NewResource& wanted, const AskAgent& ask,
                            const LookAround& look = {});

}  // namespace relevo::cli::verbs

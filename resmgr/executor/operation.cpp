// Updates the record of an active resource.
#include "resmgr/executor/operation.hpp"

#include <tuple>

#include "resmgr/model/stored_secret.hpp"

namespace relevo::executor {

bool adopt_definition(Operation& active, const Operation& probe) {
  auto parameters = probe.parameters;
  // A probe runs without a secret that is not stored yet, but the stop may need the earlier value.
  for (auto& [name, value] : parameters)
    if (value == model::secret_placeholder && active.parameters.contains(name)) value = active.parameters.at(name);
  auto known = std::tie(active.klass, active.provider, active.type, active.parameters);
  const auto found = std::tie(probe.klass, probe.provider, probe.type, parameters);
  const bool has_changed = known != found;
  known = found;
  return has_changed;
}

}  // namespace relevo::executor

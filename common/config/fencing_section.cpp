// The fencing section; see fencing_section.hpp.
#include "common/config/fencing_section.hpp"

#include "common/config/raw_values.hpp"

namespace relevo::config {

FencingConfig fencing_of(const ClusterConfig& config) {
  FencingConfig fencing;
  fencing.watchdog = flag_of(config, "fencing.watchdog", false);
  if (const auto until = number_of(config, "fencing.paused_until", 0); until != 0)
    fencing.paused_until = WallTime{until};
  return fencing;
}

}  // namespace relevo::config

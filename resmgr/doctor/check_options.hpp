// Reads the meta attributes that adjust the comparison of files and the trial starts.
#pragma once

#include "common/base/text.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::doctor {

/// Returns the value of a meta attribute, or an empty string.
[[nodiscard]] inline std::string meta_value(const ResourceCheck& resource, std::string_view name) {
  return resource.parameter("CRM_meta_" + join(split(name, '-'), "_"));
}

/// Returns the patterns of the files that may differ between nodes.
[[nodiscard]] inline std::vector<std::string> local_file_patterns(const ResourceCheck& resource) {
  return split(meta_value(resource, "relevo-local-files"), ',');
}

/// Returns the interval of the scheduled trials, or 0.
[[nodiscard]] inline std::chrono::milliseconds trial_interval(const ResourceCheck& resource) {
  return parse_duration(meta_value(resource, "relevo-trial-interval")).value_or(std::chrono::milliseconds(0));
}

}  // namespace relevo::doctor

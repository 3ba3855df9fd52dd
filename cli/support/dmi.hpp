// Reads what the firmware reports about this host.
#pragma once

#include <string>
#include <string_view>

#include "cli/support/run_directory.hpp"
#include "common/base/text.hpp"
#include "common/config/cloud.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"

namespace relevo::cli {

/// Returns the trimmed content of a file in /sys/class/dmi/id, or an empty string.
[[nodiscard]] inline std::string read_dmi(const io::Root& root, std::string_view file) {
  const auto prefix = is_run_directory(root) ? "" : root.prefix;
  return std::string(trim(io::read_file(prefix + "/sys/class/dmi/id/" + std::string(file), 4096).value_or("")));
}

/// Returns the cloud provider of this host, or null. It makes no network request.
[[nodiscard]] inline const config::Cloud* local_cloud(const io::Root& root) {
  return config::detect_cloud([&root](std::string_view file) { return read_dmi(root, file); });
}

}  // namespace relevo::cli

// Finds and reads the SBD configuration file of this host.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/io/root.hpp"
#include "common/sbd/config.hpp"

namespace relevo::sbd {

/// Returns /etc/sysconfig/sbd or /etc/default/sbd below `root`: the first that exists, or else the usual one for the
/// distribution. The sbd package installs this file, so its presence does not mean that SBD is enabled.
[[nodiscard]] std::string config_path(const io::Root& root);

/// Returns the text of the file, which is empty if the file does not exist.
Result<std::string> read_config_text(const io::Root& root);
/// Reads and validates the file. A missing file gives the defaults. An error names the file.
Result<Config> read_config(const io::Root& root);

}  // namespace relevo::sbd

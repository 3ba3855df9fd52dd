// Reads the fencing settings and the handlers from DRBD's configuration. Source: drbd.conf(5) of DRBD 8.4 and 9.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "resmgr/doctor/host_view.hpp"

namespace relevo::doctor {

/// The settings of one DRBD resource, including those that it inherits from `common`.
struct DrbdSettings {
  std::string fencing = "dont-care";
  std::string quorum = "off";
  std::map<std::string, std::string> handlers;  ///< the command line of each handler, by its name
};

/// Returns the settings of `resource` in the configuration file `path`, or nothing if the resource is not defined.
/// It asks `drbdadm dump`. If that fails, it reads the file and its includes.
[[nodiscard]] std::optional<DrbdSettings> read_drbd_settings(const HostView& host, const std::string& path,
                                                             const std::string& resource);

}  // namespace relevo::doctor

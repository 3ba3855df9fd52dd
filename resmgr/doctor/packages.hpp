// Finds the packages of a service with dpkg or RPM.
#pragma once

#include <set>

#include "resmgr/doctor/service_host.hpp"

namespace relevo::doctor {

/// The packages of one service.
struct Packages {
  std::map<std::string, std::string> versions;
  std::set<std::string> configuration;  ///< the files and directories that the packages of the units have in /etc
  std::vector<std::string> records;     ///< files that change whenever one of the packages is installed again
};

/// Returns the packages that own any of `files`, which include `unit_files`.
[[nodiscard]] Packages find_packages(const ServiceHost& host, const std::vector<std::string>& unit_files,
                                     const std::vector<std::string>& files);

}  // namespace relevo::doctor

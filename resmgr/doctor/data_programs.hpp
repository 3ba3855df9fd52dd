// The table of the programs that are known to keep data, and the settings that say where.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "resmgr/doctor/data_host.hpp"
#include "resmgr/doctor/unit_properties.hpp"

namespace relevo::doctor {

/// What the table says about one unit.
struct KnownData {
  bool is_exempt = false;                    ///< all files of the program are a cache
  std::optional<std::string> directory{};    ///< the canonical data directory, if there is one on local storage
  std::vector<std::string> disposable = {};  ///< directories whose files the program can create again
};

/// Looks up a unit by its name, and reads its settings. The working directory of a running program takes precedence.
[[nodiscard]] KnownData known_data(const DataHost& host, const UnitProperties& unit);

}  // namespace relevo::doctor

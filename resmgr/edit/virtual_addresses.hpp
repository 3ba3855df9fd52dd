// Lists the virtual IPs of a configuration. addresses.cpp has the implementation.
#pragma once

#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::edit {

/// Returns the `ip` values of all IPaddr2 and IPaddr resources, as they are written in the CIB.
[[nodiscard]] std::vector<std::string> virtual_addresses(const cib::Document& document);

}  // namespace relevo::edit

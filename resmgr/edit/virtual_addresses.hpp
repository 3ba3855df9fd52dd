// Reads the virtual IPs of a configuration.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/address.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::edit {

/// One address of a resource whose agent manages a virtual IP.
struct VirtualAddress {
  pugi::xml_node primitive;
  std::string text;           ///< as it is written in the primitive or in its template
  std::optional<Address> ip;  ///< empty if the text is malformed. Compare this, because IPv6 has several spellings
};

/// Returns whether the agent of the primitive manages a virtual IP.
[[nodiscard]] bool has_address_agent(const pugi::xml_node& primitive);
/// Returns the virtual IPs of all primitives in the element. With rules, one primitive can have several.
[[nodiscard]] std::vector<VirtualAddress> virtual_addresses_in(const pugi::xml_node& resource);
/// Returns the texts of all virtual IPs of the configuration.
[[nodiscard]] std::vector<std::string> virtual_addresses(const cib::Document& document);

}  // namespace relevo::edit

// The transient node attributes that show where the provider of a virtual IP sends its traffic, and which nodes can
// get a confirmation. resmgr/assignment/route.hpp decides their values.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// The resource ID follows each prefix.
inline constexpr std::string_view provider_route_prefix = "relevo-provider-route-";
inline constexpr std::string_view provider_access_prefix = "relevo-provider-access-";
inline constexpr std::string_view provider_access_ok = "ok", provider_access_failed = "failed";
/// A command sets this to a new value. The node then asks the provider, updates its access, and deletes the query.
inline constexpr std::string_view provider_query_prefix = "relevo-provider-query-";

/// What one node publishes about one address. An absent attribute is empty or 0. The views refer to the document.
struct ProviderState {
  std::string_view assignment{};  ///< see assignment_notices.hpp; only the holder has it
  std::uint64_t route = 0;
  std::string_view access{}, query{};

  /// Returns whether the node holds the address, and its last call of the hook has failed.
  [[nodiscard]] bool has_error() const;
};

using ProviderStatesByNode = std::map<std::string, ProviderState>;

/// Returns the states of the online nodes, by resource.
[[nodiscard]] std::map<std::string, ProviderStatesByNode> provider_states(const Document& cib);

}  // namespace relevo::cib

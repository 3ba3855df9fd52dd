// Keeps the Route of each virtual IP that has a provider's hook, stores it, and derives its node attributes.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "common/io/loop.hpp"
#include "resmgr/assignment/route.hpp"
#include "resmgr/cib/provider_attributes.hpp"

namespace relevo::resmgr {

/// The values that node attributes must have, by node and name. No value deletes the attribute.
using WantedAttributes = std::map<std::pair<std::string, std::string>, std::optional<std::string>>;

class ProviderRoutes {
 public:
  struct Entry {
    assignment::Route route;
    std::uint64_t call = 0;  ///< the number of the running probe, or 0
    std::string query{};     ///< the last one that was seen
    std::optional<Instant> old_holder_error_since{};
    std::optional<Instant> answered_self_at{};  ///< set while the last probe shows this node as the owner
  };

  /// Reads the numbers of the routes from the file `path`. They must survive a reboot during an outage of the API.
  ProviderRoutes(io::Loop& loop, std::string node, std::string path);

  [[nodiscard]] std::map<std::string, Entry>& entries() { return entries_; }
  /// Passes the attributes of the other nodes to the routes, and adds the attributes that differ to `wanted`.
  void reconcile(const cib::Document& cib, WantedAttributes& wanted);

 private:
  void forget_deleted_resources(const cib::Document& cib);
  void observe_peers(const std::string& resource, const cib::ProviderStatesByNode& states, Entry& entry,
                     WantedAttributes& wanted) const;
  void store();

  io::Loop& loop_;
  std::string node_, path_, stored_, epoch_;
  std::map<std::string, Entry> entries_;  ///< by resource
};

}  // namespace relevo::resmgr

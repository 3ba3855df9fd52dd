// What the history derives from one configuration. A writer keeps it, because the result of one change is the starting
// point of the next.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "resmgr/events/log/event_log.hpp"

namespace relevo::events {

/// A named object, such as a resource, a constraint or a node, with all its settings as a flat list.
/// fingerprint() hashes the kind and the names of the settings, so their wording is a protocol constant.
struct NamedObject {
  std::string kind;
  std::map<std::string, std::string> values;
  std::string references;  ///< the members of a tag or of resource sets; not part of the fingerprint
};
using NamedObjects = std::map<std::string, NamedObject>;

/// A configuration with its named objects, its fingerprint() and its configuration_digest().
struct ConfigurationSummary {
  explicit ConfigurationSummary(cib::Document configuration);

  cib::Document document;
  NamedObjects objects;
  std::string fingerprint, digest;
};

/// Like describe() for two documents.
[[nodiscard]] std::vector<UserMessage> describe(const NamedObjects& old_objects, const NamedObjects& new_objects);
/// Like change_entry() for two documents.
[[nodiscard]] Entry change_entry(const ConfigurationSummary& from, const ConfigurationSummary& to,
                                 bool is_single_change);

}  // namespace relevo::events

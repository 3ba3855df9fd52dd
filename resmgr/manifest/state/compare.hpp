// Compares objects by their meaning, and separates the settings that a manifest shares with other writers.
//
// A manifest defines an object completely, except for its shared settings. Those are properties, defaults, node
// attributes, and the meta attributes that operators and `relevo secret` set. Each of them is handled separately.
#pragma once

#include <functional>

#include "resmgr/manifest/state/objects.hpp"

namespace relevo::manifest {

/// Returns a text that is equal for elements with the same meaning. It omits empty sets, default values, insignificant
/// order, and all IDs except `kept_ids`. Hashes of this text are stored in the CIB, so its format must not change.
[[nodiscard]] std::string canonical_text(const pugi::xml_node& element, const IdSet& kept_ids = {});

/// The nvpairs of each shared setting, by a key that consists of the type of the set and the name.
using SharedSettings = std::map<std::string, std::vector<pugi::xml_node>>;

[[nodiscard]] SharedSettings shared_settings(const Object& object);
/// Returns the values of one setting, for comparison. The list is empty if the setting is absent.
[[nodiscard]] std::vector<std::string> values_of(const SharedSettings& settings, const std::string& key);
/// Removes the shared settings that `select` accepts. It receives the key and the name of each.
void remove_shared_settings(const Object& object,
                            const std::function<bool(const std::string&, std::string_view)>& select);
/// Copies nvpairs from another version of the object into the sets with the same IDs. Creates missing sets.
void copy_shared_setting(const std::vector<pugi::xml_node>& pairs, const Object& object);
/// Returns whether operators change this setting in daily work, such as `standby` and `target-role`.
[[nodiscard]] bool is_operational_setting(std::string_view name);

}  // namespace relevo::manifest

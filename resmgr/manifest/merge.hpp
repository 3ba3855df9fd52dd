// Combines the objects of a manifest with those of the cluster: it decides what is kept, replaced, added and removed.
#pragma once

#include "resmgr/manifest/manifest.hpp"
#include "resmgr/manifest/reader.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/ownership.hpp"

namespace relevo::manifest {

/// Returns whether only Relevo writes this shared setting. A manifest never contains it.
[[nodiscard]] bool is_maintained_by_cluster(Kind kind, std::string_view name);

/// The kinds for which is_extra_set() is true.
inline constexpr Kind extra_set_kinds[] = {Kind::property_set, Kind::resource_defaults_set,
                                           Kind::operation_defaults_set};

/// Returns whether the order of the further sets of this kind can decide a value. That needs two sets with the same
/// score that have a name in common.
[[nodiscard]] bool has_significant_order(const Objects& objects, Kind kind);

/// Removes the state of agents from a manifest, with a warning. An export of an earlier release contains it.
/// A new resource keeps its values, because no agent has written them yet.
void ignore_state(Manifest& manifest, const Objects& current, const AgentState& state, Problems& problems);

/// Returns the objects of the new configuration. An object whose meaning does not change is copied exactly.
/// The state of the current objects is kept.
[[nodiscard]] Objects merge(const Objects& current, const Manifest& manifest, const Ownership& ownership,
                            const AgentState& state, const ApplyOptions& options, Problems& problems);

}  // namespace relevo::manifest

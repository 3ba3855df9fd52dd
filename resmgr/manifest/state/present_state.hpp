// The rule for every path on which an old configuration comes back: a backup, a checkpoint, an undo, a rollback or a
// file. Such a configuration never replaces the nodes of the cluster, or what agents and the cluster have written.
//
// An old promotion score would make an outdated replica promotable. An old node entry would give the ID of a running
// node to a node that has been removed.
#pragma once

#include <cstdint>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::manifest {

/// Where an old configuration comes from.
enum class Origin : std::uint8_t {
  backup,         ///< a backup or a checkpoint, restored in a running cluster
  whole_cluster,  ///< a backup that is restored together with its cluster.conf, so its nodes are the right ones
  file,           ///< may be written by hand, so it can give first values to a resource that the cluster does not know
  change,         ///< the result of one change, such as an undo. It handles the records of `relevo apply` itself
};

/// Gives `restored` the nodes and the state of `present`, and returns warnings that name what was not restored.
///
/// Nodes are matched by name. A node that both have gets its present ID, and the attributes that an administrator had
/// set in `restored`. `restored` is modified through pugixml, and need not be valid before the call.
///
/// `base` is the configuration from which a change has derived `restored`. A difference between the two is an explicit
/// edit. It takes effect on state too, unless that state has changed since `base`. It never adds a node.
std::vector<UserMessage> keep_present_state(const cib::Document& present, const cib::Document& restored, Origin origin,
                                            const cib::Document* base = nullptr);

/// Returns whether the XML of a file is an explicit edit of the present configuration, to which the rule does not
/// apply. That is a copy of the present version of the CIB, or a `nodes` element. Both must list the current members.
[[nodiscard]] bool is_edit_of(const cib::Document& present, const pugi::xml_node& input);
/// Returns whether two `cib` elements name the same last change. An edit of a CIB file does not alter that.
[[nodiscard]] bool has_same_last_change(const pugi::xml_node& one, const pugi::xml_node& other);

}  // namespace relevo::manifest

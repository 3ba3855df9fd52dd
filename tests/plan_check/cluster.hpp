// The checker's own reading of a CIB: the configuration, and what may be active on each node.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "resmgr/cib/document.hpp"

namespace relevo::plan_check {

using Pairs = std::map<std::string, std::string, std::less<>>;

[[nodiscard]] std::string get(const Pairs& pairs, std::string_view name, std::string_view fallback = "");
[[nodiscard]] bool flag(const Pairs& pairs, std::string_view name, bool fallback);
/// Reads the leading integer of a text. INFINITY is 1,000,000.
[[nodiscard]] std::int64_t number(std::string_view text);

struct ClusterNode {
  bool is_member = false;  ///< a full cluster node, not a remote, guest or bundle node
  bool online = false;     ///< members only: it has joined the cluster
  bool joining = false;    ///< members only: it is in the membership and has not joined yet
  bool lost = false;       ///< members only: it left without a clean shutdown and has not been fenced
  std::string container;   ///< guest and bundle nodes: the resource that contains the node
  Pairs attributes, capacity;
};

/// A configured primitive, with the limits of the clone or bundle around it.
struct Primitive {
  std::string parent;  ///< the clone or bundle; empty for a resource that runs once
  bool in_bundle = false, unique = false, promotable = false, is_fence_device = false, is_connection = false;
  std::int64_t clone_max = 1, clone_node_max = 1, promoted_max = 1, promoted_node_max = 1;
  Pairs meta, utilization;
  std::vector<Pairs> operations;  ///< attributes and meta attributes of each `op`
};

/// What the history of one node allows to be true of one resource. Every doubt counts as active.
struct Presence {
  std::string name;      ///< `web`, or `web:1` for an instance of a unique clone
  std::string resource;  ///< the primitive: `web`
  std::string node;
  std::string history_id;  ///< as the history spells it; old releases numbered anonymous instances too
  bool may_run = false;
  bool may_be_promoted = false;
  bool promoted = false;                     ///< the last result says so, and no demote or stop has been tried since
  bool surely_runs = false;                  ///< the last result says so, and nothing has failed or is pending since
  std::string failed_task;                   ///< the failure that no later operation has recovered, if any
  std::string on_fail;                       ///< as configured for that failure
  std::string migration_peer;                ///< the other node of an unfinished live migration
  std::set<std::int64_t> promoted_monitors;  ///< intervals of the running monitors that expect the promoted role
};

/// A mandatory order or colocation between two resources. For a colocation, `first` is `with-rsc`.
struct Constraint {
  std::string id, first, then;
  std::string first_role, then_role;  ///< colocation: `Promoted`, `Unpromoted` or empty. Order: the action
  std::string node_attribute;
  bool symmetrical = true;
  bool same_node = false;  ///< an order between members of a cloned group, which applies on each node separately
};

struct Cluster {
  Pairs properties;
  bool fencing = true;
  bool limits_discovery = false;  ///< a location constraint sets `resource-discovery`
  std::map<std::string, ClusterNode> nodes;
  std::map<std::string, Primitive> primitives;
  std::map<std::string, std::vector<std::string>> members;  ///< the primitives in each configured resource
  std::vector<Constraint> orders, colocations, anti_colocations;
  std::set<std::string> frozen;  ///< primitives with a ticket constraint that has `loss-policy=freeze`
  std::vector<Presence> presences;

  /// Returns the primitive that a history name refers to. Orphans and the parts of a bundle get default settings.
  [[nodiscard]] const Primitive& primitive(const std::string& name) const;
  /// Removes the instance number from the name of an anonymous clone instance.
  [[nodiscard]] std::string normalized(const std::string& name) const;
  [[nodiscard]] const ClusterNode& node(const std::string& name) const;
  [[nodiscard]] bool is_managed(const std::string& name, const std::string& on_node) const;
};

[[nodiscard]] Cluster read_cluster(const cib::Document& document);
/// Fills `cluster.presences` from the status section. The rest of `cluster` must have been read.
void read_history(const pugi::xml_node& status, Cluster& cluster);
/// Returns `web` for `web:1`.
[[nodiscard]] std::string without_instance(const std::string& name);
/// Returns the name of the node that a `node_state` element describes.
[[nodiscard]] std::string node_name(const pugi::xml_node& state);

}  // namespace relevo::plan_check

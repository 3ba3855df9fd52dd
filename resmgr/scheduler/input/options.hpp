// Parsed cluster options and resource meta attributes. Their names, types and defaults are defined in
// `model::cluster_options()` and `model::meta_attributes()`.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "resmgr/model/score.hpp"

namespace relevo::scheduler {

using model::Score;
using Milliseconds = std::chrono::milliseconds;

/// `no-quorum-policy`. The value `suicide` is read as `fence`.
enum class QuorumPolicy : std::uint8_t { stop, freeze, ignore, demote, fence };
/// `placement-strategy`. The value `default` is read as `plain`.
enum class Strategy : std::uint8_t { plain, utilization, balanced, minimal };
/// `node-health-strategy`.
enum class Health : std::uint8_t { none, migrate_on_red, only_green, progressive, custom };

/// A name-value pair. It does not own its strings.
struct Attribute {
  std::string_view name, value;
};

/// The cluster options. Options that are needed for every resource or node are cached in fields. Any other option is
/// looked up by name where it is used, so a new option needs no change here.
struct ClusterOptions {
  std::vector<Attribute> attributes;  ///< The options that are set in `crm_config`.

  /// Returns the value that is set under the option's old name or its Pacemaker 3 name.
  [[nodiscard]] std::optional<std::string_view> configured(std::string_view name) const;
  /// These functions return the configured value or the default. Each call is a linear search.
  [[nodiscard]] std::string_view text(std::string_view name) const;
  [[nodiscard]] bool is_on(std::string_view name) const;
  [[nodiscard]] Score score(std::string_view name) const;
  [[nodiscard]] int number(std::string_view name) const { return score(name).value; }
  [[nodiscard]] Milliseconds duration(std::string_view name) const;

  bool fencing{};         ///< stonith-enabled
  bool symmetric{};       ///< symmetric-cluster
  bool maintenance{};     ///< maintenance-mode
  bool stop_all{};        ///< stop-all-resources
  bool stop_orphans{};    ///< stop-orphan-resources
  bool startup_probes{};  ///< enable-startup-probes
  bool pacemaker_3{};     ///< the CIB has schema 4.0 or later, which changes some defaults
  bool concurrent_fencing{};
  bool fence_remote_without_quorum{};
  QuorumPolicy no_quorum{};
  Strategy strategy{};
  Health health{};
};

/// The role of an instance on a node. An active instance of a promotable clone or bundle is `unpromoted` or `promoted`.
/// Any other active instance is `started`. Ordering and placement treat `started` and `unpromoted` alike.
enum class Role : std::uint8_t { unknown, stopped, started, unpromoted, promoted };
[[nodiscard]] constexpr bool is_active(Role role) { return role >= Role::started; }

/// The meta attribute `requires`. Each value includes the requirements of the earlier ones.
enum class Requires : std::uint8_t { nothing, quorum, fencing, unfencing };
/// The meta attribute `multiple-active`.
enum class MultipleActive : std::uint8_t { stop_start, stop_only, block, stop_unexpected };

/// The meta attributes of a primitive, group, clone or bundle, including inherited values and defaults.
struct ResourceOptions {
  int priority{};
  Score stickiness{};     ///< resource-stickiness. A negative value is read as 0.
  bool has_stickiness{};  ///< It is set on the resource, its template or a parent, or in rsc_defaults.
  /// target-role. `stopped` disables the resource, and `unpromoted` prevents promotion. Empty if it is not set.
  std::optional<Role> target_role{};
  bool managed{};      ///< is-managed is true and `maintenance` is false.
  bool maintenance{};  ///< The resource, one of its parents or the cluster is in maintenance mode.
  bool critical{};
  bool allow_migrate{};
  bool allow_unhealthy{};  ///< allow-unhealthy-nodes
  Requires requires_{};
  MultipleActive multiple_active{};
  Score migration_threshold{};     ///< 0 means that failures never ban a node.
  Milliseconds failure_timeout{};  ///< 0 means that failures never expire.
  std::string_view container{};    ///< `container`: the resource in which this one runs, such as a virtual machine.
  std::string_view remote_node{};  ///< `remote-node`: the name of the guest node that this resource provides.

  bool operator==(const ResourceOptions&) const = default;
};

/// The options of a clone or bundle. All other resources have the defaults below, which describe a single instance.
struct CloneOptions {
  std::uint32_t max = 1;           ///< clone-max, or the `replicas` of a bundle.
  std::uint32_t node_max = 1;      ///< clone-node-max (always 1 for anonymous clones), or replicas-per-host.
  std::uint32_t promoted_max = 0;  ///< 0 unless the resource is promotable.
  std::uint32_t promoted_node_max = 1;
  std::uint32_t min = 0;  ///< clone-min: the instances that a resource ordered after the clone needs. 0 if unset.
  bool promotable = false;
  bool unique = false;  ///< globally-unique
  bool interleave = false;
  bool ordered = false;
  bool notify = false;

  bool operator==(const CloneOptions&) const = default;
};

}  // namespace relevo::scheduler

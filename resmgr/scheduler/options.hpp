// What the cluster and its resources are told, as values. Names, types and defaults stand in `model::cluster_options()`
// and `model::meta_attributes()`.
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

enum class QuorumPolicy : std::uint8_t { stop, freeze, ignore, demote, fence };  ///< `suicide` is fence
enum class Strategy : std::uint8_t { plain, utilization, balanced, minimal };    ///< plain is called `default`
enum class Health : std::uint8_t { none, migrate_on_red, only_green, progressive, custom };

struct Attribute {
  std::string_view name, value;
};

/// The options of the whole cluster. What is asked for each resource or node stands here as a value. Everything else is
/// asked for by its name, once, where it is obeyed: a new option needs nothing here.
struct ClusterOptions {
  std::vector<Attribute> written;

  /// Returns the value that is set under the option's old name or its Pacemaker 3 name.
  [[nodiscard]] std::optional<std::string_view> configured(std::string_view name) const;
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

/// What a resource is, or shall be, at one place. `started` and `unpromoted` are the same for orders and places: a copy
/// of a promotable clone or bundle is unpromoted, everything else is started.
enum class Role : std::uint8_t { unknown, stopped, started, unpromoted, promoted };
[[nodiscard]] constexpr bool is_active(Role role) { return role >= Role::started; }

enum class Requires : std::uint8_t { nothing, quorum, fencing, unfencing };
enum class MultipleActive : std::uint8_t { stop_start, stop_only, block, stop_unexpected };

/// Meta-attributes of one primitive, group, clone or bundle; what its parent says is already in it where it is
/// inherited.
struct ResourceOptions {
  int priority{};
  Score stickiness{};       ///< resource-stickiness, never negative
  bool stickiness_given{};  ///< by the resource, its template, its parent or rsc_defaults
  /// target-role: the highest role it may have; nothing = as high as it can.
  std::optional<Role> target_role{};
  bool managed{};      ///< is-managed, and no maintenance of resource or cluster
  bool maintenance{};  ///< `maintenance` of the resource or its parents, or maintenance-mode of the cluster
  bool critical{};
  bool allow_migrate{};
  bool allow_unhealthy{};  ///< allow-unhealthy-nodes
  Requires requires_{};
  MultipleActive multiple_active{};
  Score migration_threshold{};     ///< 0 = never
  Milliseconds failure_timeout{};  ///< 0 = failures never expire
  std::string_view container{};    ///< `container`: the resource that this one lives in (monitors of a virtual machine)
  std::string_view remote_node{};  ///< `remote-node`: the guest node that this resource makes

  bool operator==(const ResourceOptions&) const = default;
};

/// How a clone or a bundle copies what is in it. For everything else one copy, and all of this as it stands here.
struct CopyOptions {
  std::uint32_t max = 1;           ///< clone-max, or a bundle's replicas
  std::uint32_t node_max = 1;      ///< copies a node: clone-node-max (1 for anonymous clones), replicas-per-host
  std::uint32_t promoted_max = 0;  ///< 0 unless promotable
  std::uint32_t promoted_node_max = 1;
  std::uint32_t min = 0;  ///< clone-min: what an order "clone, then X" needs; 0 = not given
  bool promotable = false;
  bool unique = false;  ///< globally-unique
  bool interleave = false;
  bool ordered = false;
  bool notify = false;

  bool operator==(const CopyOptions&) const = default;
};

}  // namespace relevo::scheduler

// What the document says, as tables: nodes, resources and their instances, relations, histories, failures, options.
// Read once, never changed. Nothing is decided here that depends on a resource's place.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "common/base/note.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/options.hpp"
#include "resmgr/scheduler/table.hpp"

namespace relevo::scheduler {

/// Places in the tables below. Nodes are sorted by name, so the order of their indexes is the order that breaks ties.
using NodeIndex = StrongId<struct NodeIndexTag, std::uint32_t>;
using ResourceIndex = StrongId<struct ResourceIndexTag, std::uint32_t>;
using InstanceIndex = StrongId<struct InstanceIndexTag, std::uint32_t>;
using OperationIndex = StrongId<struct OperationIndexTag, std::uint32_t>;
using RecordIndex = StrongId<struct RecordIndexTag, std::uint32_t>;
using EventIndex = StrongId<struct EventIndexTag, std::uint32_t>;
using ColocationIndex = StrongId<struct ColocationIndexTag, std::uint32_t>;
using LocationIndex = StrongId<struct LocationIndexTag, std::uint32_t>;
using TicketNeedIndex = StrongId<struct TicketNeedIndexTag, std::uint32_t>;

// ---- nodes

/// `inside`: the node that one replica of a bundle makes.
enum class NodeKind : std::uint8_t { member, remote, guest, inside };

/// Why a node is unclean. The words for it are made by whoever prints them.
enum class FenceCause : std::uint8_t {
  none,
  gone,              ///< was expected in the membership and is not there
  process_gone,      ///< in the membership, but its cluster process is not
  banned,            ///< refused to join
  pending_too_long,  ///< node-pending-timeout has passed
  never_seen,        ///< startup-fencing, and nothing is known of it
  thought_active,    ///< cleanly down, but its history shows `fence_subject` running. A remote node is unclean for it
                     ///< only when it has no connection (any more): else its place decides
  failed_there,      ///< a failure of `fence_subject` calls for it (on-fail=fence, failed stop)
  asked_for,         ///< node attribute `terminate`
  ticket_lost,       ///< loss-policy=fence, `fence_subject` ran there
  no_quorum,         ///< no-quorum-policy=fence after quorum was lost
  connection_lost,   ///< remote node: its connection failed or has no place, `fence_subject` is the connection
  guest_unclean,     ///< guest or bundle node: its container failed
};

/// A node of any kind.
struct Node {
  std::string_view name;
  std::string_view id;  ///< as in `node_state`: the number of a member, the name of others
  NodeKind kind = NodeKind::member;
  std::uint32_t position = 0;                 ///< in the document's order (members, then those that resources make)
  std::optional<InstanceIndex> connection{};  ///< remote, guest, inside: the connection that makes it a node
  std::optional<InstanceIndex> container{};   ///< guest, inside: the virtual machine or container around it
  /// It answers now, though perhaps without its cluster process (`process_gone`, `banned`: then it is unclean too).
  /// Remote, guest, inside: the connection runs on a node that answers.
  bool online = false;
  bool pending = false;  ///< in the membership, not yet joined: takes nothing, nothing there can be touched
  bool unclean = false;  ///< what it ran may still run, until it is fenced. Without fencing only a word in the status
  bool seen = false;     ///< status knows it
  /// Remote: fenced since its connection was lost (`node_fenced`). Nothing: the status does not say.
  std::optional<bool> fenced{};
  bool standby = false;  ///< by attribute, or by on-fail=standby (`standby_by_failure`)
  bool standby_by_failure = false;
  bool maintenance = false;  ///< by attribute; all that runs there is unmanaged
  bool shutdown = false;     ///< has asked to shut down
  bool probes = true;        ///< false: node attribute resource-discovery-enabled=false (remote nodes)
  bool coordinator = false;  ///< dc-uuid
  FenceCause fence_cause = FenceCause::none;
  std::optional<InstanceIndex> fence_subject{};
  Score base_score{};  ///< `score` of the node element
  Score health{};      ///< by node-health-strategy; what allow-unhealthy-nodes switches off
  std::vector<Attribute>
      attributes;  ///< permanent, then transient ones over them, `#uname` and the like; sorted by name
  std::vector<std::pair<std::string_view, int>> capacity;  ///< utilization, sorted by name
};

// ---- resources

enum class ResourceKind : std::uint8_t { primitive, group, clone, bundle };

/// What a primitive is in a bundle (each has one instance a replica) or beside a virtual machine.
enum class Part : std::uint8_t {
  none,        ///< not made by anything else
  content,     ///< the configured primitive in a bundle
  address,     ///< of a bundle's replica
  container,   ///< of a bundle's replica
  connection,  ///< to a guest node or into a replica's container
};

/// An element of the configuration, or something it implies. Rows are in the document's order, parents before their
/// children; orphans (in a history, not configured) stand at the end.
struct Resource {
  std::string_view id;
  ResourceKind kind = ResourceKind::primitive;
  Part part = Part::none;
  bool orphan = false;
  std::optional<ResourceIndex> parent{};
  Range<ResourceIndex> children{};   ///< direct ones. Clone: the one thing cloned. Bundle: content, address, container,
                                     ///< connection, as far as there are
  Range<InstanceIndex> instances{};  ///< primitives only: copy 0 first
  Range<OperationIndex> operations{};  ///< primitives only
  Range<RecordIndex> records{};        ///< primitives only: by node, then by copy
  std::string_view agent_class, provider, type;
  ResourceOptions options;
  CopyOptions copies;                      ///< of the clone or bundle itself; a member of a clone has the clone's
  bool ordered = true, collocated = true;  ///< groups
  std::vector<std::pair<std::string_view, int>> utilization;  ///< sorted by name
  pugi::xml_node element{};                                   ///< empty for orphans and implied ones
  pugi::xml_node template_element{};

  [[nodiscard]] bool is_fence_device() const { return agent_class == "stonith"; }
  /// To a remote or guest node, or into a bundle's container: what makes it a node.
  [[nodiscard]] bool is_connection() const { return type == "remote" && provider == "pacemaker"; }
  /// Its instances are promoted or unpromoted. In a bundle that is true only of the resource inside the container.
  [[nodiscard]] bool has_roles() const { return copies.promotable && (part == Part::none || part == Part::content); }
};

/// A live migration that its history shows half-way.
struct Migration {
  NodeIndex source, target;
  /// Left the source and not yet taken over: it has to be finished, or stopped on both. Else it runs on the target, and
  /// only the rest on the source has to be stopped.
  bool half_way = false;
};

/// One copy of a primitive: what an agent starts and stops. A primitive outside of clones and bundles has one, also
/// when it is disabled; a clone has clone-max, and further ones while more than that are active. Copies of an anonymous
/// clone have no past of their own: they are numbered so that what is active comes first.
struct Instance {
  ResourceIndex resource;
  std::uint32_t copy = 0;
  std::string_view name;          ///< `A`, `A:0`, `httpd-bundle-docker-0`
  std::string_view history_name;  ///< as executor and history know it: `A` for each copy of an anonymous clone
  /// An orphan, or a unique copy beyond clone-max: has no place. Which copies of an anonymous clone are too many
  /// depends on scores, so it has more than clone-max instances while more are active.
  bool surplus = false;
  std::vector<RecordIndex> active;       ///< where it runs, by node; failed, starting and half-stopped included
  std::optional<Migration> migration{};  ///< both nodes are in `active` then, as far as it may run there
  std::optional<NodeIndex> lock{};       ///< shutdown lock: may start on this node only
  std::optional<NodeIndex> makes{};      ///< a connection: the remote, guest or inner node behind it
  std::vector<Attribute> implied{};      ///< parameters of what a bundle or a virtual machine implies; see parameters()
};

/// What an operation does. `cancel` and the like are not operations of an agent and stand elsewhere.
enum class AgentTask : std::uint8_t {
  none,
  start,
  stop,
  promote,
  demote,
  monitor,
  migrate_to,
  migrate_from,
  notify,
  reload,
  other
};

/// What a failure calls for.
enum class OnFail : std::uint8_t { restart, ignore, block, stop, demote, standby, fence, restart_container };

/// The most instances that a unique clone or a bundle gets, whatever clone-max or replicas says.
constexpr std::uint32_t most_instances = 1'000;

/// Of an operation that names none.
constexpr std::chrono::seconds usual_timeout{20};

/// An `op` of a resource, defaults and template included. Switched-off ones are here too.
struct Operation {
  std::string_view id, name;
  AgentTask task = AgentTask::other;
  Milliseconds interval{0};
  Milliseconds timeout = usual_timeout;
  Milliseconds start_delay{0};
  std::optional<WallTime> interval_origin{};
  std::optional<Role> role{};        ///< as written: where a recurring one runs
  OnFail on_fail = OnFail::restart;  ///< effective
  bool enabled = true;
  bool blocks = false;  ///< on-fail=block is written, not only the default of a stop: failures never expire
  pugi::xml_node element{};
};

// ---- the past

/// One entry of a history (`lrm_rsc_op`). Rows of a record stand in the order of their call-id. There are as many as
/// resources times nodes, so only what is asked of every one is read; the rest stays in the document.
struct Event {
  pugi::xml_node element{};
  std::string_view operation;  ///< start, monitor, ...
  Milliseconds interval{0};
  std::int64_t call_id = 0;
  WallTime changed_at{};  ///< last-rc-change; 0 = not given
  int result = 0;         ///< rc-code
  int expected = 0;       ///< from the transition key
  int status = 0;         ///< op-status: -1 in progress, 0 done, 1 cancelled, 2 timeout, ...
  AgentTask task = AgentTask::other;
  bool expired = false;  ///< a failure older than failure-timeout: as if it had not happened

  /// Any attribute of the element, such as `op-digest`; empty when it is not there.
  [[nodiscard]] std::string_view text(const char* name) const { return element.attribute(name).value(); }
};

/// What the history of one node says of one instance: `lrm_resource`, read to its end.
struct Record {
  ResourceIndex resource;
  NodeIndex node;
  /// Whose it is. An anonymous clone: set only where a copy is active; otherwise any copy may take it for its own.
  std::optional<InstanceIndex> instance{};
  std::string_view name;  ///< id of the lrm_resource
  Range<EventIndex> events{};
  /// What is there by now; `unknown`: nobody has asked yet, or the answer does not count (expired, cancelled): probe.
  Role role = Role::unknown;
  AgentTask pending = AgentTask::none;  ///< in progress; `role` is what it was before
  /// The failure in force (not healed, not expired), and what it calls for. Of several, the one that calls for most. An
  /// ignored one is here too.
  std::optional<EventIndex> failure{};
  OnFail response = OnFail::ignore;
  /// What failures call for until somebody cleans up, even when the resource runs well again: no start anywhere, its
  /// node fenced, its node in standby.
  bool stay_down = false, fence = false, standby = false;
  std::optional<EventIndex> sent{};  ///< the last live migration away from here, if it was not started here again since
  bool cannot_run_here = false;      ///< agent missing, not installed, not configured for this node
  bool cannot_run = false;           ///< its configuration is wrong on every node
  bool other_agent = false;  ///< its class, provider or type is not the configured one: the history means another thing
  /// A demote has failed and no stop has succeeded since. It is recovered like an unpromoted instance, by a stop.
  bool demote_failed = false;
  WallTime locked_at{};  ///< shutdown lock, 0 = none (see Instance::lock for whether it counts)

  [[nodiscard]] bool failed() const { return failure.has_value() && response != OnFail::ignore; }
  /// It counts against promoted-max and promoted-node-max.
  [[nodiscard]] bool may_be_promoted() const { return role == Role::promoted || (demote_failed && is_active(role)); }
};

/// Fail counts of one operation on one node, from the node's transient attributes.
struct FailCount {
  ResourceIndex resource;
  std::optional<std::uint32_t> copy{};  ///< of a unique clone or a bundle; nothing: the resource, or all its copies
  NodeIndex node;
  std::string_view attribute;  ///< `fail-count-A#monitor_10000`
  std::string_view operation;  ///< monitor; empty in the old form without an operation
  Milliseconds interval{0};
  Score count{};
  WallTime last{};       ///< last-failure; 0 = not given
  bool expired = false;  ///< void by failure-timeout: shall be cleared
};

// ---- relations

/// "Follower is where leader is" (positive) or "is not". Sets are taken apart into such pairs.
struct Colocation {
  std::string_view id;  ///< empty: no constraint, but implied by meta-attribute `container` or a guest's connection
  ResourceIndex follower, leader;
  /// `promoted`, `unpromoted`, or `started` for any.
  Role follower_role = Role::started, leader_role = Role::started;
  Score score{};
  std::string_view node_attribute;  ///< empty: the same node
  bool influence = true;            ///< the follower's wishes count although the leader runs
};

enum class Discovery : std::uint8_t { always, never, exclusive };

struct NodeScore {
  NodeIndex node;
  Score score;
};

/// A location constraint for one resource; those with sets, patterns, tags and templates are taken apart, rules are
/// applied.
struct Location {
  std::string_view id;
  ResourceIndex resource;
  Role role = Role::started;  ///< `started` for all instances, or `promoted`
  Discovery discovery = Discovery::always;
  std::vector<NodeScore> scores;  ///< by node. A score of 0 is a statement too: in an opt-in cluster it opens the node
};

enum class OrderKind : std::uint8_t { mandatory, optional, serialize };

struct OrderSet {
  std::vector<ResourceIndex> members;
  AgentTask task = AgentTask::start;  ///< start, stop, promote, demote
  bool sequential = true;             ///< each member after the one before it
  bool require_all = true;            ///< false: one running member is enough for the next set
};

/// Each set before the next one. `first` and `then` make two sets with one member each.
struct Order {
  std::string_view id;
  OrderKind kind = OrderKind::mandatory;
  bool symmetrical = true;
  std::vector<OrderSet> sets;
};

struct Ticket {
  std::string_view id;
  bool granted = false, standby = false;
  std::vector<Attribute> attributes;
};

enum class LossPolicy : std::uint8_t { stop, demote, fence, freeze };

/// "Resource (in that role) needs this ticket."
struct TicketNeed {
  std::string_view id;
  std::uint32_t ticket = 0;  ///< place in Facts::tickets
  ResourceIndex resource;
  Role role = Role::started;  ///< `promoted`, or `started` for any
  LossPolicy loss = LossPolicy::stop;
  bool loss_given = false;
};

// ---- all of it

/// The tables. Lifetime: views point into the document, which must outlive them unchanged, and into `words`.
/// Relations are sorted by their ids.
struct Facts {
  WallTime now{};
  std::chrono::seconds utc_offset{};
  bool quorum = false;      ///< have-quorum
  bool had_quorum = false;  ///< no-quorum-panic: this partition had quorum before
  bool can_fence = false;   ///< fencing is enabled and there is a device (or a watchdog) for it
  ClusterOptions options;

  Table<NodeIndex, Node> nodes;
  Table<ResourceIndex, Resource> resources;
  Table<InstanceIndex, Instance> instances;
  Table<OperationIndex, Operation> operations;
  Table<RecordIndex, Record> records;
  Table<EventIndex, Event> events;
  std::vector<FailCount> fail_counts;  ///< by resource, then node

  Table<ColocationIndex, Colocation> colocations;
  Table<LocationIndex, Location> locations;
  std::vector<Order> orders;
  std::vector<Ticket> tickets;
  Table<TicketNeedIndex, TicketNeed> ticket_needs;

  /// When a rule, a failure-timeout or a lock limit may change the answer by itself.
  std::optional<WallTime> changes_at{};
  Notes notes;                    ///< values that cannot be read and were left out, with the element's id
  std::deque<std::string> words;  ///< names that no document holds (`A:0`)
  pugi::xml_node configuration{};
};

/// Never fails: what cannot be read is left out and told in `notes`. `utc_offset`: how far local time, in which rules
/// are written, is ahead of UTC.
[[nodiscard]] Facts read_facts(const cib::Document& document, WallTime now, std::chrono::seconds utc_offset = {});

// ---- questions

/// The topmost resource around it, or itself: what constraints mean when they name it as a whole.
[[nodiscard]] ResourceIndex top_of(const Facts& facts, ResourceIndex resource);
/// The clone or bundle around it, or itself if it is one.
[[nodiscard]] std::optional<ResourceIndex> copied_by(const Facts& facts, ResourceIndex resource);
/// The primitives in it, in order; a bundle's implied ones included.
[[nodiscard]] std::vector<ResourceIndex> primitives_of(const Facts& facts, ResourceIndex resource);
/// What the history of that node says of the instance: its own record, or for a copy of an anonymous clone the one that
/// the copies share. Nothing: never asked.
[[nodiscard]] const Record* record_at(const Facts& facts, InstanceIndex instance, NodeIndex node);
/// Not unmanaged or in maintenance where it runs: by itself, its node, or the cluster.
[[nodiscard]] bool is_managed(const Facts& facts, InstanceIndex instance);
[[nodiscard]] std::optional<NodeIndex> find_node(const Facts& facts, std::string_view name);  ///< any case
[[nodiscard]] std::optional<ResourceIndex> find_resource(const Facts& facts, std::string_view id);

/// Instance attributes of an instance on a node (rules about the node are applied), sorted by name: what its agent gets
/// and what the digest is made of. For a bundle's parts they are made from the bundle.
[[nodiscard]] std::vector<Attribute> parameters(const Facts& facts, InstanceIndex instance, NodeIndex node);
/// The same for one operation: its own attributes win.
[[nodiscard]] std::vector<Attribute> parameters(const Facts& facts, InstanceIndex instance, NodeIndex node,
                                                OperationIndex operation);
/// What an operation of that name has when the resource does not list it.
[[nodiscard]] Operation default_operation(const Facts& facts, ResourceIndex resource, std::string_view name);
/// Meta-attributes as written, defaults and parents included, sorted by name: what the agent gets as CRM_meta_*.
[[nodiscard]] std::vector<Attribute> meta_attributes(const Facts& facts, ResourceIndex resource);

}  // namespace relevo::scheduler

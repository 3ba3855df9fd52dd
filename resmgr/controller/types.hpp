// What goes into the controller and what comes out of it: values. No behaviour here.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "common/base/failure_grace.hpp"
#include "common/base/note.hpp"
#include "common/base/sign_of_life.hpp"
#include "common/base/view.hpp"
#include "common/watchdog/state.hpp"
#include "common/witness/manager_report.hpp"
#include "membership/groups/types.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/events/alerts/calls.hpp"
#include "resmgr/executor/operation.hpp"
#include "common/base/cut_off_rule.hpp"
#include "resmgr/model/fence.hpp"
#include "resmgr/model/holds.hpp"

namespace relevo::controller {

/// The closed process group that all resource managers of a cluster join.
inline constexpr const char* group_name = witness::manager_group;

/// A local client's connection, numbered by the shell and never reused.
using ConnectionId = StrongId<struct ConnectionIdTag, std::uint64_t>;

struct NodeName {
  NodeId id;
  std::string name;
  bool operator==(const NodeName&) const = default;
};

/// Transient node attributes by name.
using AttributeMap = std::map<std::string, std::string>;

/// The absent nodes that were known to hold nothing in one Totem ring.
struct Departures {
  RingId ring{};
  std::vector<NodeId> nodes{};
  bool end_with_quorum = false;  ///< the nodes can act without this partition as soon as it has lost quorum
  bool operator==(const Departures&) const = default;
};

/// The record that one of two nodes keeps of its absent peer during one tenure. It does not survive a reboot.
struct LoneRecord {
  std::uint64_t tenure = 0;  ///< 0 means that there is no record
  NodeId peer{};
  std::string peer_state{};  ///< the peer's `node_state` if the peer was stopped or fenced, otherwise empty
  /// Set if this node could accept changes: a version of its CIB that has every change of the peer.
  std::optional<cib::Version> newest_since{};
  bool is_storage_contested = false;  ///< see StorageAccess::has_running_peer()
  bool operator==(const LoneRecord&) const = default;
};

/// A call of a fence agent with which one node unfences another.
struct UnfencingCall {
  std::string runner, target, device;
  std::string key;  ///< the transition key of the call
  std::chrono::milliseconds timeout{};
  bool operator==(const UnfencingCall&) const = default;
};

/// An unfencing call without a result, as one process reports it to another.
struct AgedUnfencingCall {
  UnfencingCall call;
  std::optional<std::chrono::milliseconds> age{};  ///< the time since it was interrupted, if it was
};

/// What a process saves for its successor in case it dies. It does not survive a reboot or a clean stop.
struct RestartState {
  std::vector<executor::Operation> unsettled;  ///< see UnsettledOperations
  std::optional<AttributeMap> attributes;      ///< of this node; nothing if the process did not know them
  std::set<std::string> unmanaged;             ///< active resources that the cluster must not stop
  Departures departures{};
  std::vector<AgedUnfencingCall> unfencing_calls{};
};

/// Changes to the list of resources that may be active: the new entry of each resource, or nothing if it is inactive.
using ActiveChanges = std::map<std::string, std::optional<executor::Operation>>;

/// Earlier processes have crashed repeatedly on one configuration.
struct CrashLoop {
  cib::Version configuration;  ///< num_updates is 0
  UserMessage cause;           ///< for the log and the status
};

// ---- what comes in

/// The first input, once.
struct Started {
  cib::Document cib;           ///< from disk, or an empty one
  std::uint64_t lineage = 0;   ///< stored beside it; 0 = placed there by a person, or nothing there
  std::string trail;           ///< stored beside it, see config_ancestry.hpp
  bool proven = false;         ///< stored beside it, see Details in messages.hpp
  std::uint64_t unranked_epochs = 0;  ///< stored beside it, see Replica::unranked_epochs()
  /// Why what the disk had cannot be used, if so: then `cib` is empty and tells nothing, and another node's copy is
  /// needed.
  UserMessage damage;
  std::uint64_t instance = 0;  ///< a random number that names this start of the process
  /// What an earlier run left in its list of perhaps running resources: probed before the node joins.
  std::vector<executor::Operation> remembered;
  std::chrono::seconds utc_offset{0};  ///< see Tick
  /// The process ended without a word, and its node has been in the cluster until now: what it knew has been told.
  bool goes_on = false;
  std::string boot_id{};  ///< changes when the host boots; empty if unknown
  std::string node_name{};  ///< as the previous process knew it; may be empty
  RestartState previous{};  ///< the last Output::restart_state; only Output::kept_attributes unless `goes_on`
  std::optional<CrashLoop> crash_loop{};  ///< starts the process in safe mode
  std::set<std::string> secret_keys{};    ///< from disk
  bool may_run_anything = false;          ///< `remembered` may be incomplete, because it could not be stored or read
  bool is_first_of_boot = false;          ///< `remembered` is from before a reboot, which has stopped those resources
  LoneRecord lone_record{};               ///< the last Output::lone_record of this boot
  std::string device_trust{};             ///< the last Persist::device_trust
  std::string absent_copies{};            ///< the last Persist::absent_copies
};
/// The membership daemon answered (again).
struct Connected {
  NodeId local;
  std::uint32_t client = 0;
  std::vector<NodeName> nodes;  ///< of the configuration file, sorted by id
  std::string cluster_name{};   ///< the same on all members, because their keys are derived from it
};
/// Its connection is gone: this node must be taken as cut off.
struct MembershipLost {
  UserMessage reason;
};
struct PingAnswered {};
/// The membership daemon has not lost quorum in its current Totem ring. It reports that after Connected.
struct QuorumKept {};
/// A running peer has lost this node, and may have taken over its resources. The membership change follows.
struct DroppedByPeer {};
/// Names the period in which this node has been alone, and its peer cannot have had quorum. It follows each QuorumView.
struct Tenure {
  std::uint64_t value = 0;  ///< 0 if nothing proves such a period
};
/// Whether any cluster link of this node has a carrier. It is reported when that changes.
struct ClusterCarrier {
  bool is_up = true;
};
/// The interfaces of this host that have a carrier, and the networks that they are in (`172.31.0.11/16`); told when
/// that changes, and once at the start.
struct LinksUp {
  std::set<std::string> interfaces, networks;
  bool operator==(const LinksUp&) const = default;
};
struct ClientGone {
  ConnectionId connection;
};
/// The write of Persist `ticket` ended.
struct Stored {
  std::uint64_t ticket = 0;
  UserMessage error;  ///< empty: it is on disk
};
/// Why programs of alerts cannot run on this host; empty when all can. Told when that changes.
struct AlertTrouble {
  UserMessage message;
};
/// The membership daemon's answer to a WatchdogCommand.
struct WatchdogAnswer {
  std::uint64_t id = 0;
  UserMessage error{};  ///< empty after a success
};
/// The write that adds this resource to the list on disk has ended. See Output::awaited_records.
struct ResourceRecorded {
  std::string resource;
};
struct ShutdownRequested {};
/// Time went on.
struct Tick {
  std::chrono::seconds utc_offset{0};  ///< how far local time, in which rules have their hours, is ahead of UTC now
};

struct SnapshotRequest {};
struct ApplyRequest {
  cib::Change change;
};
struct CleanupRequest {
  std::string resource, node;
  bool refresh = false;
};
/// Of an attribute: nobody wants to wait longer, and a mistake must not switch the planning off.
inline constexpr std::chrono::milliseconds longest_delay = std::chrono::minutes(10);
/// A transient node attribute; an empty optional removes it. `value++` and `value+=N` add.
struct AttributeRequest {
  std::string node, name;
  std::optional<std::string> value;
  /// Resources are placed anew only after this time, with what else has changed by then: several nodes that lose the
  /// same thing are judged together.
  std::chrono::milliseconds delay{0};
  /// A new attribute is to be private. The node that takes the request turns this into a name, so it is not sent.
  bool is_private = false;
};
/// Answered with the record of what came of it.
struct FenceRequest {
  model::FenceOrder order;
  std::string origin{};  ///< the node that asks
  WallTime at{};
  std::string reason{};  ///< why the cluster wants it, in English; every replica stores this text
};
/// The failed ones of a node, or of all when empty, are forgotten.
struct FenceCleanupRequest {
  std::string node;
};
struct WaitIdleRequest {};
struct SubscribeRequest {};
/// Answered when the resource manager of that node has responded. An empty name means this node.
struct PingRequest {
  std::string node{};
};
/// Hand the resources over, leave, and end the process.
struct StopRequest {};
/// Keys for secret parameters that every member must have. This is both a request and a message of the group.
struct SecretKeys {
  std::set<std::string> keys;
};
using Request = std::variant<SnapshotRequest, ApplyRequest, CleanupRequest, AttributeRequest, FenceRequest,
                             FenceCleanupRequest, WaitIdleRequest, SubscribeRequest, PingRequest, StopRequest, SecretKeys>;
struct ClientRequest {
  ConnectionId connection;
  std::uint64_t id = 0;
  Request request;
};

using Input = std::variant<Tick, Started, Connected, MembershipLost, Configuration, QuorumView, groups::GroupView,
                           groups::GroupMessage, PingAnswered, executor::OperationResult, Stored, ClientRequest,
                           ClientGone, ShutdownRequested, LinksUp, AlertTrouble, FailureGrace, watchdog::State,
                           WatchdogAnswer, QuorumKept, Tenure, ClusterCarrier, SignOfLife, ResourceRecorded,
                           DroppedByPeer>;

// ---- what goes out, performed top to bottom

/// A configuration to be kept under a name of its own beside cib.xml.
struct ApartFile {
  std::string name, text;
};
/// A configuration that a newer one replaced before it was written. The history still records it.
struct SupersededCib {
  std::string cib;
  bool is_single_change = false;  ///< as in Persist
  std::uint64_t change_number = 0;
};
/// To be written by the helper thread and answered with Stored; one at a time.
struct Persist {
  std::uint64_t ticket = 0;
  std::string cib;
  std::uint64_t lineage = 0;
  std::string trail;
  bool proven = false;
  std::optional<ApartFile> apart;  ///< to be written before the rest
  std::vector<SupersededCib> superseded{};  ///< oldest first
  bool is_single_change = false;            ///< exactly one change lies between the previous configuration and this one
  std::uint64_t change_number = 0;          ///< counts the configurations of this process, from 1
  std::set<std::string> secret_keys{};      ///< must be on disk before the CIB
  std::uint64_t unranked_epochs = 0;        ///< see Replica::unranked_epochs()
  std::string device_trust{};               ///< see DeviceTrust::stored_form()
  std::string absent_copies{};              ///< see AbsentCopies
};
struct Multicast {
  groups::Guarantee guarantee = groups::Guarantee::agreed;
  Bytes payload;
};

struct Execute {
  executor::Operation operation;
  bool urgent = false;  ///< nothing of the same resource may hold it up, see executor::Execute
};
struct CancelRecurring {
  std::string resource, task;
  std::chrono::milliseconds interval{0};
};
/// Drops the fence agent calls with this transition key that are still queued.
struct CancelFenceCalls {
  std::string transition_key;
  bool kill_running = false;  ///< also kills the agents that are running
};
/// Ends a `migrate_to` that is queued or running.
struct AbortMigration {
  std::string resource;
};
using ExecutorCommand = std::variant<Execute, CancelRecurring, CancelFenceCalls, AbortMigration>;

/// A command for the watchdog in the membership daemon. It is answered with WatchdogAnswer.
struct WatchdogCommand {
  std::uint64_t id = 0;
  watchdog::Command command;
};

/// What a tool sees besides the CIB. The same fields as resmgr::Snapshot.
struct Snapshot {
  std::string cib, local_node, dc;
  UserMessage quorum_reason;
  bool quorate = false, synced = false, idle = false;
  std::vector<model::Fence> fences{};
  std::vector<attributes::PrivateAttribute> private_attributes{};  ///< only tools that ask for them read these
  model::Holds holds{};          ///< the volatile holds that this node knows; empty while it is not synced
  bool has_local_state = false;  ///< `cib` includes local changes that the cluster has not confirmed
  std::uint8_t feature_level = 0;
};
struct Cleaned {
  struct Item {
    std::string resource, node;
  };
  std::vector<Item> items;
};
struct Done {};
using Answer = std::variant<Done, Snapshot, cib::Version, Cleaned, model::Fence, Error>;
struct Reply {
  ConnectionId connection;
  std::uint64_t id = 0;
  Answer answer;
};

/// What people will ask for later, for the event log of each host.
struct Told {
  UserMessage message;
  std::string mark;     ///< of the input that it follows from: the same on every host that got it in the agreed order
  bool by_all = false;  ///< false: this host speaks of itself, or for a part of the cluster without quorum
  // ---- of an operation that has ended
  std::chrono::milliseconds took{0};
  std::string choice{};  ///< for a start, an ID from model::placement_reasons
  bool operator==(const Told&) const = default;
};

/// A resource that runs here, of which the network may believe otherwise.
struct Claim {
  executor::Operation started;
  bool was_contested = false;  ///< another node ran it, too, and has just stopped it; else nodes were apart
};

/// A start or promotion that the DC has decided to execute.
struct Activation {
  std::string instance, node;
  bool promotes = false;
  bool operator==(const Activation&) const = default;
};

struct Output {
  /// Set if this step computed a plan. The cluster simulator compares it with what `relevo explain` reports.
  std::optional<std::vector<Activation>> planned;
  std::optional<Persist> persist;
  std::uint64_t change_number = 0;  ///< the Persist::change_number of the current configuration, written or not
  /// The list of perhaps running resources changed: to be saved before the commands below are performed.
  /// The list of a new process starts empty.
  ActiveChanges remember;
  /// Resources in that list. Each is answered with ResourceRecorded as soon as it would outlast a reboot.
  std::vector<std::string> awaited_records;
  /// To be saved before the commands and replies below are performed.
  std::optional<RestartState> restart_state;
  /// To be saved for later processes of this boot, before the multicasts are sent. A tenure of 0 deletes the record.
  std::optional<LoneRecord> lone_record;
  /// With `exit`: the attributes for the next process of this boot, because unmanaged resources stay running.
  std::optional<AttributeMap> kept_attributes;
  bool found_all_resources = false;  ///< all resources were probed, so Started::may_run_anything no longer applies
  /// All keys for secret parameters. The executor needs them before the commands below.
  std::optional<std::set<std::string>> secret_keys;
  bool left_safe_mode = false;  ///< the crashes that caused it no longer count
  /// Active resources that the cluster is not to touch changed: their addresses need no lease.
  std::optional<std::set<std::string>> unmanaged;
  bool join = false;   ///< join the group now
  bool leave = false;  ///< leave it
  bool ping = false;   ///< ask the membership daemon for a sign of life
  bool cancel_wait_for_all = false;  ///< ask the membership daemon for quorum without the peer
  std::optional<witness::ManagerReport> witness_report;  ///< for the membership daemon
  /// A state: the nodes whose signs of life are wanted. The watch must begin before the multicasts are sent.
  std::vector<NodeId> watched_nodes;
  std::vector<WatchdogCommand> watchdog_commands;
  bool handled_self_reset = false;  ///< later processes of this boot must not receive watchdog::State::last_reset
  std::vector<Multicast> multicasts;
  std::vector<ExecutorCommand> commands;
  std::vector<Claim> claims;
  std::vector<Reply> replies;
  std::vector<alerts::Call> alerts;  ///< programs to be told what has happened
  /// The programs of all alerts, by their ids, when that has changed.
  std::optional<std::map<std::string, std::string>> alert_programs;
  std::vector<ConnectionId> pushes;  ///< subscribers that get a fresh snapshot
  bool may_renew_leases = false;     ///< the state after this step, not an event
  Duration lease_extension{};        ///< a state, too: leases last so much longer than their agents ask for
  std::optional<CutOffRule> cut_off_rule;  ///< when it has changed
  bool panic = false;                ///< reboot the host now, without stopping anything
  bool drop_addresses = false;       ///< now, whatever the agents do: from here on others may have them
  bool exit = false;                 ///< all is handed over, or as good as can be: end the process
  bool was_fenced = false;           ///< with `exit`: the node was fenced, so the process must not be restarted
  std::vector<std::string> left_running;  ///< with `exit`: what should have been stopped and is not known to be down
  Notes notes;
  std::vector<Told> told;  ///< of the notes those that matter later, too
};

}  // namespace relevo::controller

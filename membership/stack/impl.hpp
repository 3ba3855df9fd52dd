// The parts of a stack and how they are plugged together; for the files of this folder only.
#pragma once

#include <utility>

#include "membership/arbiter/client.hpp"
#include "membership/groups/groups.hpp"
#include "membership/keys/rotation.hpp"
#include "membership/links/life_watch.hpp"
#include "membership/links/links.hpp"
#include "membership/quorum/quorum.hpp"
#include "membership/reload/agreement.hpp"
#include "membership/stack/stack.hpp"
#include "membership/totem/ring.hpp"
#include "membership/witness/client.hpp"

namespace relevo::stack {

struct Stack::Impl {
  NodeId self;
  Incarnation incarnation;
  links::Links links;
  totem::Ring ring;
  groups::Groups groups;
  quorum::Quorum quorum;
  enum class Phase { created, running, left } phase = Phase::created;
  std::optional<Configuration> regular;  ///< the last regular one
  totem::Standing standing{};            ///< as the ring was last told
  bool breaking_up = false;              ///< between a transitional and the next regular configuration
  std::size_t told_room = 0;             ///< what the ring knows of the links' frame room
  std::uint64_t undecodable = 0;         ///< authentic ring packets that were no packets
  Output out;                            ///< of the step that runs
  reload::Agreement agreement;
  std::optional<std::pair<reload::Id, SettingsPtr>> prepared;  ///< what this node said yes to
  SettingsPtr to_apply;                                        ///< at the end of this step
  std::uint64_t proposals = 0;
  keys::Rotation keys;
  std::string cluster_name;
  Instant step_time{};      ///< of the step that runs
  bool stirred = true;      ///< something happened since drive() that what stands above the ring may have to act on
  std::optional<Instant> driven_until{};  ///< when it has to act although nothing happens
  std::uint8_t level = 0;                 ///< which release's bytes the ring speaks: level.hpp
  std::uint8_t backing = 0;  ///< of the configuration in force: see reload::Standpoint
  std::optional<Instant> ask_configuration_at{};  ///< shut out by a quorate ring, and until then it may still let this node in
  std::optional<reload::InForce> told_outside{};  ///< the configuration that a member of another ring told
  std::optional<TakenOver> taken_over_early{};    ///< waits for the sync that runs: this node has told its old one there
  config::DeviceConfig device{};
  arbiter::Nodes configured_nodes{};
  std::map<NodeId, std::uint32_t> configured_votes{};
  std::uint64_t configured_version = 0;
  std::optional<arbiter::Client> arbiter{};
  std::optional<witness::Client> witness{};  ///< never together with `arbiter`
  WitnessFiles witness_files{};              ///< until the start
  witness::ManagerReport manager_report{};
  std::optional<RingNumbersReserved> reservation{};
  std::optional<std::uint64_t> told_admission_limit{};
  std::string own_name{};
  std::pair<NodeId, std::string> other_node{};  ///< its ID and name, if there are two nodes
  std::uint64_t client_id = 0;  ///< the device of that client. After a reload, it is not yet the new arbiter
  RingId vote_told_ring{};  ///< the ring to which the arbiter's word was told last, and that word
  bool vote_told = false;
  config::TotemConfig configured_totem{};
  links::Options configured_links{};
  links::LifeWatch life{};
  bool waits_for_grace = false;              ///< the long timers of timers.cpp are in use
  bool all_can_wait = true;                  ///< no member runs a release that lacks those timers
  bool is_grace_refused = false;             ///< a program uses libcpg, but such a member prevents those timers
  bool has_lost_members = false;             ///< in the last transitional configuration
  std::optional<Instant> sync_held_until{};  ///< until then, nothing is submitted to the ring
  bool all_have_short_jitter = true;         ///< no member of the last sync allows the jitter of earlier releases
  Instant earliest_takeover{};               ///< from the peers that have fallen silent
  bool lacks_carrier = false;                ///< see Carrier
  bool has_had_quorum = false;               ///< at any time since this daemon started

  // stack.cpp: one for each input
  void on(const Start& input, Instant now);
  void on(const RingNumbersReserved& input, Instant) { reservation = input; }
  void drive_admission(Instant now);
  void on(const Datagram& input, Instant now);
  // paths.cpp: the links' side
  void on(const Unreachable& input, Instant now);
  void on(const HostAnswered& input, Instant now);
  void on(const SendFailed& input, Instant now);
  void on(const PacketTooBig& input, Instant now);
  void tell_room(Instant now);
  static std::vector<LinkStatus> link_status(const links::PeerStatus& peer);
  void count_links(std::map<std::string, std::uint64_t>& counters) const;
  // signs_of_life.cpp
  void on(const WatchNodes& input, Instant now);
  void on(const PortClosed& input, Instant now);
  void drive_life_watch(Instant now);
  [[nodiscard]] std::vector<links::AskHost> hosts_of(NodeId node) const;
  [[nodiscard]] std::optional<NodeId> node_at(LinkId link, const Address& address) const;
  // counters.cpp
  void count_ring(std::map<std::string, std::uint64_t>& counters, const totem::View& view) const;
  void count_groups(std::map<std::string, std::uint64_t>& counters) const;
  void on(const Leave& input, Instant now);
  void on(const Tick& input, Instant now);
  // clients.cpp
  void on(const ClientConnected& input, Instant now);
  void on(const ClientGone& input, Instant now);
  void on(const ClientJoin& input, Instant now);
  void on(const ClientLeave& input, Instant now);
  void on(const ClientMulticast& input, Instant now);
  void on(const SetExpectedVotes& input, Instant now);
  void on(const CancelWaitForAll& input, Instant now);
  // timers.cpp
  void apply_timers(bool must_gather, Instant now);
  void compare_timers(const groups::Synced& synced);
  void drive_timers(Instant now);
  void hold_sync_after_early_detection();
  void record_takeover_time(const links::TakeoverTime& time);
  void hold_sync_until_takeover();
  // level.cpp
  void compute_level(const groups::Synced& synced);
  [[nodiscard]] bool stay_out_of_old_cluster(const groups::Synced& synced);
  void leave_as_too_old(NodeId newer);
  // remote.cpp: what one node asks of another
  void on(const AskToLeave& input, Instant now);
  [[nodiscard]] bool on_leave_node(NodeId from, BytesView payload);
  // quorum.cpp
  void on_synced(const groups::Synced& synced);
  void drive_quorum(Instant now);
  void drive_standing(Instant now);  // standing.cpp
  void tell_quorum(bool was_quorate);
  [[nodiscard]] bool on_quorum_control(NodeId from, BytesView payload);
  // arbiter.cpp
  void on(const ArbiterToken& input, Instant now);
  void on(const ArbiterConnected& input, Instant now);
  void on(const ArbiterFrame& input, Instant now);
  void on(const ArbiterLost& input, Instant now);
  void on(const Carrier& input, Instant) { lacks_carrier = !input.is_up; }
  void take(arbiter::ClientOutput output);
  void drive_arbiter(Instant now);
  // witness.cpp
  void on(const witness::Answer& input, Instant now);
  void on(const witness::ManagerReport& input, Instant) { manager_report = input; }
  void on(const WitnessSaved& input, Instant now);
  void on(const CheckWitness& input, Instant now);
  void on(const UnblockWitness& input, Instant now);
  void configure_witness(Instant now);
  [[nodiscard]] witness::Situation witness_situation() const;
  [[nodiscard]] bool drive_witness(Instant now);
  [[nodiscard]] bool on_witness_control(NodeId from, BytesView payload);
  // device.cpp
  [[nodiscard]] const quorum::Device* device_client() const;
  [[nodiscard]] bool is_ring_complete() const;
  void configure_device(const config::ClusterConfig& config);
  void drive_device(Instant now);
  [[nodiscard]] bool on_device_control(NodeId from, BytesView payload);
  // watchdog.cpp
  void on(const PingArbiter& input, Instant now);
  [[nodiscard]] bool on_watchdog_packet(NodeId from, BytesView body);
  // keys.cpp
  void on(const RotateKey& input, Instant now);
  void on(const RetireKey& input, Instant now);
  void on(const KeyringStored& input, Instant now);
  void learn_nodes();
  void compare_keys(const groups::Synced& synced);
  [[nodiscard]] bool on_keys_control(NodeId from, BytesView payload);
  void drive_keys(Instant now);
  void take(keys::Output output);
  // reload.cpp
  void on(const Propose& input, Instant now);
  void on(const ProposalChecked& input, Instant now);
  void on(const TakenOver& input, Instant now);
  void on(const HostsMoved& input, Instant now);
  void on_configuration_of_groups(const Configuration& configuration);
  [[nodiscard]] bool on_reload_control(NodeId from, BytesView payload);
  [[nodiscard]] Bytes sync_note() const;
  void settle_configuration(const groups::Synced& synced);
  void take(reload::Output result);
  void commit(const reload::Commit& committed);
  void apply(const SettingsPtr& settings, std::optional<reload::Id> id, bool certain);
  [[nodiscard]] UserMessage why_not(const Settings& settings) const;
  void drive_reload(Instant now);
  // catch_up.cpp
  void on_other_ring(NodeId from, const wire::MergeDetect& its, Instant now);
  [[nodiscard]] bool on_outside(NodeId from, BytesView body);
  void tell_configuration(NodeId to, BytesView asked);
  void learn_configuration(NodeId from, BytesView told);
  void send_outside(NodeId to, BytesView body);
  void reject(ClientId client, const std::string& group, std::uint64_t tag, Error error);

  // stack.cpp
  void drive(Instant now);
  [[nodiscard]] std::optional<Instant> ask_deadline_above() const;
  [[nodiscard]] std::optional<Instant> deadline_above() const;
  // plumbing.cpp: the output of one part is the input of the next
  void take(links::Output output, Instant now);
  void take(totem::Output output);
  void take(std::vector<groups::Event> events);
  void send(const totem::Send& packet);
  void on_ring_event(totem::Event event);
  void on_controlled(const groups::Controlled& controlled);
  void submit_outgoing(Instant now);
  void tell_all(EventBody body);

  [[nodiscard]] Status status() const;
};

/// What a local program is told by a node that has left its ring: nothing it asks for can come to pass.
[[nodiscard]] Output turned_away(const Input& input);

/// What the members tell each other beside the clients' messages, in the total order.
enum class ControlKind : std::uint8_t { expected_votes = 1, cancel_wait_for_all = 2, quorum_proposal = 3, device = 4, witness = 5, leave_node = 16, reload = 32, keys = 48 };

}  // namespace relevo::stack

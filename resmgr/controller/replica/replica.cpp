// Rights, standings and questions of the replicated state. Messages are applied in replica_apply.cpp, images in
// replica_load.cpp.
#include "resmgr/controller/replica/replica.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/controller/replica/digest.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::controller {
namespace {

/// Nothing decides an even split. Two nodes lack `two_node` after their quorum device has been removed.
bool has_no_tie_breaker(const QuorumView& quorum) { return !quorum.device_configured && !quorum.auto_tie_breaker; }

}  // namespace

void Replica::start(cib::Document cib, std::uint64_t lineage, ConfigAncestry trail, std::uint64_t unranked_epochs) {
  set_cib(std::move(cib));
  lineage_ = lineage;
  trail_ = std::move(trail);
  unranked_epochs_ = unranked_epochs;
}

void Replica::set_cib(cib::Document cib) {
  cib_ = std::move(cib);
  history_index_.clear();
  read_properties();
}

void Replica::read_properties() {
  exemptions_.reset();
  has_watchdog_ = cib::bool_option(cib_, "have-watchdog");
  no_quorum_policy_ = cib::text_option(cib_, "no-quorum-policy");
  fencing_enabled_ = cib::bool_option(cib_, "stonith-enabled");
}

void Replica::add_names(const std::vector<NodeName>& names) {
  for (const auto& name : names) names_[name.id] = name.name;
}

void Replica::set_node_list(const std::vector<NodeName>& nodes) {
  add_names(nodes);
  node_list_.clear();
  for (const auto& node : nodes) node_list_.insert(node.id);
  forget_removed_nodes();
}

void Replica::forget_removed_nodes() {
  if (node_list_.empty()) return;
  std::erase_if(names_, [this](const auto& entry) {
    const auto node = entry.first;
    return !node_list_.contains(node) && !is_member(node) && !xml::child(cib_.section("nodes"), "node", uuid_of(node));
  });
}

std::vector<NodeId> Replica::set_members_unsynced() {
  on_left_behind();
  seniority_.clear();
  quorum_.quorate = quorum_.in_doubt = false;
  auto expired = expired_absences();
  for (const auto node : expired) expire_absence(node);
  established_ = in_sync_ = false;
  idle_ = false;
  ring_ = {};
  together_.clear();
  quorum_ = {};
  return expired;
}

std::vector<NodeId> Replica::set_ring(const Configuration& ring) {
  has_ring_grown_ = ring.members.size() > (together_.empty() ? ring_.members : together_).size();
  ring_ = ring;
  together_.clear();
  if (ring_.members.size() > 1) {
    still_fencing_peer_.reset();
    // Rule P7. The other node may have continued before this process could act, or have won the fence race.
    if (!left_behind_in_ && (!established_ || unfenced_peer())) left_behind_in_ = ring_.ring;
  }
  std::vector<NodeId> lost;
  for (const auto& [node, name] : names_) {
    if (is_in_ring(node) || standing(cib_, uuid_of(node)) != Standing::process_gone) continue;
    mark(node, Standing::lost);
    lost.push_back(node);
    orphaned_.insert(node);
  }
  if (!lost.empty()) touch();
  refresh_rights();
  return lost;
}

bool Replica::set_quorum(const QuorumView& quorum) {
  if (quorum.members.size() != 1)
    was_unblocked_ = false;
  else if (quorum.quorate && !quorum_.quorate && quorum_.members.size() == 1)
    was_unblocked_ = true;
  quorum_ = quorum;
  const bool changed = refresh_rights();
  if (!quorum_.quorate) review_fences();
  return changed;
}

std::uint32_t Replica::votes_of(const std::vector<groups::Member>& members) const {
  std::uint32_t votes = 0;
  for (std::size_t i = 0; i < quorum_.members.size() && i < quorum_.votes.size(); ++i) {
    const auto is_node = [&](const groups::Member& m) { return m.node == quorum_.members[i]; };
    if (std::any_of(members.begin(), members.end(), is_node)) votes += quorum_.votes[i];
  }
  return votes;
}

bool Replica::is_enough(const std::vector<groups::Member>& members) const {
  if (!quorum_.quorate || members.empty()) return false;
  const auto votes = votes_of(members) + (quorum_.device_vote ? quorum_.device_votes : 0);
  // The half that wins a tie has quorum with fewer votes than the number says, and then needs all of them.
  return votes >= std::min(quorum_.quorum, quorum_.total_votes);
}

std::uint32_t Replica::votes_of_nodes() const {
  const auto device = quorum_.device_configured ? std::min(quorum_.device_votes, quorum_.expected_votes) : 0;
  return quorum_.expected_votes - device;
}

std::vector<groups::Member> Replica::proven_members() const {
  auto proven = seniority_;
  std::erase_if(proven, [this](const auto& m) { return !is_proven(m.node); });
  return proven;
}

bool Replica::is_majority() const {
  // Who came with an empty disk knows nothing of what it took part in: it counts when everybody is here.
  const auto all = votes_of_nodes();
  return std::uint64_t{2} * votes_of(proven_members()) > all || votes_of(seniority_) >= all;
}

bool Replica::misses_memory() const {
  if (is_majority()) return false;
  return !proven_members().empty() && std::uint64_t{2} * votes_of(seniority_) > votes_of_nodes();
}

std::uint8_t Replica::level() const {
  auto lowest = own_level;
  for (const auto& member : seniority_) {
    const auto known = peers_.find(member.node);
    lowest = std::min(lowest, known == peers_.end() ? std::uint8_t{0} : known->second.level);
  }
  return lowest;
}

bool Replica::may_fence_pending_node(NodeId node) const {
  return is_fencing_enabled() && is_in_ring(node) && !is_member(node) &&
         standing(cib_, uuid_of(node)) == Standing::left && option("node-pending-timeout") > Duration::zero();
}

bool Replica::is_proven(NodeId node) const {
  const auto known = peers_.find(node);
  return known != peers_.end() && known->second.proven;
}

std::optional<std::string> Replica::disk_trouble(NodeId node) const {
  return attributes::transient(cib_, uuid_of(node), cib::disk_notice);
}

std::vector<NodeId> Replica::unheard() const {
  if (established_ || !has_votes()) return {};
  auto nodes = ring_.members;
  for (const auto& member : seniority_) std::erase(nodes, member.node);
  return nodes;
}

bool Replica::refresh_rights() {
  const bool before = may_act();
  if (!quorum_.quorate) established_ = false;
  if (has_votes()) {
    // Any two majorities share a member, which brings what it knows. Half of the votes, or one node of two, may have
    // missed what the other half did: they count only when nobody in reach can know more, and never get a later
    // lineage.
    const bool by_majority = is_majority();
    if (by_majority || unheard().empty()) established_ = true;
    // The quorum of a ring is told after the ring: until then the votes are those of the ring before.
    // Nor does a state count that the others have gone on without: its members are not in sync with it any more.
    if (by_majority && in_sync_ && quorum_.ring == ring_.ring) {
      lineage_ = std::max(lineage_, ring_.ring.seq);
      for (const auto& member : seniority_) peers_[member.node].proven = true;
    }
  }
  track_currency();
  if (!seniority_.empty()) {
    if (established_ && ensure_nodes(before)) {
      count_configuration(cib_);
      touch();
    }
    track_unseen_peer();
    refresh_attributes();
  }
  return before != may_act();
}

bool Replica::ignores_quorum() const { return no_quorum_policy_ == "ignore"; }

bool Replica::policy_stops_resources() const {
  return no_quorum_policy_ != "ignore" && no_quorum_policy_ != "freeze";
}

const Replica::Exemptions& Replica::exemptions() const {
  // read_properties() clears the cache after a change or a sync. The epoch covers the nodes that ensure_nodes() adds.
  const auto epoch = cib_.version().epoch;
  const bool two_node = has_no_tie_breaker(quorum_);
  if (!exemptions_ || exemptions_->epoch != epoch || exemptions_->two_node != two_node)
    exemptions_ = Exemptions{epoch, two_node, cib::are_all_exempt_from_quorum(cib_, two_node),
                             cib::resources_exempt_from_quorum(cib_, two_node)};
  return *exemptions_;
}

std::string_view Replica::find_stale_cache() const {
  if (has_watchdog_ != cib::bool_option(cib_, "have-watchdog") ||
      no_quorum_policy_ != cib::text_option(cib_, "no-quorum-policy") ||
      fencing_enabled_ != cib::bool_option(cib_, "stonith-enabled"))
    return "cluster properties";
  const bool two_node = has_no_tie_breaker(quorum_);
  if (exemptions().covers_all != cib::are_all_exempt_from_quorum(cib_, two_node) ||
      exemptions().resources != cib::resources_exempt_from_quorum(cib_, two_node))
    return "resources that need no quorum";
  return history().is_index_current() ? "" : "history index";
}

const std::set<std::string>& Replica::exempt_resources() const {
  static const std::set<std::string> none;
  // While the vote of a quorum device is in doubt, nothing is planned and nothing stops.
  if (quorum_.quorate || quorum_.in_doubt) return none;
  return exemptions().resources;
}

bool Replica::runs_exempt_resources() const { return policy_stops_resources() && !exempt_resources().empty(); }

bool Replica::stops_without_quorum() const { return policy_stops_resources() && exempt_resources().empty(); }

bool Replica::may_start_without_quorum(const std::string& resource) const {
  return !policy_stops_resources() || exempt_resources().contains(model::primitive_id_string(resource));
}

Duration Replica::guard_time() const {
  // The guard time lets a node that is only cut off stop its resources. There is no point if it stops none.
  const bool stops_nothing = ignores_quorum() || exemptions().covers_all;
  return stops_nothing ? Duration::zero() : option("relevo-guard-time");
}

void Replica::refresh_attributes() {
  bool changed = set_cib_attribute(cib_, "have-quorum", may_act() ? "1" : "0");
  if (const auto first = leader()) changed = set_cib_attribute(cib_, "dc-uuid", uuid_of(first->node)) || changed;
  if (changed) touch();
}

bool Replica::ensure_nodes(bool are_new) {
  bool added = false;
  for (const auto& [node, name] : names_) {
    if (!ensure_node(cib_, node, name)) continue;
    added = true;
    // Without a node_state it would count as never seen, and startup fencing would power it off.
    if (are_new && !has_standing(cib_, uuid_of(node))) mark_stopped(node, Evidence::never_started);
  }
  // It shares the change that adds the nodes. A change of its own could raise the epoch of one half of a split cluster.
  if (added && !cluster_name_.empty()) ensure_cluster_name(cib_, cluster_name_);
  return added;
}

void Replica::touch() {
  count_update(cib_);
  ++position_;
  idle_ = false;
}

std::optional<groups::Member> Replica::leader() const {
  return seniority_.empty() ? std::nullopt : std::optional(seniority_.front());
}

std::string Replica::name_of(NodeId node) const {
  const auto found = names_.find(node);
  return found != names_.end() ? found->second : fmt::format("node{}", node);
}

std::optional<NodeId> Replica::node_of(const std::string& name) const {
  for (const auto& [id, known] : names_)
    if (known == name) return id;
  return std::nullopt;
}

std::string Replica::uuid_of(NodeId node) const { return node_uuid(cib_, node, name_of(node)); }

bool Replica::has_pending() const {
  return fences_.has_pending() || std::any_of(seniority_.begin(), seniority_.end(), [this](const groups::Member& m) {
           return controller::has_pending(cib_, uuid_of(m.node));
         });
}

bool Replica::is_member(NodeId node) const {
  return std::any_of(seniority_.begin(), seniority_.end(), [node](const groups::Member& m) { return m.node == node; });
}

bool Replica::takes_only_attributes() const {
  if (quorum_.quorate) return may_act() && peer_that_may_be_ahead().has_value();
  return ignores_quorum();
}

bool Replica::is_in_ring(NodeId node) const {
  return std::binary_search(ring_.members.begin(), ring_.members.end(), node);
}

bool Replica::is_shutting_down(NodeId node) const {
  return attributes::transient(cib_, uuid_of(node), "shutdown").value_or("0") != "0";
}

std::string Replica::digest() const {
  auto text = fmt::format("{} {} {} {}", cib_.digest(), cib::to_string(cib_.version()), lineage_, established_);
  for (const auto& m : seniority_) text += fmt::format(" {}.{}", m.node, m.client);
  for (const auto& [node, last] : commands_)
    text += fmt::format(" {}:{}:{}:{}", node, last.instance, last.id, last.refused.size());
  for (const auto node : orphaned_) text += fmt::format(" {}", node);
  return text_digest(text + trail_.text() + fences_.digest_text());
}

}  // namespace relevo::controller

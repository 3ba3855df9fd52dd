// Rights, standings and questions of the replicated state. Messages are applied in replica_apply.cpp, images in
// replica_load.cpp.
#include "resmgr/controller/replica/replica.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/replica/digest.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::controller {
namespace {

/// Nothing decides an even split. Two nodes lack `two_node` after their quorum device has been removed.
bool has_no_tie_breaker(const QuorumView& quorum) { return !quorum.device_configured && !quorum.auto_tie_breaker; }

}  // namespace

void Replica::start(cib::Document cib, std::uint64_t lineage, ConfigAncestry trail, std::uint64_t unranked_epochs) {
  cib_.replace(std::move(cib), lineage, std::move(trail));
  two_nodes_.start(unranked_epochs);
}

void Replica::set_node_list(const std::vector<NodeName>& nodes) {
  nodes_.set_configured(nodes);
  nodes_.forget_removed(cib_);
}

std::vector<NodeId> Replica::set_members_unsynced() {
  on_left_behind();
  nodes_.remove_all_members();
  partition_.quorum.quorate = partition_.quorum.in_doubt = false;
  auto expired = expired_absences();
  for (const auto node : expired) expire_absence(node);
  cib_.set_idle(false);
  partition_ = {};
  return expired;
}

std::vector<NodeId> Replica::set_ring(const Configuration& ring) {
  const auto& survivors = partition_.together.empty() ? partition_.ring.members : partition_.together;
  partition_.has_grown = ring.members.size() > survivors.size();
  partition_.ring = ring;
  partition_.together.clear();
  two_nodes_.on_ring(view());
  std::vector<NodeId> lost;
  for (const auto& [node, name] : names()) {
    if (is_in_ring(node) || standing(cib(), uuid_of(node)) != Standing::process_gone) continue;
    mark(node, Standing::lost);
    lost.push_back(node);
    nodes_.set_orphaned(node, true);
  }
  if (!lost.empty()) cib_.touch();
  refresh_rights();
  return lost;
}

bool Replica::set_quorum(const QuorumView& quorum) {
  two_nodes_.on_quorum(partition_.quorum, quorum);
  partition_.quorum = quorum;
  const bool changed = refresh_rights();
  if (!partition_.quorum.quorate) review_fences();
  return changed;
}

bool Replica::may_change() const {
  // A node that is in the ring without its resource manager has a vote, but stores no change.
  if (!may_act() || !has_votes()) return false;
  // In these cases an absent node may have acknowledged changes, or may yet do so. One side's would be lost.
  return !misses_memory() && !unfenced_peer() && !peer_that_may_be_ahead();
}

std::optional<NodeId> Replica::peer_to_fence_first() const {
  if (!may_act() || !partition_.is_alone()) return std::nullopt;
  if (const auto peer = unfenced_peer()) return peer;
  const auto peer = peer_that_may_be_ahead();
  return peer && is_unclean(*peer) ? peer : std::nullopt;
}

cib::Version Replica::ranked_version() const {
  const auto version = cib().version();
  if (unranked_epochs() == 0) return version;
  // The attribute changes still win against a peer that has changed nothing.
  return {version.admin_epoch, version.epoch - std::min(version.epoch, unranked_epochs()), unranked_changes_mark};
}

bool Replica::is_majority() const {
  // Who came with an empty disk knows nothing of what it took part in: it counts when everybody is here.
  const auto all = partition_.votes_of_nodes();
  return std::uint64_t{2} * partition_.votes_of(nodes_.proven_members()) > all ||
         partition_.votes_of(seniority()) >= all;
}

bool Replica::misses_memory() const {
  if (is_majority()) return false;
  return !nodes_.proven_members().empty() &&
         std::uint64_t{2} * partition_.votes_of(seniority()) > partition_.votes_of_nodes();
}

bool Replica::may_fence_pending_node(NodeId node) const {
  return is_fencing_enabled() && is_in_ring(node) && !is_member(node) &&
         standing(cib(), uuid_of(node)) == Standing::left && option("node-pending-timeout") > Duration::zero();
}

std::optional<std::string> Replica::disk_trouble(NodeId node) const {
  return attributes::transient(cib(), uuid_of(node), cib::disk_notice);
}

std::vector<NodeId> Replica::unheard() const {
  if (partition_.is_established || !has_votes()) return {};
  auto nodes = ring().members;
  for (const auto& member : seniority()) std::erase(nodes, member.node);
  return nodes;
}

bool Replica::refresh_rights() {
  const bool before = may_act();
  if (!partition_.quorum.quorate) partition_.is_established = false;
  if (has_votes()) {
    // Any two majorities share a member, which brings what it knows. Half of the votes, or one node of two, may have
    // missed what the other half did: they count only when nobody in reach can know more, and never get a later
    // lineage.
    const bool by_majority = is_majority();
    if (by_majority || unheard().empty()) partition_.is_established = true;
    // The quorum of a ring is told after the ring: until then the votes are those of the ring before.
    // Nor does a state count that the others have gone on without: its members are not in sync with it any more.
    if (by_majority && partition_.is_in_sync && partition_.has_quorum_report()) {
      // A lone node without the witness's vote runs on lowered expected votes, and its peer may still win a claim.
      // Its CIB must then outrank the peer's only if it has changes, which send_hello() ensures.
      const auto& quorum = partition_.quorum;
      if (!quorum.witness || quorum.members.size() > 1 || partition_.contains(quorum.witness->holder))
        cib_.raise_lineage(ring().ring.seq);
      nodes_.prove_members();
    }
  }
  if (two_nodes_.track_arbiter_vote(view())) cib_.raise_lineage(ring().ring.seq);
  if (!seniority().empty()) {
    if (partition_.is_established && ensure_nodes(before)) {
      count_configuration(cib_.document());
      cib_.touch();
    }
    two_nodes_.track_unseen_peer(view());
    refresh_attributes();
  }
  return before != may_act();
}

std::string_view Replica::find_stale_cache() const { return cib_.find_stale_cache(has_no_tie_breaker(quorum())); }

const std::set<std::string>& Replica::exempt_resources() const {
  static const std::set<std::string> none;
  // While the vote of a quorum device is in doubt, nothing is planned and nothing stops.
  if (partition_.quorum.quorate || partition_.quorum.in_doubt) return none;
  return cib_.exemptions(has_no_tie_breaker(quorum())).resources;
}

bool Replica::runs_exempt_resources() const { return cib_.policy_stops_resources() && !exempt_resources().empty(); }

bool Replica::starts_without_quorum() const {
  return ignores_quorum() || !cib_.exemptions(has_no_tie_breaker(quorum())).resources.empty();
}

bool Replica::stops_without_quorum() const { return cib_.policy_stops_resources() && exempt_resources().empty(); }

bool Replica::may_start_without_quorum(const std::string& resource) const {
  return !cib_.policy_stops_resources() || exempt_resources().contains(model::primitive_id_string(resource));
}

std::vector<std::string> Replica::member_names() const {
  std::vector<std::string> names;
  for (const auto& member : seniority()) names.push_back(name_of(member.node));
  return names;
}

CutOffRule Replica::quorum_needs() const {
  if (!cib_.policy_stops_resources()) return {};
  const auto& exemptions = cib_.exemptions(has_no_tie_breaker(quorum()));
  if (exemptions.covers_all) return {};
  return {std::nullopt, true, exemptions.resources};
}

Duration Replica::guard_time() const {
  // The guard time lets a node that is only cut off stop its resources. There is no point if it stops none.
  const bool stops_nothing = ignores_quorum() || cib_.exemptions(has_no_tie_breaker(quorum())).covers_all;
  return stops_nothing ? Duration::zero() : cib_.guard_time();
}

void Replica::refresh_attributes() {
  bool changed = set_cib_attribute(cib_.document(), "have-quorum", may_act() ? "1" : "0");
  if (const auto first = leader()) {
    const auto dc = uuid_of(first->node);
    changed = set_cib_attribute(cib_.document(), "dc-uuid", dc) || changed;
    if (partition_.is_in_sync)
      changed = fencer::publish_distrust(cib_.document(), dc, device_trust_.distrusted()) || changed;
  }
  if (changed) cib_.touch();
}

bool Replica::ensure_nodes(bool are_new) {
  bool added = false;
  for (const auto& [node, name] : names()) {
    if (!ensure_node(cib_.document(), node, name)) continue;
    added = true;
    // Without a node_state it would count as never seen, and startup fencing would power it off.
    if (are_new && !has_standing(cib(), uuid_of(node))) nodes_.mark_stopped(cib_, node, Evidence::never_started);
  }
  // It shares the change that adds the nodes. A change of its own could raise the epoch of one half of a split cluster.
  if (added && !cluster_name_.empty()) ensure_cluster_name(cib_.document(), cluster_name_);
  return added;
}

std::optional<groups::Member> Replica::leader() const {
  return seniority().empty() ? std::nullopt : std::optional(seniority().front());
}

bool Replica::has_pending() const {
  return fences_.has_pending() || std::any_of(seniority().begin(), seniority().end(), [this](const groups::Member& m) {
           return controller::has_pending(cib(), uuid_of(m.node));
         });
}

bool Replica::takes_only_attributes() const {
  if (partition_.quorum.quorate) return may_act() && peer_that_may_be_ahead().has_value();
  return ignores_quorum();
}

bool Replica::is_shutting_down(NodeId node) const { return has_announced_shutdown(cib(), uuid_of(node)); }

std::string Replica::digest() const {
  auto text =
      fmt::format("{} {} {} {}", cib().digest(), cib::to_string(cib().version()), lineage(), partition_.is_established);
  for (const auto& m : seniority()) text += fmt::format(" {}.{}", m.node, m.client);
  for (const auto& [node, last] : commands_)
    text += fmt::format(" {}:{}:{}:{}", node, last.instance, last.id, last.refused.size());
  for (const auto node : nodes_.orphaned()) text += fmt::format(" {}", node);
  return text_digest(text + trail().text() + fences_.digest_text());
}

}  // namespace relevo::controller

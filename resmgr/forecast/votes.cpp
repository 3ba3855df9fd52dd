// Rebuilds the basis of the membership daemon from cluster.conf and the reported votes, and applies quorum::judge().
#include "resmgr/forecast/votes.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/message/codes/quorum.hpp"
#include "common/message/codes/witness.hpp"
#include "common/xml/tree.hpp"
#include "membership/quorum/configured.hpp"
#include "resmgr/cib/node_membership.hpp"

namespace relevo::forecast {
namespace {

bool is_cluster_node(const pugi::xml_node& node) { return xml::attribute_or(node, "type") != "remote"; }

}  // namespace

Members members_of(const cib::Document& document) {
  Members members;
  for (const auto state : document.section("status").children("node_state"))
    if (!state.attribute("remote_node").as_bool() && cib::read_membership(state).is_member)
      members.emplace(xml::attribute_or(state, "uname"));
  return members;
}

VoteCounts vote_counts_in(const UserMessage& quorum_reason) {
  for (const auto code : std::initializer_list<MessageId>{msg::quorum::votes, msg::quorum::votes_with_arbiter,
                                                          msg::quorum::votes_two_node, msg::quorum::votes_after_split,
                                                          msg::quorum::waiting_for_all, msg::witness::votes})
    if (const auto votes = quorum_reason.find(code); !votes.empty()) {
      const auto count = [&](std::string_view name) { return parse_int(votes.argument(name).text()).value_or(0); };
      return {count("votes"), count("expected"), count("needed")};
    }
  return {};
}

QuorumRule::QuorumRule(const cib::Document& document, const Conditions& conditions)
    : current_(members_of(document)),
      is_quorate_(parse_bool(xml::attribute_or(document.root(), "have-quorum")).value_or(false)),
      has_arbiter_vote_(!conditions.is_arbiter_missing),
      witness_holder_(conditions.quorum_reason.find(msg::witness::held_by).argument("node").text()) {
  const auto reported = vote_counts_in(conditions.quorum_reason);
  if (conditions.config) {
    options_ = quorum::effective(quorum::options_from(*conditions.config));
    for (const auto& node : conditions.config->nodes) ids_[node.name] = node.id;
  } else {
    for (const auto node : document.section("nodes").children("node")) {
      if (!is_cluster_node(node)) continue;
      const NodeId id(static_cast<std::uint32_t>(options_.votes.size() + 1));
      ids_[std::string(xml::attribute_or(node, "uname"))] = id;
      options_.votes[id] = 1;
    }
    options_.two_node = options_.votes.size() == 2 && reported.expected <= 2;
  }
  basis_ = quorum::configured_basis(options_);
  count_unlisted_members(reported.present);

  // last_man_standing, allow_downscale and `corosync-quorumtool -e` lower the expected votes. They make the members of
  // that moment the deciders, and so does a tie breaker with wait_for_all after each change.
  const bool is_lowered = reported.expected > 0 && reported.expected < basis_.expected;
  const bool follows_members = quorum::is_dynamic(options_) && options_.auto_tie_breaker;
  if (reported.expected > 0) basis_.expected = static_cast<std::uint32_t>(reported.expected);
  if (is_quorate_ && (is_lowered || follows_members)) {
    const auto present = presence(current_, has_arbiter_vote_);
    basis_.deciders = present.votes;
    basis_.device = present.device;
  }
  waits_for_all_ = !is_quorate_ && options_.wait_for_all &&
                   (!conditions.quorum_reason.find(msg::quorum::waiting_for_all).empty() ||
                    quorum::judge(basis_, presence(current_, has_arbiter_vote_)) == quorum::Verdict::satisfied);
}

/// A node whose resource manager has stopped still votes. Only the total of the votes reveals such a node.
void QuorumRule::count_unlisted_members(std::int64_t reported_votes) {
  const auto listed = presence(current_, has_arbiter_vote_);
  auto surplus = reported_votes - quorum::sum(listed.votes) - listed.device;
  for (const auto& [name, id] : ids_)
    if (const std::int64_t votes = options_.votes.at(id); !current_.contains(name) && votes > 0 && votes <= surplus) {
      unlisted_.insert(name);
      surplus -= votes;
    }
}

quorum::Presence QuorumRule::presence(const Members& members, bool with_arbiter) const {
  quorum::Presence present{{}, with_arbiter ? options_.device_votes : 0, options_.device_id};
  for (const auto& [name, id] : ids_)
    if (members.contains(name) || unlisted_.contains(name)) present.votes[id] = options_.votes.at(id);
  return present;
}

bool QuorumRule::has_quorum(const Members& members, bool with_arbiter) const {
  if (members.empty()) return false;
  // The CIB is the better record of the present, for example if it comes from a file without cluster.conf.
  if (with_arbiter == has_arbiter_vote_) {
    if (is_quorate_ && std::ranges::includes(members, current_)) return true;
    if (!is_quorate_ && std::ranges::includes(current_, members)) return false;
  }
  if (!options_.configured) return true;
  const auto present = presence(members, with_arbiter);
  if (waits_for_all_ && present.votes.size() < options_.votes.size()) return false;
  return quorum::judge(basis_, present) == quorum::Verdict::satisfied;
}

}  // namespace relevo::forecast

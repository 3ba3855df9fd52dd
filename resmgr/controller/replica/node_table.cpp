// Maintains the names of the nodes and the list of members. proofs/absences.cpp has the rules about absent nodes.
#include "resmgr/controller/replica/node_table.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"

namespace relevo::controller {

void NodeTable::set_configured(const std::vector<NodeName>& nodes) {
  configured_.clear();
  for (const auto& node : nodes) {
    names_[node.id] = node.name;
    configured_.insert(node.id);
  }
}

void NodeTable::forget_removed(const SharedCib& cib) {
  if (configured_.empty()) return;
  std::erase_if(names_, [&](const auto& entry) {
    const auto node = entry.first;
    return !configured_.contains(node) && !is_member(node) &&
           !xml::child(cib.document().section("nodes"), "node", uuid_of(cib, node));
  });
}

void NodeTable::load(const Image& image, const std::map<groups::Member, Hello>& hellos) {
  orphaned_ = {image.orphaned.begin(), image.orphaned.end()};
  incarnations_ = image.incarnations;
  names_.clear();
  for (const auto& name : image.names) names_[name.id] = name.name;
  // The members of the winning state keep their seniority, so that a node that joins does not become the DC.
  members_ = image.seniority;
  std::erase_if(members_, [&](const groups::Member& member) { return !hellos.contains(member); });
  reports_.clear();
  for (const auto& [member, hello] : hellos) {
    names_[member.node] = hello.name;
    reports_[member.node] = {hello.details.level, hello.details.proven};
    incarnations_[member.node] = {hello.details.boot, hello.instance};
    orphaned_.erase(member.node);
    if (std::ranges::find(members_, member) == members_.end()) members_.push_back(member);
  }
}

void NodeTable::save(Image& image) const {
  image.seniority = members_;
  for (const auto& [node, name] : names_) image.names.push_back({node, name});
  image.orphaned.assign(orphaned_.begin(), orphaned_.end());
  image.incarnations = incarnations_;
}

void NodeTable::remove_member(NodeId node) {
  std::erase_if(members_, [node](const groups::Member& member) { return member.node == node; });
}

void NodeTable::prove_members() {
  for (const auto& member : members_) reports_[member.node].is_proven = true;
}

void NodeTable::rank_safe_mode_last(const SharedCib& cib) {
  // Safe mode begins only when a process starts, so a sync always follows. The DC thus never changes within a plan.
  std::ranges::stable_partition(members_, [&](const groups::Member& member) {
    return !attributes::transient(cib.document(), uuid_of(cib, member.node), cib::safe_mode_notice);
  });
}

std::string NodeTable::name_of(NodeId node) const {
  const auto found = names_.find(node);
  return found != names_.end() ? found->second : fmt::format("node{}", node);
}

std::optional<NodeId> NodeTable::node_of(const std::string& name) const {
  for (const auto& [id, known] : names_)
    if (known == name) return id;
  return std::nullopt;
}

std::string NodeTable::uuid_of(const SharedCib& cib, NodeId node) const {
  return node_uuid(cib.document(), node, name_of(node));
}

bool NodeTable::is_member(NodeId node) const {
  return std::ranges::find(members_, node, &groups::Member::node) != members_.end();
}

bool NodeTable::is_proven(NodeId node) const {
  const auto known = reports_.find(node);
  return known != reports_.end() && known->second.is_proven;
}

std::vector<groups::Member> NodeTable::proven_members() const {
  auto proven = members_;
  std::erase_if(proven, [this](const groups::Member& member) { return !is_proven(member.node); });
  return proven;
}

std::uint8_t NodeTable::level() const {
  auto lowest = own_level;
  for (const auto& member : members_) lowest = std::min(lowest, reports_.at(member.node).level);
  return lowest;
}

Incarnation NodeTable::incarnation_of(NodeId node) const {
  const auto known = incarnations_.find(node);
  return known != incarnations_.end() ? known->second : Incarnation{};
}

void NodeTable::set_orphaned(NodeId node, bool is_orphaned) {
  if (is_orphaned)
    orphaned_.insert(node);
  else
    orphaned_.erase(node);
}

}  // namespace relevo::controller

// The end of a sync: everyone puts the chosen member's state in place of its own, and each node's history in place of
// what that state said about it.
#include <fmt/format.h>

#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/replica/fence_rules.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/controller/replica/shutdown_locks.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {

Image Replica::image() const {
  Image image;
  image.cib = cib_.text();
  image.lineage = lineage_;
  image.established = established_;
  image.seniority = seniority_;
  for (const auto& [node, name] : names_) image.names.push_back({node, name});
  image.commands = commands_;
  image.orphaned.assign(orphaned_.begin(), orphaned_.end());
  image.fences = fences_;
  image.incarnations = incarnations_;
  return image;
}

std::string apart_file(const cib::Version& version) {
  return fmt::format("cib.xml.apart-{}.{}", version.admin_epoch, version.epoch);
}

Status Replica::load(const Image& image, const groups::Member& chosen, const std::map<groups::Member, Hello>& all) {
  auto cib = cib::Document::parse(model::replace_invalid_bytes(image.cib));
  if (!cib) return in_context(cib.error(), msg::controller::received_cib());
  set_cib(std::move(*cib));
  lineage_ = image.lineage;
  trail_ = all.at(chosen).details.trail;
  established_ = image.established;
  commands_ = image.commands;
  orphaned_ = {image.orphaned.begin(), image.orphaned.end()};
  const auto previous_fences = std::exchange(fences_, image.fences);
  fences_.keep_typed_reasons(previous_fences);
  incarnations_ = image.incarnations;
  // A fenced node that is still running, as after storage fencing, must not rejoin with its resources.
  auto hellos = all;
  std::erase_if(hellos, [&](const auto& entry) {
    const Hello& hello = entry.second;
    return entry.first != chosen &&
           fences_.has_fenced(hello.name, {hello.details.boot, hello.instance}, hello.details.has_resources);
  });
  names_.clear();
  add_names(image.names);
  seniority_.clear();
  peers_.clear();
  for (const auto& member : image.seniority)
    if (hellos.contains(member)) seniority_.push_back(member);
  const auto old_members = seniority_;
  for (const auto& [member, hello] : hellos) {
    names_[member.node] = hello.name;
    peers_[member.node] = {hello.details.level, hello.details.proven};
    if (std::find(old_members.begin(), old_members.end(), member) == old_members.end()) seniority_.push_back(member);
  }
  position_ = 0;
  in_sync_ = true;
  refresh_rights();
  for (const auto& [member, hello] : hellos) {
    const bool joined = std::find(old_members.begin(), old_members.end(), member) == old_members.end();
    take_in(member, hello, joined);
  }
  rank_safe_mode_last();
  refresh_absent();
  review_fences();
  refresh_attributes();
  touch();
  return {};
}

void Replica::take_in(const groups::Member& member, const Hello& hello, bool joined) {
  const auto uuid = uuid_of(member.node);
  orphaned_.erase(member.node);
  incarnations_[member.node] = {hello.details.boot, hello.instance};
  set_standing(cib_, uuid, hello.name, Standing::member);
  const auto locks = shutdown_locks(history(), uuid);
  replace_history(history(), uuid, hello.name, hello.history);
  restore_shutdown_locks(history(), uuid, locks);
  // Of its own node each knows best: the others may have taken it for lost and forgotten what it had.
  if (hello.details.attributes) {
    reset_attributes(uuid);
    for (const auto& [name, value] : *hello.details.attributes) attributes::set_transient(cib_, uuid, name, value);
  }
  if (!trail_.contains(hello.details.trail))
    attributes::set_transient(cib_, uuid, cib::discarded_configuration_notice, apart_file(hello.version));
  // Rule P5. A target that has rebooted must be probed, even if the configuration disables probes.
  const bool needs_probes = hello.details.has_unknown_resources ||
                            (joined && std::ranges::any_of(recorded_arrivals(cib_, uuid), [&](const auto& arrival) {
                               return !history().find(uuid, arrival.first).last();
                             }));
  if (needs_probes)
    attributes::set_transient(cib_, uuid, model::unknown_resources_attribute, "true");
  if (joined && !hello.shutting_down) attributes::remove_transient(cib_, uuid, "shutdown");
  if (const auto* fence = fences_.newest(hello.name);
      joined && fence != nullptr && may_have_cut_storage(*fence))
    attributes::remove_transient(cib_, uuid, model::unfenced_attribute);
  if (joined) fences_.on_joined(hello.name);
}

void Replica::rank_safe_mode_last() {
  // Safe mode begins only when a process starts, so a sync always follows. The DC thus never changes within a plan.
  std::ranges::stable_partition(seniority_, [this](const groups::Member& member) {
    return !attributes::transient(cib_, uuid_of(member.node), cib::safe_mode_notice);
  });
}

void Replica::refresh_absent() {
  for (const auto& [node, name] : names_) {
    const auto is_node = [id = node](const groups::Member& m) { return m.node == id; };
    if (std::any_of(seniority_.begin(), seniority_.end(), is_node)) continue;
    const auto before = standing(cib_, uuid_of(node));
    if (before != Standing::member && before != Standing::process_gone) continue;
    mark(node, is_in_ring(node) ? Standing::process_gone : Standing::lost);
  }
}

}  // namespace relevo::controller

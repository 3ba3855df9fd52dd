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
#include "resmgr/model/feature_level.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {

Image Replica::image() const {
  Image image;
  image.cib = cib().text();
  image.lineage = lineage();
  image.established = partition_.is_established;
  nodes_.save(image);
  image.commands = commands_;
  image.fences = fences_;
  return image;
}

std::string apart_file(const cib::Version& version) {
  return fmt::format("cib.xml.apart-{}.{}", version.admin_epoch, version.epoch);
}

Status Replica::load(const Image& image, const groups::Member& chosen, const std::map<groups::Member, Hello>& all) {
  auto cib = cib::Document::parse(model::replace_invalid_bytes(image.cib));
  if (!cib) return in_context(cib.error(), msg::controller::received_cib());
  cib_.replace(std::move(*cib), image.lineage, all.at(chosen).details.trail);
  partition_.is_established = image.established;
  commands_ = image.commands;
  const auto previous_fences = std::exchange(fences_, image.fences);
  fences_.keep_typed_reasons(previous_fences);
  for (const auto& [member, hello] : all)
    for (const auto& verdict : hello.details.device_verdicts) device_trust_.merge(verdict);
  // A fenced node that is still running, as after storage fencing, must not rejoin with its resources.
  auto hellos = all;
  std::erase_if(hellos, [&](const auto& entry) {
    const Hello& hello = entry.second;
    return entry.first != chosen &&
           fences_.has_fenced(hello.name, {hello.details.boot, hello.instance}, hello.details.has_resources);
  });
  nodes_.load(image, hellos);
  cib_.reset_position();
  partition_.is_in_sync = true;
  refresh_rights();
  for (const auto& [member, hello] : hellos) {
    const bool joined = std::ranges::find(image.seniority, member) == image.seniority.end();
    take_in(member, hello, joined);
  }
  nodes_.rank_safe_mode_last(cib_);
  refresh_absent();
  review_fences();
  refresh_attributes();
  cib_.touch();
  return {};
}

void Replica::take_in(const groups::Member& member, const Hello& hello, bool joined) {
  const auto uuid = uuid_of(member.node);
  set_standing(cib_.document(), uuid, hello.name, Standing::member);
  const auto locks = shutdown_locks(history(), uuid);
  replace_history(history(), uuid, hello.name, hello.history);
  restore_shutdown_locks(history(), uuid, locks);
  // Of its own node each knows best: the others may have taken it for lost and forgotten what it had.
  if (hello.details.attributes) {
    clear_transient_except_arrivals(cib_.document(), uuid);
    for (const auto& [name, value] : *hello.details.attributes) attributes::set_transient(cib_.document(), uuid, name, value);
  }
  if (!trail().contains(hello.details.trail))
    attributes::set_transient(cib_.document(), uuid, cib::discarded_configuration_notice, apart_file(hello.version));
  // Rule P5. A target that has rebooted must be probed, even if the configuration disables probes.
  const bool needs_probes = hello.details.has_unknown_resources ||
                            (joined && std::ranges::any_of(recorded_arrivals(cib(), uuid), [&](const auto& arrival) {
                               return !history().find(uuid, arrival.first).last();
                             }));
  if (needs_probes)
    attributes::set_transient(cib_.document(), uuid, model::unknown_resources_attribute, "true");
  if (joined && !hello.shutting_down) attributes::remove_transient(cib_.document(), uuid, "shutdown");
  if (const auto* fence = fences_.newest(hello.name);
      joined && fence != nullptr && may_have_cut_storage(*fence))
    attributes::remove_transient(cib_.document(), uuid, model::unfenced_attribute);
  if (level() >= model::level_of_0_5) attributes::remove_transient(cib_.document(), uuid, cib::missed_fencing_notice);
  if (joined) fences_.on_joined(hello.name);
}

void Replica::refresh_absent() {
  for (const auto& [node, name] : names()) {
    if (is_member(node)) continue;
    const auto before = standing(cib(), uuid_of(node));
    if (before != Standing::member && before != Standing::process_gone) continue;
    mark(node, is_in_ring(node) ? Standing::process_gone : Standing::lost);
  }
}

}  // namespace relevo::controller

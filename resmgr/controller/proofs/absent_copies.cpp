// Converts between the stored text and the attributes that the scheduler's hold reads.
#include "resmgr/controller/proofs/absent_copies.hpp"

#include <utility>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/model/unfencing_attributes.hpp"
#include "resmgr/model/unmanaged_attribute.hpp"
#include "resmgr/scheduler/holds/absent_nodes.hpp"

namespace relevo::controller {

void AbsentCopies::restore(std::string text, cib::Document& cib) {
  text_ = std::move(text);
  if (cib::bool_option(cib, "stonith-enabled")) return;
  for (const auto& line : split(text_, '\n')) {
    auto ids = words(model::replace_invalid_bytes(line));
    if (ids.size() < 2) continue;
    const auto uuid = ids.front();
    const auto node = xml::child(cib.section("nodes"), "node", uuid);
    if (!node) continue;
    ids.erase(ids.begin());
    set_standing(cib, uuid, xml::attribute_or(node, "uname"), Standing::lost);
    // As after a cleanup, the list replaces the history. A refresh that names the node removes a resource from it.
    attributes::set_transient(cib, uuid, model::erased_history_attribute, join(ids, " "));
    attributes::set_transient(cib, uuid, model::unmanaged_resources_attribute, join(ids, " "));
  }
}

bool AbsentCopies::update(const Replica& replica) {
  // Reading the history of an absent node is slow in a large cluster, so it is not done in every step.
  const bool became_idle = !std::exchange(was_idle_, replica.is_idle()) && replica.is_idle();
  const bool has_other_members = std::exchange(members_, replica.seniority().size()) != replica.seniority().size();
  if (!became_idle && !has_other_members) return false;
  std::string text;
  for (const auto& [node, name] : replica.names()) {
    if (replica.is_fencing_enabled() || replica.is_member(node)) continue;
    if (const auto resources = scheduler::resources_on_absent_node(replica.cib(), name); !resources.empty())
      text += replica.uuid_of(node) + ' ' + join(resources, " ") + '\n';
  }
  return std::exchange(text_, text) != text;
}

}  // namespace relevo::controller

// Copies the histories that the scheduler's hold reads, between the status section and the stored text.
#include "resmgr/controller/proofs/absent_copies.hpp"

#include <utility>

#include "common/base/text.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/model/unmanaged_attribute.hpp"
#include "resmgr/scheduler/holds/absent_nodes.hpp"

namespace relevo::controller {

bool AbsentCopies::restore(std::string text, cib::Document& cib) {
  text_ = std::move(text);
  const auto saved = xml::parse("<status>" + model::replace_invalid_bytes(text_) + "</status>");
  if (!saved || cib::bool_option(cib, "stonith-enabled")) return saved.has_value();
  for (const auto& state : (*saved)->document_element().children("node_state")) {
    const auto uuid = xml::attribute_or(state, "id");
    const std::string name(xml::attribute_or(xml::child(cib.section("nodes"), "node", uuid), "uname"));
    if (name.empty() || has_standing(cib, uuid)) continue;
    cib.section("status").append_copy(state);
    const auto resources = join(scheduler::resources_on_absent_node(cib, name), " ");
    // A node that had left cleanly may have started again since, so it must be fenced if fencing is enabled later.
    set_standing(cib, uuid, name, Standing::lost);
    attributes::set_transient(cib, uuid, model::unmanaged_resources_attribute, resources);
  }
  return true;
}

bool AbsentCopies::update(const Replica& replica) {
  // Reading the history of an absent node is slow in a large cluster, so it is not done in every step.
  const bool became_idle = !std::exchange(was_idle_, replica.is_idle()) && replica.is_idle();
  const bool has_other_members = std::exchange(members_, replica.seniority().size()) != replica.seniority().size();
  if (!became_idle && !has_other_members) return false;
  std::string text;
  for (const auto& [node, name] : replica.names()) {
    if (replica.is_fencing_enabled() || replica.is_member(node)) continue;
    if (!scheduler::resources_on_absent_node(replica.cib(), name).empty()) text += replica.node_state_text(node);
  }
  return std::exchange(text_, text) != text;
}

}  // namespace relevo::controller

// Sets the quorum meta attributes, and converts the clusters of earlier releases.
#include "resmgr/edit/vip/quorum_settings.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/priorities.hpp"
#include "resmgr/explain/verify_safety.hpp"
#include "resmgr/model/start_alone.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::edit::vip {
namespace {

void set_meta_if_missing(Draft& draft, pugi::xml_node primitive, const Pairs::value_type& meta) {
  if (cib::ResourceView(primitive).own_meta(meta.first).empty())
    update_block(draft, primitive, "meta_attributes", {meta});
}

/// Returns whether the keepalived import created the primitive. A service that was added to an imported group has
/// another agent.
bool is_created_by_import(const cib::Document& document, const pugi::xml_node& primitive) {
  const auto id = id_of(primitive);
  if (id == vip_score::import_tracker || id == vip_score::balancer || id.starts_with(vip_score::static_route_prefix))
    return true;
  const auto type = xml::attribute_or(primitive, "type");
  if (type == "Dummy") return is_imported(document, id);
  return (type == "IPaddr2" || type == "Route") && is_imported(document, failover_unit_id(document, id));
}

}  // namespace

Pairs::value_type quorum_meta(QuorumNeed need) {
  if (need == QuorumNeed::never) return {"requires", "nothing"};
  return {std::string(model::start_alone_attribute), "true"};
}

void set_quorum_need(Draft& draft, pugi::xml_node primitive, QuorumNeed need) {
  set_meta_if_missing(draft, primitive, quorum_meta(need));
}

std::vector<std::string> replace_legacy_properties(Draft& draft) {
  auto names = explain::legacy_vip_properties(draft.document());
  if (names.empty()) return names;
  for (auto set : draft.section("crm_config").children("cluster_property_set"))
    for (const auto& name : names) set.remove_child(set.find_child_by_attribute("nvpair", "name", name.c_str()));
  for (const auto& found : draft.section("resources").select_nodes(".//primitive")) {
    const auto primitive = found.node();
    const auto id = id_of(primitive);
    if (is_created_by_import(draft.document(), primitive)) {
      set_quorum_need(draft, primitive, QuorumNeed::never);
    } else if (id == vip_score::vip_check_tracker ||
               (id.starts_with("address-") && xml::attribute_or(primitive, "type") == "IPaddr2")) {
      set_quorum_need(draft, primitive, QuorumNeed::from_three_nodes);
    } else {
      continue;
    }
    set_meta_if_missing(draft, primitive, {"failure-timeout", start_retry_timeout});
  }
  return names;
}

}  // namespace relevo::edit::vip

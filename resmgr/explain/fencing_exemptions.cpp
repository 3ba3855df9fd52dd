// Sorts the resources that need no quorum into addresses and others, and compares two configurations.
#include "resmgr/explain/fencing_exemptions.hpp"

#include <algorithm>
#include <iterator>

#include "common/base/text.hpp"
#include "common/message/codes/verify.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::explain {
namespace {

bool belongs_to_address(const pugi::xml_node& resources, const std::string& id) {
  if (id == vip_score::import_tracker || id == vip_score::vip_check_tracker || id == vip_score::balancer) return true;
  const auto type = cib::ResourceView(xml::find(resources, "primitive", id)).type();
  if (!model::address_parameter("ocf", "heartbeat", type).empty() || type == "Route" || type == "ping") return true;
  // The keepalived import creates a Dummy resource for an instance whose notify scripts move the address.
  const auto is_instance = [name = "instance-" + id](const pugi::xml_node& pair) {
    return xml::attribute_or(pair, "name") == name;
  };
  return type == "Dummy" && xml::find(resources, "primitive", vip_score::import_tracker).find_node(is_instance);
}

template <class SortedIds>
std::vector<std::string> added_ids(const SortedIds& before, const SortedIds& after) {
  std::vector<std::string> added;
  std::ranges::set_difference(after, before, std::back_inserter(added));
  return added;
}

}  // namespace

FencingExemptions fencing_exemptions(const cib::Document& document) {
  FencingExemptions exempt;
  if (!cib::bool_option(document, "stonith-enabled")) return exempt;
  for (const auto& id : cib::resources_exempt_from_quorum(document, /*two_node=*/false))
    (belongs_to_address(document.section("resources"), id) ? exempt.addresses : exempt.others).push_back(id);
  return exempt;
}

UserMessage exemption_warning(const std::vector<std::string>& resources) {
  return msg::verify::not_protected_by_fencing(join(resources, ", "), resources.front());
}

std::vector<UserMessage> new_exemption_warnings(const cib::Document& before, const cib::Document& after) {
  std::vector<UserMessage> warnings;
  if (const auto exempt = added_ids(fencing_exemptions(before).others, fencing_exemptions(after).others);
      !exempt.empty())
    warnings.push_back(exemption_warning(exempt));
  // A change that enables fencing is meant to protect the services, so that effect needs no warning.
  if (!cib::bool_option(before, "stonith-enabled")) return warnings;
  if (const auto ignored =
          added_ids(cib::resources_with_ignored_exemption(before), cib::resources_with_ignored_exemption(after));
      !ignored.empty())
    warnings.push_back(msg::verify::service_exemption_ignored(join(ignored, ", ")));
  return warnings;
}

}  // namespace relevo::explain

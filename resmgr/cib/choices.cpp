// The choices between attributes and children that a table of names cannot say; see validate.hpp.
#include <array>

#include "common/message/codes/cib.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/validate.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::cib {
namespace {

bool has(const pugi::xml_node& node, const char* name) { return !node.attribute(name).empty(); }
bool holds(const pugi::xml_node& node, const char* name) { return !node.child(name).empty(); }

UserMessage id_or_reference(const pugi::xml_node& node) {
  return has(node, "id") != has(node, "id-ref") ? UserMessage() : msg::cib::needs_either_attribute("id", "id-ref");
}

UserMessage pair(const pugi::xml_node& node) {
  if (auto why = id_or_reference(node); !why.empty()) return why;
  return has(node, "id") && xml::attribute_or(node, "name").empty() ? msg::cib::attribute_missing("name")
                                                                    : UserMessage();
}

UserMessage primitive(const pugi::xml_node& node) {
  if (has(node, "template"))
    return has(node, "class") || has(node, "type") || has(node, "provider") ? msg::cib::template_with_agent()
                                                                            : UserMessage();
  if (!has(node, "class") || !has(node, "type")) return msg::cib::agent_missing();
  if (model::agent_class(xml::attribute_or(node, "class")).has_provider && !has(node, "provider"))
    return msg::cib::provider_missing();
  return {};
}

UserMessage rsc_template(const pugi::xml_node& node) {
  return model::agent_class(xml::attribute_or(node, "class")).has_provider && !has(node, "provider")
             ? msg::cib::provider_missing()
             : UserMessage();
}

UserMessage clone(const pugi::xml_node& node) {
  return holds(node, "primitive") != holds(node, "group") ? UserMessage() : msg::cib::clone_needs_one_child();
}

UserMessage bundle(const pugi::xml_node& node) {
  const int containers = holds(node, "docker") + holds(node, "podman") + holds(node, "rkt");
  return containers == 1 ? UserMessage() : msg::cib::bundle_needs_one_container();
}

UserMessage port_mapping(const pugi::xml_node& node) {
  return has(node, "port") != has(node, "range") ? UserMessage() : msg::cib::needs_either_attribute("port", "range");
}

UserMessage storage_mapping(const pugi::xml_node& node) {
  return has(node, "source-dir") != has(node, "source-dir-root")
             ? UserMessage()
             : msg::cib::needs_either_attribute("source-dir", "source-dir-root");
}

UserMessage operation(const pugi::xml_node& node) {
  if (auto why = id_or_reference(node); !why.empty()) return why;
  if (!has(node, "id")) return {};
  if (!has(node, "name")) return msg::cib::attribute_missing("name");
  if (!has(node, "interval")) return msg::cib::attribute_missing("interval");
  return has(node, "start-delay") && has(node, "interval-origin")
             ? msg::cib::attributes_exclusive("start-delay", "interval-origin")
             : UserMessage();
}

UserMessage location(const pugi::xml_node& node) {
  if (has(node, "rsc") + has(node, "rsc-pattern") + holds(node, "resource_set") != 1)
    return msg::cib::location_needs_one_resource();
  if (holds(node, "rule")) return has(node, "node") ? msg::cib::location_rule_with_node() : UserMessage();
  if (!has(node, "node")) return msg::cib::location_needs_node_or_rule();
  return has(node, "score") || has(node, "score-attribute") ? UserMessage() : msg::cib::attribute_missing("score");
}

/// A pair of attributes, or resource sets.
UserMessage pair_or_sets(const pugi::xml_node& node, const char* one, const char* two) {
  if (holds(node, "resource_set"))
    return has(node, one) || has(node, two) ? msg::cib::set_with_resources(one, two) : UserMessage();
  return has(node, one) && has(node, two) ? UserMessage() : msg::cib::needs_resources_or_set(one, two);
}

UserMessage colocation(const pugi::xml_node& node) { return pair_or_sets(node, "rsc", "with-rsc"); }

UserMessage order(const pugi::xml_node& node) {
  if (has(node, "kind") && has(node, "score")) return msg::cib::attributes_exclusive("kind", "score");
  return pair_or_sets(node, "first", "then");
}

UserMessage ticket(const pugi::xml_node& node) {
  return has(node, "rsc") != holds(node, "resource_set") ? UserMessage() : msg::cib::ticket_needs_resource_or_set();
}

UserMessage resource_set(const pugi::xml_node& node) {
  if (auto why = id_or_reference(node); !why.empty()) return why;
  return has(node, "id") && !holds(node, "resource_ref") ? msg::cib::child_missing("resource_ref") : UserMessage();
}

UserMessage rule(const pugi::xml_node& node) {
  if (auto why = id_or_reference(node); !why.empty()) return why;
  if (has(node, "score") && has(node, "score-attribute"))
    return msg::cib::attributes_exclusive("score", "score-attribute");
  return has(node, "id") && !xml::first_element(node) ? msg::cib::rule_empty() : UserMessage();
}

UserMessage expression(const pugi::xml_node& node) {
  const auto op = xml::attribute_or(node, "operation");
  const bool unary = op == "defined" || op == "not_defined";
  return unary || has(node, "value") ? UserMessage() : msg::cib::operation_needs_attribute(op, "value");
}

UserMessage date_expression(const pugi::xml_node& node) {
  const auto op = xml::attribute_or(node, "operation", "in_range");
  if (op == "gt") return has(node, "start") ? UserMessage() : msg::cib::operation_needs_attribute("gt", "start");
  if (op == "lt") return has(node, "end") ? UserMessage() : msg::cib::operation_needs_attribute("lt", "end");
  if (op == "date_spec") return holds(node, "date_spec") ? UserMessage() : msg::cib::date_spec_missing();
  return has(node, "start") || has(node, "end") ? UserMessage() : msg::cib::date_range_missing();
}

UserMessage fencing_level(const pugi::xml_node& node) {
  if (xml::attribute_or(node, "index").find_first_not_of('0') == std::string_view::npos)
    return msg::cib::fencing_level_zero();
  const bool by_attribute = has(node, "target-attribute");
  if (by_attribute != has(node, "target-value")) return msg::cib::fencing_target_incomplete();
  return has(node, "target") + has(node, "target-pattern") + by_attribute == 1
             ? UserMessage()
             : msg::cib::fencing_level_needs_one_target();
}

UserMessage permission(const pugi::xml_node& node) {
  return has(node, "xpath") + has(node, "reference") + has(node, "object-type") == 1
             ? UserMessage()
             : msg::cib::permission_needs_one_target();
}

using Check = UserMessage (*)(const pugi::xml_node&);
constexpr std::array<std::pair<std::string_view, Check>, 19> checks{{
    {"nvset", id_or_reference}, {"nvpair", pair}, {"primitive", primitive}, {"template", rsc_template},
    {"clone", clone}, {"bundle", bundle}, {"port-mapping", port_mapping}, {"storage-mapping", storage_mapping},
    {"op", operation}, {"rsc_location", location}, {"rsc_colocation", colocation}, {"rsc_order", order},
    {"rsc_ticket", ticket}, {"resource_set", resource_set}, {"rule", rule}, {"expression", expression},
    {"date_expression", date_expression}, {"fencing-level", fencing_level}, {"acl_permission", permission}}};

}  // namespace

UserMessage choice_fault(std::string_view type, const pugi::xml_node& node) {
  for (const auto& [name, check] : checks)
    if (type == name) return check(node);
  return {};
}

}  // namespace relevo::cib

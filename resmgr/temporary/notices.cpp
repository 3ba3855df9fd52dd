// Describes the settings, their purpose and the fate of their owner.
#include "resmgr/temporary/notices.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/temporary.hpp"
#include "common/xml/tree.hpp"

namespace relevo::temporary {
namespace {

namespace wording = msg::temporary;

/// Returns the name of the resource or node to which an nvpair belongs.
std::string subject_of(const pugi::xml_node& pair) {
  auto holder = pair.parent().parent();
  if (std::string_view(holder.name()) == "transient_attributes") holder = holder.parent();
  return std::string(xml::attribute_or(holder, "uname", xml::attribute_or(holder, "id")));
}

UserMessage settings_text(const Holding& holding) {
  std::vector<UserMessage> parts;
  for (const auto& [record, element] : holding.settings) {
    const auto name = xml::attribute_or(element, "name");
    if (name.empty())
      parts.push_back(wording::constraint(record.element_id));
    else if (name == "maintenance-mode")
      parts.push_back(wording::maintenance_mode());
    else
      parts.push_back(wording::attribute(name, xml::attribute_or(element, "value"), subject_of(element)));
    for (const auto& text : record.replaced) {
      pugi::xml_document replaced;
      replaced.load_string(text.c_str());
      parts.push_back(wording::replaced_constraint(xml::attribute_or(replaced.first_child(), "id")));
    }
  }
  return join_messages(parts, ", ");
}

UserMessage purpose_text(Purpose purpose) {
  const std::array texts{&wording::restart,        &wording::move,           &wording::drill,
                         &wording::fencing_test,   &wording::deletion,       &wording::service_removal,
                         &wording::service_update, &wording::cluster_update, &wording::renewal,
                         &wording::apply};
  return (*texts.at(static_cast<std::size_t>(purpose)))();
}

UserMessage fate_text(const Holding& holding) {
  const auto& node = holding.owner.node;
  if (holding.fate == Fate::rebooted) return wording::node_rebooted(node);
  if (holding.fate == Fate::fenced) return wording::node_fenced(node);
  return holding.fate == Fate::removed ? wording::node_removed(node) : wording::command_ended(node);
}

std::string pair_revert_command(const Setting& setting) {
  const auto name = xml::attribute_or(setting.element, "name");
  const auto subject = subject_of(setting.element);
  if (name == "maintenance-mode") return "relevo property set maintenance-mode=false";
  if (setting.is_transient())
    return fmt::format("relevo crm_attribute --node {} --name {} --lifetime reboot --delete", subject, name);
  if (name != "target-role") return fmt::format("relevo node un{} {}", name, subject);
  pugi::xml_document previous;
  previous.load_string(setting.record.previous.c_str());
  const auto role = xml::attribute_or(previous.first_child(), "value");
  return role.empty() ? "relevo resource enable " + subject
                      : fmt::format("relevo resource meta {} target-role={}", subject, role);
}

}  // namespace

std::string revert_command(const Holding& holding) {
  // The node may be running resources without its daemons. Without maintenance mode, it could be fenced for that.
  if (holding.purpose == Purpose::renewal && holding.fate == Fate::absent)
    return "relevo cluster start " + holding.owner.node;
  if (holding.purpose == Purpose::service_update) return "relevo service update " + holding.service;
  if (!holding.service.empty()) return "relevo service start " + holding.service;
  std::vector<std::string> stopped, constraints;
  for (const auto& [record, element] : holding.settings) {
    if (xml::attribute_or(element, "name") == "target-role") stopped.push_back(subject_of(element));
    if (!element.attribute("name")) constraints.push_back(record.element_id);
  }
  if (stopped.size() > 1) return "relevo resource enable " + join(stopped, " ");
  if (constraints.size() == holding.settings.size()) return "relevo constraint delete " + join(constraints, " ");
  return pair_revert_command(*std::ranges::find_if(
      holding.settings, [](const Setting& setting) { return !setting.element.attribute("name").empty(); }));
}

UserMessage status_warning(const Holding& holding, const std::string& command) {
  if (holding.fate == Fate::running) return {};
  const auto purpose = purpose_text(holding.purpose), settings = settings_text(holding);
  if (holding.fate == Fate::absent) {
    // The cluster fences no node in maintenance mode, so the owner of a renewal would stay absent.
    const auto text = holding.purpose == Purpose::renewal ? wording::renewal_absent : wording::owner_absent;
    return text(purpose, settings, holding.owner.node, command);
  }
  if (holding.is_revertible()) return wording::revert_pending(purpose, settings, fate_text(holding));
  return wording::abandoned(purpose, settings, fate_text(holding), command);
}

UserMessage revert_event(const Holding& holding) {
  return wording::reverted(purpose_text(holding.purpose), settings_text(holding), fate_text(holding));
}

}  // namespace relevo::temporary

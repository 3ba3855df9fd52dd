// The Builder methods for the node, primitive, rsc_template, group, clone, ms and tag statements.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "cli/compat/crmsh/builder.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/fence_devices.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/references.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/fence_agents.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Adds `provides=unfencing` to a new fence device whose agent needs it.
void add_unfencing(edit::Draft& draft, pugi::xml_node device) {
  for (const auto& set : device.children("meta_attributes"))
    if (set.find_child_by_attribute("nvpair", "name", "provides")) return;
  const auto metadata = metadata::fence_agent_metadata({"stonith", "", std::string(xml::attribute_or(device, "type"))});
  if (!metadata) return;
  if (const auto meta = edit::with_unfencing({}, *metadata); !meta.empty())
    edit::update_block(draft, device, "meta_attributes", meta);
}

}  // namespace

void Builder::node() {
  auto first = tokens_.take();
  const bool has_id = first.ends_with(':');
  const auto uname = has_id ? tokens_.take() : first;
  if (has_id) first.pop_back();
  // Find an existing node by its name and keep its ID, which the statement may omit.
  auto old = draft_.section("nodes").find_child([&](const auto& n) { return xml::attribute_or(n, "uname") == uname; });
  auto element = create_element("nodes", "node", old ? std::string(xml::attribute_or(old, "id")) : first, old);
  xml::set_attribute(element, "uname", uname);
  blocks(element, "attributes");
}

void Builder::primitive(const char* tag) {
  const auto id = tokens_.take();
  auto agent = tokens_.take();
  if (!id.empty() && agent.empty()) return change_.add_error(msg::crm::agent_missing(id));
  const bool is_new = !edit::find_resource(draft_.document(), id);
  auto element = create_element("resources", tag, id);
  if (!element) return;
  if (agent.starts_with('@')) {
    xml::set_attribute(element, "template", agent.substr(1));
  } else {
    if (agent.find(':') == std::string::npos && find_agent_) agent = find_agent_(agent);
    auto parts = split(agent, ':');
    // The name of a systemd unit may contain colons.
    if (const auto parsed = metadata::parse_agent(agent); parsed && parsed->provider.empty())
      parts = {parsed->standard, parsed->type};
    if (parts.size() < 2 || parts.size() > 3) return change_.add_error(msg::crm::invalid_agent(id, agent));
    xml::set_attribute(element, "class", parts[0]);
    if (parts.size() == 3) xml::set_attribute(element, "provider", parts[1]);
    xml::set_attribute(element, "type", parts.back());
  }
  blocks(element, "params");
  if (is_new && xml::attribute_or(element, "class") == "stonith") add_unfencing(draft_, element);
}

void Builder::group_or_clone(const char* tag, bool promotable) {
  const auto id = tokens_.take();
  std::vector<std::string> members;
  while (!tokens_.done() && !is_block_word(tokens_.peek()) && !pair_of(tokens_.peek()))
    members.push_back(tokens_.take());
  if (members.empty() || (std::string_view(tag) == "clone" && members.size() != 1))
    return change_.add_error(members.empty() ? msg::crm::members_missing(name_, id)
                                             : msg::crm::too_many_clone_members(name_, id));
  auto element = create_element("resources", tag, id);
  if (!element) return;
  release_members(element, members);
  for (const auto& member : members) {
    const auto found = edit::find_resource(draft_.document(), member);
    if (!found) return change_.add_error(found.error().reason);
    auto parent = found->parent();
    if (parent == element) {
      element.append_move(*found);
      continue;
    }
    // A new member passes its constraints to the group or clone. Its former parent is deleted if it becomes empty.
    element.append_move(*found);
    edit::rename_in_constraints(draft_, member, id);
    if (std::string_view(parent.name()) != "resources" && !xml::child(parent, "primitive") &&
        !xml::child(parent, "group"))
      parent.parent().remove_child(parent);
  }
  blocks(element, "params");
  if (promotable) edit::update_block(draft_, element, "meta_attributes", {{"promotable", "true"}});
}

void Builder::tag() {
  auto id = tokens_.take();
  if (id.ends_with(':')) id.pop_back();
  auto element = create_element("tags", "tag", id);
  for (const auto& member : tokens_.rest()) xml::set_attribute(element.append_child("obj_ref"), "id", member);
}

bool Builder::is_block_word(const std::string& word) {
  constexpr std::array words = {"params", "attributes", "meta", "op", "operations", "utilization"};
  return std::find(words.begin(), words.end(), word) != words.end();
}

void Builder::release_members(pugi::xml_node element, const std::vector<std::string>& members) {
  for (auto child = xml::first_element(element); child;) {
    const auto next = xml::next_element(child);
    if (std::find(members.begin(), members.end(), xml::attribute_or(child, "id")) == members.end())
      draft_.section("resources").append_move(child);
    child = next;
  }
}

void Builder::blocks(pugi::xml_node element, const char* parameters) {
  if (!element) return;
  const std::string id(xml::attribute_or(element, "id"));
  std::map<std::string, edit::Pairs> found;
  std::string block = parameters;
  pugi::xml_node op;
  while (!tokens_.done() && change_.errors.empty()) {
    const auto word = tokens_.take();
    if (is_block_word(word)) {
      block = word == "attributes" ? "params" : word;
      if (word == "op") op = operation(element, id);
      continue;
    }
    const auto pair = pair_of(word);
    if (!pair) return change_.add_error(msg::crm::invalid_pair(name_, id, word));
    if (pair->first == "description" && found.empty() && !op)
      xml::set_attribute(element, "description", pair->second);
    else if (block == "op")
      xml::set_attribute(op, pair->first, pair->second);
    else if (!pair->first.starts_with('$'))
      found[block == "attributes" ? "params" : block].push_back(*pair);
  }
  // The ID of an operation includes its interval, which is known only after all options have been read.
  for (auto one : xml::child(element, "operations").children("op")) {
    if (!one.attribute("interval")) xml::set_attribute(one, "interval", "0s");
    xml::set_attribute(one, "id",
                       fmt::format("{}-{}-{}", id, xml::attribute_or(one, "name"), xml::attribute_or(one, "interval")));
  }
  edit::add_block(draft_, element, "instance_attributes", found["params"]);
  edit::add_block(draft_, element, "meta_attributes", found["meta"]);
  edit::add_block(draft_, element, "utilization", found["utilization"]);
}

pugi::xml_node Builder::operation(pugi::xml_node element, const std::string& id) {
  auto operations = xml::child(element, "operations");
  if (!operations) operations = element.append_child("operations");
  auto op = operations.append_child("op");
  const auto name = tokens_.take();
  xml::set_attribute(op, "id", fmt::format("{}-{}", id, name));
  xml::set_attribute(op, "name", name);
  return op;
}

}  // namespace relevo::cli::crmsh

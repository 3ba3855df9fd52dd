// Parses the statements primitive, rsc_template, monitor, group, clone, ms, bundle, tag and fencing_topology.
#include <map>

#include "cli/compat/crmsh/language/parsers.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::cli::crmsh {
namespace {

void parse_agent_name(TokenCursor& words, Element resource, const ParseContext& context) {
  const auto* syntax = "[CLASS:[PROVIDER:]]TYPE";
  const auto agent = words.peek();
  if (agent.empty() || at_block_keyword(words) || pair_of(agent)) return words.expected(syntax);
  if (agent.starts_with('@')) {
    xml::set_attribute(resource, "template", words.take().substr(1));
    return;
  }
  auto parts = split(agent, ':');
  if (parts.size() == 1) parts.insert(parts.begin(), "ocf");
  if (!model::agent_class(parts[0]).has_provider)
    parts = {parts[0], split_at_colon(agent).second};  // the name of a systemd unit may contain colons
  else if (parts.size() == 2)
    parts = {parts[0], context.find_provider ? context.find_provider(parts[1]) : "heartbeat", parts[1]};
  if (parts.size() > 3 || has_word(parts, "")) return words.expected(syntax);
  words.take();
  xml::set_attribute(resource, "class", parts[0]);
  if (parts.size() == 3) xml::set_attribute(resource, "provider", parts[1]);
  xml::set_attribute(resource, "type", parts.back());
}

Element child_or_new(Element parent, const char* tag) {
  return parent.child(tag) ? parent.child(tag) : parent.append_child(tag);
}

void parse_operation(TokenCursor& words, Element op) {
  if (op.parent().attribute("id-ref")) return words.reject(msg::crm::operations_with_reference());
  if (pair_of(words.peek())) return words.expected("ACTION");
  xml::set_attribute(op, "name", words.take("ACTION"));
  while (const auto pair = pair_of(words.peek())) {
    if (is_operation_option(pair->first) || pair->first.starts_with('$')) {
      words.take_option(op);
      continue;
    }
    words.take();
    const auto nvpair = child_or_new(op, "instance_attributes").append_child("nvpair");
    xml::set_attribute(nvpair, "name", pair->first);
    xml::set_attribute(nvpair, "value", pair->second);
  }
  if (op.first_child() && !op.attribute("interval") && attr(op, "name") == "monitor")
    return words.expected("interval=INTERVAL");
  if (!op.attribute("interval")) xml::set_attribute(op, "interval", "0");
  if (words.at({"rule"}) || words.peek().ends_with(':') || words.peek().starts_with('@'))
    parse_attribute_set(words, op.append_child("instance_attributes"));
  while (accept_attribute_set(words, op, "op_params", "instance_attributes") ||
         accept_attribute_set(words, op, "op_meta", "meta_attributes"))
    continue;
}

bool accept_resource_set(TokenCursor& words, Element resource) {
  return accept_attribute_set(words, resource, "params", "instance_attributes") ||
         accept_attribute_set(words, resource, "attributes", "instance_attributes") ||
         accept_attribute_set(words, resource, "meta", "meta_attributes") ||
         accept_attribute_set(words, resource, "utilization", "utilization");
}

/// Parses the description and the blocks of a resource. Attributes before the first keyword are parameters.
void parse_blocks(TokenCursor& words, Element resource) {
  words.take_options(resource, {"description"});
  if (!at_block_keyword(words)) parse_attribute_set(words, resource.append_child("instance_attributes"));
  for (;;) {
    if (words.accept("operations"))
      words.take_options(child_or_new(resource, "operations"), {"id", "id-ref"});
    else if (words.accept("op"))
      parse_operation(words, child_or_new(resource, "operations").append_child("op"));
    else if (!accept_resource_set(words, resource))
      return;
  }
}

/// The XML attributes that select the nodes of a fencing level.
using FencingTarget = std::map<std::string, std::string>;

bool at_fencing_target(const TokenCursor& words) { return words.peek().find(':') != std::string::npos; }

FencingTarget parse_fencing_target(TokenCursor& words) {
  if (const auto node = words.take_label()) return {{"target", *node}};
  const auto [kind, selector] = split_at_colon(words.peek());
  const auto pair = pair_of(selector);
  if (kind != "pattern" && (kind != "attr" || !pair)) words.expected("NODE:|attr:NAME=VALUE|pattern:REGEX");
  words.take();
  if (kind == "attr" && pair) return {{"target-attribute", pair->first}, {"target-value", pair->second}};
  return {{"target-pattern", selector}};
}

}  // namespace

bool is_operation_option(std::string_view name) {
  return is_one_of(name, {"id", "name", "interval", "timeout", "description", "start-delay", "interval-origin",
                          "enabled", "record-pending", "role", "on-fail"});
}

void parse_reference(TokenCursor& words, Element reference) {
  if (words.peek().empty() || pair_of(words.peek())) return words.expected("ID");
  xml::set_attribute(reference, "id", words.take());
}

void parse_id(TokenCursor& words, Element object) {
  if (words.peek().starts_with("id=") && words.peek() != "id=") return words.take_option(object);
  parse_reference(words, object);
}

void parse_primitive(TokenCursor& words, Element object, const ParseContext& context) {
  parse_id(words, object);
  parse_agent_name(words, object, context);
  parse_blocks(words, object);
}

void parse_monitor(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  const auto [resource, role] = split_at_colon(words.take("RESOURCE[:ROLE]"));
  const auto [interval, timeout] = split_at_colon(words.peek());
  if (!parse_duration(interval) || (!timeout.empty() && !parse_duration(timeout))) words.expected("INTERVAL[:TIMEOUT]");
  words.take();
  xml::set_attribute(object, "id", resource);
  const auto op = object.append_child("op");
  xml::set_attribute(op, "name", "monitor");
  if (!role.empty()) xml::set_attribute(op, "role", role_value(role));
  xml::set_attribute(op, "interval", interval);
  if (!timeout.empty()) xml::set_attribute(op, "timeout", timeout);
}

void parse_group_or_clone(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  parse_id(words, object);
  Words members;
  while (!at_block_keyword(words) && !pair_of(words.peek())) {
    if (!members.empty() && !has_tag(object, {"group"})) return words.reject(msg::crm::clone_needs_one_member());
    members.push_back(words.take());
  }
  if (members.empty()) return words.expected("RESOURCE");
  parse_blocks(words, object);
  for (const auto& member : members) xml::set_attribute(object.append_child("resource_ref"), "id", member);
}

void parse_bundle(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  parse_id(words, object);
  words.take_options(object, {"description"});
  for (;;) {
    if (words.at({"docker", "podman", "rkt", "network", "storage"}))
      words.take_any_options(child_or_new(object, to_lower(words.take()).c_str()));
    else if (words.accept("port-mapping"))
      words.take_any_options(child_or_new(object, "network").append_child("port-mapping"));
    else if (words.accept("storage-mapping"))
      words.take_any_options(child_or_new(object, "storage").append_child("storage-mapping"));
    else if (words.accept("primitive"))
      parse_reference(words, object.append_child("resource_ref"));
    else if (!accept_resource_set(words, object))
      return;
  }
}

void parse_tag(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  if (const auto id = words.take_label())
    xml::set_attribute(object, "id", *id);
  else
    parse_id(words, object);
  if (words.done()) words.expected("RESOURCE");
  while (!words.done()) parse_reference(words, object.append_child("obj_ref"));
}

void parse_fencing_topology(TokenCursor& words, Element object, const ParseContext& context) {
  constexpr int max_levels = 9;
  std::map<FencingTarget, int> last_index;
  while (!words.done()) {
    std::vector<FencingTarget> targets;
    if (at_fencing_target(words))
      targets.push_back(parse_fencing_target(words));
    else
      for (const auto& node : context.nodes) targets.push_back({{"target", node}});
    if (targets.empty()) return words.expected("NODE:");
    Words levels;
    while (!at_fencing_target(words) && !has_word(split(words.peek(), ','), "") && !words.done())
      levels.push_back(words.take());
    if (levels.empty()) return words.expected("DEVICE[,DEVICE...]");
    for (const auto& target : targets)
      for (const auto& devices : levels) {
        if (++last_index[target] > max_levels) return words.reject(msg::crm::too_many_levels(max_levels));
        const auto level = object.append_child("fencing-level");
        for (const auto& [name, value] : target) xml::set_attribute(level, name, value);
        xml::set_attribute(level, "index", std::to_string(last_index[target]));
        xml::set_attribute(level, "devices", devices);
      }
  }
}

}  // namespace relevo::cli::crmsh

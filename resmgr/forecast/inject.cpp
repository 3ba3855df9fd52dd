// Writes simulated node, ticket, quorum and operation events into the CIB.
#include "resmgr/forecast/inject.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/explain.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::forecast {
namespace {

/// Finds a primitive by its ID, which may be followed by a clone instance number.
pugi::xml_node find_primitive(const cib::Document& document, std::string_view name) {
  const auto resources = document.section("resources");
  if (const auto found = xml::find(resources, "primitive", name)) return found;
  return xml::find(resources, "primitive", model::primitive_id(name));
}

void set_node_state(pugi::xml_node state, std::string_view in_ccm, std::string_view crmd, std::string_view join,
                    std::string_view expected) {
  xml::set_attribute(state, "in_ccm", in_ccm);
  xml::set_attribute(state, "crmd", crmd);
  xml::set_attribute(state, "join", join);
  xml::set_attribute(state, "expected", expected);
}

bool is_known(const cib::Document& document, std::string_view node) {
  if (configured_node(document.root(), node)) return true;
  const auto states = document.section("status").children("node_state");
  return std::any_of(states.begin(), states.end(),
                     [&](const auto& state) { return equals_ignoring_case(xml::attribute_or(state, "uname"), node); });
}

}  // namespace

Status inject_node_event(cib::Document& document, std::string_view node, NodeEvent event, WallTime now) {
  if (!is_known(document, node)) {
    if (event != NodeEvent::up) return fail(ErrorKind::not_found, msg::explain::node_not_found(node));
    auto added = child_of(document.configuration(), "nodes").append_child("node");
    xml::set_attribute(added, "id", node);
    xml::set_attribute(added, "uname", node);
  }
  StatusWriter writer(document.root(), now);
  auto state = writer.node_state(node);
  if (event == NodeEvent::up) {
    set_node_state(state, "true", "online", "member", "member");
  } else if (event == NodeEvent::leave) {
    set_node_state(state, "false", "offline", "down", "down");
  } else {
    set_node_state(state, "false", "online", "member", "member");
  }
  return {};
}

void inject_ticket_event(cib::Document& document, std::string_view ticket, TicketEvent event) {
  auto tickets = child_of(child_of(document.root(), "status"), "tickets");
  auto state = xml::child(tickets, "ticket_state", ticket);
  if (!state) {
    state = tickets.append_child("ticket_state");
    xml::set_attribute(state, "id", ticket);
  }
  switch (event) {
    case TicketEvent::grant:
      xml::set_attribute(state, "granted", "true");
      break;
    case TicketEvent::revoke:
      xml::set_attribute(state, "granted", "false");
      break;
    case TicketEvent::standby:
      xml::set_attribute(state, "standby", "true");
      break;
    case TicketEvent::activate:
      xml::set_attribute(state, "standby", "false");
      break;
  }
}

void inject_quorum(cib::Document& document, bool quorate) {
  xml::set_attribute(document.root(), "have-quorum", quorate ? "1" : "0");
}

Result<OperationSpec> parse_operation_spec(std::string_view text) {
  const auto invalid_spec = [&] { return fail(ErrorKind::invalid, msg::explain::invalid_operation_spec(text)); };
  const auto equals = text.rfind('=');
  const auto at = text.rfind('@', equals);
  if (equals == std::string_view::npos || at == std::string_view::npos) return invalid_spec();
  const auto rc = parse_int(text.substr(equals + 1));
  auto key = text.substr(0, at);
  const auto last = key.rfind('_');
  if (!rc || *rc < 0 || *rc > 255 || last == std::string_view::npos) return invalid_spec();
  const auto interval = parse_uint(key.substr(last + 1));
  key = key.substr(0, last);
  // The names migrate_to and migrate_from contain the separator themselves.
  std::size_t split = key.rfind('_');
  for (const std::string_view suffix : {"_migrate_to", "_migrate_from"})
    if (key.ends_with(suffix)) split = key.size() - suffix.size();
  if (!interval || *interval > 1'000'000'000'000 || split == std::string_view::npos || split == 0)
    return invalid_spec();
  return OperationSpec{std::string(key.substr(0, split)), std::string(key.substr(split + 1)),
                       std::chrono::milliseconds(*interval), std::string(text.substr(at + 1, equals - at - 1)),
                       static_cast<int>(*rc)};
}

Status inject_result(cib::Document& document, const OperationSpec& spec, WallTime now) {
  const auto primitive = find_primitive(document, spec.resource);
  if (!primitive) return fail(ErrorKind::not_found, msg::explain::invalid_resource_name(spec.resource));
  if (!is_known(document, spec.node)) return fail(ErrorKind::not_found, msg::explain::node_not_found(spec.node));
  const cib::ResourceView agent(primitive);
  StatusWriter writer(document.root(), now);
  OperationResult result{std::string(xml::attribute_or(primitive, "id")),
                         std::string(agent.agent_class()),
                         std::string(agent.provider()),
                         std::string(agent.type()),
                         spec.operation,
                         spec.interval,
                         spec.rc};
  // A probe expects "not running", and its result never increases the fail count.
  result.expected = spec.operation == "monitor" && spec.interval.count() == 0 ? model::ocf_not_running : model::ocf_ok;
  result.reason = "Simulated action result";
  if (result.rc != result.expected && !(spec.operation == "monitor" && spec.interval.count() == 0))
    writer.count_failure(spec.node, result.resource, fmt::format("{}_{}", spec.operation, spec.interval.count()));
  writer.write(spec.node, result);
  return {};
}

}  // namespace relevo::forecast

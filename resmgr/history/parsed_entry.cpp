// Parses history elements in one pass over their attributes, and implements the order and the outcome of entries.
#include "resmgr/history/parsed_entry.hpp"

#include <cstring>

#include "resmgr/history/transition_key.hpp"
#include "resmgr/model/clamp_timestamp.hpp"

namespace relevo::op_history {
namespace {

/// Looks up the XML attributes of an element. They are usually requested in document order, so each search starts after
/// the previous match.
class AttributeCursor {
 public:
  explicit AttributeCursor(const pugi::xml_node& element) : element_(element), next_(element.first_attribute()) {}
  pugi::xml_attribute operator[](const char* name) {
    for (auto a = next_; a; a = a.next_attribute()) {
      const char* const own = a.name();
      if (*own != *name || std::strcmp(own, name) != 0) continue;
      next_ = a.next_attribute();
      return a;
    }
    return element_.attribute(name);
  }

 private:
  pugi::xml_node element_;
  pugi::xml_attribute next_;
};

/// Relevo never writes the statuses 12 and 13. An entry with one of them is ignored like a cancelled operation.
bool is_ignored_status(model::OpStatus status) {
  const auto number = static_cast<int>(status);
  return status == model::OpStatus::cancelled || number == 12 || number == 13;
}

}  // namespace

ParsedResource parse_resource(const pugi::xml_node& element) {
  AttributeCursor in(element);
  ParsedResource resource;
  resource.id = in["id"].value();
  resource.type = in["type"].value();
  resource.agent_class = in["class"].value();
  resource.provider = in["provider"].value();
  resource.locked_at = model::clamp_timestamp(in["shutdown-lock"].as_llong());
  return resource;
}

ParsedEntry parse_entry(const pugi::xml_node& element) {
  AttributeCursor in(element);
  ParsedEntry entry;
  entry.element = element;
  entry.operation = in["operation"].value();
  entry.expected = TransitionKey(in["transition-key"].value()).expected_rc();
  entry.call_id = in["call-id"].as_llong();
  entry.result = in["rc-code"].as_int();
  entry.status = static_cast<model::OpStatus>(in["op-status"].as_int());
  entry.interval = std::chrono::milliseconds(in["interval"].as_llong());
  entry.changed_at = model::clamp_timestamp(in["last-rc-change"].as_llong());
  return entry;
}

bool happened_before(const ParsedEntry& a, const ParsedEntry& b) {
  const bool a_pending = a.awaits_call_id(), b_pending = b.awaits_call_id();
  if (a_pending != b_pending) {
    const TransitionKey key_a(a.text("transition-key")), key_b(b.text("transition-key"));
    if (key_a.dc_uuid() != key_b.dc_uuid()) return b_pending;
    // A simulation uses transition number -1. The conversion to unsigned sorts it after all others.
    const auto transition_a = static_cast<unsigned>(key_a.transition()),
               transition_b = static_cast<unsigned>(key_b.transition());
    return a_pending ? transition_a < transition_b : transition_a <= transition_b;
  }
  if (a.call_id != b.call_id) return a.call_id < b.call_id;
  if (a.changed_at != b.changed_at) return a.changed_at < b.changed_at;
  return a.result == a.expected && b.result != b.expected;
}

Outcome outcome_of(const ParsedEntry& entry, bool is_monitor) {
  using model::OpStatus;
  using Kind = Outcome::Kind;
  if (is_ignored_status(entry.status)) return {Kind::nothing};
  switch (entry.status) {
    case OpStatus::pending:
      return {Kind::pending};
    // These statuses mean that the agent cannot work on this node.
    case OpStatus::error_hard:
    case OpStatus::not_installed:
    case OpStatus::no_fence_device:
    case OpStatus::no_secrets:
      return {Kind::result, model::ocf_not_installed, false};
    // The agent cannot work on any node.
    case OpStatus::error_fatal:
      return {Kind::result, model::ocf_not_configured, false};
    // These statuses are failures even if the exit code indicates success.
    case OpStatus::timeout:
    case OpStatus::not_supported:
    case OpStatus::not_connected:
    case OpStatus::invalid:
      return {Kind::result,
              entry.result == model::ocf_ok || entry.result == entry.expected ? model::ocf_error : entry.result, false};
    // With `done`, `error` or an unknown status, the exit code decides.
    default:
      break;
  }
  // A degraded result counts as success for a monitor, but not for any other operation.
  int code = entry.result;
  if (is_monitor && code == model::ocf_degraded) code = model::ocf_ok;
  if (is_monitor && code == model::ocf_degraded_promoted) code = model::ocf_promoted;
  return {Kind::result, code, code == entry.expected};
}

}  // namespace relevo::op_history

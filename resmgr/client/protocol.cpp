// JSON of the local socket. Every read tolerates what it does not expect.
#include "resmgr/client/protocol.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>

#include "common/message/codec.hpp"
#include "common/message/codes/client.hpp"
#include "common/message/codes/history.hpp"
#include "common/xml/chars.hpp"

namespace relevo::resmgr {
namespace {

using nlohmann::json;

constexpr std::array<std::pair<cib::Verb, std::string_view>, 6> verbs{{
    {cib::Verb::create, "create"},
    {cib::Verb::modify, "modify"},
    {cib::Verb::replace, "replace"},
    {cib::Verb::remove, "remove"},
    {cib::Verb::erase, "erase"},
    {cib::Verb::bump, "bump"},
}};

constexpr std::array<std::pair<ErrorKind, std::string_view>, 10> kinds{{
    {ErrorKind::failed, "failed"},
    {ErrorKind::invalid, "invalid"},
    {ErrorKind::not_found, "not_found"},
    {ErrorKind::exists, "exists"},
    {ErrorKind::not_connected, "not_connected"},
    {ErrorKind::no_quorum, "no_quorum"},
    {ErrorKind::permission, "permission"},
    {ErrorKind::timeout, "timeout"},
    {ErrorKind::unsupported, "unsupported"},
    {ErrorKind::try_again, "try_again"},
}};

constexpr std::array<std::pair<FenceState, std::string_view>, 3> fence_states{{
    {FenceState::pending, "pending"},
    {FenceState::success, "success"},
    {FenceState::failed, "failed"},
}};

/// Nobody waits longer, and clocks count in nanoseconds.
constexpr std::int64_t longest_ms = std::chrono::milliseconds(std::chrono::days(365)).count();

const json* member(const json& object, const char* name) {
  if (!object.is_object()) return nullptr;
  const auto found = object.find(name);
  return found == object.end() ? nullptr : &*found;
}

/// Stores a message as English text, and also encoded if it has a code. Earlier releases read only the text.
void put_message(json& object, const char* text_name, const char* typed_name, const UserMessage& message) {
  object[text_name] = message.text();
  if (!message.code().empty()) object[typed_name] = message_to_json(message);
}

/// Reads what put_message() stores. Returns the text verbatim if the encoded message is missing or unknown.
UserMessage get_message(const json& object, const char* text_name, const char* typed_name) {
  const auto text = text_of(object, text_name);
  const auto* typed = member(object, typed_name);
  return typed != nullptr ? message_from_json(*typed, text) : verbatim(text);
}

json holds_json(const model::Holds& holds) {
  auto blockers = json::object();
  for (const auto& [node, blocker] : holds.fencing_blockers) {
    put_message(blockers[node], "reason", "typed_reason", blocker.why);
    if (!blocker.advice.empty()) put_message(blockers[node], "advice", "typed_advice", blocker.advice);
  }
  return {{"guarded_nodes", holds.guarded_nodes},
          {"fencing_blockers", std::move(blockers)},
          {"nodes_being_fenced", holds.nodes_being_fenced},
          {"refused_resources", holds.refused_resources},
          {"lost_during_pause", holds.lost_during_pause},
          {"unobserved_nodes", holds.unobserved_nodes}};
}

/// Returns the strings in an array member, and ignores its other elements.
std::vector<std::string> strings_in(const json& object, const char* name) {
  std::vector<std::string> strings;
  if (const auto* array = member(object, name); array != nullptr && array->is_array())
    for (const auto& item : *array)
      if (item.is_string()) strings.push_back(item.get<std::string>());
  return strings;
}

std::set<std::string> names_in(const json& object, const char* name) {
  const auto names = strings_in(object, name);
  return {names.begin(), names.end()};
}

model::Holds holds_from(const json& value) {
  model::Holds holds;
  holds.guarded_nodes = names_in(value, "guarded_nodes");
  holds.unobserved_nodes = names_in(value, "unobserved_nodes");
  holds.nodes_being_fenced = names_in(value, "nodes_being_fenced");
  holds.refused_resources = names_in(value, "refused_resources");
  holds.lost_during_pause = text_of(value, "lost_during_pause");
  if (const auto* blockers = member(value, "fencing_blockers"); blockers != nullptr && blockers->is_object())
    for (const auto& [node, blocker] : blockers->items())
      holds.fencing_blockers[node] = {get_message(blocker, "reason", "typed_reason"),
                                      get_message(blocker, "advice", "typed_advice")};
  return holds;
}

Result<cib::Operation> operation_from(const json& value) {
  cib::Operation operation;
  const auto verb = text_of(value, "verb");
  bool known = false;
  for (const auto& [v, word] : verbs) {
    if (word != verb) continue;
    operation.verb = v;
    known = true;
  }
  if (!known) return fail(ErrorKind::invalid, msg::client::unknown_verb(verb));
  operation.target = text_of(value, "target");
  operation.xml = text_of(value, "xml");
  operation.allow_create = flag_of(value, "allow_create");
  operation.if_exists = flag_of(value, "if_exists");
  operation.all_matches = flag_of(value, "all_matches");
  return operation;
}

}  // namespace

Result<json> read_json(std::string_view text) {
  // Whoever copies a value, or writes it, goes down to its end: one that is nested without end would end the process.
  constexpr int deepest = 64;
  bool is_too_deep = false;
  const auto look = [&](int depth, json::parse_event_t, const json&) {
    is_too_deep = is_too_deep || depth > deepest;
    return !is_too_deep;
  };
  auto value = json::parse(text, look, false);
  if (is_too_deep) return fail(ErrorKind::invalid, msg::client::json_too_deep(deepest));
  if (value.is_discarded() || !value.is_object()) return fail(ErrorKind::invalid, msg::client::not_json_object());
  return value;
}

Status check_readable(const json& value, const std::string& name) {
  if (value.is_string()) {
    const auto& text = value.get_ref<const std::string&>();
    const auto bad = xml::first_bad_character(text);
    if (bad == std::string::npos) return {};
    return fail(ErrorKind::invalid,
                msg::client::invalid_byte(name, fmt::format("0x{:02x}", static_cast<unsigned char>(text[bad])), bad));
  }
  if (!value.is_structured()) return {};
  for (const auto& [key, member] : value.items())
    if (auto ok = check_readable(member, value.is_object() ? key : name); !ok) return ok;
  return {};
}

std::string text_of(const json& object, const char* name, std::string_view fallback) {
  const auto* value = member(object, name);
  return value != nullptr && value->is_string() ? value->get_ref<const std::string&>() : std::string(fallback);
}

std::uint64_t number_of(const json& object, const char* name, std::uint64_t fallback) {
  const auto* value = member(object, name);
  return value != nullptr && value->is_number_unsigned() ? value->get<std::uint64_t>() : fallback;
}

std::int64_t signed_of(const json& object, const char* name, std::int64_t fallback) {
  const auto* value = member(object, name);
  if (value == nullptr || !value->is_number_integer()) return fallback;
  const bool is_huge = value->is_number_unsigned() && value->get<std::uint64_t>() > std::uint64_t{INT64_MAX};
  return is_huge ? INT64_MAX : value->get<std::int64_t>();
}

bool flag_of(const json& object, const char* name, bool fallback) {
  const auto* value = member(object, name);
  return value != nullptr && value->is_boolean() ? value->get<bool>() : fallback;
}

json to_json(const cib::Change& change) {
  auto operations = json::array();
  for (const auto& op : change.operations) {
    std::string_view word = "modify";
    for (const auto& [verb, name] : verbs)
      if (verb == op.verb) word = name;
    operations.push_back({{"verb", word},
                          {"target", op.target},
                          {"xml", op.xml},
                          {"allow_create", op.allow_create},
                          {"if_exists", op.if_exists},
                          {"all_matches", op.all_matches}});
  }
  return {{"operations", std::move(operations)},
          {"origin", change.origin},
          {"client", change.client},
          {"user", change.user},
          {"at", change.at.seconds}};
}

Result<cib::Change> change_from(const json& value) {
  const auto* operations = member(value, "operations");
  if (operations == nullptr || !operations->is_array())
    return fail(ErrorKind::invalid, msg::client::operations_missing());
  cib::Change change;
  for (const auto& item : *operations) {
    auto operation = operation_from(item);
    if (!operation) return pass(operation.error());
    change.operations.push_back(std::move(*operation));
  }
  change.origin = text_of(value, "origin");
  change.client = text_of(value, "client");
  change.user = text_of(value, "user");
  const auto* at = member(value, "at");
  if (at != nullptr && at->is_number_integer()) change.at.seconds = at->get<std::int64_t>();
  return change;
}

json to_json(const cib::Version& version) {
  return {{"admin_epoch", version.admin_epoch}, {"epoch", version.epoch}, {"num_updates", version.num_updates}};
}

cib::Version version_from(const json& value) {
  return {number_of(value, "admin_epoch"), number_of(value, "epoch"), number_of(value, "num_updates")};
}

json to_json(const Snapshot& snapshot) {
  auto fences = json::array();
  for (const auto& fence : snapshot.fences) fences.push_back(to_typed_json(fence));
  json out{{"cib", snapshot.cib},         {"local_node", snapshot.local_node}, {"dc", snapshot.dc},
           {"quorate", snapshot.quorate}, {"synced", snapshot.synced},         {"idle", snapshot.idle},
           {"fences", std::move(fences)}};
  put_message(out, "quorum_reason", "typed_quorum_reason", snapshot.quorum_reason);
  if (snapshot.feature_level != 0) out["feature_level"] = snapshot.feature_level;
  if (snapshot.holds != model::Holds{}) out["holds"] = holds_json(snapshot.holds);
  for (const auto& [node, name, value] : snapshot.private_attributes)
    out["private_attributes"].push_back({{"node", node}, {"name", name}, {"value", value}});
  return out;
}

Snapshot snapshot_from(const json& value) {
  Snapshot snapshot;
  snapshot.cib = text_of(value, "cib");
  snapshot.local_node = text_of(value, "local_node");
  snapshot.dc = text_of(value, "dc");
  snapshot.quorate = flag_of(value, "quorate");
  snapshot.quorum_reason = get_message(value, "quorum_reason", "typed_quorum_reason");
  snapshot.synced = flag_of(value, "synced");
  snapshot.idle = flag_of(value, "idle");
  snapshot.feature_level = static_cast<std::uint8_t>(number_of(value, "feature_level"));
  if (const auto* fences = member(value, "fences"); fences != nullptr && fences->is_array())
    for (const auto& fence : *fences) snapshot.fences.push_back(fence_from(fence));
  if (const auto* holds = member(value, "holds")) snapshot.holds = holds_from(*holds);
  if (const auto* listed = member(value, "private_attributes"); listed != nullptr && listed->is_array())
    for (const auto& one : *listed)
      snapshot.private_attributes.push_back({text_of(one, "node"), text_of(one, "name"), text_of(one, "value")});
  return snapshot;
}

json to_json(const Fence& fence) {
  std::string_view word;
  for (const auto& [state, name] : fence_states)
    if (state == fence.state) word = name;
  return {{"target", fence.target}, {"action", fence.action},     {"state", word},          {"client", fence.client},
          {"origin", fence.origin}, {"delegate", fence.delegate}, {"at", fence.at.seconds}, {"reason", fence.reason}};
}

json to_typed_json(const Fence& fence) {
  auto out = to_json(fence);
  if (fence.number != 0) out["number"] = fence.number;
  if (!fence.typed_reason.code().empty()) out["typed_reason"] = message_to_json(fence.typed_reason);
  return out;
}

Fence fence_from(const json& value) {
  Fence fence;
  fence.target = text_of(value, "target");
  fence.action = text_of(value, "action");
  const auto word = text_of(value, "state");
  for (const auto& [state, name] : fence_states)
    if (name == word) fence.state = state;
  fence.client = text_of(value, "client");
  fence.origin = text_of(value, "origin");
  fence.delegate = text_of(value, "delegate");
  fence.at.seconds = signed_of(value, "at");
  fence.reason = text_of(value, "reason");
  fence.number = number_of(value, "number");
  if (const auto* typed = member(value, "typed_reason")) fence.typed_reason = message_from_json(*typed, fence.reason);
  return fence;
}

json to_json(const FenceOrder& order) {
  json request{{"op", "fence"}, {"node", order.node}, {"client", order.client}};
  if (order.confirm)
    request["confirm"] = true;
  else
    request["action"] = order.action;
  if (order.timeout.count() != 0) request["timeout_ms"] = order.timeout.count();
  if (order.delay.count() != 0) request["delay_ms"] = order.delay.count();
  if (order.tolerance.count() != 0) request["tolerance_ms"] = order.tolerance.count();
  if (order.since_ring != 0) request["since_ring"] = order.since_ring;
  return request;
}

Result<FenceOrder> fence_order_from(const json& value) {
  FenceOrder order;
  order.node = text_of(value, "node");
  if (order.node.empty()) return fail(ErrorKind::invalid, msg::client::fence_node_missing());
  order.confirm = flag_of(value, "confirm");
  order.action = text_of(value, "action", order.confirm ? "off" : "");
  if (order.action != "reboot" && order.action != "off" && order.action != "on")
    return fail(ErrorKind::invalid, msg::client::invalid_fence_action(order.action));
  for (const auto& [name, time] : {std::pair{"timeout_ms", &order.timeout}, std::pair{"delay_ms", &order.delay},
                                   std::pair{"tolerance_ms", &order.tolerance}})
    *time = std::chrono::milliseconds(std::clamp(signed_of(value, name), std::int64_t{-1}, longest_ms));
  if (order.timeout.count() < 0 || order.tolerance.count() < 0)
    return fail(ErrorKind::invalid, msg::client::negative_fence_time());
  order.client = text_of(value, "client");
  order.since_ring = number_of(value, "since_ring");
  return order;
}

json to_json(const AttributeUpdate& update) {
  json request{{"op", "attribute"}, {"node", update.node}, {"name", update.name}};
  if (update.value) request["value"] = *update.value;
  if (update.is_private) request["private"] = true;
  if (update.delay.count() > 0) request["delay_ms"] = static_cast<std::uint64_t>(update.delay.count());
  return request;
}

Result<UndoAnswer> undo_answer_from(const json& answer) {
  auto change = change_from(answer.value("change", json::object()));
  if (!change) return fail(ErrorKind::invalid, msg::history::undo_patch_invalid());
  return UndoAnswer{text_of(answer, "entry"), std::move(change->operations), strings_in(answer, "deletes"),
                    flag_of(answer, "changes_nothing")};
}

model::Health health_from(const json& answer) {
  const auto results = strings_in(answer, "results");
  return results.empty() ? model::Health::unavailable : model::health_from_word(results.front());
}

json to_json(const Error& error) {
  std::string_view word = "failed";
  for (const auto& [kind, name] : kinds)
    if (kind == error.kind) word = name;
  auto out = json::object();
  out["kind"] = word;
  put_message(out, "message", "typed", error.reason);
  return out;
}

Error error_from(const json& value) {
  const auto* text = member(value, "message");
  const bool has_text = text != nullptr && text->is_string();
  Error error(has_text ? get_message(value, "message", "typed") : msg::client::no_reason());
  const auto word = text_of(value, "kind");
  for (const auto& [kind, name] : kinds)
    if (name == word) error.kind = kind;
  return error;
}

}  // namespace relevo::resmgr

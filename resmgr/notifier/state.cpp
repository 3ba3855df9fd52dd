// Converts the state to JSON and back. One list of members serves both directions.
#include "resmgr/notifier/state.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>

#include "common/message/parse_json.hpp"

namespace relevo::notifier {
namespace {

using nlohmann::json;

void list_members(Message& one, auto&& visit) {
  visit("id", one.id);
  visit("kind", one.kind);
  visit("is_ended", one.is_ended);
  visit("problem", one.problem);
  visit("subject", one.subject);
  visit("happened", one.happened);
  visit("downtime", one.downtime);
  visit("next_step", one.next_step);
  visit("downtime_ms", one.downtime_ms);
  visit("began_ms", one.began_ms);
  visit("nodes", one.nodes);
  visit("resources", one.resources);
}

void list_members(OpenIncident& one, auto&& visit) {
  visit("id", one.id);
  visit("title", one.title);
  visit("resource", one.resource);
  visit("node", one.node);
  visit("began_ms", one.began_ms);
  visit("downtime_ms", one.downtime_ms);
  visit("lost_nodes", one.lost_nodes);
  visit("down", one.down);
  visit("without_target", one.without_target);
  visit("further_faults", one.further_faults);
  visit("improved_ms", one.improved_ms);
}

void list_members(OpenLoss& one, auto&& visit) {
  visit("id", one.id);
  visit("title", one.title);
  visit("began_ms", one.began_ms);
  visit("services", one.services);
  visit("improved_ms", one.improved_ms);
}

void list_members(Pending& one, auto&& visit) {
  visit("began_ms", one.began_ms);
  visit("waits_from_ms", one.waits_from_ms);
  visit("delay_ms", one.delay_ms);
}

void list_members(State& one, auto&& visit) {
  visit("created_ms", one.created_ms);
  visit("quorate_revision", one.quorate_revision);
  visit("revision", one.revision);
  visit("ignores_before_ms", one.ignores_before_ms);
  visit("incidents", one.incidents);
  visit("open_incidents", one.open_incidents);
  visit("open_losses", one.open_losses);
  visit("pending_outages", one.pending_outages);
  visit("pending_losses", one.pending_losses);
  visit("was_ready", one.was_ready);
  visit("had_target", one.had_target);
  visit("recent", one.recent);
  visit("outbox", one.outbox);
  visit("message_count", one.message_count);
  visit("failed_attempts", one.failed_attempts);
  visit("last_attempt_ms", one.last_attempt_ms);
  visit("delivery_error", one.delivery_error);
}

template <class T>
concept Scalar = std::is_integral_v<T> || std::is_same_v<T, std::string> || std::is_same_v<T, Names>;
template <class T>
concept Keyed = requires { typename T::mapped_type; };
template <class T>
concept Listed = requires(T list) { list.emplace_back(); };

template <class T>
json write_value(T& value) {
  auto out = Listed<T> ? json::array() : json::object();
  if constexpr (Scalar<T>) {
    out = value;
  } else if constexpr (Keyed<T>) {
    for (auto& [key, item] : value) out[key] = write_value(item);
  } else if constexpr (Listed<T>) {
    for (auto& item : value) out.push_back(write_value(item));
  } else {
    list_members(value, [&](const char* name, auto& member) { out[name] = write_value(member); });
  }
  return out;
}

/// Leaves `value` unchanged if the JSON has another type.
template <class T>
void read_value(const json& in, T& value) {
  if constexpr (std::is_same_v<T, bool>) {
    if (in.is_boolean()) value = in.get<bool>();
  } else if constexpr (std::is_integral_v<T>) {
    // With this limit, no sum or difference of the numbers can overflow.
    constexpr std::int64_t limit = std::int64_t{1} << 52;
    if (in.is_number_integer()) value = std::clamp<std::int64_t>(in.get<std::int64_t>(), 0, limit);
  } else if constexpr (std::is_same_v<T, std::string>) {
    if (in.is_string()) value = in.get<std::string>();
  } else if constexpr (std::is_same_v<T, Names>) {
    std::vector<std::string> names;
    read_value(in, names);
    value.insert(names.begin(), names.end());
  } else if constexpr (Keyed<T>) {
    if (!in.is_object()) return;
    for (auto item = in.begin(); item != in.end(); ++item) read_value(item.value(), value[item.key()]);
  } else if constexpr (Listed<T>) {
    if (!in.is_array()) return;
    for (const auto& item : in) read_value(item, value.emplace_back());
  } else {
    list_members(value, [&](const char* name, auto& member) {
      if (const auto found = in.find(name); found != in.end()) read_value(*found, member);
    });
  }
}

}  // namespace

std::string encode_state(const State& state) {
  auto copy = state;
  // ASCII is valid in an XML attribute, whatever an agent has printed.
  return write_value(copy).dump(-1, ' ', true, json::error_handler_t::replace);
}

std::optional<State> decode_state(std::string_view text) {
  State state;
  read_value(parse_json(text), state);
  return state.created_ms == 0 ? std::nullopt : std::optional(std::move(state));
}

bool is_newer(const State& a, const State& b) {
  // A node that was offline can have the state of an alert that was removed and added again.
  const auto rank = [](const State& one) {
    return std::tuple(one.quorate_revision > 0, one.created_ms, one.quorate_revision, one.revision);
  };
  return rank(a) > rank(b);
}

}  // namespace relevo::notifier

// The table of fixed sentences, and the code that writes and matches them.
#include "resmgr/events/log/legacy_text.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>
#include <utility>
#include <vector>

#include "common/message/codes/change.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/quorum.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::events {
namespace {

constexpr auto no_position = std::string_view::npos;

/// The fixed wording of one code. The placeholders stand for the arguments in the order of the catalogue.
///
/// A placeholder lists what the argument can be, separated by `|`: the name of a group of wordings, `word` (no spaces),
/// `text` (anything), or `empty`.
struct Wording {
  template <std::size_t N>
  consteval Wording(std::string_view group_name, const MessageCode<N>& code, std::string_view text)
      : group(group_name), id(code), pattern(text) {
    // The build fails here if the catalogue entry has a different number of arguments.
    if (std::cmp_not_equal(std::count(text.begin(), text.end(), '{'), N)) std::abort();
  }

  std::string_view group;
  MessageId id;
  std::string_view pattern;
};

// Never change a pattern: it is part of the file format. Within a group, the first match wins.
constexpr Wording wordings[] = {
    {"change", msg::change::created, "created {text} ({kind|text})"},
    {"change", msg::change::deleted, "deleted {text} ({kind|text})"},
    {"change", msg::change::secret_set, "{object|text}: {setting|text} has another value"},
    {"change", msg::change::version_only, "changed only the configuration version"},
    {"change", msg::change::structure_only, "changed the structure of the configuration"},
    // read_setting_change() reads these four.
    {"", msg::change::set, "{}: {} is {}"},
    {"", msg::change::changed, "{}: {} is {}, was {}"},
    {"", msg::change::unset, "{}: {} is not set any more, was {}"},
    {"", msg::change::secret_unset, "{}: {} is not set any more"},
    {"object", msg::change::cluster, "cluster"},
    {"kind", msg::change::location_constraint, "location constraint"},
    {"kind", msg::change::colocation_constraint, "colocation constraint"},
    {"kind", msg::change::order_constraint, "order constraint"},
    {"kind", msg::change::ticket_constraint, "ticket constraint"},
    {"setting", msg::change::children, "contains"},
    {"setting", msg::change::references, "member list"},
    {"setting", msg::change::resource_default, "default {text}"},
    {"setting", msg::change::operation_default, "operations' default {text}"},
    {"setting", msg::change::recurring_operation_setting, "{word} every {word} {text}"},

    {"event", msg::event::resource_started, "{word} started on {word}"},
    {"event", msg::event::resource_stopped, "{word} stopped on {word}"},
    {"event", msg::event::resource_promoted, "{word} promoted on {word}"},
    {"event", msg::event::resource_demoted, "{word} demoted on {word}"},
    {"event", msg::event::resource_migrated, "{word} arrived live on {word}"},
    {"event", msg::event::operation_failed, "{word} of {word} on {word} failed: {result|text}"},
    {"result", msg::event::result_code_and_reason, "rc {word}, {text}"},
    {"result", msg::event::result_code, "rc {word}"},

    {"event", msg::event::plan_start, "Start {word}: {place|word} -> {place|word}{plan_suffix|empty}"},
    {"event", msg::event::plan_stop, "Stop {word}: {place|word} -> {place|word}{plan_suffix|empty}"},
    {"event", msg::event::plan_move, "Move {word}: {place|word} -> {place|word}{plan_suffix|empty}"},
    {"event", msg::event::plan_migrate, "Migrate {word}: {place|word} -> {place|word}{plan_suffix|empty}"},
    {"event", msg::event::plan_restart, "Restart {word}: {place|word} -> {place|word}{plan_suffix|empty}"},
    {"event", msg::event::plan_recover, "Recover {word}: {place|word} -> {place|word}{plan_suffix|empty}"},
    {"event", msg::event::plan_reload, "Reload {word}: {place|word} -> {place|word}{plan_suffix|empty}"},
    {"event", msg::event::plan_promote, "Promote {word}: {text}{plan_suffix|empty}"},
    {"event", msg::event::plan_demote, "Demote {word}: {text}{plan_suffix|empty}"},
    {"event", msg::event::plan_repromote, "Re-promote {word}: {text}{plan_suffix|empty}"},
    {"place", msg::event::place_stopped, "stopped"},
    {"plan_suffix", msg::event::plan_reason_blocked, " ({text}), not now"},
    {"plan_suffix", msg::event::plan_reason, " ({text})"},
    {"plan_suffix", msg::event::plan_blocked, ", not now"},

    {"event", msg::event::node_joined, "node {word} joined"},
    {"event", msg::event::node_left, "node {word} left"},
    {"event", msg::event::node_came_up, "node {word} came up"},
    {"event", msg::event::node_lost, "node {word} is lost"},
    {"event", msg::event::resource_manager_lost, "node {word} lost its resource manager"},
    {"event", msg::event::node_left_ring, "node {word} left the ring after its resource manager"},
    {"event", msg::event::node_shutting_down, "node {word} wants to leave"},
    {"event", msg::event::node_unresponsive, "node {word} does not answer: the others go on without it"},
    {"event", msg::event::node_responsive, "node {word} speaks again"},
    {"event", msg::event::synchronized, "in sync with {word} of {word} members, CIB {word}, the DC is {dc|word}"},
    {"dc", msg::event::no_dc, "nobody"},

    {"event", msg::event::quorum_gained, "quorum gained: {quorum|text}"},
    {"event", msg::event::quorum_lost, "quorum lost: {quorum|text}"},
    {"quorum", msg::quorum::quorate, "quorate: {votes|text}"},
    {"quorum", msg::quorum::not_quorate, "not quorate: {votes|text}"},
    {"votes", msg::quorum::votes, "{word} of {word} expected votes, {word} needed"},
    {"votes", msg::quorum::votes_two_node, "{word} of {word} expected votes, one is enough in a two-node cluster"},
    {"votes", msg::quorum::votes_with_arbiter,
     "{word} of {word} expected votes, {word} needed, the arbiter's vote included"},

    {"event", msg::event::fence_requested,
     "{word} is being fenced ({word}): asked for by {text} on {word}{fence_cause|empty}"},
    {"event", msg::event::node_fenced, "{word} was fenced ({word}){delegate|empty}{devices|empty}"},
    {"event", msg::event::fence_failed, "{word} could not be fenced ({word}): {text}"},
    {"event", msg::event::fence_refused, "{word} is not fenced: {text}"},
    {"event", msg::event::fence_confirmed, "{word} counts as off: {text} (by {text} on {word})"},
    {"fence_cause", msg::event::fence_cause, ", {text}"},
    {"delegate", msg::event::fence_delegate, " by {word}"},
    {"devices", msg::event::fence_devices, " with {text}"},
};

std::optional<UserMessage> read_as(std::string_view alternatives, std::string_view text);

/// Matches the whole text against the pattern, and sets the arguments. Each is as short as the rest allows.
bool match_pattern(std::string_view pattern, std::string_view text, std::vector<UserMessage>& arguments) {
  const auto open = pattern.find('{');
  if (open == no_position) return text == pattern;
  if (!text.starts_with(pattern.substr(0, open))) return false;
  text.remove_prefix(open);
  const auto close = pattern.find('}', open);
  const auto alternatives = pattern.substr(open + 1, close - open - 1), rest = pattern.substr(close + 1);
  const auto longest = alternatives.ends_with("word") ? std::min(text.find(' '), text.size()) : text.size();
  const auto next_literal = rest.substr(0, rest.find('{'));
  const auto candidates = text.substr(0, longest + next_literal.size());
  for (auto end = rest.empty() ? text.size() : candidates.find(next_literal); end <= longest;
       end = candidates.find(next_literal, end + 1)) {
    std::vector<UserMessage> later;
    if (!match_pattern(rest, text.substr(end), later)) continue;
    auto argument = read_as(alternatives, text.substr(0, end));
    if (!argument) continue;
    arguments = std::move(later);
    arguments.insert(arguments.begin(), std::move(*argument));
    return true;
  }
  return false;
}

/// Reads the text as the first of the alternatives that fits. They have the form of a placeholder.
std::optional<UserMessage> read_as(std::string_view alternatives, std::string_view text) {
  if (alternatives == "text") return verbatim(text);
  if (alternatives == "word") return text.empty() ? std::nullopt : std::optional(verbatim(text));
  if (alternatives == "empty") return text.empty() ? std::optional(UserMessage()) : std::nullopt;
  const auto bar = alternatives.find('|');
  const auto group = alternatives.substr(0, bar);
  std::vector<UserMessage> arguments;
  for (const auto& wording : wordings)
    if (wording.group == group && match_pattern(wording.pattern, text, arguments))
      return UserMessage(wording.id, std::move(arguments));
  return bar == no_position ? std::nullopt : read_as(alternatives.substr(bar + 1), text);
}

UserMessage read_or_verbatim(std::string_view group, std::string_view text) {
  auto message = read_as(group, text);
  return message ? std::move(*message) : verbatim(text);
}

/// Reads `OBJECT: NAME is ...`. The name ends at the first ` is `, so that no part of a secret value becomes a name.
std::optional<UserMessage> read_setting_change(std::string_view sentence) {
  constexpr std::string_view colon = ": ", is = " is ", was = ", was ", not_set = "not set any more";
  const auto object_end = sentence.find(colon);
  const auto name_end = object_end == no_position ? no_position : sentence.find(is, object_end + colon.size());
  if (name_end == no_position) return std::nullopt;
  const auto object = read_or_verbatim("object", sentence.substr(0, object_end));
  const auto name = read_setting_name(sentence.substr(0, name_end).substr(object_end + colon.size()));
  const auto values = sentence.substr(name_end + is.size());
  if (values == not_set) return msg::change::secret_unset(object, name);
  const auto value_end = values.find(was);
  if (value_end == no_position) return msg::change::set(object, name, values);
  const auto value = values.substr(0, value_end), previous = values.substr(value_end + was.size());
  if (value == not_set) return msg::change::unset(object, name, previous);
  // A quoted password can contain `, was `. It must stay in one argument, or its second half would not be hidden.
  const auto hidden_apart =
      model::without_embedded_secrets(value).append(was).append(model::without_embedded_secrets(previous));
  if (hidden_apart != model::without_embedded_secrets(values)) return msg::change::set(object, name, values);
  return msg::change::changed(object, name, value, previous);
}

}  // namespace

std::string legacy_text(const UserMessage& message) {
  const auto arguments = message.arguments();
  std::string text;
  if (message.code() == UserMessage::list_code) {
    for (std::size_t i = 1; i < arguments.size(); ++i)
      text += (i > 1 ? arguments.front().text() : "") + legacy_text(arguments[i]);
    return text;
  }
  const auto code = message.code();
  if (code.empty()) return message.text();
  const auto* wording = std::ranges::find_if(wordings, [code](const Wording& one) { return code == one.id.name; });
  if (wording == std::end(wordings)) return message.text();
  auto rest = wording->pattern;
  for (const auto& argument : arguments) {
    text.append(rest.substr(0, rest.find('{'))).append(legacy_text(argument));
    rest.remove_prefix(rest.find('}') + 1);
  }
  return text.append(rest);
}

UserMessage read_legacy_event(std::string_view sentence) { return read_or_verbatim("event", sentence); }

UserMessage read_legacy_change(std::string_view sentence) {
  auto change = read_setting_change(sentence);
  return change ? std::move(*change) : read_or_verbatim("change", sentence);
}

UserMessage read_object_kind(std::string_view kind) { return read_or_verbatim("kind", kind); }

UserMessage read_setting_name(std::string_view name) { return read_or_verbatim("setting", name); }

UnmarkedEvent classify_unmarked_event(std::string_view sentence) {
  constexpr std::array<std::string_view, 8> phrases = {" started on ", " stopped on ",    " promoted on ",
                                                       " demoted on ", " failed: rc ",    " arrived live on ",
                                                       " fenced",      " counts as off: "};
  if (sentence.starts_with("node ")) return UnmarkedEvent::node_state;
  const auto is_in_sentence = [&](std::string_view phrase) { return sentence.find(phrase) != no_position; };
  return std::ranges::any_of(phrases, is_in_sentence) ? UnmarkedEvent::cluster_wide : UnmarkedEvent::node_local;
}

}  // namespace relevo::events

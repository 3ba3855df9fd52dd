// Treats each usage line as a nondeterministic finite automaton with one state for each word.
// A typed word advances every current state that accepts it.
#include "cli/support/usage_match.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"

namespace relevo::cli {
namespace {

/// One word of a usage line, which is one state of the automaton.
struct Slot {
  std::vector<std::string> choices;
  bool repeated = false;  ///< the word contains `...`
  std::set<std::size_t>
      epsilon_targets{};  ///< epsilon transitions: past an optional part, or back to the start of a repeatable part
};

/// Expands the alternatives in a word. `[kind=Mandatory|Optional]` gives `kind=Mandatory` and `kind=Optional`.
std::vector<std::string> choices_of(std::string word) {
  // Drop an optional prefix: [CLASS:[PROVIDER:]]AGENT becomes AGENT.
  if (const auto end = word.rfind(']'); end != std::string::npos && is_placeholder(word.substr(end + 1)))
    word.erase(0, end + 1);
  std::vector<std::string> out;
  if (const auto at = word.find("[="); at != std::string::npos)
    out.push_back(word.substr(word.starts_with('['), at));  // NODE[=SCORE]
  std::erase_if(word, [](char c) { return c == '[' || c == ']'; });
  std::string name;
  for (auto choice : split(word, '|')) {
    if (const auto dots = choice.find("..."); dots != std::string::npos) choice.erase(dots);
    const auto equals = choice.find('=');
    if (equals != std::string::npos && !choice.starts_with("--"))
      name = choice.substr(0, equals + 1);
    else if (!name.empty() && !choice.starts_with("--"))
      choice.insert(0, name);
    if (!choice.empty()) out.push_back(choice);
  }
  return out;
}

/// Builds the automaton for a usage line. The last slot has no choices and marks the end of the command.
std::vector<Slot> slots_of(const std::string& usage) {
  std::vector<Slot> slots;
  std::vector<std::size_t> open;  // the first slot of each optional part that is still open
  for (const auto& word : words(usage)) {
    const auto leading = std::min(word.find_first_not_of('['), word.size());
    const auto all_opened = std::count(word.begin(), word.end(), '[');
    // Brackets that open inside a word, as in NODE[=SCORE], also close there. They do not end an optional part.
    auto closed = std::count(word.begin(), word.end(), ']') - (all_opened - static_cast<std::ptrdiff_t>(leading));
    open.insert(open.end(), leading, slots.size());
    slots.push_back({choices_of(word), word.find("...") != std::string::npos});
    if (slots.back().choices.empty()) slots.back().epsilon_targets.insert(slots.size());  // skip a lone bracket or bar
    for (; closed > 0 && !open.empty(); --closed) {
      slots[open.back()].epsilon_targets.insert(slots.size());
      if (word.ends_with("]...")) slots.back().epsilon_targets.insert(open.back());
      open.pop_back();
    }
  }
  slots.push_back({});
  return slots;
}

/// Returns whether a typed word matches a choice. A placeholder matches any word without '='.
bool choice_matches(const std::string& choice, const std::string& typed) {
  const auto equals = choice.find('=');
  if (equals == std::string::npos)
    return is_placeholder(choice) ? typed.find('=') == std::string::npos : choice == typed;
  const auto name = choice.substr(0, equals);
  return typed.find('=') != std::string::npos && (is_placeholder(name) || typed.starts_with(name + "="));
}

/// The current states, as indexes of slots.
using StateSet = std::set<std::size_t>;

/// Adds the state `at` and all states that its epsilon transitions reach.
void add_state(const std::vector<Slot>& slots, std::size_t at, StateSet& states) {
  if (!states.insert(at).second) return;
  for (const auto other : slots[at].epsilon_targets) add_state(slots, other, states);
}

/// Returns the states after `word`. With `exactly`, the word must equal a choice, and placeholders do not apply.
StateSet advance_states(const std::vector<Slot>& slots, const StateSet& states, const std::string& word, bool exactly) {
  StateSet next;
  for (const auto at : states) {
    const auto& choices = slots[at].choices;
    const bool accepts = std::any_of(choices.begin(), choices.end(), [&](const auto& choice) {
      return exactly ? choice == word : choice_matches(choice, word);
    });
    if (!accepts) continue;
    add_state(slots, at + 1, next);
    if (slots[at].repeated) add_state(slots, at, next);
  }
  return next;
}

struct Matcher {
  std::string usage;
  std::vector<Slot> slots;
  StateSet states;
};

std::vector<Matcher> matchers_of(const std::vector<std::string>& usages) {
  std::vector<Matcher> matchers;
  for (const auto& usage : usages) {
    matchers.push_back({usage, slots_of(usage), {}});
    add_state(matchers.back().slots, 0, matchers.back().states);
  }
  return matchers;
}

/// Returns the matchers that accept `word`, with their new states.
std::vector<Matcher> advance_matchers(const std::vector<Matcher>& matchers, const std::string& word) {
  std::vector<Matcher> next;
  // A literal match in any usage line overrides placeholders, so `set` in `property set` is not a property name.
  for (const bool exactly : {true, false}) {
    for (const auto& matcher : matchers)
      if (auto states = advance_states(matcher.slots, matcher.states, word, exactly); !states.empty())
        next.push_back({matcher.usage, matcher.slots, std::move(states)});
    if (!next.empty()) break;
  }
  return next;
}

bool is_complete(const Matcher& matcher) { return matcher.states.contains(matcher.slots.size() - 1); }

}  // namespace

std::vector<std::string> best_usages(const std::vector<std::string>& usages, const std::vector<std::string>& typed) {
  std::vector<std::string> best;
  std::size_t matched = 0;
  auto matchers = matchers_of(usages);
  for (; matched < typed.size(); ++matched) {
    auto next = advance_matchers(matchers, typed[matched]);
    if (next.empty()) break;
    matchers = std::move(next);
  }
  const bool only_complete = matched == typed.size() && std::ranges::any_of(matchers, is_complete);
  for (const auto& matcher : matchers)
    if (!only_complete || is_complete(matcher)) best.push_back(matcher.usage);
  return best;
}

bool is_placeholder(const std::string& word) {
  return !word.empty() &&
         std::all_of(word.begin(), word.end(), [](char c) { return (c >= 'A' && c <= 'Z') || c == '_'; });
}

std::vector<std::string> next_words(const std::vector<std::string>& usages, const std::vector<std::string>& typed) {
  auto matchers = matchers_of(usages);
  for (const auto& word : typed) matchers = advance_matchers(matchers, word);
  std::vector<std::string> out;
  for (const auto& matcher : matchers)
    for (const auto at : matcher.states)
      out.insert(out.end(), matcher.slots[at].choices.begin(), matcher.slots[at].choices.end());
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

}  // namespace relevo::cli

// See said.hpp and said_table.hpp.
#include "cli/hostd/api/said.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <vector>

#include "cli/hostd/api/said_table.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

/// Sentences hold others, and lists of others, but not without end. What is longer than that, an agent has said.
constexpr int deepest = 6, deepest_list = 2;
constexpr std::size_t longest = 8000, most_breaks = 12;

struct Part {
  std::string_view before;  ///< what stands between it and the part before it
  std::string_view name;
  char kind = ' ';
};

struct Pattern {
  std::string_view id;
  std::vector<Part> parts;
  std::string_view end;
  std::size_t fixed = 0;  ///< how much of it is no part: the more, the less can be taken for it by mistake
};

Pattern read_pattern(const Sentence& sentence) {
  Pattern pattern{sentence.id, {}, sentence.pattern};
  for (auto open = pattern.end.find('{'); open != std::string_view::npos; open = pattern.end.find('{')) {
    const auto close = pattern.end.find('}', open);
    Part part{pattern.end.substr(0, open), pattern.end.substr(open + 1, close - open - 1)};
    if (std::string_view("*+!?").find(part.name.back()) != std::string_view::npos) {
      part.kind = part.name.back();
      part.name.remove_suffix(1);
    }
    pattern.fixed += part.before.size();
    pattern.parts.push_back(part);
    pattern.end.remove_prefix(close + 1);
  }
  pattern.fixed += pattern.end.size();
  return pattern;
}

std::vector<Pattern> read_patterns(std::initializer_list<std::span<const Sentence>> tables) {
  std::vector<Pattern> patterns;
  for (const auto& table : tables)
    for (const auto& sentence : table) patterns.push_back(read_pattern(sentence));
  std::stable_sort(patterns.begin(), patterns.end(),
                   [](const Pattern& a, const Pattern& b) { return a.fixed > b.fixed; });
  return patterns;
}

std::size_t end_of_word(std::string_view text) { return std::min(text.find_first_of(" \t\n,;()'\""), text.size()); }

json understand_one(std::string_view text, int depth);
json understand_any(std::string_view text, int depth);

/// Null: this cannot be that part.
json value_of(const Part& part, std::string_view text, int depth) {
  if (part.kind == ' ') return !text.empty() && end_of_word(text) == text.size() ? json(text) : json();
  if (part.kind == '*' || (part.kind == '?' && text.empty())) return text;
  if (text.empty()) return {};
  auto inner = part.kind == '?' ? understand_one(text, depth + 1) : understand_any(text, depth + 1);
  return inner.is_null() && part.kind == '+' ? json(text) : inner;
}

/// Each part ends where what follows it stands first. Null: this is another sentence.
json values_in(const Pattern& pattern, std::string_view text, int depth) {
  if (text.size() < pattern.fixed || !text.ends_with(pattern.end)) return {};
  auto values = json::object();
  for (std::size_t i = 0; i < pattern.parts.size(); ++i) {
    const auto& part = pattern.parts[i];
    if (!text.starts_with(part.before)) return {};
    text.remove_prefix(part.before.size());
    const bool is_last = i + 1 == pattern.parts.size();
    if (is_last && text.size() < pattern.end.size()) return {};
    const auto size = is_last                               ? text.size() - pattern.end.size()
                      : pattern.parts[i + 1].before.empty() ? end_of_word(text)
                                                            : text.find(pattern.parts[i + 1].before);
    if (size == std::string_view::npos) return {};
    auto value = value_of(part, text.substr(0, size), depth);
    if (value.is_null()) return {};
    values[std::string(part.name)] = std::move(value);
    text.remove_prefix(size);
  }
  return text == pattern.end ? values : json();
}

json find_sentence(const std::vector<Pattern>& patterns, std::string_view text, int depth) {
  for (const auto& pattern : patterns)
    if (auto values = values_in(pattern, text, depth); !values.is_null())
      return {{"id", pattern.id}, {"values", std::move(values)}, {"text", text}};
  return {};
}

json understand_one(std::string_view text, int depth) {
  static const auto patterns =
      read_patterns({said_of_events(), said_of_reasons(), said_of_refusals(), said_of_options()});
  return depth > deepest || text.size() > longest ? json() : find_sentence(patterns, text, depth);
}

/// Refusals stand in a line each, reasons behind semicolons, and either may have some of its own.
json understand_several(std::string_view text, std::string_view between, int depth) {
  std::vector<std::size_t> breaks{text.size()};
  for (auto at = text.find(between); at != std::string_view::npos; at = text.find(between, at + 1))
    breaks.push_back(at);
  if (breaks.size() == 1 || breaks.size() > most_breaks) return {};
  std::sort(breaks.begin(), breaks.end());
  auto parts = json::array();
  for (std::size_t begin = 0; begin < text.size();) {
    json part;
    auto end = breaks.rbegin();
    for (; end != breaks.rend() && *end > begin; ++end)
      if (part = understand_one(text.substr(begin, *end - begin), depth + 1); !part.is_null()) break;
    if (part.is_null()) return {};
    parts.push_back(std::move(part));
    begin = *end + between.size();
  }
  return {{"id", "several"}, {"values", {{"parts", std::move(parts)}, {"between", between}}}, {"text", text}};
}

json understand_any(std::string_view text, int depth) {
  auto said = understand_one(text, depth);
  for (const auto* between : {"\n", "; ", ", "})
    if (said.is_null() && depth <= deepest_list) said = understand_several(text, between, depth);
  return said;
}

/// Under these names stand sentences; under others what people and agents call their things.
bool is_for_sentences(std::string_view name) {
  constexpr std::array names{"about",   "change",   "client",  "message", "rest", "text",
                             "trouble", "unusable", "verdict", "what",    "why",  "why_there"};
  return std::find(names.begin(), names.end(), name) != names.end();
}

void collect(const json& value, std::string_view name, std::map<std::string, json>& said) {
  if (value.is_object() || value.is_array())
    for (const auto& [inner, one] : value.items()) {
      if (inner != "said") collect(one, value.is_object() ? inner : name, said);
    }
  if (!value.is_string() || !is_for_sentences(name)) return;
  const auto& text = value.get_ref<const std::string&>();
  if (said.contains(text)) return;
  if (auto known = understand(text, name == "what" || name == "why"); !known.is_null()) said[text] = std::move(known);
}

}  // namespace

json understand(std::string_view text, bool is_past) {
  static const auto changes = read_patterns({said_of_changes()});
  auto said = understand_any(text, 0);
  return said.is_null() && is_past ? find_sentence(changes, text, 0) : said;
}

json with_said(json answer) {
  std::map<std::string, json> said;
  collect(answer, "", said);
  auto list = json::array();
  for (auto& [text, one] : said) list.push_back(std::move(one));
  answer["said"] = std::move(list);
  return answer;
}

}  // namespace relevo::cli::hostd::api

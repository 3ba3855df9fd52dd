// Applies the rows of legacy_message_ids.hpp. The input is a finished entry, in which secrets are already hidden.
#include "cli/hostd/api/legacy_said.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/legacy_message_ids.hpp"
#include "common/base/text.hpp"
#include "common/message/message.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

/// Returns the English text of an entry, or a value that is a string.
std::string text_of_value(const json& value) {
  const auto& text = value.is_object() ? value.at("text") : value;
  return text.is_string() ? text.get<std::string>() : std::string();
}

/// Returns the argument with a path such as `change.reason`, or null.
const json& argument_at(const json& entry, std::string_view path) {
  static const json missing;
  const auto* value = &entry;
  for (const auto& name : split(path, '.')) {
    if (!value->is_object() || !value->at("values").contains(name)) return missing;
    value = &value->at("values").at(name);
  }
  return *value;
}

/// Returns the argument that a source of the form `{ARGUMENT}` names.
const json& argument_in_braces(const json& entry, std::string_view source) {
  return argument_at(entry, source.substr(1, source.size() - 2));
}

std::string expand_arguments(const json& entry, std::string_view source) {
  std::string text;
  for (auto open = source.find('{'); open != std::string_view::npos; open = source.find('{')) {
    const auto length = source.find('}') + 1 - open;
    text.append(source.substr(0, open)).append(text_of_value(argument_in_braces(entry, source.substr(open, length))));
    source.remove_prefix(open + length);
  }
  return text.append(source);
}

std::span<const LegacyMessageId> legacy_rows_of(const json& entry) {
  const std::string_view code = entry.at("id").get_ref<const std::string&>();
  const auto rows = std::ranges::equal_range(legacy_message_ids(), code, {}, &LegacyMessageId::code);
  return {rows.begin(), rows.end()};
}

bool meets_condition(const json& entry, std::string_view condition) {
  if (condition.empty()) return true;
  const auto equals = condition.find('=');
  const auto& argument = argument_at(entry, condition.substr(0, equals));
  const auto wanted = std::string(condition.substr(equals + 1));
  return (argument.is_object() && argument.at("id") == wanted) || text_of_value(argument) == wanted;
}

json apply_legacy_row(const LegacyMessageId& row, const json& entry);

/// Returns the legacy entry for a source of the form `{ARGUMENT}` or `@ID`, or null.
json nested_legacy_entry(const json& entry, std::string_view source) {
  if (!source.starts_with('@')) return legacy_entry(argument_in_braces(entry, source));
  const auto rows = legacy_rows_of(entry);
  const auto row = std::ranges::find(rows, source.substr(1), &LegacyMessageId::id);
  return row == rows.end() ? json() : apply_legacy_row(*row, entry);
}

/// Adds one `NAME=SOURCE` to `values`. Returns false if the row does not apply.
bool add_legacy_value(const json& entry, const std::string& definition, json& values) {
  const auto equals = definition.find('=');
  auto name = definition.substr(0, equals);
  const bool is_required = name.ends_with('!'), is_nested = is_required || name.ends_with('+');
  if (is_nested) name.pop_back();
  const auto source = equals == std::string::npos ? "{" + name + "}" : definition.substr(equals + 1);
  auto value = is_nested ? nested_legacy_entry(entry, source) : json();
  if (value.is_null() && is_required) return false;
  if (value.is_null()) value = expand_arguments(entry, source);
  const auto dot = name.find('.');
  auto& target = dot == std::string::npos ? values[name] : values[name.substr(0, dot)]["values"][name.substr(dot + 1)];
  target = std::move(value);
  return true;
}

/// Returns `base` with the text of `whole`, and with `phrase` as its value `name`.
json with_appended_phrase(json base, const std::string& name, json phrase, const json& whole) {
  const auto start = text_of_value(base), text = text_of_value(whole);
  if (text.starts_with(start)) phrase["text"] = text.substr(start.size());
  base["values"][name] = std::move(phrase);
  base["text"] = text;
  return base;
}

/// Returns null if the row does not apply.
json apply_legacy_row(const LegacyMessageId& row, const json& entry) {
  if (!meets_condition(entry, row.condition)) return {};
  auto values = json::object();
  for (const auto& definition : split(row.values, '|'))
    if (!definition.empty() && !add_legacy_value(entry, definition, values)) return {};
  json result{{"id", row.id}, {"values", std::move(values)}, {"text", entry.at("text")}};
  if (row.appended_to.empty()) return result;
  const auto equals = row.appended_to.find('=');
  auto base = nested_legacy_entry(entry, row.appended_to.substr(equals + 1));
  if (base.is_null()) return {};
  return with_appended_phrase(std::move(base), std::string(row.appended_to.substr(0, equals)), std::move(result),
                              entry);
}

/// A legacy list has the ID `several`, and each of its parts is an entry.
json legacy_list(const json& entry) {
  auto parts = json::array();
  for (const auto& part : argument_at(entry, "parts")) {
    parts.push_back(legacy_entry(part));
    if (parts.back().is_null()) return {};
  }
  // The remark after a vote count is the value `more` of that count.
  if (parts.size() == 2 && (parts[0].at("id") == "votes" || parts[0].at("id") == "ring_broke")) {
    auto votes = with_appended_phrase(parts[0], "more", parts[1], entry);
    if (auto arbiter = parts[0].at("values").at("more"); arbiter.is_object()) {
      arbiter["values"]["more"] = votes["values"]["more"];
      votes["values"]["more"] = std::move(arbiter);
    }
    return votes;
  }
  return {{"id", "several"},
          {"values", {{"parts", std::move(parts)}, {"between", argument_at(entry, "between")}}},
          {"text", entry.at("text")}};
}

}  // namespace

json legacy_entry(const json& entry) {
  if (!entry.is_object()) return {};
  if (entry.at("id").get_ref<const std::string&>() == UserMessage::list_code) return legacy_list(entry);
  for (const auto& row : legacy_rows_of(entry))
    if (auto result = apply_legacy_row(row, entry); !result.is_null()) return result;
  return {};
}

}  // namespace relevo::cli::hostd::api

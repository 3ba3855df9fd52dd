// Declares the options of the pcs commands, and stores the parsed options in Arguments.
#include "cli/compat/pcs/arguments.hpp"

#include <algorithm>
#include <map>

#include "cli/compat/pcs/manual.hpp"
#include "common/args/parser.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/lookup.hpp"
#include "common/message/codes/pcs_options.hpp"

namespace relevo::cli::pcs {
namespace {

/// The name of --promoted before pcs 0.11.
constexpr const char* old_promoted_option = "--master";

/// Returns the flags that have a field in Arguments.
const std::map<std::string, bool Arguments::*>& flag_fields() {
  static const std::map<std::string, bool Arguments::*> fields{{"--force", &Arguments::force},
                                                               {"--full", &Arguments::full},
                                                               {"--all", &Arguments::all},
                                                               {"--json", &Arguments::json},
                                                               {"--plan", &Arguments::plan},
                                                               {"--expired", &Arguments::expired},
                                                               {"--disabled", &Arguments::disabled},
                                                               {"--no-default-ops", &Arguments::no_default_ops},
                                                               {"--hide-inactive", &Arguments::hide_inactive}};
  return fields;
}

/// Returns the options with a value that have a field in Arguments.
const std::map<std::string, std::string Arguments::*>& text_fields() {
  static const std::map<std::string, std::string Arguments::*> fields{{"-f", &Arguments::file},
                                                                      {"--root", &Arguments::root},
                                                                      {"--group", &Arguments::group},
                                                                      {"--node", &Arguments::node}};
  return fields;
}

args::Table make_option_table() {
  args::Table table;
  const auto add = [&table](const std::string& name, args::Value value) {
    const bool is_general = name == "--force" || name == "--json" || name == "--plan" || name == "--wait";
    table.push_back({.names = {name}, .value = value, .hidden = !is_general});
  };
  add("--wait", args::Value::after_equals);
  auto listed = options_in_usages();
  // Scripts pass these options, which the manual does not list.
  listed.insert(listed.end(), {"--agent-validation", "--autodelete", "--brief", "--debug", "--no-expire-check", "--off",
                               "--request-timeout=", "--strict", "--yes", "--future", "--overwrite", "--no-stop", "--show-secrets", "--quiet", "--no-watchdog-validation", "--no-cluster-uuid", "--no-keys-sync"});
  for (const auto& name : listed)
    add(name.substr(0, name.find('=')), name.ends_with('=') ? args::Value::required : args::Value::none);
  for (const auto& [name, field] : flag_fields()) add(name, args::Value::none);
  for (const auto& [name, field] : text_fields()) add(name, args::Value::required);
  for (const auto* name : {"-u", "-p"}) add(name, args::Value::required);
  add(old_promoted_option, args::Value::after_equals);
  return table;
}

bool is_negative_score(std::string_view argument) { return parse_int(argument) || equals_ignoring_case(argument, "-INFINITY"); }

Status store_wait(Arguments& arguments, const std::string& value) {
  const auto limit = value.empty() ? std::optional(std::chrono::milliseconds(3'600'000)) : parse_duration(value);
  if (!limit) return fail(ErrorKind::invalid, msg::pcs::invalid_wait(value));
  arguments.wait = *limit;
  return {};
}

Status store_option(Arguments& arguments, const args::Match& match) {
  const auto value = match.value.value_or("");
  arguments.given.insert(match.name == old_promoted_option ? "--promoted" : match.name);
  // An empty file name, as from an unset shell variable, must not select the running cluster instead.
  if (value.empty() && (match.name == "-f" || match.name == "--corosync_conf"))
    return fail(ErrorKind::invalid, msg::pcs_options::empty_value(match.name));
  if (match.name == "--wait") return store_wait(arguments, value);
  if (const auto flag = flag_fields().find(match.name); flag != flag_fields().end())
    arguments.*flag->second = true;
  else if (const auto text = text_fields().find(match.name); text != text_fields().end())
    arguments.*text->second = value;
  else if (match.name == old_promoted_option)
    arguments.flags.insert("--promoted");
  else if (match.value)
    arguments.options[match.name] = value;
  else
    arguments.flags.insert(match.name);
  return {};
}

UserMessage describe_parse_error(const args::ParseError& error) {
  if (error.kind == args::ParseError::Kind::missing_value) return msg::pcs::option_needs_value(error.name);
  auto known = args::all_names(option_table());
  std::erase(known, old_promoted_option);
  return msg::cli::unknown_option(error.name, edit::suggestion_suffix(error.name, known));
}

}  // namespace

const args::Table& option_table() {
  static const args::Table table = make_option_table();
  return table;
}

std::string Arguments::option(const std::string& name) const {
  const auto found = options.find(name);
  return found == options.end() ? std::string() : found->second;
}

std::string Arguments::take() {
  if (words.empty()) return {};
  auto first = words.front();
  words.erase(words.begin());
  return first;
}

Result<Arguments> parse_arguments(const std::vector<std::string>& args) {
  auto parsed = args::parse(args, option_table(), {.is_operand = is_negative_score});
  Arguments arguments;
  for (const auto& match : parsed.options)
    if (auto stored = store_option(arguments, match); !stored) return pass(stored.error());
  if (parsed.error) return fail(ErrorKind::invalid, describe_parse_error(*parsed.error));
  arguments.words = std::move(parsed.operands);
  const bool has_master =
      std::ranges::any_of(parsed.options, [](const auto& match) { return match.name == old_promoted_option; });
  if (has_master && join(arguments.words, " ").starts_with("resource create "))
    return fail(ErrorKind::invalid, msg::pcs_options::master_option_replaced());
  // --simulate is the pcs name of --plan. It is parsed for every command, so it must apply to every command.
  if (arguments.has("--simulate")) arguments.plan = true;
  // Every program of the cluster works on the file that CIB_file names.
  arguments.file = session::selected_file(arguments.file);
  return arguments;
}

Result<std::vector<std::pair<std::string, std::string>>> parse_pairs(const std::vector<std::string>& words) {
  std::vector<std::pair<std::string, std::string>> pairs;
  for (const auto& word : words) {
    const auto equals = word.find('=');
    if (equals == std::string::npos) return fail(ErrorKind::invalid, msg::pcs::option_value_missing(word));
    if (equals == 0) return fail(ErrorKind::invalid, msg::pcs::option_name_missing(word));
    const auto name = word.substr(0, equals), value = word.substr(equals + 1);
    const auto same = std::find_if(pairs.begin(), pairs.end(), [&](const auto& pair) { return pair.first == name; });
    if (same == pairs.end())
      pairs.emplace_back(name, value);
    else if (same->second != value)
      return fail(ErrorKind::invalid, msg::pcs::duplicate_option(name, same->second, value));
  }
  return pairs;
}

}  // namespace relevo::cli::pcs

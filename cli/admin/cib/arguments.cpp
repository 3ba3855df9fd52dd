// Declares each option of pcs and crm once, and stores the parsed options in Arguments.
#include "cli/admin/cib/arguments.hpp"

#include <algorithm>

#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/args/parser.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/pcs_options.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::cib_admin {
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

/// Adds hidden options to a table. A name that is followed by a placeholder, as in `-f FILE`, requires a value.
args::Table with_options(args::Table table, std::string_view declarations) {
  for (const auto& word : words(declarations)) {
    if (word.starts_with('-')) {
      table.push_back({.names = {word}, .hidden = true});
      continue;
    }
    table.back().value = args::Value::required;
    table.back().placeholder = word;
  }
  return table;
}

bool is_negative_score(std::string_view argument) {
  return parse_int(argument) || equals_ignoring_case(argument, "-INFINITY");
}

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

UserMessage describe_parse_error(const args::ParseError& error, const args::Table& table) {
  if (error.kind == args::ParseError::Kind::missing_value) return msg::pcs::option_needs_value(error.name);
  auto known = args::all_names(table);
  std::erase(known, old_promoted_option);
  return msg::cli::unknown_option(error.name, edit::suggestion_suffix(error.name, known));
}

}  // namespace

const args::Table& crm_options() {
  static const auto table = with_options(
      {{.names = {"--wait"}, .value = args::Value::after_equals, .placeholder = "SECONDS"},
       {.names = {"--plan"}},
       {.names = {"--force"}},
       {.names = {"--json"}},
       {.names = {old_promoted_option}, .value = args::Value::after_equals, .hidden = true}},
      "--agent-validation --all --autodelete --brief --config --debug --defaults --disabled --enable --expired --full "
      "--hide-inactive --local --monitor --no-default-ops --no-expire-check --no-strict --nodesc --off --promoted "
      "--safe --simulate --skip-offline --start --strict "
      "--node NODE --root DIR -f FILE --after RESOURCE --before RESOURCE --corosync_conf FILE --from TIME --group ID "
      "--name NAME --output-format text|cmd|json --request-timeout SECONDS --to TIME --with RESOURCE");
  return table;
}

const args::Table& pcs_options() {
  static const auto table = with_options(
      crm_options(),
      "--future --no-cluster-uuid --no-keys-sync --no-stop --no-watchdog-validation --overwrite --quiet --show-secrets "
      "--yes --incident ID --mail ADDRESS --max-size MB --webhook URL -u USER -p PASSWORD");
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

Result<Arguments> parse_arguments(const std::vector<std::string>& args, const args::Table& table,
                                  const std::vector<std::string>* effective) {
  auto parsed = args::parse(args, table, {.is_operand = is_negative_score});
  Arguments arguments;
  for (const auto& name : repeated_options(parsed, {})) print_warning(msg::cli::last_value_used(name));
  for (const auto& match : parsed.options) {
    if (effective != nullptr && std::ranges::count(*effective, match.name) == 0)
      arguments.ignored.push_back(match.name);
    else if (auto stored = store_option(arguments, match); !stored)
      return pass(stored.error());
  }
  if (parsed.error) return fail(ErrorKind::invalid, describe_parse_error(*parsed.error, table));
  arguments.words = std::move(parsed.operands);
  const bool has_master =
      std::ranges::any_of(parsed.options, [](const auto& match) { return match.name == old_promoted_option; });
  if (has_master && join(arguments.words, " ").starts_with("resource create "))
    return fail(ErrorKind::invalid, msg::pcs_options::master_option_replaced());
  // --simulate is the pcs name of --plan. It is parsed for every command, so it must apply to every command.
  if (arguments.has("--simulate")) arguments.plan = true;
  return arguments;
}

}  // namespace relevo::cli::cib_admin

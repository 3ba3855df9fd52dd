// Collects the command tables, and checks the arguments of a command against its table entry.
#include "cli/compat/crmsh/levels.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <functional>
#include <map>

#include "cli/admin/cib/resource_arguments.hpp"
#include "cli/compat/crmsh/preferences.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/compat/crmsh/sbd.hpp"
#include "cli/compat/crmsh/shadow.hpp"
#include "cli/session/cib_source.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/message/codes/pcs.hpp"

namespace relevo::cli::crmsh {
namespace {

/// The output of --version after a command. Earlier releases ran these commands through pcs, which printed its version.
constexpr std::string_view reported_pcs_version = "0.11.5";

/// Returns how many leading words are operands even if they start with a dash: those up to a VALUE.
std::size_t literal_operands(const Command& command, const Words& words) {
  if (std::holds_alternative<OptionHandler>(command.run)) return 0;
  const auto parts = relevo::words(command.arguments);
  for (std::size_t i = 0; i < std::min(parts.size(), words.size()); ++i)
    if (is_one_of(parts[i], {"VALUE", "[VALUE]"})) return i + 1;
  return 0;
}

/// With CIB_file or an active shadow CIB, a final `help` is an ordinary operand.
bool asks_for_usage(const Words& words) {
  const auto end = std::find(words.begin(), words.end(), "--");
  return std::any_of(words.begin(), end, [](const auto& word) { return word == "-h" || word == "--help"; }) ||
         (!words.empty() && words.back() == "help" && session::selected_file().empty());
}

/// The commands that crm shares with pcs print their errors with the prefix of pcs.
int report_as_pcs(const Status& done) {
  if (!done) fmt::print(stderr, "Error: {}\n", done.error().message);
  return done ? 0 : 1;
}

UserMessage usage_message(const std::string& name, const std::string& usage) {
  return msg::crm::usage(trim(name + " " + usage));
}

}  // namespace

const std::map<std::string, CommandTable>& levels() {
  static const std::map<std::string, CommandTable> table{{"", top_commands()},
                                                         {"resource", resource_commands()},
                                                         {"node", node_commands()},
                                                         {"ra", agent_commands()},
                                                         {"cluster", cluster_commands()},
                                                         {"cib", cib_commands()},
                                                         {"corosync", corosync_commands()},
                                                         {"maintenance", maintenance_commands()},
                                                         {"options", options_commands()},
                                                         {"sbd", sbd_commands()}};
  return table;
}

const std::map<std::string, std::string>& unsupported_commands() {
  static const std::map<std::string, std::string> table{{"assist", "relevo crm configure edit"},
                                                        {"cibstatus", "relevo simulate"},
                                                        {"history", "relevo history"},
                                                        {"script", "relevo crm configure load"},
                                                        {"site", "relevo crm_ticket"},
                                                        {"template", "relevo crm configure load"},
                                                        {"cib cibstatus", "relevo simulate"},
                                                        {"cluster copy", "scp"},
                                                        {"cluster crash_test", "relevo lab"},
                                                        {"cluster diff", "ssh"},
                                                        {"cluster geo_init", "relevo crm_ticket"},
                                                        {"cluster geo_init_arbitrator", "relevo crm_ticket"},
                                                        {"cluster geo_join", "relevo crm_ticket"},
                                                        {"cluster init", "relevo cluster setup"},
                                                        {"cluster join", "relevo cluster node add"},
                                                        {"cluster remove", "relevo cluster node remove"},
                                                        {"cluster run", "ssh"},
                                                        {"configure assist", "relevo crm configure edit"},
                                                        {"configure graph", "relevo crm_simulate --save-dotfile"},
                                                        {"configure rsctest", "relevo resource debug-start"},
                                                        {"configure user", "relevo crm configure acl_target"},
                                                        {"corosync add-node", "relevo cluster node add"},
                                                        {"corosync del-node", "relevo cluster node remove"},
                                                        {"corosync diff", "relevo membership"},
                                                        {"corosync log", "journalctl -u relevo-membershipd"},
                                                        {"corosync pull", "relevo crm corosync reload"},
                                                        {"corosync push", "relevo crm corosync reload"},
                                                        {"maintenance action", "relevo resource debug-start"},
                                                        {"resource secret", "relevo secret"}};
  return table;
}

Status check_operands(const std::string& name, const std::string& usage, const Words& operands) {
  const auto parts = relevo::words(usage);
  const auto optional =
      std::find_if(parts.begin(), parts.end(), [](const auto& part) { return part.starts_with('['); });
  bool fits = std::ssize(operands) >= optional - parts.begin() &&
              (operands.size() <= parts.size() || usage.find("...") != std::string::npos);
  // An operand has a fixed position only up to the first optional one.
  for (std::size_t i = 0; i < std::min(parts.size(), operands.size()); ++i) {
    auto choices = parts[i];
    std::erase_if(choices, [](char c) { return c == '[' || c == ']'; });
    const bool is_optional = choices != parts[i];
    if (is_optional && i + 1 < parts.size()) break;
    if (choices == to_lower(choices) && !choices.ends_with("..."))
      fits = fits && (has_word(split(choices, '|'), operands[i]) || (choices == "yes|no" && parse_bool(operands[i])));
  }
  if (fits) return {};
  return fail(ErrorKind::invalid, usage_message(name, usage));
}

Result<Arguments> parse_command_arguments(const Command& command, const Words& words) {
  auto arguments = cib_admin::parse_arguments(words, cib_admin::crm_options(), &command.options);
  if (!arguments) return arguments;
  for (const auto& name : arguments->ignored)
    if (is_choice(name, "--plan|--simulate|--safe|--node|--root|-f|--corosync_conf|--promoted|--expired"))
      return fail(ErrorKind::invalid, msg::crm::option_refused(name));
  arguments->client = "crm";
  if (auto file = session::selected_file(); !file.empty()) {
    if (!arguments->file.empty()) arguments->ignored.emplace_back("-f");
    arguments->file = std::move(file);
  }
  return arguments;
}

int run_command(const std::string& name, const Command& command, const Words& words) {
  if (command.arguments.ends_with("[ARGUMENT...]")) return std::get<OperandHandler>(command.run)(words);
  const auto literal = literal_operands(command, words);
  const auto rest = words_from(words, literal);
  if (asks_for_usage(rest)) {
    fmt::print("{}\n", usage_message(name, command.arguments));
    return 0;
  }
  if (has_word(rest, "--version")) {
    fmt::print("{}\n", reported_pcs_version);
    if (::isatty(STDOUT_FILENO) != 0) fmt::print(stderr, "{}\n", msg::pcs::version_notice());
    return 0;
  }
  auto arguments = parse_command_arguments(command, rest);
  if (!arguments) return report_as_pcs(pass(arguments.error()));
  arguments->words.insert(arguments->words.begin(), words.begin(),
                          words.begin() + static_cast<std::ptrdiff_t>(literal));
  arguments->force = arguments->force || (is_enabled("force") && !arguments->has("--safe"));
  if (const auto valid = check_operands(name, command.arguments, arguments->words); !valid) return report_status(valid);
  if (const auto found = cib_admin::resolve_resource_addresses({command.arguments}, *arguments); !found)
    return report_status(found);
  for (const auto& option : arguments->ignored) report_warning(msg::crm::option_without_effect(option));
  if (const auto* run = std::get_if<OperandHandler>(&command.run)) return (*run)(arguments->words);
  return report_as_pcs(std::get<OptionHandler>(command.run)(*arguments));
}

Command tool_command(std::string_view names, std::string_view usage, OperandHandler run) {
  return {names, usage, "", [run = std::move(run)](const Words& words) { return crm_exit_code(run(words)); }};
}

Command edit_command(std::string_view names, std::string_view usage, OptionHandler run,
                     const std::string& more_options) {
  return {names, usage, more_options + " -f --root --plan --simulate --wait --json", std::move(run)};
}

Command value_command(std::string_view names, const std::string& owner, std::function<int(const ValueOperands&)> run) {
  return tool_command(names, owner + " set|show|delete NAME [VALUE]", [run = std::move(run)](const Words& words) {
    const auto pair = pair_of(words[2]);
    if (words.size() > 3 && (words[1] != "set" || pair)) return report_error(msg::crm::unexpected_word(words[3]));
    if (words[1] != "set") return run({words[0], words[1], words[2], ""});
    if (pair) return run({words[0], words[1], pair->first, pair->second});
    return words.size() > 3 ? run({words[0], words[1], words[2], words[3]})
                            : report_error(msg::crm::set_arguments_missing());
  });
}

}  // namespace relevo::cli::crmsh

// Parses a pcs command line, and runs the row of the command table that it selects.
#include "cli/compat/pcs/pcs.hpp"

#include <unistd.h>

#include <algorithm>

#include <fmt/format.h>

#include "cli/admin/cib/resource_arguments.hpp"
#include "cli/compat/pcs/capabilities.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/option_check.hpp"
#include "cli/session/user_file.hpp"
#include "cli/support/output.hpp"
#include "cli/support/selected_options.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/client.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

using Words = std::vector<std::string>;

/// The words before the wish for help; nothing when there is no such wish.
std::optional<std::vector<std::string>> asks_for_help(const std::vector<std::string>& args) {
  const auto end = std::find(args.begin(), args.end(), "--");
  const auto wish = std::find_if(args.begin(), end, [](const auto& arg) { return arg == "--help" || arg == "-h"; });
  if (wish != end) return std::vector(args.begin(), wish);
  if (!args.empty() && args.front() == "help") return std::vector(args.begin() + 1, args.end());
  if (!args.empty() && args.back() == "help") return std::vector(args.begin(), args.end() - 1);
  return std::nullopt;
}

/// As in pcs, -f starts from an empty CIB if the file does not exist.
Status create_missing_cib_file(const Route& route, const Arguments& arguments) {
  if (!arguments.given.contains("-f") || arguments.file == "-" || io::file_exists(arguments.file)) return {};
  if (arguments.plan || !reads_cib(route)) return {};
  const cib::Document empty;
  xml::set_attribute(empty.root(), "epoch", "1");
  return session::write_user_file(arguments.file, empty.text(), 0600);
}

/// Returns the error with which pcs fails on a stopped node, followed by the cause.
Error in_words_of_pcs(const Words& command, const Error& error) {
  if (error.reason.find(msg::client::cluster_not_running).empty()) return error;
  if (command == Words{"status", "cluster"}) return Error(msg::pcs::stopped_cluster_status());
  const bool shows_status = !command.empty() && (command[0] == "status" || command[0] == "config");
  return Error(shows_status ? msg::pcs::stopped_status(error.reason) : msg::pcs::stopped_cib(error.reason));
}

int run_route(const Route& route, Arguments arguments, bool is_called_as_pcs) {
  const auto operands = arguments.words.begin() + static_cast<std::ptrdiff_t>(route.length);
  arguments.command.assign(arguments.words.begin(), operands);
  arguments.words.erase(arguments.words.begin(), operands);
  arguments.is_called_as_pcs = is_called_as_pcs;
  const auto command = arguments.command;
  auto done = check_options(route, arguments);
  if (done) done = create_missing_cib_file(route, arguments);
  Words syntaxes;
  for (const auto* form : route.forms) syntaxes.push_back(form->arguments);
  if (done) done = cib_admin::resolve_resource_addresses(syntaxes, arguments);
  if (!done) return report_failure(done.error());
  const auto* handler = route.command == nullptr ? nullptr : &route.command->run;
  if (const auto* run = std::get_if<ExitCodeHandler>(handler)) return (*run)(std::move(arguments));
  if (const auto* run = std::get_if<StatusHandler>(handler))
    done = (*run)(std::move(arguments));
  else if (handler == nullptr)
    done = unknown_subcommand(join(arguments.command, " "), arguments.take());
  else
    done = unknown_subcommand("", route.command->name);
  return done ? 0 : report_failure(is_called_as_pcs ? in_words_of_pcs(command, done.error()) : done.error());
}

}  // namespace

std::vector<std::string> verbs() {
  std::vector<std::string> names;
  for (const auto& command : command_table())
    for (const auto& name : split(words(command.name).front(), '|'))
      if (std::ranges::count(names, name) == 0) names.push_back(name);
  return names;
}

bool implements(const std::vector<std::string>& args) {
  return std::ranges::any_of(command_table(), [&args](const auto& command) {
    return (command.run.index() != 0 || command.traits.alternative != nullptr) && command.matched_words(args) != 0 &&
           (!command.traits.needs_file || select_options(args, {}, {"-f"}).has("-f"));
  });
}

std::vector<std::string> with_command_first(const std::vector<std::string>& args) {
  const auto& table = cib_admin::pcs_options();
  const auto parsed = args::parse(args, table, {});
  // An operand can start with a dash only after `--`, which must then stay before it.
  const auto dashed =
      std::ranges::find_if(parsed.operands, [](const auto& word) { return word.size() > 1 && word.starts_with('-'); });
  std::vector ordered(parsed.operands.begin(), dashed);
  for (const auto& match : parsed.options) {
    const auto joined = match.name + "=" + match.value.value_or("");
    const bool is_joined = match.value && std::ranges::count(args, joined) != 0;
    ordered.push_back(is_joined ? joined : match.name);
    if (match.value && !is_joined) ordered.push_back(*match.value);
  }
  if (dashed != parsed.operands.end()) ordered.emplace_back("--");
  ordered.insert(ordered.end(), dashed, parsed.operands.end());
  if (parsed.error)
    ordered.insert(ordered.end(), args.begin() + static_cast<std::ptrdiff_t>(parsed.error->position), args.end());
  return ordered;
}

int run_pcsd(const std::vector<std::string>& args) {
  if (args == Words{"--help"} || args == Words{"-h"}) {
    fmt::print("pcsd: print the version of pcs that Relevo is compatible with\n\nUsage: pcsd --version [--full]\n\n"
               "With --full, also print the capabilities. relevo-hostd replaces the pcsd daemon.\n");
    return 0;
  }
  if (args != Words{"--version"} && args != Words{"--version", "--full"} && args != Words{"--full", "--version"})
    return report_failure(Error(msg::pcs::pcsd_usage()));
  return run(args);
}

int run(const std::vector<std::string>& args, bool is_called_as_pcs) {
  if (const auto words = asks_for_help(args)) {
    fmt::print("{}", help_text(*words));
    return 0;
  }
  if (const auto known = check_emulated_version(); !known) return report_failure(known.error());
  if (std::find(args.begin(), args.end(), "--version") != args.end()) {
    // Programs ask which commands they can use.
    fmt::print("{}\n", emulated_version());
    if (std::ranges::count(args, "--full") != 0) fmt::print("{}\n", capabilities());
    if (::isatty(STDOUT_FILENO) != 0) fmt::print(stderr, "{}\n", msg::pcs::version_notice());
    return 0;
  }
  if (args.empty()) {
    fmt::print(stderr, "{}", help_text({}));
    return 1;
  }
  // The options of a command that Relevo does not implement are unknown too, so it is reported before parsing.
  if (const auto* command = find_route(args).command; command != nullptr && command->run.index() == 0)
    return report_failure(unknown_subcommand("", command->name).value());
  auto arguments = cib_admin::parse_arguments(args, cib_admin::pcs_options());
  if (!arguments) return report_failure(arguments.error());
  // Every program of the cluster works on the file that CIB_file names.
  arguments->file = session::selected_file(arguments->file);
  const auto route = find_route(arguments->words);
  // Playbooks edit this file while the cluster is stopped.
  if (arguments->file == "/var/lib/pacemaker/cib/cib.xml") print_warning(msg::pcs::pacemaker_cib_file(arguments->file));
  return run_route(route, std::move(*arguments), is_called_as_pcs);
}

}  // namespace relevo::cli::pcs

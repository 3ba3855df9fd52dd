// Parses the arguments of both commands from one table of subcommands.
#include "cli/commands/secret/secret.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>

#include "cli/commands/secret/actions.hpp"
#include "cli/session/resource_operand.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/prompt.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/secret.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::cli::secret {
namespace {

using Words = std::vector<std::string>;

struct Subcommand {
  const char* name;
  const char* summary;
  Status (*action)(const Request&);
  bool names_parameter = true;
  bool accepts_value_only = true;
};

constexpr std::array<Subcommand, 9> subcommands{{
    {"set", "Store the value of a secret parameter", set_secret},
    {"get", "Print the value of a secret parameter", print_secret},
    {"check", "Check that this node can decrypt a secret parameter", verify_secret},
    {"stash", "Make an ordinary parameter secret", stash_secret, true, false},
    {"unstash", "Move a secret value into the CIB as plain text", unstash_secret, true, false},
    {"delete", "Delete a secret parameter and its value", delete_secret},
    {"list", "List the secret parameters without their values", list_secrets, false, false},
    {"sync", "Restore missing key files on all online nodes", sync_keys, false, false},
    {"rotate-key", "Create a new key for the values that are set from now on", rotate_key, false, false},
}};

constexpr const char* value_only_help = "Use only the stored value, and do not check or change the parameter";
constexpr const char* root_help = "Use DIR instead of / as the root directory";

/// The file modes and the resource manager enforce this rule. The check only gives an early and clear error.
Status require_root(const Request& request) {
  // A cluster below --root can belong to another user.
  if (::geteuid() == 0 || !io::find_root(request.root).prefix.empty()) return {};
  return fail(ErrorKind::permission, msg::secret::needs_root());
}

/// Prompts for the value, or reads it from standard input.
Result<std::string> read_value() {
  if (::isatty(STDIN_FILENO) == 1) return prompt_line("Value: ", true);
  // The buffer has room for a byte order mark, CRLF and one more byte, so a value that is too long stays too long.
  std::string value(secrets::max_value_bytes + 6, '\0');
  value.resize(std::fread(value.data(), 1, value.size(), stdin));
  if (std::ferror(stdin) != 0) return fail(msg::secret::input_unreadable());
  return session::secret_from_file(std::move(value));
}

int run_subcommand(const Subcommand& command, const Words& args) {
  const bool takes_value = command.action == set_secret;
  const auto program = fmt::format("relevo secret {}", command.name);
  Request request;
  Options options(
      program + (command.names_parameter ? " RESOURCE PARAMETER" : ""),
      fmt::format("{}.{}", command.summary,
                  takes_value ? "\nThe value is read from standard input. A new value restarts the resource." : ""));
  if (takes_value) options.flag("--force", "Accept a parameter that the agent does not list", request.force);
  if (command.accepts_value_only) options.flag("-C,--value-only", value_only_help, request.value_only);
  options.value("--root", "DIR", root_help, request.root);
  Words words;
  if (const auto early_exit = options.parse_or_end(args, words)) return *early_exit;
  if (takes_value && words.size() == 3) return print_usage_error(msg::secret::value_as_argument());
  // The error does not quote the words, because an extra one may be a secret.
  if (words.size() != (command.names_parameter ? 2 : 0))
    return print_usage_error(msg::secret::wrong_arguments(program));
  words.resize(2);
  request.resource = words[0];
  request.parameter = words[1];
  if (const auto ok = require_root(request); !ok) return print_error(ok.error());
  if (const auto ok = session::resolve_resource_operand({session::selected_file(), request.root}, request.resource);
      !ok)
    return print_error(ok.error());
  if (takes_value) {
    auto value = read_value();
    if (!value) return print_error(value.error());
    request.value = std::move(*value);
  }
  const auto done = command.action(request);
  return done ? exit_ok : print_error(done.error());
}

CommandTable command_table() {
  CommandTable table;
  for (const auto& command : subcommands)
    table.push_back(
        {command.name, command.summary, [command](const Words& args) { return run_subcommand(command, args); }});
  return table;
}

}  // namespace

int run(const Words& args) { return run_command("relevo secret", command_table(), args); }

int run_cibsecret(const Words& args) {
  Request request;
  request.force = true;  // Pacemaker's tool accepts any parameter
  bool wants_version = false;
  Options options(
      "cibsecret [-C] COMMAND [RESOURCE PARAMETER [VALUE]]",
      "Manage the secret parameters of resources and fence devices.\n\nCommands:\n" + command_lines(command_table()) +
          "\nWarning: other users can see the VALUE of 'set' in the process list. Prefer 'relevo secret set'.");
  options.flag("-C", value_only_help, request.value_only);
  options.flag("--version", "Print the version", wants_version);
  options.value("--root", "DIR", root_help, request.root);
  Words words;
  // A value may start with a hyphen.
  if (const auto early_exit = options.stop_after(3).parse_or_end(args, words))
    return *early_exit == exit_ok ? pacemaker::exit_ok : pacemaker::exit_usage;
  if (wants_version) {
    say("cibsecret (relevo {})", RELEVO_VERSION);
    return exit_ok;
  }
  const auto* const command =
      std::ranges::find_if(subcommands, [&](const auto& one) { return !words.empty() && words[0] == one.name; });
  if (command == subcommands.end() ||
      words.size() != 1U + (command->names_parameter ? 2U : 0U) + (command->action == set_secret ? 1U : 0U))
    return pacemaker::report_usage_error("cibsecret", msg::secret::wrong_arguments("cibsecret"));
  if (request.value_only && command->names_parameter && !command->accepts_value_only)
    return pacemaker::report_usage_error("cibsecret", msg::secret::option_not_allowed(command->name));
  words.resize(4);
  request.resource = words[1];
  request.parameter = words[2];
  request.value = words[3];
  auto done = require_root(request);
  if (done) done = command->action(request);
  return done ? exit_ok : pacemaker::report("cibsecret", done.error());
}

}  // namespace relevo::cli::secret

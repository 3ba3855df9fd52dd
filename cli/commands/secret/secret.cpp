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

int run_subcommand(const Subcommand& command, const Arguments& args) {
  const bool takes_value = command.action == set_secret;
  Request request;
  request.root = args.value("root");
  request.force = args.has("force");
  request.value_only = args.has("value-only");
  auto words = args.words();
  if (takes_value && words.size() == 3) return print_usage_error(msg::secret::value_as_argument());
  // The error does not quote the words, because an extra one may be a secret.
  if (words.size() != (command.names_parameter ? 2 : 0))
    return print_usage_error(msg::secret::wrong_arguments(fmt::format("relevo secret {}", command.name)));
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

int run_as_cibsecret(const Arguments& args) {
  Request request;
  request.force = true;  // Pacemaker's tool accepts any parameter
  request.root = args.value("root");
  request.value_only = args.has("C");
  auto words = args.words();
  if (args.has("version")) {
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

}  // namespace

CommandTable commands() {
  CommandTable table;
  for (const auto& command : subcommands) {
    Usage usage(command.names_parameter ? "RESOURCE PARAMETER" : "", 0, any_number,
                fmt::format("{}.", command.summary));
    if (command.action == set_secret) {
      usage.about += "\nThe value is read from standard input. A new value restarts the resource.";
      usage.options.push_back({"--force", "Accept a parameter that the agent does not list"});
    }
    if (command.accepts_value_only) usage.options.push_back({"-C, --value-only", value_only_help});
    usage.options.push_back(root_option);
    table.emplace_back(
        command.name, command.summary, [command](const Arguments& args) { return run_subcommand(command, args); },
        std::move(usage));
  }
  return table;
}

int run_cibsecret(const Words& args) {
  const Usage usage{
      "[-C] COMMAND [RESOURCE PARAMETER [VALUE]]",
      0,
      any_number,
      "Manage the secret parameters of resources and fence devices.\n\nCommands:\n" + command_lines(commands()) +
          "\nWarning: other users can see the VALUE of 'set' in the process list. Prefer 'relevo secret set'.",
      {{"-C", value_only_help}, {"--version", "Print the version"}, root_option},
      pacemaker::exit_usage,
      3};  // A value may start with a hyphen.
  return run_with_usage("cibsecret", usage, run_as_cibsecret, args);
}

}  // namespace relevo::cli::secret

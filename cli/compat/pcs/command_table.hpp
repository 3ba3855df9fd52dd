// Declares the table of the pcs commands, and finds the rows for a command line.
// Each source file declares the commands that it implements. Help, option checks and completion read the same rows.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "cli/compat/pcs/arguments.hpp"
#include "cli/support/commands.hpp"
#include "common/message/codes/pcs.hpp"

namespace relevo::cli::pcs {

/// Runs a command. The usual handler returns its error. A handler that returns an exit code prints its errors itself.
using StatusHandler = std::function<Status(Arguments)>;
using ExitCodeHandler = std::function<int(Arguments)>;
using Handler = std::variant<std::monostate, StatusHandler, ExitCodeHandler>;

/// What a command does. The defaults describe a command that changes the CIB.
struct Traits {
  bool is_read_only = false;
  bool uses_cib = true;
  bool is_default = false;   ///< the name alone runs the command, and a further word must be a subcommand
  bool manages_sbd = false;  ///< the command acts outside the CIB, and refuses --plan itself
  bool needs_file = false;   ///< without -f, the relevo command of the same name runs instead
  /// An effect that Session::commit() cannot preview, so the command refuses --plan. It completes "The command ...".
  const MessageCode<0>* side_effect = nullptr;
  std::string_view preview{};                           ///< a command that shows the side effect on resources
  bool (*has_side_effect)(const Arguments&) = nullptr;  ///< set if only some operands cause the side effect
  const MessageCode<0>* alternative = nullptr;          ///< what to use instead of a command that Relevo lacks
};

/// The traits that many commands share.
constexpr Traits read_only{.is_read_only = true};
constexpr Traits default_listing{.is_read_only = true, .is_default = true};
constexpr Traits reads_host{.is_read_only = true, .uses_cib = false};
constexpr Traits default_host_listing{.is_read_only = true, .uses_cib = false, .is_default = true};
constexpr Traits writes_host_file{.uses_cib = false, .side_effect = &msg::pcs::effect_write_file};
/// Without a file name, such a command only prints to standard output.
constexpr Traits writes_named_file{.side_effect = &msg::pcs::effect_write_file,
                                   .has_side_effect = [](const Arguments& arguments) { return !arguments.empty(); }};

/// Returns the traits of a command that has a side effect.
constexpr Traits without_preview(const MessageCode<0>& side_effect, std::string_view preview = "") {
  return {.side_effect = &side_effect, .preview = preview};
}

/// One form of a pcs command. Several rows may have the same name.
using Command = BasicCommand<Handler, Traits>;
using CommandTable = std::vector<Command>;

/// The handler of a row that only documents a relevo command, such as `cluster setup`.
constexpr std::monostate relevo_command;
/// The help of a row that shares the help of the next row.
constexpr std::string_view help_of_next_row = "...";

/// Returns a hidden row that answers an unknown subcommand of `names` with the usage lines of `topic`.
[[nodiscard]] Command usage_fallback(std::string_view names, std::string_view topic);

/// Returns a handler for a function that expects the command words from the index `first` on as its first operands.
template <class Function>
[[nodiscard]] auto with_command_words(std::ptrdiff_t first, Function run) {
  return [first, run](Arguments arguments) {
    arguments.words.insert(arguments.words.begin(), arguments.command.begin() + first, arguments.command.end());
    return run(std::move(arguments));
  };
}

/// Prints an error with the prefix of pcs, and returns the exit code 1.
int report_failure(const Error& error);

/// Returns all commands, in the order of the help.
[[nodiscard]] const CommandTable& command_table();

/// The rows that the words of a command line select.
struct Route {
  std::size_t length = 0;            ///< how many words name the command, or else a group of commands
  const Command* command = nullptr;  ///< the row to run, or null for an unknown command
  /// The listed rows that describe the words. For an unknown subcommand, these are the rows of its group.
  std::vector<const Command*> forms;
};

/// Selects the rows whose name or alias matches the most words.
[[nodiscard]] Route find_route(const std::vector<std::string>& typed);

/// Returns the words that follow `group` in the names of the listed commands.
[[nodiscard]] std::vector<std::string> subcommands_of(const std::vector<std::string>& group);

/// These functions return the parts of command_table().
CommandTable resource_table(), cib_element_table(), defaults_table(), constraint_table(), property_table(),
    node_table(), tag_table(), alert_table(), acl_table(), config_table(), checkpoint_table(), stonith_table(),
    fencing_table(), sbd_table(), fence_device_table(), fencing_level_table(), cluster_cib_table(),
    cluster_config_table(), cluster_node_table(), uidgid_table(), cluster_service_table(), qdevice_table(),
    status_table();

}  // namespace relevo::cli::pcs

// crm_shadow: manages shadow CIBs, which are copies of the CIB for testing changes.
// While the environment variable CIB_shadow names a shadow CIB, all tools use that file instead of the cluster.
#include "cli/admin/cib/shadow.hpp"
#include "cli/compat/pacemaker/environment.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/encoding.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr int exit_system_file = 72;

/// Runs a command for the shadow CIB that CIB_shadow names.
template <int (*command)(const cib_admin::Shadow&)>
int with_active_shadow(const Arguments& arguments) {
  if (const auto name = session::selected_shadow(); !name.empty()) return command({name, arguments.value("root")});
  write_error("No active shadow configuration defined");
  return exit_no_such_object;
}

pugi::xml_node add_shadow_element(const cib_admin::Shadow& shadow) {
  return add_element(xml_result(), "shadow", {{"instance", shadow.name}});
}

int show_shadow_name(const cib_admin::Shadow& shadow) {
  write_line("{}", shadow.name);
  add_shadow_element(shadow);
  return exit_ok;
}

int show_shadow_path(const cib_admin::Shadow& shadow) {
  const auto path = session::shadow_file(shadow.name);
  write_line("{}", path);
  add_optional_attribute(add_shadow_element(shadow), "file", path);
  return exit_ok;
}

int show_shadow_content(const cib_admin::Shadow& shadow) {
  const auto text = io::read_file(session::shadow_file(shadow.name));
  if (!text) return report("crm_shadow", text.error());
  const auto utf8 = xml::converted_to_utf8(*text).value_or(*text);
  write_text(utf8);
  add_text_element(add_shadow_element(shadow), "content", utf8);
  return exit_ok;
}

int show_shadow_changes(const cib_admin::Shadow& shadow) {
  return cib_admin::show_shadow_difference(shadow, /*all=*/true);
}

Status check_shadow_exists(const std::string& name) {
  if (auto valid = cib_admin::check_shadow_name(name); !valid) return valid;
  if (io::file_exists(session::shadow_file(name))) return {};
  return fail(ErrorKind::not_found, msg::pacemaker_tool::shadow_not_found(name));
}

int edit_shadow(const cib_admin::Shadow& shadow) {
  if (const auto exists = check_shadow_exists(shadow.name); !exists) return report("crm_shadow", exists.error());
  auto command = words(environment("EDITOR"));
  if (command.empty()) return report("crm_shadow", Error(msg::tool_option::editor_missing()));
  command.push_back(session::shadow_file(shadow.name));
  const auto code = io::run_interactive(
      {.path = command.front(), .search_path = true, .arguments = {command.begin() + 1, command.end()}});
  if (code) return *code;
  (void)report("crm_shadow", code.error());
  return exit_system_file;
}

/// Implements --create, --create-empty and --reset.
int write_shadow(const Arguments& arguments, const std::string& command) {
  const auto name = arguments.value(command), active = session::selected_shadow();
  if (command == "reset" && !active.empty() && name != active && !arguments.has("force"))
    return report_usage_error("crm_shadow", msg::tool_option::reset_of_inactive_shadow(name, active));
  const bool is_empty = command == "create-empty";
  return cib_admin::create_shadow({name, arguments.value("root")},
                                  {.reset = command == "reset",
                                   .overwrite = arguments.has("force"),
                                   .empty = is_empty,
                                   .schema = is_empty ? arguments.value("validate-with") : ""});
}

/// Implements --commit and --delete.
int finish_shadow(const Arguments& arguments) {
  const std::string command = arguments.has("commit") ? "commit" : "delete", name = arguments.value(command);
  if (const auto valid = cib_admin::check_shadow_name(name); !valid) return report("crm_shadow", valid.error());
  if (!arguments.has("force"))
    return report_usage_error("crm_shadow", msg::pacemaker_tool::shadow_command_needs_force(command, name));
  if (command == "commit") return cib_admin::commit_shadow({name, arguments.value("root")}, arguments.has("all"));
  return check_shadow_exists(name) ? cib_admin::delete_shadow(name) : exit_ok;
}

int switch_shadow(const Arguments& arguments) {
  const auto exists = check_shadow_exists(arguments.value("switch"));
  return exists ? cib_admin::print_shadow_hint(arguments.value("switch")) : report("crm_shadow", exists.error());
}

constexpr tool::ToolCommand shadow_commands[] = {
    {{"-c, --create NAME", "Create a shadow CIB from the configuration of the cluster"},
     "force batch",
     [](const Arguments& a) { return write_shadow(a, "create"); }},
    {{"-e, --create-empty NAME", "Create an empty shadow CIB"},
     "force batch validate-with",
     [](const Arguments& a) { return write_shadow(a, "create-empty"); }},
    {{"-r, --reset NAME", "Overwrite a shadow CIB with the configuration of the cluster"},
     "force batch",
     [](const Arguments& a) { return write_shadow(a, "reset"); }},
    {{"-C, --commit NAME", "Apply the configuration in a shadow CIB to the cluster (requires --force)"},
     "force batch all",
     finish_shadow},
    {{"-D, --delete NAME", "Delete a shadow CIB (requires --force)"}, "force batch", finish_shadow},
    {{"-s, --switch NAME", "Show how to select a shadow CIB"}, "batch", switch_shadow},
    {{"-w, --which", "Print the name of the active shadow CIB"}, "batch", with_active_shadow<show_shadow_name>},
    {{"-F, --file", "Print the path of the active shadow CIB"}, "batch", with_active_shadow<show_shadow_path>},
    {{"-d, --diff", "Show the differences between the active shadow CIB and the cluster"},
     "batch",
     with_active_shadow<show_shadow_changes>},
    {{"-p, --display", "Print the contents of the active shadow CIB"},
     "batch",
     with_active_shadow<show_shadow_content>},
    {{"-E, --edit", "Open the active shadow CIB in $EDITOR"}, "batch", with_active_shadow<edit_shadow>}};

constexpr Option shadow_options[] = {
    {"-f, --force", "Confirm --commit or --delete, or overwrite an existing shadow CIB"},
    {"-b, --batch", "Do not start a shell (default)"},
    {"-a, --all", "With -C and CIB_file, also replace the status section"},
    {"-v, --validate-with SCHEMA", "With -e, select the schema, such as pacemaker-3.2"}};

}  // namespace

const tool::Tool crm_shadow_tool{.name = "crm_shadow",
                                 .introduction =
                                     "Usage: crm_shadow COMMAND [options]\n"
                                     "Manage shadow CIBs, which are copies of the CIB for testing changes.\n"
                                     "To use a shadow CIB, set the environment variable CIB_shadow to its name.",
                                 .commands = shadow_commands,
                                 .options = shadow_options,
                                 .conflict = tool::CommandConflict::first_in_table};

int crm_shadow(const std::vector<std::string>& args) { return tool::run(crm_shadow_tool, args); }

}  // namespace relevo::cli::pacemaker

// Parses the `pcs stonith` commands, and prints fence devices.
#include "cli/compat/pcs/stonith.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/compat/pcs/cib_element.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/output_format.hpp"
#include "cli/compat/pcs/resource.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/resource_create.hpp"
#include "cli/compat/pcs/resource_delete.hpp"
#include "cli/compat/pcs/resource_update.hpp"
#include "cli/compat/pcs/status.hpp"
#include "cli/compat/pcs/stonith_agents.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns a handler that runs a `pcs resource` command, whose first `id_count` operands must name fence devices.
/// A primitive that is not a fence device is a warning in pcs 0.11, and an error in pcs 0.12.
StatusHandler for_devices(StatusHandler run, std::size_t id_count) {
  return [run = std::move(run), id_count](Arguments arguments) -> Status {
    auto session = Session::open(arguments);
    if (!session) return pass(session.error());
    for (std::size_t i = 0; i < std::min(id_count, arguments.words.size()); ++i) {
      const auto found = edit::find_resource(session->document(), arguments.words[i]);
      if (!found || std::string_view(found->name()) != "primitive" ||
          model::is_fence_class(xml::attribute_or(*found, "class")))
        continue;
      const auto message = msg::pcs::not_a_fence_device(arguments.words[i], arguments.command[1]);
      if (emulates_pcs_0_12()) return fail(ErrorKind::invalid, message);
      print_warning(message);
    }
    return run(std::move(arguments));
  };
}

/// Prints the fencing levels with a heading, if there are any.
void print_levels(const cib::Document& document) {
  const auto levels = fencing_levels_text(document, emulates_pcs_0_12() ? "  " : " ");
  if (!levels.empty()) fmt::print("\nFencing Levels:\n{}", levels);
}

Status show_devices(const Arguments& arguments) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  std::vector<pugi::xml_node> chosen;
  std::vector<UserMessage> missing;
  for (const auto& id : arguments.words) {
    const auto found = edit::find_resource(session->document(), id);
    if (!found || !model::is_fence_class(xml::attribute_or(*found, "class")))
      missing.push_back(msg::pcs::fence_device_missing(id));
    else
      chosen.push_back(*found);
  }
  if (chosen.empty() && !missing.empty()) return fail(ErrorKind::not_found, join_messages(missing, "\nError: "));
  for (const auto& message : missing) print_warning(message);
  for (const auto& resource : edit::primitives_in(session->document().section("resources")))
    if (arguments.empty() && cib::ResourceView(resource).is_fence_device()) chosen.push_back(resource);
  const auto format = output_format(arguments);
  if (!format) return pass(format.error());
  const auto shown = with_displayed_secrets(session->document(), arguments);
  for (auto& device : chosen)
    device = xml::find(shown.section("resources"), "primitive", xml::attribute_or(device, "id"));
  if (*format == OutputFormat::cmd) {
    auto commands = resource_command_list(chosen);
    if (arguments.empty())
      for (auto& command : fencing_level_commands(session->document())) commands.push_back(std::move(command));
    fmt::print("{}", command_list_text(commands));
  } else if (*format == OutputFormat::json) {
    fmt::print("{}\n", resources_json(chosen).dump());
  } else {
    for (const auto& device : chosen) fmt::print("{}", resource_text(device, 0));
    print_levels(session->document());
  }
  return {};
}

Status device_status(const Arguments& arguments) {
  if (auto ok = status_resources(arguments, true); !ok || !arguments.empty()) return ok;
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  print_levels(session->document());
  return {};
}

}  // namespace

CommandTable stonith_table() {
  return {
      {"stonith create",
       "NAME AGENT [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [--disabled] "
       "[--group ID [--before RESOURCE | --after RESOURCE]]",
       "--disabled --group --before --after --no-default-ops --agent-validation --wait --force", stonith_create,
       "Create a fence device. The cluster fences failed nodes only if the stonith-enabled property is true.\n"
       "Example: relevo stonith create ipmi1 fence_ipmilan ip=192.0.2.11 username=admin password=secret "
       "pcmk_host_list=node1"},
      {"stonith,stonith status|show|", "[status] [DEVICE] [node=NODE]", "--hide-inactive --node --json", device_status,
       "Show the status of the fence devices.", default_listing},
      {"stonith config", "[DEVICE...]", "--output-format --show-secrets", show_devices,
       "Show the configuration of the fence devices.", read_only},
  };
}

CommandTable fence_device_table() {
  return {
      {"stonith list", "[FILTER]", "--nodesc", list_fence_agents,
       "List the fence agents that are installed on this node. --nodesc omits their descriptions.", reads_host},
      {"stonith describe", "AGENT", "--full", describe_fence_agent,
       "Show the parameters of a fence agent. --full includes the options that all fence devices accept.", reads_host},
      {"stonith delete|remove", "DEVICE...", "--no-stop --force", for_devices(resource_delete, SIZE_MAX),
       "Stop and delete fence devices, and remove them from the fencing levels.\n"
       "With --no-stop or --force, the devices are deleted without being stopped first."},
      {"stonith enable", "DEVICE...", "--wait", for_devices(resource_enable, SIZE_MAX),
       "Enable the named fence devices, so that the cluster can use them."},
      {"stonith disable", "DEVICE... [--safe [--no-strict]]", "--safe --no-strict --simulate --brief --wait --force",
       for_devices(resource_disable, SIZE_MAX),
       "Disable the named fence devices, so that the cluster does not use them.\n"
       "The options are the same as for 'relevo resource disable'."},
      {"stonith description", "DEVICE [TEXT]", "", for_devices(resource_description, 1),
       "Set the description of a fence device, or print it if TEXT is omitted. An empty TEXT removes the "
       "description."},
      {"stonith update", "DEVICE [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...]",
       "--agent-validation --wait --force", for_devices(resource_update, 1),
       "Change the parameters of a fence device."},
      {"stonith meta", "DEVICE OPTION=VALUE...", "--wait --force", for_devices(resource_meta, 1),
       "Set meta attributes of a fence device."},
      {"stonith op add", "DEVICE ACTION [OPTION=VALUE...]", "--force", for_devices(resource_op_add, 1),
       help_of_next_row},
      {"stonith op delete|remove", "DEVICE ACTION [OPTION=VALUE...]", "", for_devices(resource_op_remove, 1),
       help_of_next_row},
      {"stonith op delete|remove", "OPERATION_ID", "", for_devices(resource_op_remove, 1),
       "Add or remove a fence device operation."},
  };
}

}  // namespace relevo::cli::pcs

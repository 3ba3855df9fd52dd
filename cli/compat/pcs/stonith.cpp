// Parses the `pcs stonith` commands, and prints fence devices.
#include "cli/compat/pcs/stonith.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/output_format.hpp"
#include "cli/compat/pcs/resource.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/resource_create.hpp"
#include "cli/compat/pcs/sbd.hpp"
#include "cli/compat/pcs/status.hpp"
#include "cli/compat/pcs/stonith_agents.hpp"
#include "cli/compat/pcs/stonith_fence.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::pcs {
namespace {

/// Runs the `pcs resource` command of the same name.
/// A primitive that is not a fence device is a warning in pcs 0.11, and an error in pcs 0.12.
Status as_resource(const std::string& verb, Arguments arguments) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  // These subcommands take several IDs. The others take one ID, followed by options.
  const bool takes_many = verb == "enable" || verb == "disable" || verb == "delete" || verb == "remove";
  auto at = arguments.words.begin();
  if (verb == "op" && at != arguments.words.end()) ++at;
  for (; at != arguments.words.end(); ++at) {
    const auto found = edit::find_resource(session->document(), *at);
    if (found && std::string_view(found->name()) == "primitive" && xml::attribute_or(*found, "class") != "stonith") {
      if (emulates_pcs_0_12()) return fail(ErrorKind::invalid, msg::pcs::not_a_fence_device(*at, verb));
      print_warning(msg::pcs::not_a_fence_device(*at, verb));
    }
    if (!takes_many) break;
  }
  arguments.words.insert(arguments.words.begin(), verb);
  return resource_command(std::move(arguments));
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
    if (!found || xml::attribute_or(*found, "class") != "stonith")
      missing.push_back(msg::pcs::fence_device_missing(id));
    else
      chosen.push_back(*found);
  }
  if (chosen.empty() && !missing.empty()) return fail(ErrorKind::not_found, join_messages(missing, "\nError: "));
  for (const auto& message : missing) print_warning(message);
  for (const auto& resource : edit::primitives_in(session->document().section("resources")))
    if (arguments.empty() && xml::attribute_or(resource, "class") == "stonith") chosen.push_back(resource);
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

Status stonith_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb.empty() || verb == "status" || verb == "show") return device_status(arguments);
  if (verb == "config") return show_devices(arguments);
  if (verb == "fence") return fence_node(arguments);
  if (verb == "confirm") return confirm_fenced(arguments);
  if (verb == "history") return fence_history(std::move(arguments));
  if (verb == "sbd") return sbd_command(std::move(arguments));
  if (verb == "list") return list_fence_agents(std::move(arguments));
  if (verb == "describe") return describe_fence_agent(arguments);
  if (verb == "create") return stonith_create(std::move(arguments));
  if (verb == "level") return stonith_level(std::move(arguments));
  if (verb == "cleanup" || verb == "refresh" || verb == "defaults" || verb == "failcount") {
    arguments.words.insert(arguments.words.begin(), verb);
    return resource_command(std::move(arguments));
  }
  for (const auto* word : {"update", "delete", "remove", "meta", "op", "enable", "disable", "description"})
    if (verb == word) return as_resource(verb, std::move(arguments));
  return unknown_subcommand("stonith", verb);
}

}  // namespace relevo::cli::pcs

// Parses the `pcs stonith` commands, and prints fence devices and fencing levels.
#include "cli/compat/pcs/stonith.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/status.hpp"
#include "cli/compat/pcs/stonith_agents.hpp"
#include "cli/compat/pcs/stonith_fence.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/edit/create.hpp"
#include "resmgr/edit/fencing_levels.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/update.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"

namespace relevo::cli::pcs {
namespace {

/// The parsed arguments of `stonith create` and `stonith update`.
struct DeviceArguments {
  edit::Pairs parameters, meta;
  edit::OperationSpecs operations;
};

/// Parses `OPTION=VALUE... op ACTION OPTION=VALUE... meta OPTION=VALUE...`.
Result<DeviceArguments> read_device(const std::vector<std::string>& words) {
  const Sections sections(words, {"op", "meta"});
  auto parameters = parse_pairs(sections.words("")), meta = parse_pairs(sections.words("meta"));
  if (!parameters) return pass(parameters.error());
  if (!meta) return pass(meta.error());
  auto operations = read_operations(sections);
  if (!operations) return pass(operations.error());
  return DeviceArguments{std::move(*parameters), std::move(*meta), std::move(*operations)};
}

/// Warns about unknown node names in pcmk_host_list and pcmk_host_map.
/// The fencer compares full names, so the device would never fence a node that is listed by its short name.
void warn_about_unknown_hosts(const cib::Document& document, const edit::Pairs& parameters, edit::EditResult& change) {
  const auto known = edit::node_names(document);
  for (const auto& [option, value] : parameters) {
    if (option != "pcmk_host_list" && option != "pcmk_host_map") continue;
    auto names = option == "pcmk_host_list" ? fencer::entries_of(value, ",;") : std::vector<std::string>();
    if (option == "pcmk_host_map")
      for (auto& entry : model::parse_host_map(value)) names.push_back(std::move(entry.node));
    for (const auto& name : names) {
      const auto matches = [&](const auto& node) { return equals_ignoring_case(node, name); };
      if (std::any_of(known.begin(), known.end(), matches)) continue;
      const auto suggestion = edit::find_node(document, name);
      change.warnings.push_back(
          suggestion ? msg::pcs::host_list_short_name(option, name, xml::attribute_or(*suggestion, "uname"))
                     : msg::pcs::host_list_unknown_node(option, name));
    }
  }
}

Status create(Arguments arguments) {
  if (arguments.words.size() < 2) return usage_error("stonith create");
  edit::NewResource wanted;
  wanted.id = arguments.take();
  wanted.agent = {"stonith", "", arguments.take()};
  if (wanted.agent.type.find(':') != std::string::npos)
    return fail(ErrorKind::invalid, msg::pcs::invalid_fence_agent_name(
                                        wanted.agent.type, wanted.agent.type.substr(wanted.agent.type.rfind(':') + 1)));
  auto device = read_device(arguments.words);
  if (!device) return pass(device.error());
  wanted.parameters = std::move(device->parameters);
  wanted.meta = std::move(device->meta);
  wanted.operations = std::move(device->operations);
  wanted.disabled = arguments.disabled;
  wanted.only_monitors = true;
  wanted.group = arguments.group;
  const auto before = arguments.option("--before");
  wanted.position = {before + arguments.option("--after"), !before.empty()};
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& context) {
    auto change = edit::create(context, wanted, fence_agent_metadata);
    if (change.errors.empty()) warn_about_unknown_hosts(context.document, wanted.parameters, change);
    if (context.live && change.errors.empty() && !cib::bool_option(context.document, "stonith-enabled"))
      change.warnings.push_back(msg::pcs::fence_device_unused());
    return change;
  });
}

Status change_device(Arguments arguments) {
  const auto id = arguments.take();
  if (arguments.empty()) return usage_error("stonith update");
  auto device = read_device(arguments.words);
  if (!device) return pass(device.error());
  const edit::Update wanted{std::move(device->parameters), std::move(device->meta), std::move(device->operations)};
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& context) {
    const auto found = edit::find_resource(context.document, id);
    edit::EditResult change;
    if (found && xml::attribute_or(*found, "class") == "stonith") {
      change = edit::update(context, id, wanted, fence_agent_metadata);
      if (change.errors.empty()) warn_about_unknown_hosts(context.document, wanted.parameters, change);
      return change;
    }
    change.add_error(found ? msg::pcs::not_a_fence_device(id, "update") : found.error().reason);
    return change;
  });
}

/// Runs the `pcs resource` command of the same name. Fails if an argument is a primitive that is not a fence device.
Status as_resource(const std::string& verb, Arguments arguments) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  // These subcommands take several IDs. The others take one ID, followed by options.
  const bool takes_many = verb == "enable" || verb == "disable" || verb == "delete" || verb == "remove";
  auto at = arguments.words.begin();
  if (verb == "op" && at != arguments.words.end()) ++at;
  for (; at != arguments.words.end(); ++at) {
    const auto found = edit::find_resource(session->document(), *at);
    if (found && std::string_view(found->name()) == "primitive" && xml::attribute_or(*found, "class") != "stonith")
      return fail(ErrorKind::invalid, msg::pcs::not_a_fence_device(*at, verb));
    if (!takes_many) break;
  }
  arguments.words.insert(arguments.words.begin(), verb);
  return resource_command(std::move(arguments));
}

/// Runs `stonith level delete` if `needs_level` is set, and otherwise `stonith level clear`.
Status level_removal(Arguments arguments, bool needs_level) {
  const auto level = needs_level ? arguments.take() : std::string{};
  const Sections sections(arguments.words, {"target", "stonith"});
  const auto targets = sections.words("target");
  auto devices = sections.words("stonith");
  if ((needs_level && level.empty()) || !sections.words("").empty() || targets.size() > 1)
    return usage_error(needs_level ? "stonith level delete" : "stonith level clear");
  std::optional<edit::FenceTarget> target;
  if (!targets.empty()) {
    auto read = edit::read_fence_target(targets.front());
    if (!read) return pass(read.error());
    target = std::move(*read);
  }
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return edit::remove_fencing_levels(context, level, target ? &*target : nullptr, devices);
  });
}

Status level(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb.empty() || verb == "config") {
    auto session = Session::open(arguments);
    if (!session) return pass(session.error());
    fmt::print("{}", fencing_levels_text(session->document(), ""));
    return {};
  }
  if (verb == "delete" || verb == "remove" || verb == "clear")
    return level_removal(std::move(arguments), verb != "clear");
  if (verb == "verify") {
    auto session = Session::open(arguments);
    if (!session) return pass(session.error());
    const auto errors = edit::verify_fencing_levels(session->document());
    return errors.empty() ? Status{} : fail(ErrorKind::invalid, join_messages(errors, "\nError: "));
  }
  if (verb != "add") return unknown_subcommand("stonith level", verb);
  if (arguments.words.size() < 3) return usage_error("stonith level add");
  const auto index = arguments.take();
  auto target = edit::read_fence_target(arguments.take());
  if (!target) return pass(target.error());
  std::vector<std::string> devices;  // also accept the older, comma-separated syntax
  for (const auto& word : arguments.words)
    for (auto& device : split(word, ',')) devices.push_back(std::move(device));
  return cib_admin::run_edit(
      arguments, [&](const auto& context) { return edit::add_fencing_level(context, index, *target, devices); });
}

/// Prints the fencing levels with a heading, if there are any.
void print_levels(const cib::Document& document) {
  const auto levels = fencing_levels_text(document, " ");
  if (!levels.empty()) fmt::print("\nFencing Levels:\n{}", levels);
}

Status show_devices(const Arguments& arguments) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  std::vector<pugi::xml_node> chosen;
  for (const auto& id : arguments.words) {
    const auto found = edit::find_resource(session->document(), id);
    if (!found || xml::attribute_or(*found, "class") != "stonith")
      return fail(ErrorKind::not_found, msg::pcs::fence_device_missing(id));
    chosen.push_back(*found);
  }
  for (const auto& resource : edit::primitives_in(session->document().section("resources")))
    if (arguments.empty() && xml::attribute_or(resource, "class") == "stonith") chosen.push_back(resource);
  const auto format = arguments.option("--output-format");
  if (format == "cmd") {
    auto commands = resource_commands(chosen);
    // Convert the `resource create` commands. `stonith create` takes the agent name without its class.
    for (const auto& [from, to] :
         {std::pair<std::string, std::string>("pcs resource create", "pcs stonith create"), {" stonith:", " "}})
      for (auto at = commands.find(from); at != std::string::npos; at = commands.find(from, at + to.size()))
        commands.replace(at, from.size(), to);
    fmt::print("{}", commands);
  } else if (format == "json" || arguments.json) {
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

std::string fencing_levels_text(const cib::Document& document, const std::string& indent) {
  // Sort the targets by kind: nodes, patterns, attributes. The levels of each target are sorted by index.
  std::map<std::pair<int, std::string>, std::map<std::int64_t, std::string>> targets;
  for (const auto& level : document.section("fencing-topology").children("fencing-level")) {
    std::pair<int, std::string> key(0, fmt::format("Target: {}", xml::attribute_or(level, "target")));
    if (const auto pattern = xml::attribute(level, "target-pattern"))
      key = {1, fmt::format("Target (regexp): {}", *pattern)};
    if (const auto name = xml::attribute(level, "target-attribute"))
      key = {2, fmt::format("Target: {}={}", *name, xml::attribute_or(level, "target-value"))};
    const auto index = xml::attribute_or(level, "index");
    targets[key][parse_int(index).value_or(0)] +=
        fmt::format("{}  Level {} - {}\n", indent, index, xml::attribute_or(level, "devices"));
  }
  std::string out;
  for (const auto& [key, levels] : targets) {
    out += fmt::format("{}{}\n", indent, key.second);
    for (const auto& [index, line] : levels) out += line;
  }
  return out;
}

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
  if (verb == "create") return create(std::move(arguments));
  if (verb == "update") return change_device(std::move(arguments));
  if (verb == "level") return level(std::move(arguments));
  for (const auto* word :
       {"delete", "remove", "meta", "op", "enable", "disable", "cleanup", "refresh", "defaults", "failcount"})
    if (verb == word) return as_resource(verb, std::move(arguments));
  return unknown_subcommand("stonith", verb);
}

}  // namespace relevo::cli::pcs

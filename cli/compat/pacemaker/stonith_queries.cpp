// The stonith_admin commands that list and validate fence devices and agents, and show the fencing history.
#include <algorithm>

#include "cli/compat/pacemaker/environment.hpp"
#include "cli/compat/pacemaker/stonith_admin.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/parameters.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/fence_agents.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/status/cluster_view.hpp"
#include "resmgr/status/fences.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::cli::pacemaker::fencing {
namespace {

/// The labels of a list: its XML name, the singular and plural for the count in the text, and the XML name of an item.
struct ListNames {
  const char *xml, *one, *many, *item;
};
constexpr ListNames registered{"registered fence devices", "fence device", "fence devices", "device"};
constexpr ListNames installed{"installed fence devices", "fence agent", "fence agents", "device"};
constexpr ListNames targets{"fence targets", "fence target", "fence targets", ""};
constexpr ListNames events{"fencing history", "event", "events", ""};

pugi::xml_node open_list(CommandOutput& result, const ListNames& names, std::size_t count) {
  auto list = result.xml.append_child("list");
  xml::set_attribute(list, "name", names.xml);
  xml::set_attribute(list, "count", std::to_string(count));
  return list;
}

void close_list(CommandOutput& result, const ListNames& names, std::size_t count) {
  result.text += fmt::format("{} {} found\n", count, count == 1 ? names.one : names.many);
}

void put_list(CommandOutput& result, const ListNames& names, const std::vector<std::string>& items) {
  auto list = open_list(result, names, items.size());
  for (const auto& text : items) {
    auto item = list.append_child("item");
    if (*names.item != '\0') xml::set_attribute(item, "name", names.item);
    item.text().set(text.c_str());
    result.text += text + "\n";
  }
  close_list(result, names, items.size());
}

/// The fence devices and nodes in the CIB. It refers to the source's document, so it must not outlive the source.
struct FencingConfig {
  explicit FencingConfig(const session::Session& session)
      : now(io::local_now()), cluster(scheduler::read_cluster_state(session.document(), now.at, now.utc_offset)) {
    for (const auto& node : cluster.nodes)
      if (node.online || !session.live()) online.emplace_back(node.name);
    for (std::uint32_t i = 0; i < cluster.resources.size(); ++i) {
      const auto& resource = cluster.resources[scheduler::ResourceIndex(i)];
      if (resource.is_fence_device() && !resource.orphan) devices.emplace_back(i);
    }
  }
  [[nodiscard]] Result<fencer::Device> device_for(scheduler::ResourceIndex device, const std::string& node) const {
    return fencer::device_for(cluster, device, {node, false, online});
  }

  LocalTime now;
  scheduler::ClusterState cluster;
  std::vector<std::string> online;
  std::vector<scheduler::ResourceIndex> devices;
};

Result<scheduler::ResourceIndex> find_device(const FencingConfig& config, const std::string& id) {
  for (const auto device : config.devices)
    if (config.cluster.resources[device].id == id) return device;
  return fail(ErrorKind::not_found, msg::pacemaker_tool::fence_device_not_found(id));
}

/// Returns the name of the node with this ID.
Result<std::string> name_of(const session::Session& session, const std::string& id) {
  const auto node = xml::child(session.document().section("nodes"), "node", id);
  if (!node) return fail(ErrorKind::not_found, msg::pacemaker_tool::node_id_not_found(id));
  return std::string(xml::attribute_or(node, "uname"));
}

/// Expands a short node name if it is unambiguous. An unknown name is unchanged, because it may be a former node's.
std::string full_name(const session::Session& session, const std::string& word) {
  const auto node = edit::find_node(session.document(), word);
  return node ? std::string(xml::attribute_or(*node, "uname")) : word;
}

/// Returns the fencing history of the node `word`, or of all nodes if it is empty. The newest entry is first.
std::vector<resmgr::Fence> fences_of(const session::Session& session, const std::string& word) {
  auto fences = session.snapshot().fences;
  const auto node = full_name(session, word);
  if (!word.empty())
    std::erase_if(fences, [&](const resmgr::Fence& fence) { return !equals_ignoring_case(fence.target, node); });
  return fences;
}

/// Returns the device parameters from --option and --env-option.
Result<edit::Pairs> options_of(const Arguments& arguments) {
  edit::Pairs pairs;
  for (const auto& word : arguments.values("option")) {
    const auto equals = word.find('=');
    if (equals == 0 || equals == std::string::npos)
      return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_device_option(word));
    pairs.emplace_back(word.substr(0, equals), word.substr(equals + 1));
  }
  for (const auto& name : arguments.values("env-option"))
    pairs.emplace_back(name, environment(("OCF_RESKEY_" + name).c_str()));
  return pairs;
}

Result<std::string> agent_of(const Arguments& arguments) {
  if (auto type = arguments.value("agent"); !type.empty()) return type;
  return fail(ErrorKind::invalid, msg::pacemaker_tool::fence_agent_required());
}

}  // namespace

Status list_devices(const Arguments& arguments, const std::string&, CommandOutput& result) {
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return pass(session.error());
  const FencingConfig config(*session);
  std::vector<std::string> ids;
  ids.reserve(config.devices.size());
  for (const auto device : config.devices) ids.emplace_back(config.cluster.resources[device].id);
  put_list(result, registered, ids);
  return {};
}

Status list_devices_for(const Arguments& arguments, const std::string& word, CommandOutput& result) {
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return pass(session.error());
  const auto node = full_name(*session, word);
  const FencingConfig config(*session);
  std::vector<std::string> ids;
  for (const auto device : config.devices)
    if (config.device_for(device, node)) ids.emplace_back(config.cluster.resources[device].id);
  put_list(result, registered, ids);
  return {};
}

Status list_targets(const Arguments& arguments, const std::string& id, CommandOutput& result) {
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return pass(session.error());
  const FencingConfig config(*session);
  const auto device = find_device(config, id);
  if (!device) return pass(device.error());
  std::vector<std::string> names;
  for (const auto& node : config.cluster.nodes)
    if (config.device_for(*device, std::string(node.name))) names.emplace_back(node.name);
  put_list(result, targets, names);
  return {};
}

Status list_agents(const Arguments&, const std::string&, CommandOutput& result) {
  put_list(result, installed, metadata::types("stonith"));
  return {};
}

Status show_metadata(const Arguments& arguments, const std::string&, CommandOutput& result) {
  const auto type = agent_of(arguments);
  if (!type) return pass(type.error());
  auto text = metadata::metadata({"stonith", "", *type});
  if (!text) return pass(text.error());
  result.xml.append_child("metadata").append_child(pugi::node_cdata).set_value(text->c_str());
  result.text = std::move(*text);
  return {};
}

Status validate(const Arguments& arguments, const std::string&, CommandOutput& result) {
  const auto type = agent_of(arguments);
  if (!type) return pass(type.error());
  const auto options = options_of(arguments);
  if (!options) return pass(options.error());
  const edit::Agent agent{"stonith", "", *type};
  const auto facts = metadata::fence_agent_metadata(agent);
  if (!facts) return pass(facts.error());
  const cib::Document none;
  edit::EditResult change;
  // With force, problems are reported as warnings that do not suggest --force. Each of them fails the validation.
  edit::check_parameters({none, true}, arguments.value("device", *type), agent, *facts, *options, true, change);
  auto errors = std::move(change.warnings);
  errors.insert(errors.end(), change.errors.begin(), change.errors.end());
  result.code = errors.empty() ? exit_ok : exit_error;
  auto element = result.xml.append_child("validate");
  xml::set_attribute(element, "agent", *type);
  xml::set_attribute(element, "valid", errors.empty() ? "true" : "false");
  auto command = element.append_child("command");
  xml::set_attribute(command, "code", std::to_string(result.code));
  if (!errors.empty()) {
    auto output = command.append_child("output");
    xml::set_attribute(output, "source", "stderr");
    output.text().set(join_messages(errors, "\n").text().c_str());
  }
  if (arguments.has("quiet")) return {};
  result.text = fmt::format("Validation of {} {}\n", *type, errors.empty() ? "succeeded" : "failed");
  for (const auto& error : errors) result.text += error.text() + "\n";
  return {};
}

Status query(const Arguments& arguments, const std::string& id, CommandOutput&) {
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return pass(session.error());
  const FencingConfig config(*session);
  if (const auto device = find_device(config, id); !device) return pass(device.error());
  const auto cluster = status::build(session->document(), session->snapshot(), config.now);
  if (!cluster) return pass(cluster.error());
  for (const auto& resource : cluster->resources)
    if (resource.id == id && !resource.nodes.empty() && !resource.failed) return {};
  for (const auto& failed : cluster->failed)
    if (failed.resource == id)
      return fail(msg::pacemaker_tool::fence_device_failed(
          id, failed.node, failed.exit_reason.empty() ? model::status_text(failed.status) : failed.exit_reason));
  return fail(msg::pacemaker_tool::fence_device_not_monitored(id));
}

Status history(const Arguments& arguments, const std::string& word, CommandOutput& result) {
  const auto node = word == "*" ? "" : word;
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return pass(session.error());
  if (arguments.has("cleanup")) {
    if (!session->live()) return fail(ErrorKind::unsupported, msg::pacemaker_tool::fencing_history_in_file());
    if (auto ok = session->client().forget_failed_fences(node); !ok) return ok;
    result.text = fmt::format("cleaning up fencing-history for node {}\n", word);
    return {};
  }
  auto fences = fences_of(*session, node);
  const bool all = arguments.has("verbose");
  if (!all) {
    // Without --verbose, show only the last successful action for each node.
    std::erase_if(fences, [](const resmgr::Fence& fence) { return fence.state != resmgr::FenceState::success; });
    std::vector<resmgr::Fence> last;
    for (const auto& fence : fences)
      if (std::none_of(last.begin(), last.end(), [&](const auto& one) { return one.target == fence.target; }))
        last.push_back(fence);
    fences = std::move(last);
  }
  auto list = open_list(result, events, fences.size());
  for (const auto& fence : fences) {
    status::put_fence(list, fence);
    result.text +=
        arguments.has("quiet") ? fmt::format("{}\n", fence.at.seconds) : status::fence_record(fence, !all) + "\n";
  }
  if (!arguments.has("quiet")) close_list(result, events, fences.size());
  return {};
}

Status last_fenced(const Arguments& arguments, const std::string& word, CommandOutput& result) {
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return pass(session.error());
  const auto node = arguments.has("as-node-id") ? name_of(*session, word) : word;
  if (!node) return pass(node.error());
  const auto fences = fences_of(*session, *node);
  const auto last = std::find_if(fences.begin(), fences.end(), status::is_successful_fencing);
  if (last == fences.end()) {
    result.text = fmt::format("Node {} has never been fenced\n", word);
    return {};
  }
  result.text = fmt::format("Node {} last fenced at: {}\n", word, status::date_text(last->at.seconds));
  auto element = result.xml.append_child("last-fenced");
  xml::set_attribute(element, "target", word);
  xml::set_attribute(element, "when", status::format_timestamp(last->at.seconds));
  return {};
}

}  // namespace relevo::cli::pacemaker::fencing

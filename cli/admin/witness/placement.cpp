// Each node resolves the name of the server, because the nodes may get different addresses.
#include "cli/admin/witness/placement.hpp"

#include <algorithm>
#include <filesystem>

#include "cli/hostd/client/client.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/mount_table.hpp"
#include "common/base/text.hpp"
#include "common/base/url.hpp"
#include "common/config/witness_stores.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/witness_command.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/model/storage_agents.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::cli::witness_admin {
namespace {

bool is_same_path(const std::filesystem::path& a, const std::filesystem::path& b) {
  return (a / "").lexically_normal() == (b / "").lexically_normal();
}

Status check_address(std::string address, const hostd::ByHost<hostd::HostResult<hostd::NodeState>>& states,
                     const cib::Document& document) {
  if (address.starts_with("::ffff:")) address.erase(0, 7);
  if (address.starts_with("127.") || address == "::1" || address == "0.0.0.0" || address == "::")
    return fail(msg::witness_command::on_loopback(address));
  for (const auto& one : edit::virtual_addresses_in(document.section("resources")))
    if (one.ip && ip_text(*one.ip) == address)
      return fail(msg::witness_command::depends_on_resource(address, xml::attribute_or(one.primitive, "id")));
  for (const auto& [node, state] : states)
    if (std::ranges::count(state.answer.addresses, address) != 0)
      return fail(msg::witness_command::on_node(address, node));
  return {};
}

/// A resource that is stopped now would later mount its file system over the directory.
Status check_not_mounted_by_resource(const std::string& path, const cib::Document& document) {
  for (const auto& primitive : edit::primitives_in(document.section("resources"))) {
    const auto type = cib::ResourceView(primitive).type();
    std::vector<std::string> directories;
    if (model::is_mount_agent(type)) directories = scheduler::possible_parameters(primitive, "directory");
    if (type.ends_with(".mount"))
      directories.emplace_back(
          trim(run_tool("systemd-escape", {"--unescape", "--path", "--", std::string(type, 0, type.size() - 6)})
                   .value_or("")));
    for (auto& directory : directories) {
      directory.erase(directory.find_last_not_of('/') + 1);
      if (!directory.empty() && is_at_or_below(path, directory))
        return fail(msg::witness_command::depends_on_resource(directory, xml::attribute_or(primitive, "id")));
    }
  }
  return {};
}

}  // namespace

NodeAnswer describe_mount(const std::string& path, std::string_view mount_table, std::string_view fstab) {
  NodeAnswer found{.is_mounted_at_boot = false};
  for (const auto& mount : parse_mount_table(mount_table)) {
    if (!is_at_or_below(path, mount.path)) continue;
    if (mount.type == "autofs") found.is_mounted_at_boot = true;
    if (mount.path.size() < found.mount_point.size()) continue;
    found.mount_point = mount.path;
    found.server.clear();
    // The clients of NFS and SMB both report the address of the server in this option.
    for (const auto& option : mount.options)
      if (option.starts_with("addr=")) found.server = option.substr(5);
  }
  for (const auto& line : split(fstab, '\n'))
    if (const auto fields = words(line);
        fields.size() > 2 && !fields[0].starts_with('#') &&
        is_same_path(without_octal_escapes(fields[1]), found.mount_point) &&
        (fields.size() < 4 || std::ranges::count(split(fields[3], ','), "noauto") == 0))
      found.is_mounted_at_boot = true;
  return found;
}

NodeAnswer find_server(const NodeRequest& store) {
  if (const auto* type = config::find_store_type(store.type); type == nullptr || type->has_url)
    return {.server = std::string(split_url(store.location).host)};
  std::error_code error;
  // Opening the directory triggers an automount.
  const std::filesystem::directory_iterator opened(store.location, error);
  const auto path = error ? "" : std::filesystem::canonical(store.location, error).string();
  if (error) return {.problem = msg::witness_command::directory_unusable(store.location, error.message())};
  auto found = describe_mount(path, io::read_file("/proc/self/mountinfo").value_or(""),
                              io::read_file("/etc/fstab").value_or(""));
  // The test of the store refuses a file system without a server.
  if (found.server.empty() || found.is_mounted_at_boot ||
      run_tool("systemctl", {"show", "--value", "--property=UnitFileState", found.mount_point}) == "enabled\n")
    found.is_mounted_at_boot = true;
  return found;
}

Status check_placement(const io::Root& root, const hostd::Strings& nodes, const NodeRequest& store,
                       const cib::Document& document) {
  const auto answers =
      ask_nodes(root, nodes, hostd::ops.inspect_witness, {.type = store.type, .location = store.location});
  if (auto answered = check_answers(answers); !answered) return answered;
  hostd::NodeQuery query{.hosts = nodes};
  for (const auto& [node, answer] : answers) {
    for (const auto& path : {store.location, answer.mount_point})
      if (auto unmanaged = check_not_mounted_by_resource(path, document); !unmanaged) return unmanaged;
    if (!answer.server.empty()) query.resolve.push_back(answer.server);
  }
  const auto states = hostd::client::request(root, hostd::ops.node_states, query);
  if (!states) return pass(states.error());
  for (const auto& [node, state] : *states) {
    if (!state.message.empty()) return fail(msg::witness_command::lookup_failed(node, store.location, state.message));
    for (const auto& [name, addresses] : state.answer.resolved)
      for (const auto& address : addresses)
        if (auto independent = check_address(address, *states, document); !independent) return independent;
  }
  for (const auto& [node, answer] : answers)
    if (!answer.is_mounted_at_boot) print_warning(msg::witness_command::not_mounted_at_boot(node, answer.mount_point));
  if (store.location.starts_with("http://")) print_warning(msg::witness_command::plain_http());
  return {};
}

}  // namespace relevo::cli::witness_admin

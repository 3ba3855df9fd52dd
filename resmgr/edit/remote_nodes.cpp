// Checks that node names and addresses are unique, and edits the resources that define the nodes.
#include "resmgr/edit/remote_nodes.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/pcs_cluster.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/removal.hpp"

namespace relevo::edit {
namespace {

/// A resource that defines a remote node or a guest node.
struct RemoteNode {
  std::string resource, name, address;
  bool is_guest = false;
};

std::vector<RemoteNode> configured_remote_nodes(const cib::Document& document) {
  std::vector<RemoteNode> nodes;
  for (const auto& found : document.section("resources").select_nodes(".//primitive")) {
    const auto primitive = found.node();
    const std::string id(xml::attribute_or(primitive, "id"));
    if (to_string(agent_of(primitive)) == "ocf:pacemaker:remote")
      nodes.push_back({id, id, cib::ResourceView(primitive).parameter("server"), false});
    if (const auto name = cib::ResourceView(primitive).own_meta("remote-node"); !name.empty())
      nodes.push_back({id, name, cib::ResourceView(primitive).own_meta("remote-addr"), true});
  }
  return nodes;
}

void check_new_remote_node(const EditContext& context, const std::string& name, const std::string& address,
                           EditResult& change) {
  (context.live ? change.errors : change.warnings).push_back(msg::pcs_cluster::remote_nodes_unsupported());
  if (name.empty()) change.add_error(msg::pcs_cluster::new_name_invalid(name));
  check_remote_node_is_unique(context, name, address, change);
}

void check_guest_option(const std::string& name, const std::string& value, EditResult& change) {
  if (name == "remote-port") {
    if (const auto port = parse_uint(value); !port || *port == 0 || *port > 65'535)
      change.add_error(msg::cluster_config::invalid_value(value, name, "1..65535"));
  } else if (name == "remote-connect-timeout") {
    if (!parse_duration(value)) change.add_error(invalid_duration_message(name, value));
  } else if (name != "remote-addr") {
    change.add_error(
        msg::cluster_config::unknown_option("add-guest", name, "remote-addr', 'remote-connect-timeout', 'remote-port"));
  }
}

/// Returns the resources of the nodes that `identifier` matches, and reports it if there is not exactly one.
std::vector<std::string> remote_node_resources(const EditContext& context, const std::string& identifier, bool is_guest,
                                               EditResult& change) {
  std::vector<std::string> resources;
  for (const auto& node : configured_remote_nodes(context.document))
    if (node.is_guest == is_guest && !identifier.empty() &&
        (node.resource == identifier || node.name == identifier || node.address == identifier))
      resources.push_back(node.resource);
  const auto unknown = is_guest ? msg::pcs_cluster::guest_node_unknown : msg::pcs_cluster::remote_node_unknown;
  if (resources.empty()) change.add_error(unknown(identifier));
  if (resources.size() > 1)
    change.add_forceable_error(context, msg::pcs_cluster::remote_node_ambiguous(identifier, join(resources, "', '")));
  return resources;
}

}  // namespace

void check_remote_node_is_unique(const EditContext& context, const std::string& name, const std::string& address,
                                 EditResult& change) {
  for (const auto& node : configured_remote_nodes(context.document)) {
    if (node.name == name)
      change.add_error(msg::pcs_cluster::remote_name_in_use(name));
    else if ((node.address.empty() ? node.name : node.address) == address)
      change.add_error(msg::pcs_cluster::remote_name_in_use(address));
  }
}

EditResult add_remote_node(const EditContext& context, NewResource connection, const std::string& address,
                           const MetadataLoader& load_metadata) {
  EditResult checked;
  check_new_remote_node(context, connection.id, address, checked);
  if (!value_or(connection.parameters, "server").empty())
    checked.add_error(msg::cluster_config::unknown_option("add-remote", "server", "port', 'reconnect_interval"));
  if (!checked.errors.empty()) return checked;
  connection.agent = {.standard = "ocf", .provider = "pacemaker", .type = "remote"};
  connection.parameters.emplace_back("server", address);
  auto change = create(context, connection, load_metadata);
  change.warnings.insert(change.warnings.end(), checked.warnings.begin(), checked.warnings.end());
  return change;
}

EditResult add_guest_node(const EditContext& context, const std::string& name, const std::string& resource,
                          Pairs options) {
  EditResult change;
  if (value_or(options, "remote-addr").empty()) options.emplace_back("remote-addr", name);
  check_new_remote_node(context, name, value_or(options, "remote-addr"), change);
  if (id_exists(context.document, name)) change.add_error(msg::pcs_cluster::remote_name_in_use(name));
  for (const auto& [option, value] : options) check_guest_option(option, value, change);
  const Draft draft(context.document);
  const auto primitive = find_resource(draft.document(), resource);
  if (!primitive)
    change.add_error(primitive.error().reason);
  else if (std::string_view(primitive->name()) != "primitive")
    change.add_error(msg::pcs_cluster::guest_needs_primitive(resource));
  else if (!cib::ResourceView(*primitive).own_meta("remote-node").empty())
    change.add_error(msg::pcs_cluster::already_guest(resource));
  if (!change.errors.empty()) return change;
  options.emplace_back("remote-node", name);
  std::ranges::sort(options);
  update_block(draft, *primitive, "meta_attributes", options);
  change.add(draft.operations());
  return change;
}

EditResult remove_remote_node(const EditContext& context, const std::string& identifier) {
  EditResult checked;
  const auto resources = remote_node_resources(context, identifier, false, checked);
  if (!checked.errors.empty()) return checked;
  auto change = remove(context, resources);
  change.warnings.insert(change.warnings.end(), checked.warnings.begin(), checked.warnings.end());
  return change;
}

EditResult remove_guest_node(const EditContext& context, const std::string& identifier) {
  EditResult change;
  const Draft draft(context.document);
  for (const auto& resource : remote_node_resources(context, identifier, true, change))
    update_block(draft, *find_resource(draft.document(), resource), "meta_attributes",
                 {{"remote-node", ""}, {"remote-addr", ""}, {"remote-port", ""}, {"remote-connect-timeout", ""}});
  change.add(draft.operations());
  return change;
}

}  // namespace relevo::edit

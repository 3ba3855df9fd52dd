// Every edit gives the same result when it is repeated, so an unchanged address keeps its definition and is not moved.
#include "cli/plans/run/configuration.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/lost_references.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/edit/vip/priorities.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::cli::run_file {
namespace {

namespace vip = edit::vip;

constexpr const char *record_set = "relevo-run", *record_name = "relevo-run-file";
constexpr int preference_step = 100;

vip::AddressArgument parsed_address(const std::string& address) {
  return vip::parse_address_argument(address).value_or(vip::AddressArgument{});
}

vip::NewAddress build_address(const std::string& address, const AddressGroup& group, const vip::HostFacts& host) {
  const auto need = group.runs_without_quorum ? vip::QuorumNeed::never : vip::QuorumNeed::from_three_nodes;
  return *vip::new_address({parsed_address(address), need, group.nic}, host, vip::Refusal::never);
}

/// Returns the resource of an address. An address that works keeps its parameters, although the subnets of this host
/// may differ from those of the host that has created it. Other parameters would restart the address.
edit::NewResource resource_of(const cib::Document& document, const std::string& address, const AddressGroup& group,
                              const vip::HostFactsReader& read_facts) {
  const auto id = id_of_address(address);
  const auto facts = read_facts(parsed_address(address).ip, group.nic);
  auto other = build_address(address, group, {facts.cloud, !facts.has_subnet}).resource;
  const cib::ResourceView stored(xml::find(document.section("resources"), "primitive", id));
  const auto is_stored = [&](const char* name) {
    return stored.parameter(name) == edit::value_or(other.parameters, name);
  };
  if (std::ranges::all_of(std::array{"ip", "cidr_netmask", "nic", model::via_parameter}, is_stored) &&
      vip::transient_attribute_values(document, fmt::format("fail-count-{}#start_0", id)).empty())
    return other;
  return build_address(address, group, facts).resource;
}

std::string constraint_id(const std::string& name) { return fmt::format("{}-{}", record_set, name); }

bool is_follower(const cib::Document& document, const std::string& id) {
  return !xml::child(document.section("constraints"), "rsc_colocation", constraint_id(id + "-together")).empty();
}

/// Returns the resource ID of the group's leader. The other addresses are colocated with the leader.
///
/// An existing resource is preferred. A new leader could start on another node and move the running addresses there.
std::string leader_of(const cib::Document& document, const AddressGroup& group) {
  const auto leader = std::ranges::min(group.addresses, {}, [&](const std::string& address) {
    const auto id = id_of_address(address);
    return std::pair(xml::find(document.section("resources"), "primitive", id).empty(), is_follower(document, id));
  });
  return id_of_address(leader);
}

std::set<std::string> ids_of(const File& file) {
  std::set<std::string> ids;
  for (const auto& group : file.groups)
    for (const auto& address : group.addresses) ids.insert(id_of_address(address));
  return ids;
}

std::string recorded_value(const cib::Document& document, const char* name) {
  const auto set = xml::child(document.section("crm_config"), "cluster_property_set", record_set);
  return std::string(xml::attribute_or(set.find_child_by_attribute("nvpair", "name", name), "value"));
}

void set_property(edit::Draft& draft, const std::string& set_id, const std::string& name, const std::string& value) {
  const auto set = vip::element(draft.section("crm_config"), "cluster_property_set", set_id);
  auto pair = set.find_child_by_attribute("nvpair", "name", name.c_str());
  if (!pair) pair = vip::element(set, "nvpair", set_id + "-" + name);
  xml::set_attribute(pair, "name", name);
  xml::set_attribute(pair, "value", value);
}

/// Adds an empty value for each of these names that `pairs` lacks, so that update_block() removes it.
edit::Pairs replacing(edit::Pairs pairs, std::initializer_list<std::string> names) {
  for (const auto& name : names)
    if (edit::value_or(pairs, name).empty()) pairs.emplace_back(name, "");
  return pairs;
}

void write_address(edit::Draft& draft, edit::NewResource wanted, int stickiness) {
  auto primitive = xml::find(draft.section("resources"), "primitive", wanted.id);
  if (!primitive) primitive = vip::element(draft.section("resources"), "primitive", wanted.id);
  vip::set_primitive(primitive, "heartbeat", "IPaddr2");
  wanted.meta.emplace_back("resource-stickiness", std::to_string(stickiness));
  edit::update_block(draft, primitive, "instance_attributes",
                     replacing(wanted.parameters, {"nic", "cidr_netmask", model::via_parameter}));
  edit::update_block(draft, primitive, "meta_attributes",
                     replacing(wanted.meta, {vip::quorum_meta(vip::QuorumNeed::never).first,
                                             vip::quorum_meta(vip::QuorumNeed::from_three_nodes).first}));
}

/// Returns the ID of the constraint.
std::string write_constraint(edit::Draft& draft, const char* tag, const std::string& name,
                             const edit::Pairs& attributes) {
  const auto constraint = vip::element(draft.section("constraints"), tag, constraint_id(name));
  for (const auto& [key, value] : attributes) xml::set_attribute(constraint, key, value);
  return constraint_id(name);
}

int highest_preference(const AddressGroup& group) {
  return preference_step * static_cast<int>(group.preferred_nodes.size());
}

/// Returns the IDs of the constraints.
std::set<std::string> write_preferences(edit::Draft& draft, const AddressGroup& group, const std::string& leader) {
  std::set<std::string> written;
  auto score = highest_preference(group);
  for (const auto& node : group.preferred_nodes) {
    written.insert(write_constraint(draft, "rsc_location", fmt::format("{}-on-{}", leader, node),
                                    {{"rsc", leader}, {"node", node}, {"score", std::to_string(score)}}));
    score -= preference_step;
  }
  return written;
}

/// Returns the IDs of the group's constraints.
std::set<std::string> write_group(edit::Draft& draft, const AddressGroup& group, const std::string& leader,
                                  const vip::HostFactsReader& host) {
  // A former follower has no check rule yet, so its preferences alone would move it to a node whose checks fail.
  const bool waits_for_rule = !group.checks.empty() && is_follower(draft.document(), leader);
  auto written = waits_for_rule ? std::set<std::string>() : write_preferences(draft, group, leader);
  // Without any stickiness, the scheduler could move the group to balance a new one.
  const int stickiness = group.stays ? highest_preference(group) + preference_step : 1;
  for (const auto& address : group.addresses) {
    const auto id = id_of_address(address);
    // The stickiness of a colocated resource would count toward that of the leader.
    write_address(draft, resource_of(draft.document(), address, group, host), id == leader ? stickiness : 0);
    if (id != leader)
      written.insert(write_constraint(draft, "rsc_colocation", id + "-together",
                                      {{"rsc", id}, {"with-rsc", leader}, {"score", "INFINITY"}}));
  }
  return written;
}

Result<cib::Document> applied(const cib::Document& document, const edit::Draft& draft, WallTime now) {
  return cib::apply(document, {draft.operations(), "", "run", "root", now}).map([](cib::Applied result) {
    return std::move(result.document);
  });
}

}  // namespace

Address ip_of(const std::string& address) { return parse_ip(address.substr(0, address.find('/'))).value_or(Address{}); }

std::string id_of_address(const std::string& address) { return vip::address_id(parsed_address(address)); }

std::string agreed_text(const cib::Document& document) { return recorded_value(document, record_name); }

bool has_all_addresses(const cib::Document& document, const File& file) {
  auto missing = ids_of(file);
  for (const auto& resource : document.section("resources").select_nodes(".//primitive"))
    missing.erase(vip::id_of(resource.node()));
  return missing.empty();
}

std::optional<File> agreed_file(const cib::Document& document) {
  auto file = parse(agreed_text(document), "");
  return file ? std::optional(std::move(*file)) : std::nullopt;
}

std::vector<UserMessage> address_warnings(const File& file, const vip::HostFactsReader& host) {
  std::vector<UserMessage> warnings;
  for (const auto& group : file.groups)
    for (const auto& address : group.addresses)
      std::ranges::move(build_address(address, group, host(parsed_address(address).ip, group.nic)).warnings,
                        std::back_inserter(warnings));
  return warnings;
}

std::vector<UserMessage> write_file(edit::Draft& draft, const File& file, const vip::HostFactsReader& host,
                                    vip::CheckForm form) {
  // A node that the file adds may run any release.
  for (const auto& [name, addresses] : file.nodes)
    if (!edit::find_node(draft.document(), name)) form = vip::CheckForm::script;
  const auto before = agreed_file(draft.document()).value_or(File());
  auto removed = ids_of(before);
  for (const auto& id : ids_of(file)) removed.erase(id);
  std::set<std::string> written;
  std::map<std::string, vip::Checks> checks;  // by leader; a former leader has none
  for (const auto& group : before.groups)
    if (!group.checks.empty()) checks[leader_of(draft.document(), group)] = {};
  for (const auto& group : file.groups) {
    const auto leader = leader_of(draft.document(), group);
    written.merge(write_group(draft, group, leader, host));
    if (!group.checks.empty() || !vip::checks_of(draft.document(), leader).empty()) checks[leader] = checks_of(group);
  }
  vip::set_all_checks(draft, checks, form);
  std::vector<std::string> obsolete;
  for (const auto& constraint : draft.section("constraints").children())
    if (const auto id = vip::id_of(constraint); id.starts_with(record_set) && !written.contains(id))
      obsolete.push_back(id);
  for (const auto& id : obsolete) vip::remove_by_id(draft.section("constraints"), id);
  // The cluster stops a deleted address as an orphan.
  for (const auto& id : removed) vip::remove_by_id(draft.section("resources"), id);
  set_property(draft, record_set, record_name, shared_text(file));
  return edit::remove_lost_references(draft);
}

std::vector<std::string> addresses_without_check_rule(const cib::Document& document, const File& file) {
  std::vector<std::string> ids;
  for (const auto& group : file.groups)
    if (auto id = group.checks.empty() ? "" : leader_of(document, group);
        !id.empty() && !vip::checks_of(document, id).empty() && !vip::has_check_constraint(document, id))
      ids.push_back(std::move(id));
  return ids;
}

void add_check_rule(edit::Draft& draft, const File& file, const std::string& id) {
  vip::add_check_constraint(draft, id);
  for (const auto& group : file.groups)
    if (std::ranges::any_of(group.addresses, [&](const auto& one) { return id_of_address(one) == id; }))
      write_preferences(draft, group, id);
}

Result<cib::Document> first_cib(const cib::Document& stored, const File& file, const vip::HostFactsReader& host,
                                WallTime now) {
  edit::Draft base(stored);
  set_property(base, "cib-bootstrap-options", "stonith-enabled", "false");
  std::vector<std::string> removed;
  for (const auto& node : base.section("nodes").children("node"))
    if (!file.nodes.contains(std::string(xml::attribute_or(node, "uname")))) removed.push_back(vip::id_of(node));
  for (const auto& id : removed) vip::remove_by_id(base.section("nodes"), id);
  // With fewer than three nodes in its CIB, a lone node would start the addresses without quorum.
  for (const auto& [name, addresses] : file.nodes)
    xml::set_attribute(vip::element(base.section("nodes"), "node", std::to_string(node_id(name).value)), "uname", name);
  auto empty = applied(stored, base, now);
  if (!empty) return empty;
  edit::Draft draft(*empty);
  // A new node does not know the releases of the others.
  write_file(draft, file, host, vip::CheckForm::script);
  // The node may lack the quorum to add the rules later.
  for (const auto& id : addresses_without_check_rule(draft.document(), file)) vip::add_check_constraint(draft, id);
  return applied(*empty, draft, now);
}

}  // namespace relevo::cli::run_file

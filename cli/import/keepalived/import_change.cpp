// Converts an import plan to resources and constraints. It edits a copy of the CIB and returns only the differences,
// so repeating an import changes nothing.
#include "cli/import/keepalived/import_change.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "cli/import/keepalived/balancing.hpp"
#include "cli/import/keepalived/routes.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/keepalived.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/lost_references.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/edit/vip/priorities.hpp"
#include "resmgr/edit/vip/quorum_settings.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/via.hpp"
#include "resmgr/model/vip_score.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::cli::keepalived {
namespace {

using edit::vip::converted_group_id;
using edit::vip::element;
using edit::vip::id_of;
using edit::vip::remove_by_id;
using edit::vip::set_parameters;
using edit::vip::set_primitive;

constexpr const char* tracker_id = vip_score::import_tracker;

/// Returns whether a tracker parameter configures notifications: scripts, mail or FIFOs.
bool is_notify_parameter(const std::string& parameter) {
  constexpr std::array prefixes = {"notify-", "user-", "members-", "mail", "pipe-", "reader-"};
  return std::any_of(prefixes.begin(), prefixes.end(), [&](const char* start) { return parameter.starts_with(start); });
}

/// Returns the ID of the primitive or group that represents an imported instance.
/// This is the instance name, or `NAME-group` if the instance was converted to a group later.
std::string resource_id_of(const cib::Document& document, const std::string& instance) {
  const auto location = xml::find(document.section("constraints"), "rsc_location", instance + "-priority");
  return xml::attribute_or(location, "rsc") == converted_group_id(instance) ? converted_group_id(instance) : instance;
}

bool has_notify_scripts(const Service& service) {
  const auto has_scripts = [](const auto* one) { return one != nullptr && !one->scripts.empty(); };
  return std::ranges::any_of(service.groups, has_scripts) ||
         std::ranges::any_of(service.instances,
                             [&](const auto& instances) { return std::ranges::any_of(instances, has_scripts); });
}

/// Builds the CIB changes for one call of build_import_change().
class ImportChangeBuilder {
 public:
  ImportChangeBuilder(const cib::Document& document, const ImportPlan& plan, ImportScope scope, const Holders& holders)
      : document_(document), plan_(plan), scope_(scope), holders_(holders), draft_(document) {}
  ImportChange run();
  /// Returns the CIB with the changes that run() has made.
  [[nodiscard]] const cib::Document& result() const { return draft_.document(); }

 private:
  [[nodiscard]] std::set<std::string> imported_before() const;
  void check_conflicts(const Service& service, const std::set<std::string>& before);
  void add_service(const Service& service);
  [[nodiscard]] pugi::xml_node make_group(const Service& service);
  void fill_group(pugi::xml_node group, const Service& service);
  void set_address(pugi::xml_node primitive, const Service& service, const VirtualAddress& address);
  /// Returns whether failback is disabled, so that a healthy node keeps the service's addresses.
  [[nodiscard]] bool is_failback_disabled(const Service& service) const;
  void set_stickiness(pugi::xml_node primitive, const Service& service, bool is_sticky);
  void add_constraints(const std::string& instance, const std::string& unit);
  void add_tie_breakers(const Service& service, const std::string& unit);
  void pin_to_previous_node(const Service& service, const std::string& unit);
  void add_tracker();
  void remove(const std::string& id);
  void remove_instance(const std::string& instance);

  const cib::Document& document_;
  const ImportPlan& plan_;
  ImportScope scope_;
  const Holders& holders_;
  edit::Draft draft_;
  std::set<std::string> instances_;    ///< the IDs of the plan's services
  std::vector<std::string> replaced_;  ///< resources from `relevo vip add` that the import replaces
  ImportChange out_;
};

/// Returns the names of the instances that earlier imports created.
///
/// Each has a location constraint `NAME-priority` that uses the tracker's attribute as its score. The tracker's
/// parameters are also searched, because an import configures the tracker before it creates the constraint.
std::set<std::string> ImportChangeBuilder::imported_before() const {
  std::set<std::string> names;
  for (const auto& location : document_.section("constraints").children("rsc_location"))
    if (const auto name = id_of(location).substr(0, id_of(location).rfind('-'));
        id_of(location) == name + "-priority" &&
        xml::attribute_or(location.child("rule"), "score-attribute") == vip_score::attribute_of(name))
      names.insert(name);
  const auto tracker = xml::find(document_.section("resources"), "primitive", tracker_id);
  for (const auto& set : tracker.children("instance_attributes"))
    for (const auto& pair : set.children("nvpair"))
      if (const auto name = xml::attribute_or(pair, "name"); name.starts_with("instance-"))
        names.emplace(name.substr(9));
  return names;
}

/// Adds a refusal if the service's ID is not unique, or if its ID or an address belongs to a resource that no import
/// created.
void ImportChangeBuilder::check_conflicts(const Service& service, const std::set<std::string>& before) {
  const auto id = sanitize_id(service.name);
  if (!instances_.insert(id).second) out_.conflicts.push_back(msg::keepalived::duplicate_resource_id(id));
  if (!before.contains(id) && edit::id_exists(document_, id)) out_.conflicts.push_back(msg::keepalived::id_in_use(id));
  for (const auto& resource : edit::resource_ids(document_)) {
    const auto found = edit::find_resource(document_, resource);
    if (!found || found->name() != std::string_view("primitive")) continue;
    const auto unit = edit::vip::failover_unit_id(document_, resource);
    const auto matches = [&](const std::string& one) {
      return one == resource || resource_id_of(document_, one) == unit;
    };
    if (std::any_of(before.begin(), before.end(), matches)) continue;
    for (const auto& ip : rules::AttributeReader(*found).possible_values({*found}, "instance_attributes", "ip"))
      for (const auto& address : service.addresses)
        if (ip.value == address.ip) {
          // A resource from `relevo vip add` is the same address with fewer settings, so the import replaces it.
          if (resource == sanitize_id("address-" + address.ip))
            replaced_.push_back(resource);
          else
            out_.conflicts.push_back(msg::keepalived::address_already_configured(address.ip));
        }
  }
}

/// Configures `primitive` as the IPaddr2 resource for an address, with the parameters from each node's file.
void ImportChangeBuilder::set_address(pugi::xml_node primitive, const Service& service, const VirtualAddress& address) {
  const cib::ResourceView stored(primitive);
  std::map<std::string, edit::Pairs> by_node;
  for (std::size_t i = 0; i < service.candidates.size(); ++i) {
    const auto& configured = address_on(service, i, address);
    const auto ip = parse_ip(configured.ip).value_or(Address());
    // In a cloud, a notify script usually asks the provider to move the address.
    edit::vip::AddressSettings settings{{ip, configured.ip, std::to_string(configured.prefix)},
                                        edit::vip::QuorumNeed::never,
                                        configured.interface,
                                        has_notify_scripts(service) ? "arp" : ""};
    auto& pairs = settings.other_parameters;
    if (const auto colon = configured.label.find(':');
        colon != std::string::npos && colon + 1 < configured.label.size())
      pairs.emplace_back("iflabel", configured.label.substr(colon + 1));
    const auto& first = *service.instances[i].front();
    if (first.garp_count != 5) pairs.emplace_back("arp_count", std::to_string(first.garp_count));
    if (first.garp_refresh_count != 0)
      pairs.emplace_back("arp_count_refresh", std::to_string(first.garp_refresh_count));
    if (!configured.broadcast.empty()) pairs.emplace_back("broadcast", configured.broadcast);
    if (configured.has_no_route) pairs.emplace_back("noprefixroute", "true");
    // A /128 address defaults to preferred_lft=0, so that it is not chosen as the source of outgoing connections.
    if (const auto lifetime =
            configured.preferred_lft.empty() && configured.prefix == 128 ? "0" : configured.preferred_lft;
        !lifetime.empty())
      pairs.emplace_back("preferred_lft", lifetime);
    auto host = plan_.read_host_facts(ip, configured.interface);
    // An import on a host with other subnets must not change the parameters, because that restarts the address.
    if (stored.parameter("ip") == configured.ip) host.has_subnet = stored.parameter(model::via_parameter).empty();
    auto built = *edit::vip::new_address(settings, host, edit::vip::Refusal::never);
    out_.warnings.insert(built.warnings.begin(), built.warnings.end());
    set_primitive(primitive, built.resource.agent.provider.c_str(), built.resource.agent.type.c_str());
    by_node[node_of(plan_, service.candidates[i].node_name)] = std::move(built.resource.parameters);
  }
  set_parameters(draft_, primitive, by_node);
  edit::update_block(draft_, primitive, "meta_attributes",
                     {{"failure-timeout", "10s"}, {"multiple-active", vip_score::multiple_active_policy}});
  edit::vip::set_quorum_need(draft_, primitive, edit::vip::QuorumNeed::never);
}

bool ImportChangeBuilder::is_failback_disabled(const Service& service) const {
  return service.candidates.front().nopreempt && !plan_.checks_decide;
}

/// Sets the service's resource-stickiness on the primitive, or 0 if `is_sticky` is false.
void ImportChangeBuilder::set_stickiness(pugi::xml_node primitive, const Service& service, bool is_sticky) {
  edit::update_block(
      draft_, primitive, "meta_attributes",
      {{"resource-stickiness", std::to_string(is_sticky ? vip_score::stickiness(is_failback_disabled(service)) : 0)}});
}

/// Returns the service's group, and creates it if necessary.
///
/// If the instance was a single primitive so far and keeps that address, the primitive is moved unchanged into the
/// group `NAME-group`. Renaming the primitive would restart the address.
pugi::xml_node ImportChangeBuilder::make_group(const Service& service) {
  const auto id = sanitize_id(service.name), converted_id = converted_group_id(id);
  auto resources = draft_.section("resources");
  if (resource_id_of(document_, id) == converted_id) return element(resources, "group", converted_id);
  const auto single = resources.find_child_by_attribute("primitive", "id", id.c_str());
  const auto matches = [&](const VirtualAddress& one) {
    return one.identity() == cib::ResourceView(single).parameter("ip");
  };
  const auto has_same_id = [&](const Service& one) { return sanitize_id(one.name) == converted_id; };
  if (std::none_of(service.addresses.begin(), service.addresses.end(), matches) ||
      edit::id_exists(document_, converted_id) ||
      std::any_of(plan_.services.begin(), plan_.services.end(), has_same_id))
    return element(resources, "group", id);
  auto group = resources.insert_child_before("group", single);
  xml::set_attribute(group, "id", converted_id);
  group.append_move(single);
  return group;
}

/// Updates the addresses and routes in a group.
/// Existing members keep their position and new ones are appended, because an insertion restarts all later members.
void ImportChangeBuilder::fill_group(pugi::xml_node group, const Service& service) {
  const auto id = sanitize_id(service.name);
  const auto oldest = group.find_child_by_attribute("primitive", "id", id.c_str());
  std::set<std::string> members;
  for (const auto& address : service.addresses) {
    const auto name = address.zone.empty() ? address.ip : address.ip + "-" + address.zone;
    const auto member = cib::ResourceView(oldest).parameter("ip") == address.identity()
                            ? id
                            : sanitize_id(fmt::format("{}-{}", id, name));
    set_address(element(group, "primitive", member), service, address);
    members.insert(member);
  }
  const auto routes = add_routes(draft_, group, plan_, service);
  std::vector<std::string> obsolete;
  bool has_lost_address = false;
  for (const auto& member : group.children("primitive")) {
    if (members.contains(id_of(member)) || std::find(routes.begin(), routes.end(), id_of(member)) != routes.end())
      continue;
    obsolete.push_back(id_of(member));
    has_lost_address = has_lost_address || !cib::ResourceView(member).parameter("ip").empty();
  }
  for (const auto& member : obsolete) remove(member);
  // A route may depend on the address that replaces a removed one, so move the routes after all addresses.
  if (has_lost_address)
    for (const auto& route : routes) group.append_move(element(group, "primitive", route));
  // The stickiness of a group is the sum over its active members. Set it only on the first member, whose start
  // is sent first.
  for (const auto& member : group.children("primitive"))
    if (members.contains(id_of(member))) set_stickiness(member, service, member == group.child("primitive"));
  if (members.size() > 1 && cib::ResourceView(group).own_meta(model::parallel_addresses_attribute).empty())
    edit::update_block(draft_, group, "meta_attributes", {{model::parallel_addresses_attribute, "true"}});
}

/// Creates or updates the resources and constraints of one service.
void ImportChangeBuilder::add_service(const Service& service) {
  const auto id = sanitize_id(service.name);
  auto resources = draft_.section("resources");
  const bool has_routes = std::any_of(service.instances.begin(), service.instances.end(), [](const auto& all) {
    return std::any_of(all.begin(), all.end(), [](const Instance* one) { return !one->routes.empty(); });
  });
  const auto before = resource_id_of(document_, id);
  pugi::xml_node unit;
  if (service.addresses.empty()) {
    // The notify scripts move the address, as in a cloud. The Dummy resource only selects the active node.
    if (before != id) remove(before);
    unit = element(resources, "primitive", id);
    set_primitive(unit, "heartbeat", "Dummy");
    edit::update_block(draft_, unit, "meta_attributes", {{"failure-timeout", "10s"}});
    edit::vip::set_quorum_need(draft_, unit, edit::vip::QuorumNeed::never);
    set_stickiness(unit, service, true);
  } else if (service.addresses.size() == 1 && !has_routes && !xml::find(resources, "group", before)) {
    // An existing group remains a group even with one address, because converting it would restart the address.
    unit = element(resources, "primitive", id);
    set_address(unit, service, service.addresses.front());
    set_stickiness(unit, service, true);
  } else {
    unit = make_group(service);
    fill_group(unit, service);
  }
  out_.resources.push_back(id_of(unit));
  add_constraints(id, id_of(unit));
  add_tie_breakers(service, id_of(unit));
  pin_to_previous_node(service, id_of(unit));
}

/// Adds the location rule that scores each node by the tracker's attribute, and the ordering with the tracker.
/// `unit` is the ID of the primitive or group.
void ImportChangeBuilder::add_constraints(const std::string& instance, const std::string& unit) {
  auto constraints = draft_.section("constraints");
  auto location = element(constraints, "rsc_location", instance + "-priority");
  xml::set_attribute(location, "rsc", unit);
  auto rule = element(location, "rule", instance + "-priority-rule");
  xml::set_attribute(rule, "score-attribute", vip_score::attribute_of(instance));
  auto expression = element(rule, "expression", instance + "-priority-rule-expr");
  xml::set_attribute(expression, "attribute", "#uname");
  xml::set_attribute(expression, "operation", "defined");
  // The reverse order applies when a node stops: the tracker stops first, so the notify scripts learn of the stop
  // before the address is removed.
  auto order = element(constraints, "rsc_order", edit::vip::tracker_order_id(instance));
  xml::set_attribute(order, "kind", "Optional");
  xml::set_attribute(order, "first", unit);
  xml::set_attribute(order, "then", edit::vip::clone_of(tracker_id));
}

/// Adds the location constraints that break ties between nodes of equal priority.
/// A node gets a score of 1 for each such node that it precedes. This is far less than the stickiness, so it never
/// moves an active address.
void ImportChangeBuilder::add_tie_breakers(const Service& service, const std::string& unit) {
  const auto prefix = sanitize_id(service.name) + "-among-equals-";
  auto constraints = draft_.section("constraints");
  std::set<std::string> obsolete;
  for (const auto& location : constraints.children("rsc_location"))
    if (id_of(location).starts_with(prefix)) obsolete.insert(id_of(location));
  for (const auto& one : service.candidates) {
    const auto loses_tie = [&](const Candidate& other) {
      return other.base_priority == one.base_priority && wins_tie(one, other);
    };
    const auto points = std::count_if(service.candidates.begin(), service.candidates.end(), loses_tie);
    if (points == 0) continue;
    const auto node = node_of(plan_, one.node_name);
    auto location = element(constraints, "rsc_location", sanitize_id(prefix + node));
    for (const auto& [name, value] : {std::pair{"rsc", unit}, {"node", node}, {"score", std::to_string(points)}})
      xml::set_attribute(location, name, value);
    obsolete.erase(id_of(location));
  }
  for (const auto& id : obsolete) remove_by_id(constraints, id);
}

/// Adds a constraint that keeps the service on the node where keepalived held it, or removes it if there is no such
/// node. The import removes the constraint when it finishes. If the import is interrupted, it expires after a minute.
void ImportChangeBuilder::pin_to_previous_node(const Service& service, const std::string& unit) {
  constexpr auto pin_lifetime = std::chrono::minutes(1);
  const auto instance = sanitize_id(service.name), id = instance + "-was-here";
  auto constraints = draft_.section("constraints");
  const auto holder = holders_.nodes.find(instance);
  if (holder == holders_.nodes.end()) return remove_by_id(constraints, id);
  auto location = element(constraints, "rsc_location", id);
  xml::set_attribute(location, "rsc", unit);
  auto rule = element(location, "rule", id + "-rule");
  // A score equal to the stickiness is not enough with nopreempt, because a tracker that has just started yields to
  // the preferred node.
  xml::set_attribute(rule, "score",
                     is_failback_disabled(service) ? "INFINITY" : std::to_string(vip_score::failback_stickiness));
  edit::vip::set_node_expression(element(rule, "expression", id + "-rule-expr"), holder->second);
  auto end = element(rule, "date_expression", id + "-rule-end");
  xml::set_attribute(end, "operation", "lt");
  xml::set_attribute(end, "end", edit::expiry_time(holders_.now, pin_lifetime));
}

/// Creates or updates the tracker clone, with each node's checks, priorities and notification settings.
void ImportChangeBuilder::add_tracker() {
  std::map<std::string, edit::Pairs> by_node;
  // Nodes without a file need an empty entry. Otherwise they would receive the parameters that all files share.
  for (const auto& node : edit::node_names(document_)) by_node[node];
  for (const auto& server : plan_.node_files)
    by_node[node_of(plan_, server.name)] = tracker_parameters(plan_, server.name);
  if (scope_ == ImportScope::checks_without_notify)
    for (auto& [server, pairs] : by_node)
      std::erase_if(pairs, [](const auto& pair) { return is_notify_parameter(pair.first); });
  edit::vip::set_quorum_need(draft_, edit::vip::set_tracker(draft_, tracker_id, by_node), edit::vip::QuorumNeed::never);
}

/// Removes a primitive or group. run() later removes the references to it.
void ImportChangeBuilder::remove(const std::string& id) {
  const auto found = draft_.section("resources").find_node([&](const auto& one) { return id_of(one) == id; });
  found.parent().remove_child(found);
}

/// Removes the resources of an instance, and the constraints that the import has written for it.
void ImportChangeBuilder::remove_instance(const std::string& instance) {
  remove(resource_id_of(document_, instance));
  auto constraints = draft_.section("constraints");
  std::vector<std::string> own{instance + "-priority", edit::vip::tracker_order_id(instance), instance + "-was-here"};
  for (const auto& location : constraints.children("rsc_location"))
    if (id_of(location).starts_with(instance + "-among-equals-")) own.push_back(id_of(location));
  for (const auto& constraint : own) remove_by_id(constraints, constraint);
}

ImportChange ImportChangeBuilder::run() {
  auto before = imported_before();
  for (const auto& service : plan_.services) {
    if (!is_importable(service)) continue;
    check_conflicts(service, before);
    if (out_.conflicts.empty() && scope_ == ImportScope::all) add_service(service);
  }
  if (!out_.conflicts.empty()) return std::move(out_);
  if (scope_ != ImportScope::all) {
    add_tracker();
    out_.operations = draft_.operations();
    return std::move(out_);
  }
  // Remove the instances of earlier imports that are no longer in any file.
  for (const auto& id : instances_) before.erase(id);
  for (const auto& id : before) remove_instance(id);
  for (const auto& id : replaced_) {
    edit::vip::set_checks(draft_, id, {});
    remove(id);
  }
  if (out_.resources.empty() && before.empty()) return std::move(out_);
  if (out_.resources.empty())
    remove_by_id(draft_.section("resources"), edit::vip::clone_of(tracker_id));
  else
    add_tracker();
  set_static_routes(draft_, plan_);
  set_balancing(draft_, plan_);
  for (auto& warning : edit::remove_lost_references(draft_)) out_.warnings.insert(std::move(warning));
  out_.operations = draft_.operations();
  return std::move(out_);
}

/// Returns the child of `parent` with this ID, or an empty node.
pugi::xml_node child_with_id(const pugi::xml_node& parent, const std::string& id) {
  return parent.find_child_by_attribute("id", id.c_str());
}

/// The sections that an import changes. Tags and ACL roles lose their references to deleted resources.
constexpr std::array changed_sections{"resources", "constraints", "tags", "acls"};

/// Adds to `ids` the top-level elements that an import of `plan` would create, change or remove.
void add_affected_ids(std::set<std::string>& ids, const cib::Document& document, const ImportPlan& plan) {
  const Holders none{};
  ImportChangeBuilder builder(document, plan, ImportScope::all, none);
  (void)builder.run();
  for (const auto* section : changed_sections) {
    const auto before = document.section(section), after = builder.result().section(section);
    for (const auto& one : before.children())
      if (const auto other = child_with_id(after, id_of(one)); !other || !xml::equal(one, other))
        ids.insert(id_of(one));
    for (const auto& one : after.children())
      if (!child_with_id(before, id_of(one))) ids.insert(id_of(one));
  }
}

}  // namespace

std::vector<cib::Operation> undo_operations(const cib::Document& current, const cib::Document& original,
                                            const ImportPlan& plan) {
  std::set<std::string> ids;
  add_affected_ids(ids, original, plan);
  // An empty plan affects everything that is imported now. This includes the intermediate states of the import.
  add_affected_ids(ids, current, make_plan({}, false));
  edit::Draft draft(current);
  for (const auto* name : changed_sections) {
    auto section = draft.document().section(name);
    for (const auto& id : ids) {
      const auto now = child_with_id(section, id), old = child_with_id(original.section(name), id);
      if (old && now) section.insert_copy_before(old, now);
      if (old && !now) section.append_copy(old);
      if (now) section.remove_child(now);
    }
  }
  return draft.operations();
}

bool is_importable(const Service& service) { return !service.addresses.empty() || has_notify_scripts(service); }

bool has_new_address(const cib::Document& document, const ImportPlan& plan) {
  return std::any_of(plan.services.begin(), plan.services.end(), [&](const Service& service) {
    return is_importable(service) && !edit::id_exists(document, resource_id_of(document, sanitize_id(service.name)));
  });
}

std::string node_of(const ImportPlan& plan, const std::string& server) {
  for (const auto& one : plan.node_files)
    if (one.name == server && !one.node.empty()) return one.node;
  return server;
}

ImportChange build_import_change(const cib::Document& document, const ImportPlan& plan, ImportScope scope,
                                 const Holders& holders) {
  return ImportChangeBuilder(document, plan, scope, holders).run();
}

}  // namespace relevo::cli::keepalived

// Converts an import plan to resources and constraints. It edits a copy of the CIB and returns only the differences,
// so repeating an import changes nothing.
#include "cli/keepalived/takeover.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "cli/keepalived/balancing.hpp"
#include "cli/keepalived/routes.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/placing.hpp"
#include "cli/vip/checks.hpp"
#include "cli/vip/quorum_settings.hpp"
#include "cli/vip/standing.hpp"
#include "common/base/text.hpp"
#include "common/base/worth.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"

namespace relevo::cli::keepalived {
namespace {

using vip::element;
using vip::id_of;
using vip::later_group_of;
using vip::remove_by_id;
using vip::set_parameters;
using vip::set_primitive;

constexpr const char* tracker_id = worth::import_tracker;

/// Returns whether a tracker parameter configures notifications: scripts, mail or FIFOs.
bool tells(const std::string& parameter) {
  constexpr std::array about = {"notify-", "user-", "members-", "mail", "pipe-", "reader-"};
  return std::any_of(about.begin(), about.end(), [&](const char* start) { return parameter.starts_with(start); });
}

/// Returns the ID of the primitive or group that represents an imported instance.
/// This is the instance name, or `NAME-group` if the instance was converted to a group later.
std::string moving_for(const cib::Document& document, const std::string& instance) {
  const auto place = xml::find(document.section("constraints"), "rsc_location", instance + "-priority");
  return xml::attribute_or(place, "rsc") == later_group_of(instance) ? later_group_of(instance) : instance;
}

/// Builds the CIB changes for one call of take_over().
class Worker {
 public:
  Worker(const cib::Document& document, const Plan& plan, Extent extent, const Holders& holders)
      : document_(document), plan_(plan), extent_(extent), holders_(holders), draft_(document) {}
  Takeover run();
  /// Returns the CIB with the changes that run() has made.
  [[nodiscard]] const cib::Document& result() const { return draft_.document(); }

 private:
  [[nodiscard]] std::set<std::string> imported_before() const;
  void refuse_foreign(const Service& service, const std::set<std::string>& before);
  void add_service(const Service& service);
  [[nodiscard]] pugi::xml_node make_group(const Service& service);
  void fill_group(pugi::xml_node group, const Service& service);
  void set_address(pugi::xml_node primitive, const Service& service, const VirtualAddress& address);
  /// Returns whether failback is disabled, so that a healthy node keeps the service's addresses.
  [[nodiscard]] bool keeps(const Service& service) const;
  void set_stickiness(pugi::xml_node primitive, const Service& service, bool holds_on);
  void add_constraints(const std::string& instance, const std::string& moving);
  void settle_draws(const Service& service, const std::string& moving);
  void keep_holder(const Service& service, const std::string& moving);
  void add_tracker();
  void remove(const std::string& id);

  const cib::Document& document_;
  const Plan& plan_;
  Extent extent_;
  const Holders& holders_;
  verbs::Draft draft_;
  std::set<std::string> instances_;    ///< the IDs of the plan's services
  std::vector<std::string> replaced_;  ///< resources from `relevo vip add` that the import replaces
  Takeover out_;
};

/// Returns the names of the instances that earlier imports created.
///
/// Each has a location constraint `NAME-priority` that uses the tracker's attribute as its score. The tracker's
/// parameters are also searched, because an import configures the tracker before it creates the constraint.
std::set<std::string> Worker::imported_before() const {
  std::set<std::string> names;
  for (const auto& place : document_.section("constraints").children("rsc_location"))
    if (const auto name = id_of(place).substr(0, id_of(place).rfind('-'));
        id_of(place) == name + "-priority" &&
        xml::attribute_or(place.child("rule"), "score-attribute") == worth::attribute_of(name))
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
void Worker::refuse_foreign(const Service& service, const std::set<std::string>& before) {
  const auto id = plain_name(service.name);
  if (!instances_.insert(id).second)
    out_.refusals.push_back(fmt::format("two instances would be called {}: give one of them another name", id));
  if (!before.contains(id) && verbs::id_exists(document_, id))
    out_.refusals.push_back(
        fmt::format("there is something called {} already, and no import made it: give the instance another name", id));
  for (const auto& resource : verbs::resource_ids(document_)) {
    const auto found = verbs::find_resource(document_, resource);
    if (!found || found->name() != std::string_view("primitive")) continue;
    const auto moving = vip::moving_id(document_, resource);
    const auto is_it = [&](const std::string& one) { return one == resource || moving_for(document_, one) == moving; };
    if (std::any_of(before.begin(), before.end(), is_it)) continue;
    for (const auto& set : found->children("instance_attributes"))
      for (const auto& pair : set.children("nvpair"))
        for (const auto& address : service.addresses)
          if (xml::attribute_or(pair, "name") == "ip" && xml::attribute_or(pair, "value") == address.ip) {
            // A resource from `relevo vip add` is the same address with fewer settings, so the import replaces it.
            if (resource == plain_name("address-" + address.ip))
              replaced_.push_back(resource);
            else
              out_.refusals.push_back(
                  fmt::format("{0} is shared already: 'relevo vip remove {0}' ends that", address.ip));
          }
  }
}

/// Configures `primitive` as the IPaddr2 resource for an address, with the parameters from each node's file.
void Worker::set_address(pugi::xml_node primitive, const Service& service, const VirtualAddress& address) {
  set_primitive(primitive, "heartbeat", "IPaddr2");
  std::map<std::string, verbs::Pairs> by_server;
  for (std::size_t i = 0; i < service.candidates.size(); ++i) {
    const auto& here = address_on(service, i, address);
    auto& pairs = by_server[node_of(plan_, service.candidates[i].server)];
    pairs = {{"ip", here.ip}, {"cidr_netmask", std::to_string(here.prefix)}};
    if (!here.interface.empty()) pairs.emplace_back("nic", here.interface);
    if (const auto colon = here.label.find(':'); colon != std::string::npos && colon + 1 < here.label.size())
      pairs.emplace_back("iflabel", here.label.substr(colon + 1));
    const auto& first = *service.instances[i].front();
    if (first.announcements != 5) pairs.emplace_back("arp_count", std::to_string(first.announcements));
    if (first.reminders != 0) pairs.emplace_back("arp_count_refresh", std::to_string(first.reminders));
    if (!here.broadcast.empty()) pairs.emplace_back("broadcast", here.broadcast);
    if (here.has_no_route) pairs.emplace_back("noprefixroute", "true");
    // A /128 address defaults to preferred_lft=0, so that it is not chosen as the source of outgoing connections.
    if (const auto life = here.preferred_lft.empty() && here.prefix == 128 ? "0" : here.preferred_lft; !life.empty())
      pairs.emplace_back("preferred_lft", life);
  }
  set_parameters(draft_, primitive, by_server);
  verbs::update_block(draft_, primitive, "meta_attributes",
                      {{"failure-timeout", "10s"}, {"multiple-active", worth::after_a_split}});
  vip::set_quorum_need(draft_, primitive, vip::QuorumNeed::never);
}

bool Worker::keeps(const Service& service) const {
  return service.candidates.front().nopreempt && !plan_.checks_decide;
}

/// Sets the service's resource-stickiness on the primitive, or 0 if `holds_on` is false.
void Worker::set_stickiness(pugi::xml_node primitive, const Service& service, bool holds_on) {
  verbs::update_block(draft_, primitive, "meta_attributes",
                      {{"resource-stickiness", std::to_string(holds_on ? worth::stickiness(keeps(service)) : 0)}});
}

/// Returns the service's group, and creates it if necessary.
///
/// If the instance was a single primitive so far and keeps that address, the primitive is moved unchanged into the
/// group `NAME-group`. Renaming the primitive would restart the address.
pugi::xml_node Worker::make_group(const Service& service) {
  const auto id = plain_name(service.name), later = later_group_of(id);
  auto resources = draft_.section("resources");
  if (moving_for(document_, id) == later) return element(resources, "group", later);
  const auto alone = resources.find_child_by_attribute("primitive", "id", id.c_str());
  const auto is_it = [&](const VirtualAddress& one) { return one.identity() == vip::parameter_of(alone, "ip"); };
  const auto is_called_so = [&](const Service& one) { return plain_name(one.name) == later; };
  if (std::none_of(service.addresses.begin(), service.addresses.end(), is_it) || verbs::id_exists(document_, later) ||
      std::any_of(plan_.services.begin(), plan_.services.end(), is_called_so))
    return element(resources, "group", id);
  auto group = resources.insert_child_before("group", alone);
  xml::set_attribute(group, "id", later);
  group.append_move(alone);
  return group;
}

/// Updates the addresses and routes in a group.
/// Existing members keep their position and new ones are appended, because an insertion restarts all later members.
void Worker::fill_group(pugi::xml_node group, const Service& service) {
  const auto id = plain_name(service.name);
  const auto oldest = group.find_child_by_attribute("primitive", "id", id.c_str());
  std::set<std::string> members;
  for (const auto& address : service.addresses) {
    const auto name = address.zone.empty() ? address.ip : address.ip + "-" + address.zone;
    const auto member =
        vip::parameter_of(oldest, "ip") == address.identity() ? id : plain_name(fmt::format("{}-{}", id, name));
    set_address(element(group, "primitive", member), service, address);
    members.insert(member);
  }
  const auto routes = add_routes(draft_, group, plan_, service);
  std::vector<std::string> gone;
  bool has_lost_address = false;
  for (const auto& member : group.children("primitive")) {
    if (members.contains(id_of(member)) || std::find(routes.begin(), routes.end(), id_of(member)) != routes.end())
      continue;
    gone.push_back(id_of(member));
    has_lost_address = has_lost_address || !vip::parameter_of(member, "ip").empty();
  }
  for (const auto& member : gone) remove(member);
  // A route may depend on the address that replaces a removed one, so move the routes after all addresses.
  if (has_lost_address)
    for (const auto& route : routes) group.append_move(element(group, "primitive", route));
  // The stickiness of a group is the sum over its active members. Set it only on the first member, which is active
  // whenever any member is.
  for (const auto& member : group.children("primitive"))
    if (members.contains(id_of(member))) set_stickiness(member, service, member == group.child("primitive"));
}

/// Creates or updates the resources and constraints of one service.
void Worker::add_service(const Service& service) {
  const auto id = plain_name(service.name);
  auto resources = draft_.section("resources");
  const bool has_routes = std::any_of(service.instances.begin(), service.instances.end(), [](const auto& all) {
    return std::any_of(all.begin(), all.end(), [](const Instance* one) { return !one->routes.empty(); });
  });
  const auto before = moving_for(document_, id);
  pugi::xml_node moving;
  if (service.addresses.empty()) {
    // The notify scripts move the address, as in a cloud. The Dummy resource only selects the active node.
    if (before != id) remove(before);
    moving = element(resources, "primitive", id);
    set_primitive(moving, "heartbeat", "Dummy");
    verbs::update_block(draft_, moving, "meta_attributes", {{"failure-timeout", "10s"}});
    vip::set_quorum_need(draft_, moving, vip::QuorumNeed::never);
    set_stickiness(moving, service, true);
  } else if (service.addresses.size() == 1 && !has_routes && !xml::find(resources, "group", before)) {
    // An existing group remains a group even with one address, because converting it would restart the address.
    moving = element(resources, "primitive", id);
    set_address(moving, service, service.addresses.front());
    set_stickiness(moving, service, true);
  } else {
    moving = make_group(service);
    fill_group(moving, service);
  }
  out_.resources.push_back(id_of(moving));
  add_constraints(id, id_of(moving));
  settle_draws(service, id_of(moving));
  keep_holder(service, id_of(moving));
}

/// Adds the location rule that scores each node by the tracker's attribute, and the ordering with the tracker.
/// `moving` is the ID of the primitive or group.
void Worker::add_constraints(const std::string& instance, const std::string& moving) {
  auto constraints = draft_.section("constraints");
  auto place = element(constraints, "rsc_location", instance + "-priority");
  xml::set_attribute(place, "rsc", moving);
  auto rule = element(place, "rule", instance + "-priority-rule");
  xml::set_attribute(rule, "score-attribute", worth::attribute_of(instance));
  auto expression = element(rule, "expression", instance + "-priority-rule-expr");
  xml::set_attribute(expression, "attribute", "#uname");
  xml::set_attribute(expression, "operation", "defined");
  // The reverse order applies when a node stops: the tracker stops first, so the notify scripts learn of the stop
  // before the address is removed.
  auto order = element(constraints, "rsc_order", instance + "-then-" + tracker_id);
  xml::set_attribute(order, "kind", "Optional");
  xml::set_attribute(order, "first", moving);
  xml::set_attribute(order, "then", vip::clone_of(tracker_id));
}

/// Adds the location constraints that break ties between nodes of equal priority.
/// A node gets a score of 1 for each such node that it precedes. This is far less than the stickiness, so it never
/// moves an active address.
void Worker::settle_draws(const Service& service, const std::string& moving) {
  const auto prefix = plain_name(service.name) + "-among-equals-";
  auto constraints = draft_.section("constraints");
  std::set<std::string> gone;
  for (const auto& place : constraints.children("rsc_location"))
    if (id_of(place).starts_with(prefix)) gone.insert(id_of(place));
  for (const auto& one : service.candidates) {
    const auto is_behind = [&](const Candidate& other) { return other.base == one.base && wins_draw(one, other); };
    const auto points = std::count_if(service.candidates.begin(), service.candidates.end(), is_behind);
    if (points == 0) continue;
    const auto node = node_of(plan_, one.server);
    auto place = element(constraints, "rsc_location", plain_name(prefix + node));
    for (const auto& [name, value] : {std::pair{"rsc", moving}, {"node", node}, {"score", std::to_string(points)}})
      xml::set_attribute(place, name, value);
    gone.erase(id_of(place));
  }
  for (const auto& id : gone) remove_by_id(constraints, id);
}

/// Adds a constraint that keeps the service on the node where keepalived held it, or removes it if there is no such
/// node. The import removes the constraint when it finishes. If the import is interrupted, it expires after a minute.
void Worker::keep_holder(const Service& service, const std::string& moving) {
  constexpr auto longest = std::chrono::minutes(1);
  const auto instance = plain_name(service.name), id = instance + "-was-here";
  auto constraints = draft_.section("constraints");
  const auto holder = holders_.nodes.find(instance);
  if (holder == holders_.nodes.end()) return remove_by_id(constraints, id);
  auto place = element(constraints, "rsc_location", id);
  xml::set_attribute(place, "rsc", moving);
  auto rule = element(place, "rule", id + "-rule");
  // A score equal to the stickiness is not enough with nopreempt, because a tracker that has just started yields to
  // the preferred node.
  xml::set_attribute(rule, "score", keeps(service) ? "INFINITY" : std::to_string(worth::stays));
  vip::set_server(element(rule, "expression", id + "-rule-expr"), holder->second);
  auto end = element(rule, "date_expression", id + "-rule-end");
  xml::set_attribute(end, "operation", "lt");
  xml::set_attribute(end, "end", verbs::end_of(holders_.now, longest));
}

/// Creates or updates the tracker clone, with each node's checks, priorities and notification settings.
void Worker::add_tracker() {
  std::map<std::string, verbs::Pairs> by_server;
  // Nodes without a file need an empty entry. Otherwise they would receive the parameters that all files share.
  for (const auto& node : verbs::node_names(document_)) by_server[node];
  for (const auto& server : plan_.servers)
    by_server[node_of(plan_, server.name)] = tracker_parameters(plan_, server.name);
  if (extent_ == Extent::silent_checks)
    for (auto& [server, pairs] : by_server) std::erase_if(pairs, [](const auto& pair) { return tells(pair.first); });
  vip::set_quorum_need(draft_, vip::set_tracker(draft_, tracker_id, by_server), vip::QuorumNeed::never);
}

/// Removes a primitive or group, with the constraints that name it or its members.
/// This includes constraints from other commands, such as `relevo vip take`.
void Worker::remove(const std::string& id) {
  const auto found = draft_.section("resources").find_node([&](const auto& one) { return id_of(one) == id; });
  std::vector<std::string> members;
  for (const auto& member : found.children("primitive")) members.push_back(id_of(member));
  for (const auto& member : members) remove(member);
  found.parent().remove_child(found);
  auto constraints = draft_.section("constraints");
  std::vector<pugi::xml_node> gone;
  for (const auto& constraint : constraints.children())
    for (const auto* name : {"rsc", "first", "then", "with-rsc"})
      if (xml::attribute_or(constraint, name) == id) {
        gone.push_back(constraint);
        break;
      }
  for (const auto& constraint : gone) constraints.remove_child(constraint);
}

Takeover Worker::run() {
  auto before = imported_before();
  for (const auto& service : plan_.services) {
    if (!is_carried(service)) continue;
    refuse_foreign(service, before);
    if (out_.refusals.empty() && extent_ == Extent::all) add_service(service);
  }
  if (!out_.refusals.empty()) return std::move(out_);
  if (extent_ != Extent::all) {
    add_tracker();
    out_.operations = draft_.operations();
    return std::move(out_);
  }
  // Remove the instances of earlier imports that are no longer in any file.
  for (const auto& id : instances_) before.erase(id);
  for (const auto& id : before) remove(moving_for(document_, id));
  for (const auto& id : replaced_) {
    vip::set_checks(draft_, id, {});
    remove(id);
  }
  if (out_.resources.empty() && before.empty()) return std::move(out_);
  if (out_.resources.empty())
    remove_by_id(draft_.section("resources"), vip::clone_of(tracker_id));
  else
    add_tracker();
  set_fixed_routes(draft_, plan_);
  set_balancing(draft_, plan_);
  out_.operations = draft_.operations();
  return std::move(out_);
}

/// Returns the child of `parent` with this ID, or an empty node.
pugi::xml_node child_with_id(const pugi::xml_node& parent, const std::string& id) {
  return parent.find_child_by_attribute("id", id.c_str());
}

/// Adds to `ids` the top-level resources and the constraints that an import of `plan` would create, change or remove.
void add_affected_ids(std::set<std::string>& ids, const cib::Document& document, const Plan& plan) {
  const Holders none{};
  Worker worker(document, plan, Extent::all, none);
  (void)worker.run();
  for (const auto* section : {"resources", "constraints"}) {
    const auto before = document.section(section), after = worker.result().section(section);
    for (const auto& one : before.children())
      if (const auto other = child_with_id(after, id_of(one)); !other || !xml::equal(one, other))
        ids.insert(id_of(one));
    for (const auto& one : after.children())
      if (!child_with_id(before, id_of(one))) ids.insert(id_of(one));
  }
}

}  // namespace

std::vector<cib::Operation> undo_operations(const cib::Document& current, const cib::Document& original,
                                            const Plan& plan) {
  std::set<std::string> ids;
  add_affected_ids(ids, original, plan);
  // An empty plan affects everything that is imported now. This includes the intermediate states of the import.
  add_affected_ids(ids, current, make_plan({}, false));
  verbs::Draft draft(current);
  for (const auto* name : {"resources", "constraints"}) {
    auto section = draft.section(name);
    for (const auto& id : ids) {
      const auto now = child_with_id(section, id), old = child_with_id(original.section(name), id);
      if (old && now) section.insert_copy_before(old, now);
      if (old && !now) section.append_copy(old);
      if (now) section.remove_child(now);
    }
  }
  return draft.operations();
}

bool is_carried(const Service& service) {
  const auto has_scripts = [](const auto* one) { return one != nullptr && !one->scripts.empty(); };
  return !service.addresses.empty() || std::any_of(service.groups.begin(), service.groups.end(), has_scripts) ||
         std::any_of(service.instances.begin(), service.instances.end(), [&](const auto& instances) {
           return std::any_of(instances.begin(), instances.end(), has_scripts);
         });
}

bool has_new_address(const cib::Document& document, const Plan& plan) {
  return std::any_of(plan.services.begin(), plan.services.end(), [&](const Service& service) {
    return is_carried(service) && !verbs::id_exists(document, moving_for(document, plain_name(service.name)));
  });
}

std::string node_of(const Plan& plan, const std::string& server) {
  for (const auto& one : plan.servers)
    if (one.name == server && !one.node.empty()) return one.node;
  return server;
}

Takeover take_over(const cib::Document& document, const Plan& plan, Extent extent, const Holders& holders) {
  return Worker(document, plan, extent, holders).run();
}

}  // namespace relevo::cli::keepalived

// Works on a copy of the configuration; only what differs in the end is sent, so a second import changes nothing.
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

/// Whether a parameter of the tracker is about telling people of events.
bool tells(const std::string& parameter) {
  constexpr std::array about = {"notify-", "user-", "members-", "mail", "pipe-", "reader-"};
  return std::any_of(about.begin(), about.end(), [&](const char* start) { return parameter.starts_with(start); });
}

/// The id of what moves for an instance that an import has made.
std::string moving_for(const cib::Document& document, const std::string& instance) {
  const auto place = xml::find(document.section("constraints"), "rsc_location", instance + "-priority");
  return xml::attribute_or(place, "rsc") == later_group_of(instance) ? later_group_of(instance) : instance;
}

class Worker {
 public:
  Worker(const cib::Document& document, const Plan& plan, Extent extent, const Holders& holders)
      : document_(document), plan_(plan), extent_(extent), holders_(holders), draft_(document) {}
  Takeover run();

 private:
  [[nodiscard]] std::set<std::string> imported_before() const;
  void refuse_foreign(const Service& service, const std::set<std::string>& before);
  void add_service(const Service& service);
  [[nodiscard]] pugi::xml_node make_group(const Service& service);
  void fill_group(pugi::xml_node group, const Service& service);
  void set_address(pugi::xml_node primitive, const Service& service, const VirtualAddress& address);
  /// Nobody takes its addresses from a server that is well.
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
  std::set<std::string> instances_;  ///< of the plan
  std::vector<std::string> replaced_;
  Takeover out_;
};

/// Each has a rule that takes the tracker's word for its place. The tracker may know one that has no place yet.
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
            // What 'relevo vip add' made is the same address with fewer words about it.
            if (resource == plain_name("address-" + address.ip))
              replaced_.push_back(resource);
            else
              out_.refusals.push_back(
                  fmt::format("{0} is shared already: 'relevo vip remove {0}' ends that", address.ip));
          }
  }
}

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

void Worker::set_stickiness(pugi::xml_node primitive, const Service& service, bool holds_on) {
  verbs::update_block(draft_, primitive, "meta_attributes",
                      {{"resource-stickiness", std::to_string(holds_on ? worth::stickiness(keeps(service)) : 0)}});
}

/// An address that was alone so far goes into it as it is.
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

/// What is there keeps its place, and what is new comes last: whatever stands behind a member is started anew with it.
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
  // A route may need the address that came instead.
  if (has_lost_address)
    for (const auto& route : routes) group.append_move(element(group, "primitive", route));
  // A group adds up what its members are worth, so only one holds on to its place: the first, for that one runs.
  for (const auto& member : group.children("primitive"))
    if (members.contains(id_of(member))) set_stickiness(member, service, member == group.child("primitive"));
}

void Worker::add_service(const Service& service) {
  const auto id = plain_name(service.name);
  auto resources = draft_.section("resources");
  const bool has_routes = std::any_of(service.instances.begin(), service.instances.end(), [](const auto& all) {
    return std::any_of(all.begin(), all.end(), [](const Instance* one) { return !one->routes.empty(); });
  });
  const auto before = moving_for(document_, id);
  pugi::xml_node moving;
  if (service.addresses.empty()) {
    // Its scripts bring the address somewhere else, in a cloud: this only says on which server.
    if (before != id) remove(before);
    moving = element(resources, "primitive", id);
    set_primitive(moving, "heartbeat", "Dummy");
    verbs::update_block(draft_, moving, "meta_attributes", {{"failure-timeout", "10s"}});
    vip::set_quorum_need(draft_, moving, vip::QuorumNeed::never);
    set_stickiness(moving, service, true);
  } else if (service.addresses.size() == 1 && !has_routes && !xml::find(resources, "group", before)) {
    // A group that is left with one address stays a group: the address would go and come back.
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

void Worker::add_constraints(const std::string& instance, const std::string& moving) {
  auto constraints = draft_.section("constraints");
  auto place = element(constraints, "rsc_location", instance + "-priority");
  xml::set_attribute(place, "rsc", moving);
  auto rule = element(place, "rule", instance + "-priority-rule");
  xml::set_attribute(rule, "score-attribute", worth::attribute_of(instance));
  auto expression = element(rule, "expression", instance + "-priority-rule-expr");
  xml::set_attribute(expression, "attribute", "#uname");
  xml::set_attribute(expression, "operation", "defined");
  // When a server stops, its scripts are told before the address is gone.
  auto order = element(constraints, "rsc_order", instance + "-then-" + tracker_id);
  xml::set_attribute(order, "kind", "Optional");
  xml::set_attribute(order, "first", moving);
  xml::set_attribute(order, "then", vip::clone_of(tracker_id));
}

/// A point for each equal server that it comes before: far less than what keeps an address where it is.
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

/// The import takes that away when it is done; if it is ended before, it is over by itself.
void Worker::keep_holder(const Service& service, const std::string& moving) {
  constexpr auto longest = std::chrono::minutes(1);
  const auto instance = plain_name(service.name), id = instance + "-was-here";
  auto constraints = draft_.section("constraints");
  const auto holder = holders_.nodes.find(instance);
  if (holder == holders_.nodes.end()) return remove_by_id(constraints, id);
  auto place = element(constraints, "rsc_location", id);
  xml::set_attribute(place, "rsc", moving);
  auto rule = element(place, "rule", id + "-rule");
  // A stickiness would not do: a tracker that has just begun gives way to the better server.
  xml::set_attribute(rule, "score", keeps(service) ? "INFINITY" : std::to_string(worth::stays));
  vip::set_server(element(rule, "expression", id + "-rule-expr"), holder->second);
  auto end = element(rule, "date_expression", id + "-rule-end");
  xml::set_attribute(end, "operation", "lt");
  xml::set_attribute(end, "end", verbs::end_of(holders_.now, longest));
}

void Worker::add_tracker() {
  std::map<std::string, verbs::Pairs> by_server;
  for (const auto& node : verbs::node_names(document_)) by_server[node];
  for (const auto& server : plan_.servers)
    by_server[node_of(plan_, server.name)] = tracker_parameters(plan_, server.name);
  if (extent_ == Extent::silent_checks)
    for (auto& [server, pairs] : by_server) std::erase_if(pairs, [](const auto& pair) { return tells(pair.first); });
  vip::set_quorum_need(draft_, vip::set_tracker(draft_, tracker_id, by_server), vip::QuorumNeed::never);
}

/// What an earlier import made, and its files do not have any more; with what 'relevo vip take' and others say of it.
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

}  // namespace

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

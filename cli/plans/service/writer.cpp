// Creates, changes and deletes each kind of resource of a service. A resource keeps its ID, because a new ID would
// restart it.
#include "cli/plans/service/writer.hpp"

#include <algorithm>
#include <utility>

#include "cli/plans/service/removal.hpp"
#include "common/message/codes/service.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/references.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/start_alone.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::cli::service {
namespace {

using edit::Pairs;
using edit::vip::id_of;

/// It prevents a failback, but stays below the difference of 100 between the nodes of `relevo vip prefer`.
constexpr const char* member_stickiness = "10";
/// The time after which a node may run the group again. Two failures of the unit within it cause a failover.
constexpr const char* group_failure_timeout = "2min";
/// The score of a node that reaches the gateway. It outranks stickiness, preferences and `relevo vip check`.
constexpr std::int64_t gateway_score = vip_score::healthy_bonus + 100'000;

/// Returns the meta attributes that decide how a unit recovers.
Pairs recovery_meta(const Definition& definition) {
  // The first failure bans an instance of a clone from its node, which moves the address at once.
  if (definition.everywhere)
    return {{"migration-threshold", "1"}, {"failure-timeout", edit::vip::start_retry_timeout}, {"multiple-active", ""}};
  // A node that joins later may bring a running copy. That must not interrupt the active one.
  return {{"migration-threshold", "2"},
          {"failure-timeout", group_failure_timeout},
          {"multiple-active", definition.file_system ? "" : vip_score::multiple_active_policy}};
}

/// Gives the members in `ids` that order. The other members of the group keep their positions.
void sort_members(pugi::xml_node group, Names ids) {
  std::erase_if(ids, [&](const auto& id) { return !xml::child(group, "primitive", id); });
  const auto before = edit::primitives_in(group);
  auto after = before;
  auto next = ids.begin();
  for (auto& member : after)
    if (is_listed(ids, id_of(member))) member = xml::child(group, "primitive", *next++);
  if (after != before)
    for (const auto& member : after) group.append_move(member);
}

class ServiceWriter {
 public:
  ServiceWriter(edit::Draft& draft, const ServiceChange& change, edit::EditResult& result)
      : draft_(draft), change_(change), current_(change.current), wanted_(change.wanted), result_(result) {}

  void write() {
    for (const auto& id : current_.parts()) edit::vip::remove_by_id(element(id), id + temporary_set_suffix);
    is_disabled_ = cib::ResourceView(element(current_.unit_id)).is_disabled();
    if (current_.is_changing && !is_disabled_) set_clone_colocations(draft_.document(), current_, "INFINITY");
    write_group();
    write_addresses();
    write_units();
    write_file_system();
    write_checks();
    write_gateway_check();
    remove_other_parts();
    write_dependencies();
    if (current_.units.empty() || current_.definition.name == wanted_.name) return;
    for (const auto& id : edit::resource_ids(draft_.document()))
      if (owner_of(element(id)) == current_.definition.name)
        set_meta(element(id), {{model::service_attribute, wanted_.name}});
  }

 private:
  [[nodiscard]] pugi::xml_node element(const std::string& id) const { return resource_element(draft_.document(), id); }

  void set_meta(pugi::xml_node resource, const Pairs& meta) {
    edit::update_block(draft_, resource, "meta_attributes", meta);
  }

  /// An address that may run without quorum would be useless if its service could not. That must never apply to a
  /// service with a file system.
  [[nodiscard]] Pairs quorum_meta() const {
    const cib::ResourceView address(wanted_.file_system ? pugi::xml_node() : element(change_.address_ids.front()));
    const std::string start_alone(model::start_alone_attribute);
    const auto need = address.own_meta("requires");
    // The exemption ends when fencing is enabled; see cib::is_service_member().
    const bool is_exempt = need == "nothing" && !cib::bool_option(draft_.document(), "stonith-enabled");
    return {{start_alone, need.empty() ? address.own_meta(start_alone) : ""}, {"requires", is_exempt ? need : ""}};
  }

  pugi::xml_node append(pugi::xml_node parent, const char* tag, const Pairs& attributes) {
    auto element = parent.append_child(tag);
    for (const auto& [name, value] : attributes) xml::set_attribute(element, name, value);
    return element;
  }

  pugi::xml_node write_parent(const char* tag, const std::string& id, Pairs meta) {
    const auto parent = append(draft_.section("resources"), tag, {{"id", edit::new_id(draft_, id)}});
    meta.emplace_back(model::service_attribute, wanted_.name);
    edit::add_block(draft_, parent, "meta_attributes", std::move(meta));
    return parent;
  }

  void write_group() {
    group_ = element(current_.group_id);
    if (group_) return;
    // A removal keeps the group if the administrator has added resources to it.
    for (const auto& id : change_.address_ids) {
      group_ = edit::parent_resource(element(id));
      if (id_of(group_) == wanted_.name + "-service" && owner_of(group_).empty())
        return set_meta(group_, {{model::service_attribute, wanted_.name}});
    }
    // A value on the group would override the administrator's default.
    const bool has_default = !draft_.document()
                                  .section("rsc_defaults")
                                  .find_node([](const pugi::xml_node& pair) {
                                    return xml::attribute_or(pair, "name") == "resource-stickiness" &&
                                           xml::attribute_or(pair, "value") != "0";
                                  })
                                  .empty();
    group_ = write_parent("group", wanted_.name + "-service",
                          has_default ? Pairs{} : Pairs{{"resource-stickiness", member_stickiness}});
  }

  /// Moves a resource into a group, before the first member whose ID passes the test, or else to the end.
  template <class Test>
  static void place_before(pugi::xml_node group, pugi::xml_node resource, const Test& is_later) {
    group.append_move(resource);
    for (const auto& member : edit::primitives_in(group))
      if (is_later(id_of(member))) return (void)group.insert_move_before(resource, member);
  }

  void write_addresses() {
    for (const auto& id : change_.address_ids) {
      const auto address = element(id);
      const bool joins = !is_listed(current_.address_ids, id) && !edit::parent_resource(address) &&
                         !edit::vip::is_imported(draft_.document(), id);
      // The order of the resources breaks ties in the placement, so the group takes the position of the address.
      if (joins && !group_.child("primitive")) draft_.section("resources").insert_move_before(group_, address);
      if (joins || (current_.is_changing && address.parent() == group_))
        place_before(group_, address, [&](const auto& other) { return !edit::has_address_agent(element(other)); });
      kept_.push_back(id);
    }
    sort_members(group_, change_.address_ids);
  }

  /// The times of the operations of a primitive.
  struct Times {
    std::string start, stop, monitor, interval;
  };

  pugi::xml_node write_primitive(pugi::xml_node parent, const std::string& id, const edit::Agent& agent,
                                 Pairs parameters, Pairs meta, const Times& times) {
    const auto primitive = append(parent, "primitive", {{"id", edit::new_id(draft_, id)}});
    xml::set_attribute(primitive, "class", agent.standard);
    if (!agent.provider.empty()) xml::set_attribute(primitive, "provider", agent.provider);
    xml::set_attribute(primitive, "type", agent.type);
    std::erase_if(parameters, [](const auto& pair) { return pair.second.empty(); });
    edit::add_block(draft_, primitive, "instance_attributes", std::move(parameters));
    std::ranges::copy(quorum_meta(), std::back_inserter(meta));
    if (parent == group_ && is_disabled_ && !cib::ResourceView(group_).is_disabled())
      meta.emplace_back("target-role", "Stopped");
    std::erase_if(meta, [](const auto& pair) { return pair.second.empty(); });
    meta.emplace_back(model::service_attribute, wanted_.name);
    edit::add_block(draft_, primitive, "meta_attributes", std::move(meta));
    for (const auto& operation :
         edit::OperationSpecs{{"monitor", {{"interval", times.interval}, {"timeout", times.monitor}}},
                              {"start", {{"interval", "0s"}, {"timeout", times.start}}},
                              {"stop", {{"interval", "0s"}, {"timeout", times.stop}}}})
      edit::write_operation(draft_, primitive, operation, true);
    return primitive;
  }

  void set_timeout(pugi::xml_node primitive, const char* action, std::chrono::milliseconds time) {
    const auto operation = operation_element(primitive, action);
    if (!operation)
      edit::write_operation(draft_, primitive, {action, {{"interval", "0s"}, {"timeout", timeout_text(time)}}}, false);
    else if (parse_duration(xml::attribute_or(operation, "timeout")) != time)
      xml::set_attribute(operation, "timeout", timeout_text(time));
  }

  void keep(const std::string& id, const Pairs& changed_parameters) {
    edit::update_block(draft_, element(id), "instance_attributes", changed_parameters);
    kept_.push_back(id);
  }

  /// Returns the element that must hold the units.
  pugi::xml_node write_unit_parent() {
    if (!wanted_.everywhere) return group_;
    clone_ = element(current_.clone_id);
    if (!clone_) clone_ = write_parent("clone", wanted_.name + "-clone", {{"interleave", "true"}});
    if (!clone_.child("group") && wanted_.units.size() > 1)
      clone_.append_move(write_parent("group", wanted_.name + "-units", {})).append_move(clone_.child("primitive"));
    return clone_.child("group") ? clone_.child("group") : clone_;
  }

  ServiceUnit create_unit(pugi::xml_node parent, const std::string& name) {
    const bool is_main = current_.units.empty() && (wanted_.units.size() == 1 || default_name(name) == wanted_.name);
    if (is_main && edit::id_exists(draft_.document(), wanted_.name))
      result_.add_error(msg::service::id_in_use(wanted_.name), "name");
    const auto primitive = write_primitive(parent, is_main ? wanted_.name : wanted_.name + "-" + default_name(name),
                                           {"systemd", "", short_unit_name(name)}, {}, recovery_meta(wanted_),
                                           {"100s", "100s", "100s", "10s"});
    return {id_of(primitive), name};
  }

  void write_members_and_timeouts(const ServiceUnit& unit, bool is_new) {
    const auto primitive = element(unit.id);
    const bool has_set = change_.sets.contains(unit.name);
    const auto set = has_set ? change_.sets.at(unit.name) : UnitSet();
    // Returns the word for derived_timeouts_attribute.
    const auto write = [&](const char* action, const std::string& option, const auto& given, bool was_derived,
                           std::chrono::milliseconds derived) {
      const bool is_chosen = is_new || !option.empty();
      const bool is_derived = is_chosen ? !given : was_derived;
      if (is_derived ? has_set : is_chosen) set_timeout(primitive, action, is_derived ? derived : *given);
      return is_derived ? timeout_text(derived) : no_value;
    };
    const auto& request = change_.request;
    const auto start =
        write("start", request.start_timeout, wanted_.start_timeout, unit.has_derived_start, set.start_timeout);
    const auto stop =
        write("stop", request.stop_timeout, wanted_.stop_timeout, unit.has_derived_stop, set.stop_timeout);
    if (has_set)
      set_meta(primitive,
               {{model::units_attribute, join(set.members, " ")}, {derived_timeouts_attribute, start + " " + stop}});
  }

  void write_recovery(pugi::xml_node unit) {
    const cib::ResourceView view(unit);
    for (const auto& [name, value] : recovery_meta(wanted_))
      if (view.own_meta(name) == edit::value_or(recovery_meta(current_.definition), name))
        set_meta(unit, {{name, value}});
    if (wanted_.file_system.has_value() != current_.definition.file_system.has_value()) set_meta(unit, quorum_meta());
  }

  void write_units() {
    const auto parent = write_unit_parent();
    for (const auto& name : wanted_.units) {
      const auto found = std::ranges::find(current_.units, name, &ServiceUnit::name);
      const bool is_new = found == current_.units.end();
      const auto unit = is_new ? create_unit(parent, name) : *found;
      const auto primitive = element(unit.id);
      if (is_new || wanted_.everywhere != current_.definition.everywhere) {
        place_before(parent, primitive, [&](const auto& id) { return is_listed(current_.check_ids, id); });
        if (is_disabled_ && !cib::ResourceView(primitive).is_disabled())
          set_meta(primitive, {{"target-role", "Stopped"}});
      }
      if (!is_new) write_recovery(primitive);
      write_members_and_timeouts(unit, is_new);
      unit_ids_.push_back(unit.id);
      kept_.push_back(unit.id);
    }
    sort_members(parent, unit_ids_);
  }

  void write_file_system() {
    const auto& mount = wanted_.file_system;
    if (!mount) return;
    const Pairs parameters{{"device", mount->device}, {"directory", mount->directory}, {"fstype", mount->type}};
    if (!current_.file_system_id.empty())
      return keep(current_.file_system_id, mount == current_.definition.file_system ? Pairs() : parameters);
    // The start includes fsck, which replays the journal after a power loss.
    const auto primitive = write_primitive(group_, wanted_.name + "-filesystem", {"ocf", "heartbeat", "Filesystem"},
                                           parameters, recovery_meta(wanted_), {"120s", "120s", "40s", "20s"});
    place_before(group_, primitive, [&](const auto& id) { return is_listed(unit_ids_, id); });
  }

  void write_checks() {
    const auto start_timeout = wanted_.start_timeout.value_or(30s);
    auto missing = wanted_.checks;
    std::vector<std::size_t> unused;
    for (std::size_t i = 0; i < current_.check_ids.size(); ++i) {
      if (!change_.request.start_timeout.empty()) set_timeout(element(current_.check_ids[i]), "start", start_timeout);
      if (std::erase(missing, current_.definition.checks[i]) != 0)
        keep(current_.check_ids[i], {});
      else
        unused.push_back(i);
    }
    auto next = unused.begin();
    for (const auto& check : missing) {
      if (next == unused.end()) {
        // A restart of the check alone would repair nothing, so its first failure moves the group.
        write_primitive(group_, wanted_.name + "-check", {"ocf", "relevo", "healthcheck"},
                        health::check_parameters(check),
                        {{"migration-threshold", "1"}, {"failure-timeout", group_failure_timeout}},
                        {timeout_text(start_timeout), "20s", "20s", "5s"});
        continue;
      }
      // A check that replaces another one inherits its operations and meta attributes.
      keep(current_.check_ids[*next++], health::check_parameters(check));
    }
  }

  void remove_other_parts() {
    for (const auto& id : current_.parts()) {
      if (is_listed(kept_, id)) continue;
      remove_part(draft_, change_.original, current_, id);
      // An address that remains no longer follows the service.
      if (element(id).parent() == group_) draft_.section("resources").insert_move_after(element(id), group_);
      for (const auto& parent : {current_.group_id, current_.clone_id})
        while (const auto constraint = constraint_between(id, parent)) delete_element(draft_, constraint);
    }
    if (const auto clone = element(current_.clone_id); clone && edit::primitives_in(clone).empty())
      delete_element(draft_, clone);
    if (!group_.child("primitive")) delete_element(draft_, std::exchange(group_, {}));
  }

  pugi::xml_node constraint_between(const std::string& one, const std::string& other) {
    return draft_.section("constraints").find_child([&](const pugi::xml_node& constraint) {
      return !other.empty() && edit::refers_to_any(constraint, {one}) && edit::refers_to_any(constraint, {other});
    });
  }

  void write_dependencies() {
    for (const auto& id : change_.address_ids) {
      const bool is_new = !is_listed(current_.address_ids, id);
      // With a mandatory order, the start of the clone would restart an address that is already running.
      if (clone_ && (is_new || current_.clone_id.empty())) write_dependency(id, id_of(clone_), "Optional");
      if (group_ && (is_new || current_.group_id.empty()) && element(id).parent() != group_)
        write_dependency(id_of(group_), id, "Mandatory");
    }
  }

  void write_dependency(const std::string& dependent, const std::string& primary, const char* order_kind) {
    const auto constraints = draft_.section("constraints");
    append(constraints, "rsc_colocation",
           {{"id", edit::new_id(draft_, fmt::format("colocation-{}-{}-INFINITY", dependent, primary))},
            {"rsc", dependent},
            {"with-rsc", primary},
            // A stopped clone must not stop an address that others use. `relevo service start` raises the score.
            {"score", primary == id_of(clone_) && is_disabled_ ? "0" : "INFINITY"}});
    append(constraints, "rsc_order",
           {{"id", edit::new_id(draft_, fmt::format("order-{}-{}", primary, dependent))},
            {"first", primary},
            {"then", dependent},
            {"kind", order_kind}});
  }

  void write_gateway_check() {
    if (wanted_.gateway.empty()) return;
    // The group follows an address that is outside it, so the rule must apply to that address.
    const auto& addresses = change_.address_ids;
    const auto outside =
        std::ranges::find_if(addresses, [&](const auto& one) { return element(one).parent() != group_; });
    const auto& address = outside == addresses.end() ? addresses.front() : *outside;
    if (!current_.gateway_id.empty()) {
      for (const auto& rule : gateway_rules(draft_.document(), current_))
        if (const auto target = xml::attribute_or(rule, "rsc");
            is_listed(current_.address_ids, target) && !is_listed(addresses, target))
          xml::set_attribute(rule, "rsc", address);
      return keep(current_.gateway_id, {{"host_list", wanted_.gateway}});
    }
    const auto id = edit::new_id(draft_, wanted_.name + "-gateway");
    // `dampen` exceeds the time between two tests, so all nodes notice a failed gateway before the cluster reacts.
    write_primitive(
        write_parent("clone", id + "-clone", {}), id, {"ocf", "pacemaker", "ping"},
        {{"host_list", wanted_.gateway}, {"name", id}, {"attempts", "3"}, {"timeout", "1"}, {"dampen", "8s"}},
        {{"failure-timeout", edit::vip::start_retry_timeout}}, {"60s", "20s", "60s", "3s"});
    // The rule is a preference and not a ban, so the service keeps running if no node reaches the gateway. A node
    // without a result counts as connected. Otherwise the service would move to the first node that publishes one.
    const auto location_id = edit::new_id(draft_, "location-" + id);
    const auto location =
        append(draft_.section("constraints"), "rsc_location", {{"id", location_id}, {"rsc", address}});
    const auto rule = append(location, "rule",
                             {{"id", edit::new_id(draft_, location_id + "-rule")},
                              {"boolean-op", "or"},
                              {"score", std::to_string(gateway_score)}});
    for (auto test : {Pairs{{"operation", "not_defined"}}, Pairs{{"operation", "gt"}, {"value", "0"}}}) {
      test.insert(test.begin(), {{"id", edit::new_id(draft_, location_id + "-rule-expr")}, {"attribute", id}});
      append(rule, "expression", test);
    }
  }

  edit::Draft& draft_;
  const ServiceChange& change_;
  const Service& current_;
  const Definition& wanted_;
  edit::EditResult& result_;
  pugi::xml_node group_, clone_;
  bool is_disabled_ = false;  ///< a stopped service stays stopped, together with its new resources
  Names unit_ids_;
  Names kept_;  ///< the resources that must not be removed
};

}  // namespace

void write_service(edit::Draft& draft, const ServiceChange& change, edit::EditResult& result) {
  ServiceWriter(draft, change, result).write();
}

}  // namespace relevo::cli::service

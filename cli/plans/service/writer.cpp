// Creates, changes and deletes each kind of resource of a service. A resource keeps its ID, because a new ID would
// restart it.
#include "cli/plans/service/writer.hpp"

#include <algorithm>
#include <utility>

#include "cli/plans/service/carry_over.hpp"
#include "cli/plans/service/mirror_writer.hpp"
#include "cli/plans/service/ownership.hpp"
#include "cli/plans/service/removal.hpp"
#include "common/health/timing.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_ownership.hpp"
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
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/model/kill_after.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/start_alone.hpp"
#include "resmgr/model/trial_start.hpp"
#include "resmgr/model/vip_score.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::cli::service {
namespace {

using edit::Pairs;
using edit::vip::id_of;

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
    edit::vip::remove_by_id(element(current_.group_id), current_.group_id + temporary_set_suffix);
    end_conversion(draft_.document(), current_);
    is_disabled_ = !current_.units.empty() && evaluated(element(current_.unit_id)).is_disabled();
    if (current_.is_changing && !is_disabled_) set_clone_colocations(draft_.document(), current_, "INFINITY");
    write_group();
    write_addresses();
    write_units();
    write_file_system();
    write_checks();
    write_gateway_check();
    remove_other_parts();
    release_collections();
    write_stickiness();
    write_dependencies();
    write_record();
    if (current_.units.empty() || current_.definition.name == wanted_.name) return;
    for (const auto& id : edit::resource_ids(draft_.document()))
      if (owner_of(element(id)) == current_.definition.name)
        set_meta(element(id), {{model::service_attribute, wanted_.name}});
  }

 private:
  [[nodiscard]] pugi::xml_node element(const std::string& id) const { return resource_element(draft_.document(), id); }

  [[nodiscard]] scheduler::EvaluatedResource evaluated(const pugi::xml_node& resource) const {
    return {resource, change_.now};
  }

  /// A stopped service stays stopped, together with its new and moved resources.
  void stay_stopped(pugi::xml_node primitive) {
    if (is_disabled_ && !evaluated(primitive).is_disabled()) set_meta(primitive, {{"target-role", "Stopped"}});
  }

  void set_meta(pugi::xml_node resource, const Pairs& meta) {
    edit::update_block(draft_, resource, "meta_attributes", meta);
  }

  /// An address that may run without quorum would be useless if its service could not. That must never apply to a
  /// service with a file system.
  [[nodiscard]] Pairs quorum_meta(const Definition& definition) const {
    const cib::ResourceView address(definition.file_system ? pugi::xml_node() : element(change_.address_ids.front()));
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

  pugi::xml_node write_constraint(const char* tag, const std::string& id, Pairs attributes) {
    attributes.insert(attributes.begin(), {"id", new_constraints_.emplace_back(edit::new_id(draft_, id))});
    return append(draft_.section("constraints"), tag, attributes);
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
    group_ = write_parent("group", wanted_.name + "-service", {});
    is_group_new_ = true;
  }

  /// A value on the group would override the administrator's default, also one that applies only at other times.
  void write_stickiness() {
    if (!group_ || !is_group_new_) return;
    const auto has_default = [&](const pugi::xml_node& member) {
      return !is_listed({"", "0"}, evaluated(member).default_meta("resource-stickiness"));
    };
    const auto timed_default = draft_.document().configuration().select_node(
        "rsc_defaults/*[.//date_expression]/nvpair[@name='resource-stickiness' and @value!='0']");
    if (!timed_default && std::ranges::none_of(edit::primitives_in(group_), has_default))
      set_meta(group_, {{"resource-stickiness", group_stickiness}});
  }

  /// Moves a resource into a group, before the first member whose ID passes the test, or else to the end.
  template <class Test>
  static void place_before(pugi::xml_node group, pugi::xml_node resource, const Test& is_later) {
    group.append_move(resource);
    for (const auto& member : edit::primitives_in(group))
      if (is_later(id_of(member))) return (void)group.insert_move_before(resource, member);
  }

  /// A constraint between a group and its own member would form a cycle, so such an address stays outside.
  [[nodiscard]] bool has_constraint_with_group(const std::string& id) const {
    const auto of_address = edit::constraints_of(draft_.document(), {id});
    return std::ranges::any_of(edit::constraints_of(draft_.document(), {id_of(group_)}), [&](const auto& constraint) {
      return is_listed(of_address, constraint) &&
             !xml::child(draft_.document().section("constraints"), "rsc_location", constraint);
    });
  }

  void write_addresses() {
    for (const auto& id : change_.address_ids) {
      const auto address = element(id);
      const bool joins = !is_listed(current_.address_ids, id) && !edit::parent_resource(address) &&
                         !edit::vip::is_imported(draft_.document(), id) && !has_constraint_with_group(id);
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
    std::ranges::copy(quorum_meta(wanted_), std::back_inserter(meta));
    std::erase_if(meta, [](const auto& pair) { return pair.second.empty(); });
    meta.emplace_back(model::service_attribute, wanted_.name);
    edit::add_block(draft_, primitive, "meta_attributes", std::move(meta));
    for (const auto& operation :
         edit::OperationSpecs{{"monitor", {{"interval", times.interval}, {"timeout", times.monitor}}},
                              {"start", {{"interval", "0s"}, {"timeout", times.start}}},
                              {"stop", {{"interval", "0s"}, {"timeout", times.stop}}}})
      edit::write_operation(draft_, primitive, operation, true);
    if (parent == group_) stay_stopped(primitive);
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
    if (wanted_.file_system.has_value() == current_.definition.file_system.has_value()) return;
    for (const auto& [name, value] : quorum_meta(wanted_)) {
      const auto present = view.own_meta(name);
      const bool is_own = present == edit::value_or(quorum_meta(current_.definition), name);
      const bool is_unsafe = wanted_.file_system && (present == "nothing" || parse_bool(present).value_or(false));
      if (is_own || is_unsafe) set_meta(unit, {{name, value}});
      if (!is_own && is_unsafe)
        result_.warnings.push_back(msg::service_ownership::exemption_deleted(name, id_of(unit)));
    }
  }

  /// A service of an earlier release never gets the attribute, because its administrator relies on the full timeout.
  void write_kill_delay(pugi::xml_node unit, bool is_new_unit) {
    const auto& request = change_.request;
    const bool is_new_service = current_.units.empty();
    // A repeated addition changes nothing. The nodes kill no service whose data they have found.
    const bool has_found_data = change_.kill_advice == KillAdvice::has_local_data && !request.service.empty();
    const bool needs_full_stop = has_found_data || wanted_.file_system || !wanted_.local_files.empty() ||
                                 (wanted_.stop_timeout && !request.stop_timeout.empty());
    if (needs_full_stop) return set_meta(unit, {{model::kill_after_attribute, ""}});
    if (is_new_service && change_.kill_advice == KillAdvice::allowed)
      set_meta(unit, {{model::kill_after_attribute, model::default_kill_after}});
    if (is_new_service || !is_new_unit) return;
    const cib::ResourceView first(resource_element(change_.original, current_.unit_id));
    set_meta(unit, {{model::kill_after_attribute, first.own_meta(model::kill_after_attribute)}});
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
        stay_stopped(primitive);
      }
      if (is_new || !change_.request.local_files.empty())
        set_meta(primitive, {{local_files_meta, join(wanted_.local_files, ",")}});
      if (is_new || !change_.request.files.empty())
        set_meta(primitive, {{model::files_attribute, join(wanted_.files, ",")}});
      if (!is_new) write_recovery(primitive);
      write_members_and_timeouts(unit, is_new);
      write_kill_delay(primitive, is_new);
      unit_ids_.push_back(unit.id);
      kept_.push_back(unit.id);
    }
    sort_members(parent, unit_ids_);
    keep_trial_interval();
  }

  /// The interval applies to the whole service, so it must outlast the unit that has it.
  void keep_trial_interval() {
    const auto interval_of = [&](const std::string& id) {
      return cib::ResourceView(element(id)).own_meta(model::trial_interval_attribute);
    };
    if (std::ranges::any_of(unit_ids_, [&](const auto& id) { return !interval_of(id).empty(); })) return;
    for (const auto& unit : current_.units)
      if (const auto interval = interval_of(unit.id); !interval.empty())
        return set_meta(element(unit_ids_.front()), {{model::trial_interval_attribute, interval}});
  }

  void write_file_system() {
    const auto& mount = wanted_.file_system;
    if (!mount) return;
    if (wanted_.mirror) return write_mirror(mount->directory);
    const Pairs parameters{{"device", mount->device}, {"directory", mount->directory}, {"fstype", mount->type}};
    if (!current_.file_system_id.empty())
      return keep(current_.file_system_id, mount == current_.definition.file_system ? Pairs() : parameters);
    // The start includes fsck, which replays the journal after a power loss.
    const auto primitive = write_primitive(group_, wanted_.name + "-filesystem", {"ocf", "heartbeat", "Filesystem"},
                                           parameters, recovery_meta(wanted_), {"120s", "120s", "40s", "20s"});
    place_before(group_, primitive, [&](const auto& id) { return is_listed(unit_ids_, id); });
  }

  void write_mirror(const std::string& directory) {
    if (current_.mirror_id.empty())
      std::ranges::move(write_mirror_clone(draft_, wanted_, id_of(group_)), std::back_inserter(new_constraints_));
    else
      set_meta(element(current_.mirror_id), {{model::mirror_attribute, wanted_.mirror->device}});
    if (!current_.file_system_id.empty()) return keep(current_.file_system_id, {});
    const auto primitive =
        write_primitive(group_, wanted_.name + "-filesystem", {"ocf", "relevo", model::mirror_mount_agent},
                        {{"resource", wanted_.mirror->name}, {"directory", directory}}, recovery_meta(wanted_),
                        {"300s", "120s", "40s", "20s"});
    place_before(group_, primitive, [&](const auto& id) { return is_listed(unit_ids_, id); });
  }

  [[nodiscard]] std::chrono::milliseconds start_timeout_of(const HealthCheck& check) const {
    return wanted_.start_timeout.value_or(30s) + health::extra_start_time(check);
  }

  /// Changes only the times that differ between the two checks, so the administrator's own values remain.
  void update_check_operations(pugi::xml_node primitive, const HealthCheck& before, const HealthCheck& after) {
    if (start_timeout_of(before) != start_timeout_of(after)) set_timeout(primitive, "start", start_timeout_of(after));
    const auto monitor = operation_element(primitive, "monitor");
    if (!monitor) return;
    if (const auto interval = health::service_timing(after).interval;
        interval != health::service_timing(before).interval)
      xml::set_attribute(monitor, "interval", timeout_text(interval));
    if (health::monitor_timeout(before) != health::monitor_timeout(after))
      set_timeout(primitive, "monitor", health::monitor_timeout(after));
  }

  void write_checks() {
    auto missing = wanted_.checks;
    std::vector<std::size_t> unused;
    for (std::size_t i = 0; i < current_.check_ids.size(); ++i) {
      if (!change_.request.start_timeout.empty())
        set_timeout(element(current_.check_ids[i]), "start", start_timeout_of(current_.definition.checks[i]));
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
                        {timeout_text(start_timeout_of(check)), "20s", timeout_text(health::monitor_timeout(check)),
                         timeout_text(health::service_timing(check).interval)});
        continue;
      }
      // A check that replaces another one inherits its operations and meta attributes.
      const auto& id = current_.check_ids[*next];
      update_check_operations(element(id), current_.definition.checks[*next++], check);
      set_meta(element(id), {{edit::vip::vip_check_attribute, ""}});
      keep(id, health::check_parameters(check));
    }
  }

  void remove_other_parts() {
    for (const auto& id : current_.parts()) {
      if (is_listed(kept_, id)) continue;
      remove_part(draft_, change_.original, current_, id, result_);
      if (const auto address = element(id)) leave_address(address);
    }
  }

  /// An address that remains no longer follows the service.
  void leave_address(pugi::xml_node address) {
    const auto id = id_of(address);
    if (address.parent() == group_) draft_.section("resources").insert_move_after(address, group_);
    const auto position = std::ranges::find(current_.address_ids, id) - current_.address_ids.begin();
    const auto& text = current_.definition.addresses.at(static_cast<std::size_t>(position));
    const auto other = other_user_of_address(change_.original, current_, id);
    result_.info.push_back(other.empty() ? msg::service_ownership::address_not_created(text)
                                         : msg::service_ownership::address_shared(text, other));
  }

  /// Returns the top-level resources that held the units before the change. The administrator may have moved a unit.
  [[nodiscard]] Names previous_holders() const {
    Names ids;
    for (const auto& unit : current_.units)
      if (const auto top = top_level_id(change_.original, unit.id); top != unit.id) ids.push_back(top);
    return edit::without_duplicates(ids);
  }

  void release_collections() {
    if (wanted_.everywhere != current_.definition.everywhere)
      for (const auto& id : previous_holders()) {
        const auto from = element(id), to = clone_ ? clone_ : group_;
        if (!from || from == to) continue;
        carry_over(draft_, current_, {from, to, unit_ids_, change_.address_ids, change_.now}, result_);
        if (from != group_) release_collection(draft_, current_, id, result_);
      }
    if (!group_.child("primitive")) delete_collection(draft_, current_, std::exchange(group_, {}), result_);
  }

  void write_record() {
    // A repeated addition changes nothing, also in a service of an earlier release.
    if (!current_.is_recorded && change_.request.service.empty() && draft_.operations().empty()) return;
    auto ids = change_.address_ids;
    for (const auto* constraints : {&current_.constraint_ids, &std::as_const(new_constraints_)})
      ids.insert(ids.end(), constraints->begin(), constraints->end());
    if (is_group_new_ || (current_.owns_group && !current_.group_id.empty())) ids.push_back(id_of(group_));
    record_ownership(draft_, unit_ids_, std::move(ids));
  }

  void write_dependencies() {
    // A rule can end the stop, and nothing would then raise the score of the colocations.
    if (clone_ && is_disabled_ && current_.clone_id.empty())
      result_.warnings.push_back(msg::service_ownership::clone_stopped(wanted_.name));
    for (const auto& id : change_.address_ids) {
      const bool is_new = !is_listed(current_.address_ids, id);
      // With a mandatory order, the start of the clone would restart an address that is already running.
      if (clone_ && (is_new || current_.clone_id.empty())) write_dependency(id, id_of(clone_), "Optional");
      if (group_ && (is_new || current_.group_id.empty()) && element(id).parent() != group_)
        write_dependency(id_of(group_), id, "Mandatory");
    }
  }

  void write_dependency(const std::string& dependent, const std::string& primary, const char* order_kind) {
    // A stopped clone must not stop an address that others use. `relevo service start` raises the score.
    const auto* score = primary == id_of(clone_) && is_disabled_ ? "0" : "INFINITY";
    write_constraint("rsc_colocation", fmt::format("colocation-{}-{}-INFINITY", dependent, primary),
                     {{"rsc", dependent}, {"with-rsc", primary}, {"score", score}});
    write_constraint("rsc_order", fmt::format("order-{}-{}", primary, dependent),
                     {{"first", primary}, {"then", dependent}, {"kind", order_kind}});
  }

  void write_gateway_check() {
    if (wanted_.gateway.empty()) return;
    // The group follows an address that is outside it, so the rule must apply to that address.
    const auto& addresses = change_.address_ids;
    const auto outside =
        std::ranges::find_if(addresses, [&](const auto& one) { return element(one).parent() != group_; });
    const auto& address = outside == addresses.end() ? addresses.front() : *outside;
    if (!current_.gateway_id.empty()) {
      for (const auto& rule : draft_.section("constraints").children("rsc_location"))
        if (const auto target = xml::attribute_or(rule, "rsc"); is_listed(current_.constraint_ids, id_of(rule)) &&
                                                                is_listed(current_.address_ids, target) &&
                                                                !is_listed(addresses, target))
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
    const auto location = write_constraint("rsc_location", "location-" + id, {{"rsc", address}});
    const auto location_id = id_of(location);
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
  bool is_disabled_ = false, is_group_new_ = false;
  Names unit_ids_, new_constraints_;
  Names kept_;  ///< the resources that must not be removed
};

}  // namespace

void write_service(edit::Draft& draft, const ServiceChange& change, edit::EditResult& result) {
  ServiceWriter(draft, change, result).write();
}

}  // namespace relevo::cli::service

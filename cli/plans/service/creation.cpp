// Checks a request against the existing resources, and creates the missing addresses.
#include "cli/plans/service/creation.hpp"

#include <algorithm>
#include <utility>

#include "cli/plans/service/configuration.hpp"
#include "cli/plans/service/writer.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/storage_agents.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::cli::service {
namespace {

/// Returns the primitive that has the address, or an empty node.
pugi::xml_node find_address(const cib::Document& document, const std::string& address) {
  for (const auto& one : edit::virtual_addresses_in(document.section("resources")))
    if (one.ip == parse_ip(address)) return one.primitive;
  return {};
}

/// Returns whether one directory is below the other.
bool are_nested(std::string one, std::string other) {
  for (auto* path : {&one, &other})
    if (!path->ends_with('/')) *path += '/';
  return one != other && (one.starts_with(other) || other.starts_with(one));
}

/// Rejects a second resource for the same unit, device or mount point, and a second service of the same name.
void check_conflicts(const cib::Document& document, const Service& current, const Definition& wanted,
                     const UnitSets& sets, edit::EditResult& result) {
  std::map<std::string, std::string> main_units;
  for (const auto& unit : wanted.units)
    for (const auto& member : sets.contains(unit) ? sets.at(unit).members : Names{unit})
      if (const auto [other, is_new] = main_units.emplace(member, unit); !is_new)
        result.add_error(msg::service_update::units_overlap(other->second, unit, member), "unit");
  if (const auto other = find_service(document, wanted.name);
      other && other->definition.name == wanted.name && other->unit_id != current.unit_id)
    result.add_error(msg::service::id_in_use(wanted.name), "name");
  for (const auto& primitive : edit::primitives_in(document.section("resources"))) {
    const auto agent = edit::agent_of(primitive);
    const auto id = edit::vip::id_of(primitive), owner = owner_of(primitive);
    if (is_listed(current.primitives, id)) continue;
    if (owner == wanted.name && id != current.mirror_id &&
        !cib::ResourceView(primitive).own_meta(model::mirror_attribute).empty())
      result.add_error(msg::mirror_setup::clone_remains(id, owner), "name");
    // An agent such as ocf:heartbeat:nginx starts the same program as the unit of its name.
    const bool is_daemon = model::agent_class(agent.standard).is_system_service || agent.provider == "heartbeat";
    for (const auto& unit :
         model::unit_members(agent.type, cib::ResourceView(primitive).own_meta(model::units_attribute)))
      if (is_daemon && main_units.contains(unit))
        result.add_error(
            owner.empty() ? msg::service::unit_in_use(id, unit) : msg::service_update::unit_has_service(unit, owner),
            "unit");
    if (!model::is_mount_agent(agent.type) || !wanted.file_system) continue;
    for (const auto& [name, path] :
         edit::Pairs{{"device", wanted.file_system->device}, {"directory", wanted.file_system->directory}})
      if (const auto used = scheduler::possible_parameters(primitive, name);
          is_listed(used, path) || is_listed(used, path + "/"))
        result.add_error(msg::service::storage_in_use(id, path), name);
    // Each mirror moves by itself. The outer mount would hide the inner one, or could not be unmounted.
    if (wanted.mirror || agent.type == model::mirror_mount_agent)
      for (const auto& used : scheduler::possible_parameters(primitive, "directory"))
        if (are_nested(used, wanted.file_system->directory))
          result.add_error(msg::mirror_setup::directories_nested(wanted.file_system->directory, id, used), "directory");
  }
}

/// Rejects a separate resource for an instance of a wrapper. The wrapper's guard covers the whole template, and its
/// stop also stops the instance.
void check_wrappers(const cib::Document& document, const Definition& wanted, edit::EditResult& result) {
  std::vector<Names> all;
  for (const auto& primitive : edit::primitives_in(document.section("resources")))
    if (const cib::ResourceView view(primitive); model::agent_class(view.agent_class()).is_system_service)
      all.push_back(model::unit_members(view.type(), view.own_meta(model::units_attribute)));
  for (const auto& members : all) {
    const auto& wrapper = members.front();
    const auto is_instance = [&](const auto& unit) { return unit_guard::guard_target(unit, wrapper) != unit; };
    if (std::ranges::none_of(members, is_instance)) continue;
    for (const auto& other : all)
      if (is_instance(other.front()) && (is_listed(wanted.units, wrapper) || is_listed(wanted.units, other.front())))
        result.add_error(msg::service_update::instance_of_wrapper(other.front(), wrapper), "unit");
  }
}

void check_existing_address(const pugi::xml_node& address, const edit::vip::AddressArgument& wanted,
                            edit::EditResult& result) {
  for (auto parent = edit::parent_resource(address); parent; parent = edit::parent_resource(parent))
    if (std::string_view(parent.name()) != "group")
      result.add_error(msg::service::address_is_cloned(wanted.text, edit::vip::id_of(parent)), "vip");
  if (!wanted.prefix.empty() && !is_listed(scheduler::possible_parameters(address, "cidr_netmask"), wanted.prefix))
    result.add_error(msg::service::prefix_differs(wanted.text, wanted.prefix), "vip");
}

/// Returns the top-level resources that hold the addresses outside the service's own group.
Names address_holders(const cib::Document& document, const Service& service) {
  Names ids;
  for (const auto& id : service.address_ids) {
    const auto parent = edit::parent_resource(resource_element(document, id));
    ids.push_back(parent ? edit::vip::id_of(parent) : id);
  }
  std::erase(ids, service.group_id);
  return edit::without_duplicates(ids);
}

/// Returns the services that depend on addresses which can be on different nodes, or which depend on the service.
Names services_with_split_addresses(const cib::Document& document) {
  const auto services = find_services(document);
  Names names;
  for (const auto& service : services) {
    auto holders = address_holders(document, service);
    for (std::size_t depth = 0; holders.size() == 1 && depth < services.size(); ++depth) {
      const auto next = std::ranges::find(services, holders.front(), &Service::group_id);
      holders = next == services.end() ? Names() : address_holders(document, *next);
    }
    if (!holders.empty()) names.push_back(service.definition.name);
  }
  return names;
}

/// Adds the address to the draft, with the checks and the default operations of any new resource.
void create_address(edit::Draft& draft, const edit::NewResource& wanted, bool force,
                    const edit::MetadataLoader& load_metadata, const edit::AddressProbe& probe,
                    edit::EditResult& result) {
  auto creation = edit::create({draft.document(), force, true}, wanted, load_metadata, probe);
  std::ranges::move(creation.warnings, std::back_inserter(result.warnings));
  for (auto& error : creation.errors) result.add_error(std::move(error), "vip");
  if (!result.errors.empty()) return;
  const auto created = cib::apply(draft.document(), {std::move(creation.operations), "", "", "", {}});
  if (!created) return result.add_error(created.error().reason, "vip");
  draft.section("resources").append_copy(resource_element(created->document, wanted.id));
}

}  // namespace

edit::EditResult add_service(const cib::Document& document, const Request& request,
                             const edit::MetadataLoader& load_metadata, const edit::AddressProbe& probe,
                             const UnitSets& sets, LocalTime now, KillAdvice kill_advice) {
  edit::EditResult result;
  const auto current = service_of(document, request);
  if (!current) {
    result.add_error(current.error().reason, "service");
    return result;
  }
  const auto wanted = parse_request(request, result, current->definition);
  // Any other change would end the stop, and the units could then start on either node's directory.
  if (const auto& begun = current->conversion;
      begun && (request.mirror.empty() || (wanted.file_system && wanted.file_system->directory != begun->directory) ||
                wanted.name != current->definition.name || wanted.units != current->definition.units))
    result.add_error(current->unfinished_conversion(), "service");
  if (!result.errors.empty()) return result;
  check_conflicts(document, *current, wanted, sets, result);
  edit::Draft draft(document);
  for (const auto& typed : typed_addresses(request)) {
    const auto argument = *edit::vip::parse_address_argument(typed);
    if (const auto existing = find_address(draft.document(), ip_text(argument.ip))) {
      check_existing_address(existing, argument, result);
      continue;
    }
    // The units stop with any of their addresses, so a new one must not need quorum if the others do not.
    const bool is_exempt =
        cib::ResourceView(resource_element(document, current->unit_id)).own_meta("requires") == "nothing";
    auto address = edit::vip::new_address(
        {argument, is_exempt ? edit::vip::QuorumNeed::never : edit::vip::QuorumNeed::from_three_nodes},
        edit::vip::HostFacts(probe ? probe({argument.ip, "", std::nullopt}) : edit::AddressProbeResult()),
        edit::vip::Refusal::in_cloud_or_outside_subnets);
    if (!address) {
      result.add_error(address.error().reason, "vip");
      continue;
    }
    address->resource.meta.emplace_back(model::service_attribute, wanted.name);
    create_address(draft, address->resource, request.force, load_metadata, probe, result);
  }
  if (!result.errors.empty()) return result;
  Names address_ids;
  for (const auto& address : wanted.addresses)
    address_ids.push_back(edit::vip::id_of(find_address(draft.document(), address)));
  write_service(draft, {document, *current, request, wanted, address_ids, sets, now, kill_advice}, result);
  check_wrappers(draft.document(), wanted, result);
  for (const auto& name : services_with_split_addresses(draft.document()))
    if (!is_listed(services_with_split_addresses(document), name))
      result.add_error(msg::service_update::addresses_split(name), "vip");
  // The group can follow only one resource, which is the promoted copy.
  if (const auto written = find_service(draft.document(), wanted.name);
      wanted.mirror && written && !address_holders(draft.document(), *written).empty())
    result.add_error(msg::mirror_setup::address_is_shared(wanted.name), "vip");
  if (result.errors.empty()) result.operations = draft.operations();
  return result;
}

}  // namespace relevo::cli::service

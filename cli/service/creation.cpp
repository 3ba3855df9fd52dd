// Checks a new service against the existing resources, and writes its resources and constraints.
#include "cli/service/creation.hpp"

#include <algorithm>
#include <utility>

#include "cli/service/configuration.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/vip_command.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/start_alone.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::cli::service {
namespace {

using edit::Pairs;

/// It prevents a failback, but stays below the difference of 100 between the nodes of `relevo vip prefer`.
constexpr const char* member_stickiness = "10";
/// The time after which a node may run the group again. Two failures of the unit within it cause a failover.
constexpr const char* group_failure_timeout = "2min";
/// The score of a node that reaches the gateway. It outranks stickiness, preferences and `relevo vip check`.
constexpr std::int64_t gateway_score = vip_score::healthy_bonus + 100'000;

/// Returns the primitive that has the address, or an empty node.
pugi::xml_node find_address(const cib::Document& document, const std::string& address) {
  for (const auto& one : edit::virtual_addresses_in(document.section("resources")))
    if (one.ip == parse_ip(address)) return one.primitive;
  return {};
}

/// Rejects a second resource for the same unit, device or mount point.
void check_conflicts(const cib::Document& document, const Definition& wanted, edit::EditResult& result) {
  for (const auto& primitive : edit::primitives_in(document.section("resources"))) {
    const auto agent = edit::agent_of(primitive);
    const auto id = edit::vip::id_of(primitive);
    // An agent such as ocf:heartbeat:nginx starts the same program as the unit of its name.
    const bool is_daemon = model::agent_class(agent.standard).is_system_service || agent.provider == "heartbeat";
    if (is_daemon && model::full_unit_name(agent.type) == wanted.unit)
      result.add_error(msg::service::unit_in_use(id, wanted.unit), "unit");
    if (agent.type != "Filesystem" || !wanted.file_system) continue;
    for (const auto& [name, path] :
         Pairs{{"device", wanted.file_system->device}, {"directory", wanted.file_system->directory}})
      if (const auto used = cib::ResourceView(primitive).parameter(name); used == path || used == path + "/")
        result.add_error(msg::service::storage_in_use(id, path), name);
  }
}

void check_existing_address(const pugi::xml_node& address, const edit::vip::AddressArgument& wanted,
                            edit::EditResult& result) {
  for (auto parent = edit::parent_resource(address); parent; parent = edit::parent_resource(parent))
    if (std::string_view(parent.name()) != "group")
      result.add_error(msg::service::address_is_cloned(wanted.text, edit::vip::id_of(parent)), "vip");
  if (!wanted.prefix.empty() && cib::ResourceView(address).parameter("cidr_netmask") != wanted.prefix)
    result.add_error(msg::service::prefix_differs(wanted.text, wanted.prefix), "vip");
}

/// Writes the elements of one service into a draft that has its address.
class ServiceWriter {
 public:
  ServiceWriter(edit::Draft& draft, const Definition& wanted, pugi::xml_node address, edit::EditResult& result)
      : draft_(draft), wanted_(wanted), address_(address), result_(result) {
    // An address that may run without quorum would be useless if its service could not. That must never apply to a
    // service with a file system.
    if (wanted.file_system) return;
    const std::string start_alone(model::start_alone_attribute);
    if (const auto need = cib::ResourceView(address).own_meta("requires"); need.empty()) {
      if (auto value = cib::ResourceView(address).own_meta(start_alone); !value.empty())
        quorum_.emplace_back(start_alone, std::move(value));
    } else if (need == "nothing" && !cib::bool_option(draft.document(), "stonith-enabled")) {
      // The exemption ends when fencing is enabled; see cib::is_service_member().
      quorum_.emplace_back("requires", need);
    }
  }

  void write() {
    const auto address_id = edit::vip::id_of(address_);
    const bool adopts_address =
        !edit::parent_resource(address_) && !edit::vip::is_imported(draft_.document(), address_id);
    pugi::xml_node group;
    if (adopts_address || !wanted_.everywhere || wanted_.check) group = write_group(adopts_address);
    if (wanted_.file_system) write_file_system(group, *wanted_.file_system);
    if (wanted_.everywhere) {
      const auto clone = write_parent("clone", wanted_.name + "-clone", {{"interleave", "true"}});
      // The first failure bans the instance from its node, which moves the address at once.
      write_unit(clone, {{"migration-threshold", "1"}, {"failure-timeout", edit::vip::start_retry_timeout}});
      // With a mandatory order, the start of the clone would restart an address that is already running.
      write_dependency(address_id, edit::vip::id_of(clone), "Optional");
    } else {
      Pairs meta{{"migration-threshold", "2"}, {"failure-timeout", group_failure_timeout}};
      // A node that joins later may bring a running copy. That must not interrupt the active one.
      if (!wanted_.file_system) meta.emplace_back("multiple-active", vip_score::multiple_active_policy);
      write_unit(group, meta);
    }
    if (wanted_.check) write_check(group, *wanted_.check);
    if (group && !adopts_address) write_dependency(edit::vip::id_of(group), address_id, "Mandatory");
    if (!wanted_.gateway.empty()) write_gateway_check();
  }

 private:
  pugi::xml_node append(pugi::xml_node parent, const char* tag, const Pairs& attributes) {
    auto element = parent.append_child(tag);
    for (const auto& [name, value] : attributes) xml::set_attribute(element, name, value);
    return element;
  }

  pugi::xml_node append_resource(pugi::xml_node parent, const char* tag, const std::string& id) {
    if (edit::id_exists(draft_.document(), id)) result_.add_error(msg::service::id_in_use(id), "name");
    return append(parent, tag, {{"id", id}});
  }

  pugi::xml_node write_parent(const char* tag, const std::string& id, Pairs meta) {
    const auto parent = append_resource(draft_.section("resources"), tag, id);
    meta.emplace_back(model::service_attribute, wanted_.name);
    edit::add_block(draft_, parent, "meta_attributes", std::move(meta));
    return parent;
  }

  pugi::xml_node write_group(bool adopts_address) {
    // A value on the group would override the administrator's default.
    const bool has_default = !draft_.document()
                                  .section("rsc_defaults")
                                  .find_node([](const pugi::xml_node& pair) {
                                    return xml::attribute_or(pair, "name") == "resource-stickiness" &&
                                           xml::attribute_or(pair, "value") != "0";
                                  })
                                  .empty();
    auto group = write_parent("group", wanted_.name + "-service",
                              has_default ? Pairs{} : Pairs{{"resource-stickiness", member_stickiness}});
    if (!adopts_address) return group;
    // The order of the resources breaks ties in the placement, so the group takes the position of the address.
    draft_.section("resources").insert_move_before(group, address_);
    group.append_move(address_);
    return group;
  }

  /// The times of the operations of a primitive.
  struct Times {
    std::string start, stop, monitor, interval;
  };

  void write_primitive(pugi::xml_node parent, const std::string& id, const edit::Agent& agent, Pairs parameters,
                       Pairs meta, const Times& times) {
    const auto primitive = append_resource(parent, "primitive", id);
    xml::set_attribute(primitive, "class", agent.standard);
    if (!agent.provider.empty()) xml::set_attribute(primitive, "provider", agent.provider);
    xml::set_attribute(primitive, "type", agent.type);
    std::erase_if(parameters, [](const auto& pair) { return pair.second.empty(); });
    edit::add_block(draft_, primitive, "instance_attributes", std::move(parameters));
    meta.insert(meta.end(), quorum_.begin(), quorum_.end());
    meta.emplace_back(model::service_attribute, wanted_.name);
    edit::add_block(draft_, primitive, "meta_attributes", std::move(meta));
    for (const auto& operation :
         edit::OperationSpecs{{"monitor", {{"interval", times.interval}, {"timeout", times.monitor}}},
                              {"start", {{"interval", "0s"}, {"timeout", times.start}}},
                              {"stop", {{"interval", "0s"}, {"timeout", times.stop}}}})
      edit::write_operation(draft_, primitive, operation, true);
  }

  [[nodiscard]] std::string start_timeout(const char* fallback) const {
    if (!wanted_.start_timeout) return fallback;
    const auto ms = wanted_.start_timeout->count();
    return ms % 1000 == 0 ? fmt::format("{}s", ms / 1000) : fmt::format("{}ms", ms);
  }

  void write_file_system(pugi::xml_node group, const FileSystem& wanted) {
    // The start includes fsck, which replays the journal after a power loss.
    write_primitive(group, wanted_.name + "-filesystem", {"ocf", "heartbeat", "Filesystem"},
                    {{"device", wanted.device}, {"directory", wanted.directory}, {"fstype", wanted.type}},
                    {{"migration-threshold", "2"}, {"failure-timeout", group_failure_timeout}},
                    {"120s", "120s", "40s", "20s"});
  }

  void write_unit(pugi::xml_node parent, Pairs meta) {
    // systemd's own default limit is 90 s, so it reports the cause before the operation times out.
    write_primitive(parent, wanted_.name, {"systemd", "", short_unit_name(wanted_.unit)}, {}, std::move(meta),
                    {start_timeout("100s"), "100s", "100s", "10s"});
  }

  void write_check(pugi::xml_node group, const HealthCheck& check) {
    // A restart of the check alone would repair nothing, so its first failure moves the group.
    write_primitive(group, wanted_.name + "-check", {"ocf", "relevo", "healthcheck"},
                    {{"address", check.address},
                     {"port", std::to_string(check.port)},
                     {"url_path", check.url_path},
                     {"host", check.host}},
                    {{"migration-threshold", "1"}, {"failure-timeout", group_failure_timeout}},
                    {start_timeout("30s"), "20s", "20s", "5s"});
  }

  void write_dependency(const std::string& dependent, const std::string& primary, const char* order_kind) {
    const auto constraints = draft_.section("constraints");
    append(constraints, "rsc_colocation",
           {{"id", edit::new_id(draft_, fmt::format("colocation-{}-{}-INFINITY", dependent, primary))},
            {"rsc", dependent},
            {"with-rsc", primary},
            {"score", "INFINITY"}});
    append(constraints, "rsc_order",
           {{"id", edit::new_id(draft_, fmt::format("order-{}-{}", primary, dependent))},
            {"first", primary},
            {"then", dependent},
            {"kind", order_kind}});
  }

  void write_gateway_check() {
    const auto id = wanted_.name + "-gateway";
    // `dampen` exceeds the time between two tests, so all nodes notice a failed gateway before the cluster reacts.
    write_primitive(
        write_parent("clone", id + "-clone", {}), id, {"ocf", "pacemaker", "ping"},
        {{"host_list", wanted_.gateway}, {"name", id}, {"attempts", "3"}, {"timeout", "1"}, {"dampen", "8s"}},
        {{"failure-timeout", edit::vip::start_retry_timeout}}, {"60s", "20s", "60s", "3s"});
    // The rule is a preference and not a ban, so the service keeps running if no node reaches the gateway. A node
    // without a result counts as connected. Otherwise the service would move to the first node that publishes one.
    const auto location_id = edit::new_id(draft_, "location-" + id);
    const auto location = append(draft_.section("constraints"), "rsc_location",
                                 {{"id", location_id}, {"rsc", edit::vip::id_of(address_)}});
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
  const Definition& wanted_;
  pugi::xml_node address_;
  edit::EditResult& result_;
  Pairs quorum_;  ///< the meta attributes that decide whether the resources need quorum
};

/// Adds the address to the draft, with the checks and the default operations of any new resource.
pugi::xml_node create_address(edit::Draft& draft, const edit::NewResource& wanted, bool force,
                              const edit::MetadataLoader& load_metadata, const edit::AddressProbe& probe,
                              edit::EditResult& result) {
  // The usual error would recommend the parameter `nic` and --force, neither of which helps here.
  const auto probe_network = [&](const edit::AddressRequest& address) {
    auto found = probe ? probe(address) : edit::AddressProbeResult();
    if (!std::exchange(found.interface_error, {}).empty())
      result.add_error(msg::vip_command::address_outside_subnets(ip_text(address.ip)), "vip");
    return found;
  };
  auto creation = edit::create({draft.document(), force, true}, wanted, load_metadata, probe_network);
  result.warnings = std::move(creation.warnings);
  for (auto& error : creation.errors) result.add_error(std::move(error), "vip");
  if (!result.errors.empty()) return {};
  const auto created = cib::apply(draft.document(), {std::move(creation.operations), "", "", "", {}});
  if (created) return draft.section("resources").append_copy(*edit::find_resource(created->document, wanted.id));
  result.add_error(created.error().reason, "vip");
  return {};
}

}  // namespace

edit::EditResult add_service(const cib::Document& document, const Request& request,
                             const edit::MetadataLoader& load_metadata, const edit::AddressProbe& probe) {
  edit::EditResult result;
  const auto wanted = parse_request(request, result);
  if (!result.errors.empty()) return result;
  const auto argument = *edit::vip::parse_address_argument(request.vip);
  edit::Draft draft(document);
  auto address = find_address(draft.document(), wanted.address);
  if (address) check_existing_address(address, argument, result);
  for (auto& existing : find_services(document)) {
    auto& definition = existing.definition;
    if (definition.name != wanted.name && definition.unit != wanted.unit) continue;
    if (!wanted.start_timeout) definition.start_timeout.reset();
    if (definition != wanted) result.add_error(msg::service::exists(definition.name), "unit");
    return result;
  }
  check_conflicts(document, wanted, result);
  if (!address) {
    auto resource = edit::vip::new_address(argument, edit::vip::QuorumNeed::from_three_nodes);
    resource.meta.emplace_back(model::service_attribute, wanted.name);
    address = create_address(draft, resource, request.force, load_metadata, probe, result);
  }
  if (!result.errors.empty()) return result;
  ServiceWriter(draft, wanted, address, result).write();
  if (result.errors.empty()) result.operations = draft.operations();
  return result;
}

}  // namespace relevo::cli::service

// Compares the elements around a service with its list, and with what earlier releases wrote.
#include "cli/plans/service/ownership.hpp"

#include <algorithm>

#include "cli/plans/service/mirror_writer.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/virtual_addresses.hpp"

namespace relevo::cli::service {
namespace {

using edit::vip::id_of;

/// Returns whether edit::new_id() can have derived the ID of the element from `wanted`.
bool has_generated_id(const pugi::xml_node& element, const std::string& wanted) {
  const auto id = id_of(element);
  return id == wanted || (id.starts_with(wanted + "-") && parse_uint(id.substr(wanted.size() + 1)).has_value());
}

class OwnershipReader {
 public:
  OwnershipReader(const cib::Document& document, Service& service)
      : document_(document),
        constraints_(document.section("constraints")),
        service_(service),
        members_(edit::primitives_in(resource_element(document, service.group_id))) {
    for (const auto& unit : service.units)
      if (record_.empty()) record_ = words(view_of(unit.id).own_meta(parts_attribute));
    for (const auto& colocation : constraints_.children("rsc_colocation"))
      if (const auto address = address_between(colocation, "rsc", "with-rsc");
          !address.empty() && !xml::attribute_or(colocation, "score").starts_with('-'))
        links_.push_back({address, colocation, generated_order(colocation)});
  }

  void read() {
    service_.is_recorded = !record_.empty();
    service_.owns_group = record_.empty() || is_listed(record_, service_.group_id);
    read_addresses();
    for (const auto& constraint : constraints_.children())
      if (is_own_constraint(constraint)) service_.constraint_ids.push_back(id_of(constraint));
  }

 private:
  /// A colocation of an address with the service's clone, or of the service's group with an address.
  struct Link {
    std::string address;
    pugi::xml_node colocation;
    pugi::xml_node order;  ///< set if both constraints are as `relevo service` writes them
  };

  [[nodiscard]] cib::ResourceView view_of(const std::string& id) const {
    return cib::ResourceView(resource_element(document_, id));
  }

  [[nodiscard]] bool is_address(const std::string& id) const {
    const auto resource = resource_element(document_, id);
    return std::string_view(resource.name()) == "primitive" && !edit::virtual_addresses_in(resource).empty();
  }

  /// Returns the address that the constraint makes follow the clone, or that it makes the group follow.
  [[nodiscard]] std::string address_between(const pugi::xml_node& constraint, const char* dependent_attribute,
                                            const char* primary_attribute) const {
    const auto dependent = xml::attribute(constraint, dependent_attribute);
    const auto primary = xml::attribute(constraint, primary_attribute);
    if (!dependent || !primary) return {};
    const std::string other(primary == service_.clone_id ? *dependent : dependent == service_.group_id ? *primary : "");
    return is_address(other) ? other : std::string();
  }

  static bool has_generated_colocation_id(const pugi::xml_node& colocation) {
    return has_generated_id(colocation, fmt::format("colocation-{}-{}-INFINITY", xml::attribute_or(colocation, "rsc"),
                                                    xml::attribute_or(colocation, "with-rsc")));
  }

  /// `relevo constraint colocation add` generates the same ID as a service, so only the order tells them apart.
  /// `relevo constraint order` adds the kind to the ID, and writes the actions.
  [[nodiscard]] pugi::xml_node generated_order(const pugi::xml_node& colocation) const {
    if (!has_generated_colocation_id(colocation)) return {};
    const auto first = xml::attribute_or(colocation, "with-rsc"), then = xml::attribute_or(colocation, "rsc");
    return constraints_.find_child([&](const pugi::xml_node& order) {
      return xml::attribute(order, "first") == first && xml::attribute(order, "then") == then &&
             !order.attribute("first-action") && has_generated_id(order, fmt::format("order-{}-{}", first, then));
    });
  }

  /// Returns the addresses that precede the service's other members, which is where all releases put them.
  [[nodiscard]] Names leading_addresses() const {
    Names ids;
    bool is_leading = true;
    for (const auto& member : members_) {
      // An update starts a new address behind the running members.
      if (is_address(id_of(member)) && (is_leading || has_temporary_set(member)))
        ids.push_back(id_of(member));
      else if (is_listed(service_.primitives, id_of(member)))
        is_leading = false;
    }
    // Release 0.3.0 had neither this attribute nor a second address.
    if (ids.size() > 1 && view_of(service_.units.front().id).own_meta(derived_timeouts_attribute).empty())
      ids.resize(1);
    return ids;
  }

  /// Takes the members and the colocated addresses that are in `accepted`, in the order of the configuration.
  void take_addresses(const Names& accepted) {
    Names candidates;
    for (const auto& member : members_) candidates.push_back(id_of(member));
    for (const auto& link : links_) candidates.push_back(link.address);
    for (const auto& id : edit::without_duplicates(candidates))
      if (is_listed(accepted, id) && is_address(id)) service_.address_ids.push_back(id);
  }

  void read_addresses() {
    // With a clone, each address has its own constraints, so its position proves nothing.
    auto accepted = record_.empty() && service_.clone_id.empty() ? leading_addresses() : record_;
    accepted.insert(accepted.end(), service_.primitives.begin(), service_.primitives.end());
    // This also applies to a service with a list, because a node of release 0.4.0 changes it and leaves the list.
    for (const auto& link : links_)
      if (link.order) accepted.push_back(link.address);
    take_addresses(accepted);
    if (!service_.address_ids.empty()) return;
    // Every service has an address. The administrator has replaced or renamed it, or has deleted its order.
    for (const auto& link : links_)
      if (is_listed(record_, id_of(link.colocation)) ||
          (record_.empty() && has_generated_colocation_id(link.colocation)))
        accepted.push_back(link.address);
    take_addresses(accepted);
    if (service_.address_ids.empty()) take_addresses(leading_addresses());
  }

  /// A list has no effect on a constraint that does not look like one of the service's.
  [[nodiscard]] bool is_own_constraint(const pugi::xml_node& constraint) const {
    const std::string_view tag = constraint.name();
    const bool is_recorded = is_listed(record_, id_of(constraint));
    if (tag == "rsc_location")
      return (is_recorded || has_generated_id(constraint, "location-" + service_.gateway_id)) &&
             !gateway_expressions(document_, service_, constraint).empty();
    if (is_mirror_constraint(constraint, service_)) return is_recorded;
    const bool is_order = tag == "rsc_order";
    const auto address = address_between(constraint, is_order ? "then" : "rsc", is_order ? "first" : "with-rsc");
    if (!is_listed(service_.address_ids, address)) return false;
    if (is_recorded) return true;
    const auto link = written_link(address, xml::attribute_or(constraint, is_order ? "then" : "rsc"));
    return constraint == (is_order ? link.order : link.colocation);
  }

  /// A service writes one colocation for each dependency, so a second one is the administrator's.
  [[nodiscard]] Link written_link(const std::string& address, std::string_view dependent) const {
    Link written;
    for (const auto& link : links_) {
      if (link.address != address || xml::attribute(link.colocation, "rsc") != dependent) continue;
      if (is_listed(record_, id_of(link.colocation))) return link;
      if (!written.colocation && (link.order || (record_.empty() && has_generated_colocation_id(link.colocation))))
        written = link;
    }
    return written;
  }

  const cib::Document& document_;
  pugi::xml_node constraints_;
  Service& service_;
  std::vector<pugi::xml_node> members_;  ///< of the service's group
  Names record_;
  std::vector<Link> links_;
};

}  // namespace

void read_ownership(const cib::Document& document, Service& service) { OwnershipReader(document, service).read(); }

void record_ownership(const edit::Draft& draft, const Names& unit_ids, Names ids) {
  std::erase_if(ids, [&](const auto& id) { return id.empty() || !edit::id_exists(draft.document(), id); });
  std::ranges::sort(ids);
  for (const auto& id : unit_ids)
    edit::update_block(draft, resource_element(draft.document(), id), "meta_attributes",
                       {{parts_attribute, id == unit_ids.front() ? join(edit::without_duplicates(ids), " ") : ""}});
}

std::vector<pugi::xml_node> gateway_expressions(const cib::Document& document, const Service& service,
                                                const pugi::xml_node& location) {
  std::vector<pugi::xml_node> expressions;
  const auto attribute = written_parameter(resource_element(document, service.gateway_id), "name");
  if (attribute.empty()) return expressions;
  for (const auto& found : location.select_nodes(".//*[@attribute or @score-attribute]"))
    if (xml::attribute(found.node(), "attribute") == attribute ||
        xml::attribute(found.node(), "score-attribute") == attribute)
      expressions.push_back(found.node());
  return expressions;
}

}  // namespace relevo::cli::service

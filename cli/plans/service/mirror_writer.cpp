// Writes the elements that DRBD's agent and its handlers need.
#include "cli/plans/service/mirror_writer.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/operations.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/model/service_attribute.hpp"

namespace relevo::cli::service {
namespace {

constexpr const char* conversion_set_suffix = "-during-conversion";

pugi::xml_node append_with_id(edit::Draft& draft, pugi::xml_node parent, const char* tag, const std::string& id,
                              const edit::Pairs& attributes) {
  const auto free_id = edit::new_id(draft, id);
  auto element = parent.append_child(tag);
  xml::set_attribute(element, "id", free_id);
  for (const auto& [name, value] : attributes) xml::set_attribute(element, name, value);
  return element;
}

}  // namespace

edit::Pairs mirror_clone_meta() {
  return {{"promotable", "true"}, {"promoted-max", "1"}, {"clone-max", "2"}, {"notify", "true"}};
}

Names write_mirror_clone(edit::Draft& draft, const Definition& wanted, const std::string& group_id) {
  const auto promoted = edit::role_for_schema(draft.document(), "Promoted");
  const auto unpromoted = edit::role_for_schema(draft.document(), "Unpromoted");
  const auto id = edit::new_id(draft, wanted.name + "-mirror");
  const auto clone = append_with_id(draft, draft.section("resources"), "clone", id + "-clone", {});
  const auto primitive =
      append_with_id(draft, clone, "primitive", id, {{"class", "ocf"}, {"provider", "linbit"}, {"type", "drbd"}});
  // The handler after-resync-target does not run if there was nothing to synchronize.
  edit::add_block(draft, primitive, "instance_attributes",
                  {{"drbd_resource", wanted.mirror->name}, {"unfence_if_all_uptodate", "true"}});
  edit::add_block(draft, primitive, "meta_attributes",
                  {{"failure-timeout", "2min"},
                   {model::mirror_attribute, wanted.mirror->device},
                   {model::service_attribute, wanted.name}});
  const auto once = [](const char* timeout) { return edit::Pairs{{"interval", "0s"}, {"timeout", timeout}}; };
  for (const auto& operation :
       edit::OperationSpecs{{"monitor", {{"interval", "19s"}, {"timeout", "60s"}, {"role", promoted}}},
                            {"monitor", {{"interval", "21s"}, {"timeout", "60s"}, {"role", unpromoted}}},
                            {"start", once("240s")},
                            {"stop", once("120s")},
                            {"promote", once("120s")},
                            {"demote", once("120s")},
                            {"notify", once("90s")}})
    edit::write_operation(draft, primitive, operation, true);
  auto meta = mirror_clone_meta();
  meta.emplace_back(model::service_attribute, wanted.name);
  edit::add_block(draft, clone, "meta_attributes", std::move(meta));
  const auto clone_id = edit::vip::id_of(clone);
  const auto constraints = draft.section("constraints");
  const auto colocation =
      append_with_id(draft, constraints, "rsc_colocation", fmt::format("colocation-{}-{}-INFINITY", group_id, clone_id),
                     {{"rsc", group_id}, {"with-rsc", clone_id}, {"with-rsc-role", promoted}, {"score", "INFINITY"}});
  const auto order =
      append_with_id(draft, constraints, "rsc_order", fmt::format("order-{}-{}", clone_id, group_id),
                     {{"first", clone_id}, {"first-action", "promote"}, {"then", group_id}, {"then-action", "start"}});
  return {edit::vip::id_of(colocation), edit::vip::id_of(order)};
}

bool is_mirror_constraint(const pugi::xml_node& constraint, const Service& service) {
  const auto links = [&](const char* dependent, const char* primary) {
    return xml::attribute(constraint, dependent) == service.group_id &&
           xml::attribute(constraint, primary) == service.mirror_clone_id;
  };
  return !service.mirror_clone_id.empty() && (links("rsc", "with-rsc") || links("then", "first"));
}

void hold_for_conversion(const cib::Document& copy, const Service& service, const Conversion& conversion) {
  auto ids = service.check_ids;
  for (const auto& unit : service.units) ids.push_back(unit.id);
  const auto value = fmt::format("{} {} {}", conversion.node, conversion.device, conversion.directory);
  for (const auto& id : ids) {
    // The score overrides the administrator's values without changing them.
    const auto set_id = id + conversion_set_suffix;
    const auto set = edit::vip::element(resource_element(copy, id), "meta_attributes", set_id);
    xml::set_attribute(set, "score", "INFINITY");
    for (const auto& [name, text] : edit::Pairs{{"target-role", "Stopped"}, {model::conversion_attribute, value}}) {
      const auto pair = edit::vip::element(set, "nvpair", fmt::format("{}-{}", set_id, name));
      xml::set_attribute(pair, "name", name);
      xml::set_attribute(pair, "value", text);
    }
  }
}

void end_conversion(const cib::Document& copy, const Service& service) {
  for (const auto& id : service.parts())
    edit::vip::remove_by_id(resource_element(copy, id), id + conversion_set_suffix);
}

}  // namespace relevo::cli::service

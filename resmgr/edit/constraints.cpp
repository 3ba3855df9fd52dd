// Validates and writes colocation, ordering and ticket constraints.
#include "resmgr/edit/constraints.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/offline/schema_version.hpp"
#include "resmgr/edit/constraint_conflicts.hpp"

namespace relevo::edit {
namespace {

constexpr AllowedOption loss_policy{"loss-policy", "fence/stop/freeze/demote"};
constexpr AllowedOption kinds{"kind", "Optional/Mandatory/Serialize"};
/// `pcs constraint --output-format=cmd` of pcs 0.12 prints booleans as 0 and 1.
constexpr std::string_view xml_booleans = "true/false/1/0";
constexpr AllowedOption symmetrical{"symmetrical", xml_booleans}, require_all{"require-all", xml_booleans};
constexpr AllowedOption influence{"influence", "true/false/yes/no/on/off/1/0"};

/// Builds one constraint. An ID or option that the user gives overrides the generated value.
class ConstraintBuilder {
 public:
  ConstraintBuilder(const EditContext& context, const char* element)
      : context_(context), draft_(context.document), element_(element) {}

  [[nodiscard]] EditResult& change() { return change_; }
  [[nodiscard]] const Draft& draft() const { return draft_; }

  /// Appends the constraint to the draft and returns it. Attributes with empty values are omitted.
  pugi::xml_node make(const std::string& wanted_id, const Options& attributes, const Options& options) {
    for (const auto& [name, value] : options)
      if (value.empty() && (name == "id" || name == "node-attribute"))
        change_.add_error(msg::pcs_config::option_empty(name));
    // Pacemaker rejects the whole CIB if an attribute is not in its schema.
    if (!value_or(options, influence.name).empty() &&
        cib::offline::schema_version_for_edits(context_.document) < cib::offline::SchemaVersion{3, 6})
      change_.add_forceable_error(context_, msg::pcs_config::influence_needs_schema());
    const auto given_id = value_or(options, "id", "");
    if (!given_id.empty()) check_new_id(draft_, change_, given_id);
    constraint_ = draft_.section("constraints").append_child(element_);
    xml::set_attribute(constraint_, "id", given_id.empty() ? new_id(draft_, wanted_id) : given_id);
    for (const auto* list : {&attributes, &options})
      for (const auto& [name, value] : *list)
        if (name != "id" && !value.empty()) xml::set_attribute(constraint_, name, value);
    return constraint_;
  }

  /// Returns the finished change. Adds a forceable error if the constraint is a duplicate.
  EditResult finish() {
    check_duplicate_constraints(context_, change_, constraint_);
    change_.operations = draft_.operations();
    return std::move(change_);
  }

 private:
  const EditContext& context_;
  Draft draft_;
  const char* element_;
  pugi::xml_node constraint_;
  EditResult change_;
};

/// Corrects the case of an option's value if it is one of the choices.
Options with_standard_case(Options options, const AllowedOption& allowed) {
  for (auto& [name, value] : options)
    for (const auto& choice : split(allowed.choices, '/'))
      if (name == allowed.name && equals_ignoring_case(value, choice)) value = choice;
  return options;
}

std::string checked_role(const EditContext& context, EditResult& change, const std::string& word) {
  if (word.empty()) return {};
  auto role = role_for_schema(context.document, word);
  if (role.empty()) change.add_error(msg::edit::invalid_role(word));
  return role;
}

std::string checked_action(EditResult& change, const std::string& word) {
  if (word.empty()) return "start";
  if (word != "start" && word != "stop" && word != "promote" && word != "demote")
    change.add_error(msg::edit::invalid_action(word));
  return word;
}

/// Checks a ticket name. The check prepends a letter because a ticket name, unlike an ID, may start with a digit.
void check_ticket(EditResult& change, const std::string& ticket) {
  if (ticket.empty())
    change.add_error(msg::edit::ticket_required());
  else if (!xml::is_ncname("a" + ticket))
    change.add_error(msg::edit::invalid_ticket_name(ticket));
}

/// Returns the first and last character of the first three resource IDs, which pcs uses in the constraint ID.
std::string initials(const std::vector<ResourceSet>& sets) {
  std::string out;
  for (const auto& set : sets)
    for (const auto& id : set.resources)
      if (!id.empty()) out += {id.front(), id.back()};
  return out.substr(0, 6);
}

}  // namespace

EditResult colocate(const EditContext& context, const ConstraintSide& first, const ConstraintSide& second,
                    const std::string& score, const Options& options) {
  ConstraintBuilder builder(context, "rsc_colocation");
  auto& change = builder.change();
  for (const auto* side : {&first, &second}) check_constrained(context, change, side->id);
  const auto value = score.empty() ? std::string("INFINITY") : score;
  check_options(change, {{"score", value}}, {{"score", ""}});
  check_options(
      change, options,
      {{"id", ""}, influence, {"node-attribute", ""}, {"rsc-role", ""}, {"score", ""}, {"with-rsc-role", ""}});
  // If only one side has a role, set the other to Started explicitly, so that the constraint is unambiguous.
  const bool has_roles = !first.role_or_action.empty() || !second.role_or_action.empty();
  const auto role = [&](const ConstraintSide& side) {
    return checked_role(context, change, side.role_or_action.empty() && has_roles ? "Started" : side.role_or_action);
  };
  builder.make(fmt::format("colocation-{}-{}-{}", first.id, second.id, value),
               {{"rsc", first.id},
                {"with-rsc", second.id},
                {"rsc-role", role(first)},
                {"with-rsc-role", role(second)},
                {"score", value}},
               options);
  return builder.finish();
}

EditResult add_ordering(const EditContext& context, const ConstraintSide& first, const ConstraintSide& second,
                        const Options& given) {
  const auto options = with_standard_case(given, symmetrical);
  ConstraintBuilder builder(context, "rsc_order");
  auto& change = builder.change();
  for (const auto* side : {&first, &second}) check_constrained(context, change, side->id);
  check_options(change, options, {{"id", ""}, kinds, require_all, {"score", ""}, symmetrical});
  check_order_within_group(context, change, {first.id, second.id});
  const auto strength = value_or(options, "kind", value_or(options, "score", "mandatory"));
  builder.make(fmt::format("order-{}-{}-{}", first.id, second.id, strength),
               {{"first", first.id},
                {"then", second.id},
                {"first-action", checked_action(change, first.role_or_action)},
                {"then-action", checked_action(change, second.role_or_action)}},
               options);
  return builder.finish();
}

EditResult add_ticket_constraint(const EditContext& context, const std::string& ticket, const ConstraintSide& side,
                                 const Options& options) {
  ConstraintBuilder builder(context, "rsc_ticket");
  auto& change = builder.change();
  check_ticket(change, ticket);
  check_constrained(context, change, side.id);
  check_options(change, options, {{"id", ""}, loss_policy});
  const auto role = checked_role(context, change, side.role_or_action);
  builder.make(fmt::format("ticket-{}-{}{}{}", ticket, side.id, role.empty() ? "" : "-", role),
               {{"ticket", ticket}, {"rsc", side.id}, {"rsc-role", role}}, options);
  return builder.finish();
}

EditResult add_set_constraint(const EditContext& context, SetKind kind, const std::vector<ResourceSet>& sets,
                              const Options& given) {
  const auto options = with_standard_case(with_standard_case(given, kinds), symmetrical);
  const char* const name = kind == SetKind::colocation ? "colocation" : kind == SetKind::order ? "order" : "ticket";
  ConstraintBuilder builder(context, kind == SetKind::colocation ? "rsc_colocation"
                                     : kind == SetKind::order    ? "rsc_order"
                                                                 : "rsc_ticket");
  auto& change = builder.change();
  Options attributes;
  if (kind == SetKind::order) {
    check_options(change, options, {{"id", ""}, kinds, symmetrical});
    std::vector<std::string> resources;
    for (const auto& set : sets) resources.insert(resources.end(), set.resources.begin(), set.resources.end());
    check_order_within_group(context, change, resources);
  }
  if (kind == SetKind::ticket) {
    check_options(change, options, {{"id", ""}, loss_policy, {"ticket", ""}});
    check_ticket(change, value_or(options, "ticket", ""));
  }
  if (kind == SetKind::colocation) {
    check_options(change, options, {{"id", ""}, influence, {"score", ""}});
    attributes.emplace_back("score", "INFINITY");
  }
  auto constraint = builder.make(fmt::format("{}_set_{}", name, initials(sets)), attributes, options);
  for (const auto& set : sets) {
    if (set.resources.empty()) change.add_error(msg::edit::resource_set_empty());
    check_options(change, set.options,
                  {{"action", "start/stop/promote/demote"}, require_all, {"role", ""}, {"sequential", xml_booleans}});
    auto element = constraint.append_child("resource_set");
    xml::set_attribute(element, "id",
                       new_id(builder.draft(), fmt::format("{}_set", xml::attribute_or(constraint, "id"))));
    for (const auto& [option, value] : set.options)
      xml::set_attribute(element, option, option == "role" ? checked_role(context, change, value) : value);
    for (const auto& id : set.resources) {
      check_constrained(context, change, id);
      xml::set_attribute(element.append_child("resource_ref"), "id", id);
    }
  }
  return builder.finish();
}

}  // namespace relevo::edit

// Validates and writes colocation, ordering and ticket constraints, and detects duplicates.
#include "resmgr/edit/constraints.hpp"

#include <functional>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"

namespace relevo::edit {
namespace {

constexpr AllowedOption loss_policy{"loss-policy", "fence/stop/freeze/demote"};
constexpr AllowedOption kinds{"kind", "Optional/Mandatory/Serialize"};
constexpr AllowedOption symmetrical{"symmetrical", "true/false"};

/// Builds one constraint. An ID or option that the user gives overrides the generated value.
class ConstraintBuilder {
 public:
  ConstraintBuilder(const EditContext& context, const char* element)
      : context_(context), draft_(context.document), element_(element) {}

  [[nodiscard]] EditResult& change() { return change_; }
  [[nodiscard]] const Draft& draft() const { return draft_; }

  /// Appends the constraint to the draft and returns it. Attributes with empty values are omitted.
  pugi::xml_node make(const std::string& wanted_id, const Options& attributes, const Options& options) {
    const auto given_id = value_or(options, "id", "");
    if (!given_id.empty()) check_new_id(draft_, change_, given_id);
    constraint_ = draft_.section("constraints").append_child(element_);
    xml::set_attribute(constraint_, "id", given_id.empty() ? new_id(draft_, wanted_id) : given_id);
    for (const auto* list : {&attributes, &options})
      for (const auto& [name, value] : *list)
        if (name != "id" && !value.empty()) xml::set_attribute(constraint_, name, value);
    return constraint_;
  }

  /// Returns the finished change. Adds a forceable error if a constraint of the same type has the same `key`.
  EditResult finish(const std::function<std::string(const pugi::xml_node&)>& key) {
    for (const auto& other : draft_.section("constraints").children(element_))
      if (other != constraint_ && key(other) == key(constraint_))
        change_.add_forceable_error(context_, msg::edit::duplicate_constraint(xml::attribute_or(other, "id")));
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

/// Returns a key for duplicate detection. `names` lists the attributes to compare, each with its default.
/// A constraint with resource sets gets its ID as the key, so it never matches.
std::string attributes_key(const pugi::xml_node& node, const std::vector<std::pair<const char*, const char*>>& names) {
  std::string key;
  for (const auto& [name, fallback] : names) key += fmt::format("{}\n", xml::attribute_or(node, name, fallback));
  return node.child("resource_set") ? fmt::format("{}", xml::attribute_or(node, "id")) : key;
}

std::string checked_role(EditResult& change, const std::string& word) {
  if (word.empty()) return {};
  auto role = canonical_role(word);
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

/// Returns the first and last character of each resource ID, for a short but recognizable constraint ID.
std::string initials(const std::vector<ResourceSet>& sets) {
  std::string out;
  for (const auto& set : sets)
    for (const auto& id : set.resources)
      if (!id.empty()) out += {id.front(), id.back()};
  return out;
}

/// Returns a key for duplicate detection from the members of the sets. Options are ignored.
/// A constraint without sets gets its ID as the key, so it never matches.
std::string sets_key(const pugi::xml_node& constraint) {
  std::string key;
  for (const auto& set : constraint.children("resource_set")) {
    for (const auto& ref : set.children("resource_ref")) key += fmt::format("{}\n", xml::attribute_or(ref, "id"));
    key += "\n";
  }
  return key.empty() ? std::string(xml::attribute_or(constraint, "id")) : key;
}

}  // namespace

EditResult colocate(const EditContext& context, const ConstraintSide& first, const ConstraintSide& second,
                    const std::string& score, const Options& options) {
  ConstraintBuilder builder(context, "rsc_colocation");
  auto& change = builder.change();
  for (const auto* side : {&first, &second}) check_constrained(context, change, side->id);
  const auto value = score.empty() ? std::string("INFINITY") : score;
  check_options(change, {{"score", value}}, {{"score", ""}});
  check_options(change, options, {{"id", ""}, {"influence", "true/false"}, {"node-attribute", ""}, {"score", ""}});
  // If only one side has a role, set the other to Started explicitly, so that the constraint is unambiguous.
  const bool has_roles = !first.role_or_action.empty() || !second.role_or_action.empty();
  const auto role = [&](const ConstraintSide& side) {
    return checked_role(change, side.role_or_action.empty() && has_roles ? "Started" : side.role_or_action);
  };
  builder.make(fmt::format("colocation-{}-{}-{}", first.id, second.id, value),
               {{"rsc", first.id},
                {"with-rsc", second.id},
                {"rsc-role", role(first)},
                {"with-rsc-role", role(second)},
                {"score", value}},
               options);
  return builder.finish([](const auto& c) {
    return attributes_key(c, {{"rsc", ""}, {"with-rsc", ""}, {"rsc-role", "Started"}, {"with-rsc-role", "Started"}});
  });
}

EditResult add_ordering(const EditContext& context, const ConstraintSide& first, const ConstraintSide& second,
                        const Options& options) {
  ConstraintBuilder builder(context, "rsc_order");
  auto& change = builder.change();
  for (const auto* side : {&first, &second}) check_constrained(context, change, side->id);
  check_options(change, options, {{"id", ""}, kinds, {"require-all", "true/false"}, {"score", ""}, symmetrical});
  const auto strength = value_or(options, "kind", value_or(options, "score", "mandatory"));
  builder.make(fmt::format("order-{}-{}-{}", first.id, second.id, strength),
               {{"first", first.id},
                {"then", second.id},
                {"first-action", checked_action(change, first.role_or_action)},
                {"then-action", checked_action(change, second.role_or_action)}},
               options);
  return builder.finish([](const auto& c) {
    // then-action defaults to first-action.
    const std::string action(xml::attribute_or(c, "first-action", "start"));
    return attributes_key(c, {{"first", ""}, {"then", ""}, {"first-action", "start"}, {"then-action", action.c_str()}});
  });
}

EditResult add_ticket_constraint(const EditContext& context, const std::string& ticket, const ConstraintSide& side,
                                 const Options& options) {
  ConstraintBuilder builder(context, "rsc_ticket");
  auto& change = builder.change();
  check_ticket(change, ticket);
  check_constrained(context, change, side.id);
  check_options(change, options, {{"id", ""}, loss_policy});
  const auto role = checked_role(change, side.role_or_action);
  builder.make(fmt::format("ticket-{}-{}{}{}", ticket, side.id, role.empty() ? "" : "-", role),
               {{"ticket", ticket}, {"rsc", side.id}, {"rsc-role", role}}, options);
  return builder.finish(
      [](const auto& c) { return attributes_key(c, {{"ticket", ""}, {"rsc", ""}, {"rsc-role", ""}}); });
}

EditResult add_set_constraint(const EditContext& context, SetKind kind, const std::vector<ResourceSet>& sets,
                              const Options& options) {
  const char* const name = kind == SetKind::colocation ? "colocation" : kind == SetKind::order ? "order" : "ticket";
  ConstraintBuilder builder(context, kind == SetKind::colocation ? "rsc_colocation"
                                     : kind == SetKind::order    ? "rsc_order"
                                                                 : "rsc_ticket");
  auto& change = builder.change();
  Options attributes;
  if (kind == SetKind::order) check_options(change, options, {{"id", ""}, kinds, symmetrical});
  if (kind == SetKind::ticket) {
    check_options(change, options, {{"id", ""}, loss_policy, {"ticket", ""}});
    check_ticket(change, value_or(options, "ticket", ""));
  }
  if (kind == SetKind::colocation) {
    check_options(change, options,
                  {{"id", ""}, {"score", ""}, {"score-attribute", ""}, {"score-attribute-mangle", ""}});
    const bool by_attribute =
        !value_or(options, "score-attribute", value_or(options, "score-attribute-mangle", "")).empty();
    if (!by_attribute) attributes.emplace_back("score", "INFINITY");
  }
  auto constraint = builder.make(fmt::format("{}_set_{}", name, initials(sets)), attributes, options);
  for (const auto& set : sets) {
    if (set.resources.empty()) change.add_error(msg::edit::resource_set_empty());
    check_options(change, set.options,
                  {{"action", "start/stop/promote/demote"},
                   {"require-all", "true/false"},
                   {"role", ""},
                   {"sequential", "true/false"}});
    auto element = constraint.append_child("resource_set");
    xml::set_attribute(element, "id",
                       new_id(builder.draft(), fmt::format("{}_set", xml::attribute_or(constraint, "id"))));
    for (const auto& [option, value] : set.options)
      xml::set_attribute(element, option, option == "role" ? checked_role(change, value) : value);
    for (const auto& id : set.resources) {
      check_constrained(context, change, id);
      xml::set_attribute(element.append_child("resource_ref"), "id", id);
    }
  }
  return builder.finish(sets_key);
}

}  // namespace relevo::edit

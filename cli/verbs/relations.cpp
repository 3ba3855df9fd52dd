// Validates and writes colocation, ordering and ticket constraints, and detects duplicates.
#include "cli/verbs/relations.hpp"

#include <functional>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
namespace {

constexpr Allowed loss_policy{"loss-policy", "fence/stop/freeze/demote"};
constexpr Allowed kinds{"kind", "Optional/Mandatory/Serialize"};
constexpr Allowed symmetrical{"symmetrical", "true/false"};

/// Builds one constraint. An ID or option that the user gives overrides the generated value.
class Relation {
 public:
  Relation(const Asked& asked, const char* element) : asked_(asked), draft_(asked.document), element_(element) {}

  [[nodiscard]] Change& change() { return change_; }
  [[nodiscard]] const Draft& draft() const { return draft_; }

  /// Appends the constraint to the draft and returns it. Attributes with empty values are omitted.
  pugi::xml_node make(const std::string& wanted_id, const Options& attributes, const Options& options) {
    const auto own = value_or(options, "id", "");
    if (!own.empty()) check_new_id(draft_, change_, own);
    made_ = draft_.section("constraints").append_child(element_);
    xml::set_attribute(made_, "id", own.empty() ? new_id(draft_, wanted_id) : own);
    for (const auto* list : {&attributes, &options})
      for (const auto& [name, value] : *list)
        if (name != "id" && !value.empty()) xml::set_attribute(made_, name, value);
    return made_;
  }

  /// Returns the finished change. Adds a forceable error if a constraint of the same type has the same `key`.
  Change finish(const std::function<std::string(const pugi::xml_node&)>& key) {
    for (const auto& other : draft_.section("constraints").children(element_))
      if (other != made_ && key(other) == key(made_))
        change_.object(asked_,
                       fmt::format("duplicate constraint already exists: '{}'", xml::attribute_or(other, "id")));
    change_.operations = draft_.operations();
    return std::move(change_);
  }

 private:
  const Asked& asked_;
  Draft draft_;
  const char* element_;
  pugi::xml_node made_;
  Change change_;
};

/// Returns a key for duplicate detection. `names` lists the attributes to compare, each with its default.
/// A constraint with resource sets gets its ID as the key, so it never matches.
std::string attributes_key(const pugi::xml_node& node, const std::vector<std::pair<const char*, const char*>>& names) {
  std::string key;
  for (const auto& [name, usual] : names) key += fmt::format("{}\n", xml::attribute_or(node, name, usual));
  return node.child("resource_set") ? fmt::format("{}", xml::attribute_or(node, "id")) : key;
}

std::string checked_role(Change& change, const std::string& word) {
  if (word.empty()) return {};
  auto role = role_named(word);
  if (role.empty())
    change.refuse(fmt::format("invalid role '{}', use 'Promoted', 'Unpromoted', 'Started' or 'Stopped'", word));
  return role;
}

std::string checked_action(Change& change, const std::string& word) {
  if (word.empty()) return "start";
  if (word != "start" && word != "stop" && word != "promote" && word != "demote")
    change.refuse(fmt::format("invalid action '{}', use 'start', 'stop', 'promote' or 'demote'", word));
  return word;
}

/// Checks a ticket name. The check prepends a letter because a ticket name, unlike an ID, may start with a digit.
void check_ticket(Change& change, const std::string& ticket) {
  if (ticket.empty())
    change.refuse("the ticket is missing: ticket=TICKET");
  else if (!xml::is_ncname("a" + ticket))
    change.refuse(fmt::format("invalid ticket name '{}': use letters, digits, '-', '_' and '.'", ticket));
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

Change colocate(const Asked& asked, const Party& first, const Party& second, const std::string& score,
                const Options& options) {
  Relation relation(asked, "rsc_colocation");
  auto& change = relation.change();
  for (const auto* party : {&first, &second}) check_constrained(asked, change, party->id);
  const auto value = score.empty() ? std::string("INFINITY") : score;
  check_options(change, {{"score", value}}, {{"score", ""}});
  check_options(change, options, {{"id", ""}, {"influence", "true/false"}, {"node-attribute", ""}, {"score", ""}});
  // If only one side has a role, set the other to Started explicitly, so that the constraint is unambiguous.
  const bool has_roles = !first.as.empty() || !second.as.empty();
  const auto role = [&](const Party& party) {
    return checked_role(change, party.as.empty() && has_roles ? "Started" : party.as);
  };
  relation.make(fmt::format("colocation-{}-{}-{}", first.id, second.id, value),
                {{"rsc", first.id},
                 {"with-rsc", second.id},
                 {"rsc-role", role(first)},
                 {"with-rsc-role", role(second)},
                 {"score", value}},
                options);
  return relation.finish([](const auto& c) {
    return attributes_key(c, {{"rsc", ""}, {"with-rsc", ""}, {"rsc-role", "Started"}, {"with-rsc-role", "Started"}});
  });
}

Change put_in_order(const Asked& asked, const Party& first, const Party& second, const Options& options) {
  Relation relation(asked, "rsc_order");
  auto& change = relation.change();
  for (const auto* party : {&first, &second}) check_constrained(asked, change, party->id);
  check_options(change, options, {{"id", ""}, kinds, {"require-all", "true/false"}, {"score", ""}, symmetrical});
  const auto strength = value_or(options, "kind", value_or(options, "score", "mandatory"));
  relation.make(fmt::format("order-{}-{}-{}", first.id, second.id, strength),
                {{"first", first.id},
                 {"then", second.id},
                 {"first-action", checked_action(change, first.as)},
                 {"then-action", checked_action(change, second.as)}},
                options);
  return relation.finish([](const auto& c) {
    // then-action defaults to first-action.
    const std::string action(xml::attribute_or(c, "first-action", "start"));
    return attributes_key(c, {{"first", ""}, {"then", ""}, {"first-action", "start"}, {"then-action", action.c_str()}});
  });
}

Change bind_to_ticket(const Asked& asked, const std::string& ticket, const Party& party, const Options& options) {
  Relation relation(asked, "rsc_ticket");
  auto& change = relation.change();
  check_ticket(change, ticket);
  check_constrained(asked, change, party.id);
  check_options(change, options, {{"id", ""}, loss_policy});
  const auto role = checked_role(change, party.as);
  relation.make(fmt::format("ticket-{}-{}{}{}", ticket, party.id, role.empty() ? "" : "-", role),
                {{"ticket", ticket}, {"rsc", party.id}, {"rsc-role", role}}, options);
  return relation.finish(
      [](const auto& c) { return attributes_key(c, {{"ticket", ""}, {"rsc", ""}, {"rsc-role", ""}}); });
}

Change relate_sets(const Asked& asked, SetKind kind, const std::vector<ResourceSet>& sets, const Options& options) {
  const char* const name = kind == SetKind::colocation ? "colocation" : kind == SetKind::order ? "order" : "ticket";
  Relation relation(asked, kind == SetKind::colocation ? "rsc_colocation"
                           : kind == SetKind::order    ? "rsc_order"
                                                       : "rsc_ticket");
  auto& change = relation.change();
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
  auto made = relation.make(fmt::format("{}_set_{}", name, initials(sets)), attributes, options);
  for (const auto& set : sets) {
    if (set.resources.empty()) change.refuse("a set needs at least one resource");
    check_options(change, set.options,
                  {{"action", "start/stop/promote/demote"},
                   {"require-all", "true/false"},
                   {"role", ""},
                   {"sequential", "true/false"}});
    auto element = made.append_child("resource_set");
    xml::set_attribute(element, "id", new_id(relation.draft(), fmt::format("{}_set", xml::attribute_or(made, "id"))));
    for (const auto& [option, value] : set.options)
      xml::set_attribute(element, option, option == "role" ? checked_role(change, value) : value);
    for (const auto& id : set.resources) {
      check_constrained(asked, change, id);
      xml::set_attribute(element.append_child("resource_ref"), "id", id);
    }
  }
  return relation.finish(sets_key);
}

}  // namespace relevo::cli::verbs

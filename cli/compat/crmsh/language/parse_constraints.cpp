// Parses the statements location, colocation, order and rsc_ticket, with their resource sets.
#include <algorithm>
#include <map>

#include "cli/compat/crmsh/language/parsers.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Consumes the words that describe resources and sets, up to a closing brace. A bracket becomes a word of its own.
/// NAME=VALUE words that are not set options become XML attributes of the constraint.
Words take_set_words(TokenCursor& words, Element constraint) {
  Words parts;
  while (!words.done() && !words.at({"}"})) {
    if (const auto pair = pair_of(words.peek()); pair && !is_one_of(pair->first, {"sequential", "require-all"})) {
      words.take_option(constraint);
      continue;
    }
    std::string spaced;
    for (const char c : words.take())
      spaced += is_one_of({&c, 1}, {"(", ")", "[", "]"}) ? std::string{' ', c, ' '} : std::string{c};
    for (auto& part : relevo::words(spaced)) parts.push_back(std::move(part));
  }
  return parts;
}

/// Returns the standard spelling of the role or action after a resource.
std::string qualifier_value(const std::string& word) {
  return with_standard_case(role_value(word), {"start", "stop", "promote", "demote"});
}

/// Parses the resources in one pair of brackets, or up to the next bracket. Each change of role starts a new set.
void parse_set_sequence(TokenCursor& words, Element constraint) {
  const auto* qualifier = has_tag(constraint, {"rsc_order"}) ? "action" : "role";
  const std::string closing = words.accept("(") ? ")" : words.accept("[") ? "]" : "";
  std::map<std::string, bool> options{{"sequential", closing.empty()}, {"require-all", closing != "]"}};
  Elements sets;
  while (!words.done() && !words.at({"(", ")", "[", "]"})) {
    if (const auto pair = pair_of(words.peek())) {
      if (!parse_bool(pair->second)) return words.expected(pair->first + "=true|false");
      options[pair->first] = *parse_bool(pair->second);
      words.take();
      continue;
    }
    const auto [resource, typed] = split_at_colon(words.take());
    const auto value = qualifier_value(typed);
    if (sets.empty() || attr(sets.back(), qualifier) != value) sets.push_back(constraint.append_child("resource_set"));
    if (!value.empty()) xml::set_attribute(sets.back(), qualifier, value);
    xml::set_attribute(sets.back().append_child("resource_ref"), "id", resource);
  }
  if (sets.empty()) return words.expected("RESOURCE");
  if (!closing.empty() && !words.accept(closing)) return words.expected(closing);
  for (const auto set : sets)
    for (const auto& [name, value] : options)
      if (!value) xml::set_attribute(set, name, "false");
}

void add_resource_sets(TokenCursor& words, Element constraint, Words parts) {
  std::erase(parts, "_rsc_set_");
  if (parts.empty()) return words.expected("RESOURCE");
  TokenCursor sets(std::move(parts));
  while (!sets.done()) parse_set_sequence(sets, constraint);
  if (!sets.error().empty()) words.reject(sets.error());
}

/// Parses the resources of a constraint. If there is one plain resource for each of the XML attributes in `names`,
/// they go there. Otherwise they become resource sets.
void parse_constrained_resources(TokenCursor& words, Element constraint, const Words& names) {
  const auto parts = take_set_words(words, constraint);
  const auto is_plain = [](const std::string& part) {
    return part != "_rsc_set_" && part.find_first_of("()[]=") == std::string::npos;
  };
  if (parts.size() != names.size() || !std::all_of(parts.begin(), parts.end(), is_plain))
    return add_resource_sets(words, constraint, parts);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const auto [resource, qualifier] = split_at_colon(parts[i]);
    xml::set_attribute(constraint, names[i], resource);
    if (!qualifier.empty())
      xml::set_attribute(constraint, names[i] + (has_tag(constraint, {"rsc_order"}) ? "-action" : "-role"),
                         qualifier_value(qualifier));
  }
}

void parse_constraint_score(TokenCursor& words, Element constraint) {
  const auto score = words.take_label();
  if (!score) return words.expected("SCORE:");
  if (!is_score(*score)) return words.reject(msg::crm::not_a_score(*score));
  xml::set_attribute(constraint, "score", score_value(*score));
}

}  // namespace

void parse_location(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  parse_id(words, object);
  const auto resource = words.take("RESOURCE");
  if (resource == "{") {
    add_resource_sets(words, object, take_set_words(words, object));
    words.take("}");
  } else if (resource.size() > 2 && resource.starts_with('/') && resource.ends_with('/')) {
    xml::set_attribute(object, "rsc-pattern", resource.substr(1, resource.size() - 2));
  } else {
    xml::set_attribute(object, "rsc", resource);
  }
  words.take_any_options(object);
  if (words.at({"rule"})) {
    parse_rules(words, object);
  } else {
    parse_constraint_score(words, object);
    xml::set_attribute(object, "node", words.take("NODE"));
  }
  words.take_any_options(object);
}

void parse_colocation(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  parse_id(words, object);
  parse_constraint_score(words, object);
  parse_constrained_resources(words, object, {"rsc", "with-rsc"});
}

void parse_order(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  parse_id(words, object);
  if (const auto label = words.take_label()) {
    const auto kind = is_score(*label) ? order_kind_of(*label) : with_standard_case(*label, {"Optional", "Serialize"});
    xml::set_attribute(object, kind.empty() ? "score" : "kind", kind.empty() ? score_value(*label) : kind);
  }
  parse_constrained_resources(words, object, {"first", "then"});
  if (const auto symmetrical = parse_bool(attr(object, "symmetrical")))
    xml::set_attribute(object, "symmetrical", *symmetrical ? "true" : "false");
}

void parse_ticket(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  parse_id(words, object);
  const auto ticket = words.take_label();
  xml::set_attribute(object, "ticket", ticket ? *ticket : words.take("TICKET:"));
  parse_constrained_resources(words, object, {"rsc"});
}

}  // namespace relevo::cli::crmsh

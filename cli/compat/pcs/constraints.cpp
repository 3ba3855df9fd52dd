// Declares the `pcs constraint` commands and parses their operands. resmgr/edit implements the edits.
#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/config_commands.hpp"
#include "cli/compat/pcs/config_json.hpp"
#include "cli/compat/pcs/config_listing.hpp"
#include "cli/compat/pcs/constraint_text.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/support/output.hpp"
#include "cli/support/typed_name.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraints.hpp"
#include "resmgr/edit/location.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cli::pcs {
namespace {

using Words = std::vector<std::string>;

bool has_value(const std::string& word) { return word.find('=') != std::string::npos; }

/// `VIP`, `%VIP`, `resource%VIP`, `regexp%web.*`.
edit::LocationTarget read_subject(const std::string& word) {
  if (word.starts_with("regexp%")) return {word.substr(7), true};
  if (word.starts_with("resource%")) return {word.substr(9), false};
  return {word.starts_with('%') ? word.substr(1) : word, false};
}

/// The words up to the first pair, and the pairs after them.
struct Read {
  Words words;
  edit::Options options;
};
Result<Read> read_options(const Words& all) {
  const auto first = std::find_if(all.begin(), all.end(), has_value);
  auto pairs = parse_pairs({first, all.end()});
  if (!pairs) return pass(pairs.error());
  return Read{{all.begin(), first}, std::move(*pairs)};
}

void warn_of_old_word(const Arguments& arguments) {
  if (!is_choice(arguments.verb(), "list|show")) return;
  const auto group = join({arguments.command.begin(), arguments.command.end() - 1}, " ");
  fmt::print(stderr, "{}\n", with_typed_names(msg::pcs::deprecated_listing_command(group).text()));
}

nlohmann::json as_json(const pugi::xml_node& node) {
  nlohmann::json out{{"kind", node.name()}};
  for (const auto& attribute : node.attributes()) out[attribute.name()] = attribute.value();
  for (auto child = xml::first_element(node); child; child = xml::next_element(child))
    out["children"].push_back(as_json(child));
  return out;
}

/// `tag` is the type of constraint, or empty for all types.
Status print_listing(const Arguments& arguments, const std::string& tag, ConstraintListing listing = {}) {
  if (!arguments.empty()) return usage_error("constraint config");
  listing.tag = tag;
  listing.ids = arguments.full;
  listing.expired = arguments.all;
  return show_section(arguments, false, [&](const cib::Document& cib, ListingFormat format) {
    if (format == ListingFormat::cmd) return constraint_commands(listed_constraints(cib, listing));
    if (format == ListingFormat::pcs_json) return constraints_json(listed_constraints(cib, listing), listing);
    if (format == ListingFormat::text) {
      if (emulates_pcs_0_12() && listing.grouping == LocationGrouping::by_node &&
          xml::find(cib.section("constraints"), "rule"))
        print_warning(msg::pcs_config::rules_not_listed());
      return constraints_text(cib, listing);
    }
    auto list = nlohmann::json::array();
    for (auto c = xml::first_element(cib.section("constraints")); c; c = xml::next_element(c))
      if (tag.empty() || tag == c.name()) list.push_back(as_json(c));
    return list.dump(2) + "\n";
  });
}

/// Lists all constraints, or those of the type that the command names.
Status list_constraints(const Arguments& arguments) {
  warn_of_old_word(arguments);
  const bool has_type = arguments.command.size() > 1 && is_choice(arguments.command[1], "colocation|order|ticket");
  return print_listing(arguments, has_type ? "rsc_" + arguments.command[1] : "");
}

Status list_locations(Arguments arguments) {
  warn_of_old_word(arguments);
  ConstraintListing listing;
  const auto by = arguments.take();
  if (!by.empty() && by != "resources" && by != "nodes") return usage_error("constraint location config");
  if (!by.empty()) listing.grouping = by == "nodes" ? LocationGrouping::by_node : LocationGrouping::by_resource;
  for (const auto& word : arguments.words) listing.only.push_back(by == "nodes" ? word : read_subject(word).name);
  arguments.words.clear();
  return print_listing(arguments, "rsc_location", std::move(listing));
}

Status location_rule(const Arguments& arguments, const edit::LocationTarget& subject, bool is_new) {
  // Options come first: after them `=` belongs to the expression, as in hours=9-16.
  edit::RuleSpec rule;
  rule.as_pcs_0_12 = emulates_pcs_0_12();
  const auto& words = arguments.words;
  const auto end = std::find_if_not(words.begin(), words.end(), [](const std::string& word) {
    return word.find('=') < word.find_first_of(" \t\n(\"");
  });
  auto pairs = parse_pairs({words.begin(), end});
  if (!pairs) return pass(pairs.error());
  rule.expression.assign(end, words.end());
  if (rule.expression.empty()) return usage_error(is_new ? "constraint location rule" : "constraint rule add");
  edit::Options options;
  for (auto& [name, value] : *pairs) {
    if (name == "id")
      rule.id = value;
    else if (is_new && (name == "constraint-id" || name == "resource-discovery"))
      options.emplace_back(name, value);
    else if (name != "score" || !value.empty())
      rule.options.emplace_back(name, value);
  }
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& asked) {
    return is_new ? edit::add_location_rule(asked, subject, options, rule)
                  : edit::add_rule(asked, subject.name, rule);
  });
}

Status location_with_id(const Arguments& arguments) {
  auto read = read_options(arguments.words);
  if (!read) return pass(read.error());
  const auto& words = read->words;
  if (words.size() != 3 && words.size() != 4) return usage_error("constraint location add");
  const auto score = edit::value_or(read->options, "score", words.size() == 4 ? words[3] : "INFINITY");
  if (words.size() == 4 && words[3] != score) print_warning(msg::pcs_config::score_overridden(words[3], score));
  std::erase_if(read->options, [](const auto& option) { return option.first == "score"; });
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& asked) {
    return edit::add_location(asked, words[0], read_subject(words[1]), {words[2], score}, read->options);
  });
}

Status remove_by_ids(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("constraint delete");
  return cib_admin::run_edit(arguments,
                             [&](const auto& asked) { return edit::remove_constraints(asked, arguments.words); });
}

Status remove_locations(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("constraint location delete");
  return cib_admin::run_edit(arguments,
                             [&](const auto& context) { return edit::remove_locations(context, arguments.words); });
}

Status add_location(Arguments arguments) {
  const auto first = arguments.take();
  const auto verb = arguments.take();
  if (verb == "rule") return location_rule(arguments, read_subject(first), true);
  if ((verb != "prefers" && verb != "avoids") || arguments.empty()) return usage_error("constraint location");
  std::vector<edit::Preference> preferences;
  for (const auto& word : arguments.words) {
    const auto equals = word.rfind('=');
    preferences.push_back({word.substr(0, equals), equals == std::string::npos ? "INFINITY" : word.substr(equals + 1)});
  }
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& asked) {
    return edit::prefer(asked, read_subject(first), preferences, verb == "avoids");
  });
}

/// `A B sequential=false set C setoptions kind=Optional`.
Status add_sets(const Arguments& arguments) {
  const auto& type = arguments.command[1];
  const auto kind = type == "colocation" ? edit::SetKind::colocation
                    : type == "order"    ? edit::SetKind::order
                                         : edit::SetKind::ticket;
  const auto& all = arguments.words;
  const auto end = std::find(all.begin(), all.end(), "setoptions");
  const auto options = parse_pairs({end == all.end() ? end : end + 1, all.end()});
  if (!options) return pass(options.error());
  std::vector<edit::ResourceSet> sets;
  for (auto first = all.begin();; ++first) {
    Words resources, pairs;
    for (; first != end && *first != "set"; ++first) (has_value(*first) ? pairs : resources).push_back(*first);
    const auto set_options = parse_pairs(pairs);
    if (!set_options) return pass(set_options.error());
    sets.push_back({resources, *set_options});
    if (first == end) break;
  }
  if (arguments.empty()) return usage_error(join(arguments.command, " "));
  return cib_admin::run_edit(arguments,
                             [&](const auto& asked) { return edit::add_set_constraint(asked, kind, sets, *options); });
}

Status remove_colocation(const Arguments& arguments) {
  if (arguments.words.size() != 2) return usage_error("constraint colocation delete");
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& asked) {
    return edit::remove_colocation(asked, arguments.words[0], arguments.words[1]);
  });
}

Status add_colocation(const Arguments& arguments) {
  auto read = read_options(arguments.words);
  if (!read) return pass(read.error());
  const auto with = std::find(read->words.begin(), read->words.end(), "with");
  const Words left(read->words.begin(), with);
  Words right(with == read->words.end() ? with : with + 1, read->words.end());
  // `with Promoted db`, but `with db 100`: a score is no resource's name.
  const bool has_role = right.size() > 1 && !edit::canonical_role(right[0]).empty() && !model::parse_score(right[1]);
  if (has_role) std::rotate(right.begin(), right.begin() + 1, right.begin() + 2);
  const std::size_t score_at = has_role ? 2 : 1;
  if (left.empty() || left.size() > 2 || right.empty() || right.size() > score_at + 1)
    return usage_error("constraint colocation add");
  const edit::ConstraintSide first{left.back(), left.size() == 2 ? left.front() : ""},
      second{right[0], has_role ? right[1] : ""};
  auto score = right.size() > score_at ? right[score_at] : std::string{};
  const auto named_score = edit::value_or(read->options, "score", score);
  if (!score.empty() && score != named_score) print_warning(msg::pcs_config::score_overridden(score, named_score));
  // The score is part of the generated ID, but pcs 0.11 does not take it from score=.
  if (emulates_pcs_0_12()) score = named_score;
  return cib_admin::run_edit(
      arguments, [&](const auto& asked) { return edit::colocate(asked, first, second, score, read->options); });
}

Status remove_orders(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("constraint order delete");
  return cib_admin::run_edit(arguments, [&](const auto& asked) { return edit::remove_orders(asked, arguments.words); });
}

Status add_order(Arguments arguments) {
  // These two words are short forms of the option. The first three arguments cannot be options.
  for (std::size_t i = 3; i < arguments.words.size(); ++i) {
    auto& word = arguments.words[i];
    if (word == "symmetrical" || word == "nonsymmetrical") word = fmt::format("symmetrical={}", word == "symmetrical");
  }
  auto read = read_options(arguments.words);
  if (!read) return pass(read.error());
  const auto then = std::find(read->words.begin(), read->words.end(), "then");
  const Words left(read->words.begin(), then), right(then == read->words.end() ? then : then + 1, read->words.end());
  if (left.empty() || left.size() > 2 || right.empty() || right.size() > 2) return usage_error("constraint order then");
  const auto party = [](const Words& words) {
    return edit::ConstraintSide{words.back(), words.size() == 2 ? words.front() : ""};
  };
  return cib_admin::run_edit(arguments, [&](const auto& asked) {
    return edit::add_ordering(asked, party(left), party(right), read->options);
  });
}

Status change_ticket(const Arguments& arguments) {
  const auto& verb = arguments.verb();
  auto read = read_options(arguments.words);
  if (!read) return pass(read.error());
  const auto& words = read->words;
  if (verb != "add" && words.size() == 2 && read->options.empty())
    return cib_admin::run_edit(arguments,
                               [&](const auto& asked) { return edit::remove_ticket(asked, words[0], words[1]); });
  if (verb != "add" || words.size() < 2 || words.size() > 3) return usage_error("constraint ticket");
  const edit::ConstraintSide party{words.back(), words.size() == 3 ? words[1] : ""};
  return cib_admin::run_edit(
      arguments, [&](const auto& asked) { return edit::add_ticket_constraint(asked, words[0], party, read->options); });
}

Status add_rule(Arguments arguments) {
  if (arguments.empty()) return usage_error("constraint rule");
  const auto constraint = arguments.take();
  return location_rule(arguments, {constraint, false}, false);
}

Status remove_rules(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("constraint rule");
  return cib_admin::run_edit(arguments, [&](const auto& asked) { return edit::remove_rules(asked, arguments.words); });
}

Status references(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("constraint ref");
  auto session = session::Session::open(arguments);
  if (!session) return pass(session.error());
  for (const auto& resource : arguments.words) {
    fmt::print("Resource: {}\n", resource);
    auto ids = edit::constraints_referring_to(session->document(), resource);
    // The constraints of a clone or bundle also apply to the resource in it.
    const auto element = edit::find_resource(session->document(), resource).value_or(pugi::xml_node());
    if (const auto outer = edit::enclosing_clone_or_bundle(element); outer && outer == element.parent())
      for (auto& id : edit::constraints_referring_to(session->document(), outer.attribute("id").value()))
        ids.push_back(std::move(id));
    for (const auto& id : ids) fmt::print("  {}\n", id);
    if (ids.empty()) fmt::print("  No Matches.\n");
  }
  return {};
}

}  // namespace

CommandTable constraint_table() {
  return {
      {"constraint,constraint config|show|list|", "[config]", "--full --all --output-format", list_constraints,
       "List all constraints. --full shows their IDs, and --all includes expired rules.", default_listing},
      {"constraint location", "RESOURCE prefers|avoids NODE[=SCORE]...", "--force", add_location,
       "Make a resource prefer or avoid the named nodes. The default score is INFINITY.\n"
       "To apply the constraint to all resources whose names match a pattern, write 'regexp%PATTERN' as the "
       "resource.\n"
       "Example: relevo constraint location web prefers node1=100"},
      {"constraint location",
       "RESOURCE rule [id=ID] [constraint-id=ID] [score=SCORE|score-attribute=NAME] "
       "[role=Started|Promoted|Unpromoted] [resource-discovery=always|never|exclusive] EXPRESSION", "--force",
       add_location, help_of_next_row},
      {"constraint rule add", "CONSTRAINT [id=ID] [score=SCORE|score-attribute=NAME] [role=ROLE] EXPRESSION", "--force",
       add_rule,
       "Create a rule-based location constraint, or add a rule to an existing one. EXPRESSION is one of:\n"
       "  ATTRIBUTE eq|ne|lt|gt|lte|gte [string|integer|number|version] VALUE\n"
       "  defined|not_defined ATTRIBUTE\n"
       "  date gt|lt DATE\n"
       "  date in_range [DATE] to DATE\n"
       "  date in_range DATE to duration hours=8\n"
       "  date-spec hours=9-16 weekdays=1-5\n"
       "  EXPRESSION and|or EXPRESSION\n"
       "  ( EXPRESSION )\n"
       "The attribute '#uname' contains the node name.\n"
       "Pass the expression as separate words or as one quoted string.\n"
       "Inside a quoted expression, put double quotes around values that contain spaces.\n"
       "A rule can have up to 1000 expressions, 32 levels of nesting and 1000000 bytes.\n"
       "Example: relevo constraint location web rule score=-INFINITY not_defined pingd"},
      {"constraint location add", "ID RESOURCE NODE [SCORE|score=SCORE] [resource-discovery=always|never|exclusive]",
       "--force", location_with_id,
       "Create a location constraint with the given ID. The default score is INFINITY.\n"
       "The new constraint replaces existing constraints for the same resource and node."},
      {"constraint location delete|remove", "ID...", "", remove_locations, "Delete location constraints by ID."},
      {"constraint location,constraint location config|show|list|",
       "[config [resources [RESOURCE...]|nodes [NODE...]]]", "--full --all --output-format", list_locations,
       "List the location constraints, grouped by resource or by node.", default_listing},
      {"constraint colocation add",
       "[ROLE] RESOURCE with [ROLE] RESOURCE [SCORE|score=SCORE] [id=ID] [influence=true|false] "
       "[node-attribute=NAME]", "--force", add_colocation,
       "Colocate the first resource with the second. A negative score keeps them on different nodes.\n"
       "ROLE is Promoted, Unpromoted, Started or Stopped.\n"
       "Example: relevo constraint colocation add web with VIP"},
      {"constraint colocation set",
       "RESOURCE... [sequential=true|false] [role=ROLE] [set RESOURCE... ]... [setoptions [id=ID] [score=SCORE] "
       "[influence=true|false]]", "--force", add_sets,
       "Create a colocation constraint for one or more sets of resources."},
      {"constraint colocation delete|remove", "RESOURCE RESOURCE", "", remove_colocation,
       "Delete the colocation constraints between two resources."},
      {"constraint order",
       "[ACTION] RESOURCE then [ACTION] RESOURCE [kind=Mandatory|Optional|Serialize] [symmetrical=true|false] "
       "[require-all=true|false] [id=ID]", "--force", add_order,
       "Create an ordering constraint. By default, the second resource starts after the first and stops before it.\n"
       "ACTION is start, stop, promote or demote.\n"
       "Example: relevo constraint order VIP then web"},
      {"constraint order set",
       "RESOURCE... [sequential=true|false] [require-all=true|false] [action=ACTION] [set RESOURCE... ]... "
       "[setoptions [id=ID] [kind=KIND] [symmetrical=true|false]]", "--force", add_sets,
       "Create an ordering constraint for one or more sets of resources."},
      {"constraint order delete|remove", "RESOURCE...", "", remove_orders,
       "Remove resources from all ordering constraints."},
      {"constraint ticket add", "TICKET [ROLE] RESOURCE [loss-policy=fence|stop|freeze|demote] [id=ID]", "--force",
       change_ticket, "Allow a resource to run only while TICKET is granted to the cluster."},
      {"constraint ticket set",
       "RESOURCE... [role=ROLE] [set RESOURCE... ]... setoptions ticket=TICKET [loss-policy=POLICY] [id=ID]", "--force",
       add_sets, "Allow sets of resources to run only while TICKET is granted to the cluster."},
      {"constraint ticket delete|remove", "TICKET RESOURCE", "", change_ticket,
       "Delete a ticket constraint from a resource."},
      {"constraint colocation|order|ticket,constraint colocation|order|ticket config|show|list|", "[config]",
       "--full --output-format", list_constraints, "List the constraints of one type. --full shows their IDs.",
       default_listing},
      {"constraint delete|remove", "ID...", "", remove_by_ids,
       "Delete constraints by ID. Run 'relevo constraint --full' to see the IDs."},
      {"constraint rule delete|remove", "ID...", "", remove_rules,
       "Delete rules by ID. Run 'relevo constraint --full' to see the IDs."},
      {"constraint ref", "RESOURCE...", "", references, "List the constraints that refer to a resource.", read_only},
      usage_fallback("constraint colocation", "constraint colocation add"),
      usage_fallback("constraint ticket", "constraint ticket"),
      usage_fallback("constraint rule", "constraint rule"),
  };
}

}  // namespace relevo::cli::pcs

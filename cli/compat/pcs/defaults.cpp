// Declares and implements `pcs resource defaults` and `pcs resource op defaults`.
#include <map>

#include <nlohmann/json.hpp>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/config_commands.hpp"
#include "cli/compat/pcs/config_json.hpp"
#include "cli/compat/pcs/config_listing.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/defaults.hpp"

namespace relevo::cli::pcs {
namespace {

std::string defaults_as_relevo_json(const std::vector<pugi::xml_node>& sets) {
  auto out = nlohmann::json::array();
  for (const auto& set : sets) {
    const auto values = sorted_pairs(set);
    out.push_back({{"id", xml::attribute_or(set, "id")},
                   {"values", std::map<std::string, std::string>(values.begin(), values.end())}});
  }
  return out.dump(2) + "\n";
}

edit::DefaultsKind defaults_kind(const Arguments& arguments) {
  return arguments.command[1] == "op" ? edit::DefaultsKind::operations : edit::DefaultsKind::resources;
}

Status show_defaults(const Arguments& arguments) {
  const bool of_resources = defaults_kind(arguments) == edit::DefaultsKind::resources;
  const std::string command = of_resources ? "resource defaults" : "resource op defaults";
  if (!arguments.empty()) return usage_error(command);
  const RuleListing listing{
      .ids = arguments.full, .expired = arguments.all, .evaluates_dates = !arguments.has("--no-expire-check")};
  return show_section(arguments, false, [&](const cib::Document& cib, ListingFormat format) -> std::string {
    const auto sets = listing.children(cib.section(of_resources ? "rsc_defaults" : "op_defaults"), "meta_attributes");
    if (format == ListingFormat::cmd) return defaults_commands(command, sets);
    if (format == ListingFormat::pcs_json) return defaults_json(sets, listing);
    if (format == ListingFormat::relevo_json) return defaults_as_relevo_json(sets);
    std::string text;
    for (const auto& set : sets) text += nvset_text("Meta Attrs", set, listing);
    return text.empty() && !emulates_pcs_0_12() ? "No defaults set\n" : text;
  });
}

Status create_set(const Arguments& arguments, edit::DefaultsKind whose) {
  const Sections sections(arguments.words, {"meta", "rule"});
  const auto options = parse_pairs(sections.words(""));
  const auto values = parse_pairs(sections.words("meta"));
  if (!options) return pass(options.error());
  if (!values) return pass(values.error());
  for (const auto& [name, value] : *options) {
    if (name != "id" && name != "score") return fail(ErrorKind::invalid, msg::pcs::invalid_defaults_set_option(name));
    if (value.empty()) return fail(ErrorKind::invalid, msg::pcs_config::option_empty(name));
  }
  const edit::DefaultsSet wanted{edit::value_or(*options, "id"), edit::value_or(*options, "score"), *values,
                                 sections.words("rule"), emulates_pcs_0_12()};
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& asked) { return edit::create_defaults(asked, whose, wanted); });
}

Status change_set(Arguments arguments) {
  const auto whose = defaults_kind(arguments);
  const auto& verb = arguments.verb();
  if (verb == "create") return create_set(arguments, whose);
  if (verb == "remove" || verb == "delete")
    return cib_admin::run_edit(arguments, [&](const edit::EditContext& asked) {
      return edit::remove_defaults(asked, whose, arguments.words);
    });
  const auto id = arguments.take();
  std::erase(arguments.words, "meta");
  const auto values = parse_pairs(arguments.words);
  if (!values) return pass(values.error());
  if (id.empty()) return usage_error("resource defaults set");
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& asked) { return edit::update_defaults_set(asked, whose, id, *values); });
}

Status update_defaults(const Arguments& arguments) {
  if (arguments.verb() != "update" && !arguments.empty() && arguments.words.front().find('=') == std::string::npos)
    return fail(ErrorKind::invalid, msg::pcs::invalid_defaults_argument(arguments.words.front()));
  const auto values = parse_pairs(arguments.words);
  if (!values) return pass(values.error());
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& asked) {
    return edit::update_defaults(asked, defaults_kind(arguments), *values);
  });
}

}  // namespace

CommandTable defaults_table() {
  return {
      {"resource defaults,stonith defaults,resource|stonith defaults config|show", "[config]",
       "--full --all --no-expire-check --output-format", show_defaults,
       "Show the resource defaults (default meta attributes). --all includes defaults whose rules have expired.\n"
       "--no-expire-check lists all sets without evaluating their dates.", default_listing},
      {"resource defaults,stonith defaults,resource|stonith defaults update", "[update] OPTION=VALUE...", "",
       update_defaults,
       "Set default meta attributes for all resources that do not set their own.\n"
       "Example: relevo resource defaults update resource-stickiness=100"},
      {"resource op defaults,stonith op defaults,resource|stonith op defaults config|show", "[config]",
       "--full --all --no-expire-check --output-format", show_defaults,
       "Show the operation defaults. --all includes defaults whose rules have expired.\n"
       "--no-expire-check lists all sets without evaluating their dates.", default_listing},
      {"resource op defaults,stonith op defaults,resource|stonith op defaults update", "[update] OPTION=VALUE...", "",
       update_defaults, "Set default options, such as timeout, for all operations that do not set their own."},
      {"resource defaults set create,stonith defaults set create",
       "[id=ID] [score=SCORE] [meta OPTION=VALUE...] [rule CONDITION [and|or CONDITION]...]", "", change_set,
       "Create a set of default meta attributes. If the set has a rule, it applies only when the rule matches.\n"
       "CONDITION is 'resource CLASS:PROVIDER:TYPE' or a date expression, as in 'relevo constraint location RESOURCE rule'."},
      {"resource defaults set update,stonith defaults set update", "ID [meta] OPTION=VALUE...", "", change_set,
       "Change the values in a set of default meta attributes."},
      {"resource defaults set remove|delete,stonith defaults set remove|delete", "ID...", "", change_set,
       "Delete sets of default meta attributes."},
      {"resource op defaults set create|update|delete|remove,stonith op defaults set create|update|delete|remove",
       "...", "", change_set,
       "Manage sets of default operation options. The syntax is the same as for 'relevo resource defaults set'.\n"
       "A rule can also contain the expression 'op ACTION [interval=TIME]' and node attribute expressions."},
      usage_fallback("resource|stonith defaults set,resource|stonith op defaults set", "resource defaults set"),
  };
}

}  // namespace relevo::cli::pcs

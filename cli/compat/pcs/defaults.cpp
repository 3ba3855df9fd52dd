// Defaults of resources and operations; see defaults.hpp.
#include "cli/compat/pcs/defaults.hpp"

#include <map>

#include <nlohmann/json.hpp>

#include "cli/cib_admin/run_edit.hpp"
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

Status show_defaults(const Arguments& arguments, edit::DefaultsKind kind) {
  const bool of_resources = kind == edit::DefaultsKind::resources;
  const std::string command = of_resources ? "resource defaults" : "resource op defaults";
  if (arguments.words.size() > 1) return usage_error(command);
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

Status change_set(Arguments arguments, edit::DefaultsKind whose) {
  const auto verb = arguments.take();
  if (verb == "create") return create_set(arguments, whose);
  if (verb == "remove" || verb == "delete")
    return cib_admin::run_edit(arguments, [&](const edit::EditContext& asked) {
      return edit::remove_defaults(asked, whose, arguments.words);
    });
  const auto id = arguments.take();
  std::erase(arguments.words, "meta");
  const auto values = parse_pairs(arguments.words);
  if (!values) return pass(values.error());
  if (verb != "update" || id.empty()) return usage_error("resource defaults set");
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& asked) { return edit::update_defaults_set(asked, whose, id, *values); });
}

}  // namespace

Status defaults_command(Arguments arguments, edit::DefaultsKind whose) {
  const auto first = arguments.empty() ? std::string("config") : arguments.words.front();
  if (first == "config" || first == "show") return show_defaults(arguments, whose);
  if (first == "set" || first == "update") arguments.take();
  if (first == "set") return change_set(std::move(arguments), whose);
  if (first.find('=') == std::string::npos && first != "update")
    return fail(ErrorKind::invalid, msg::pcs::invalid_defaults_argument(first));
  const auto values = parse_pairs(arguments.words);
  if (!values) return pass(values.error());
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& asked) { return edit::update_defaults(asked, whose, *values); });
}

}  // namespace relevo::cli::pcs

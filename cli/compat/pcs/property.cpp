// Declares and implements the `pcs property` commands. resmgr/edit/properties implements the edits.
#include "cli/compat/pcs/property.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/config_commands.hpp"
#include "cli/compat/pcs/config_json.hpp"
#include "cli/compat/pcs/config_listing.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/output_format.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "resmgr/cib/apply_records.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::pcs {
namespace {

using PropertyValues = std::map<std::string, std::string>;

/// Refuses the properties that the cluster writes itself. The displayed name of a running cluster may be changed.
Status check_writable(const Arguments& arguments, const std::string& name) {
  if (!edit::cluster_maintained_properties().contains(name) || (name == "cluster-name" && arguments.file.empty()))
    return {};
  return fail(ErrorKind::invalid, msg::pcs_config::property_maintained(name));
}

Status set_properties(const Arguments& arguments) {
  auto pairs = parse_pairs(arguments.words);
  if (!pairs) return pass(pairs.error());
  if (pairs->empty()) return usage_error("property set");
  for (const auto& [name, value] : *pairs)
    if (auto writable = check_writable(arguments, name); !writable) return writable;
  return cib_admin::run_edit(arguments, [&](const auto& asked) { return edit::set_properties(asked, *pairs); });
}

Status unset_properties(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("property unset");
  for (const auto& name : arguments.words) {
    if (auto writable = check_writable(arguments, name); !writable) return writable;
    if (std::ranges::count(arguments.words, name) > 1) return fail(ErrorKind::invalid, msg::pcs_config::repeated(name));
  }
  return cib_admin::run_edit(arguments,
                             [&](const auto& asked) { return edit::unset_properties(asked, arguments.words); });
}

/// Returns the values to list. A requested name is also found under its alias.
/// Unset properties have their defaults with `all`, and in pcs 0.12 also if they are requested by name.
PropertyValues listed_properties(const cib::Document& cib, const std::vector<std::string>& names, bool all) {
  auto values = edit::properties(cib);
  if (!all && names.empty()) return values;
  for (const auto& option : model::cluster_options())
    if (all || emulates_pcs_0_12() || cib::property(cib, option.name))
      values.emplace(option.name, cib::text_option(cib, option.name));
  std::erase_if(values, [&](const auto& pair) { return !names.empty() && std::ranges::count(names, pair.first) == 0; });
  return values;
}

std::string property_list_0_11(const PropertyValues& values) {
  std::string text = "Cluster Properties:\n";
  for (const auto& [name, value] : values) text += fmt::format(" {}: {}\n", name, value);
  return text;
}

std::string property_list(const cib::Document& cib, const PropertyValues& values) {
  if (!emulates_pcs_0_12()) return property_list_0_11(values);
  const auto set = edit::main_property_set(cib);
  if (!set && values.empty()) return {};
  const auto configured = edit::properties(cib);
  auto text = fmt::format("Cluster Properties:{}{}\n", set ? " " : "", set.attribute("id").value());
  for (const auto& [name, value] : values)
    text += fmt::format("  {}{}\n", quoted_pair(name, value),
                        configured.contains(name) || cib::property(cib, name) ? "" : " (default)");
  return text;
}

/// Like pcs, exports only the main set.
std::string exported_properties(const cib::Document& cib, ListingFormat format) {
  const auto set = edit::main_property_set(cib);
  for (const auto& other : set.parent().children("cluster_property_set"))
    if (other != set && !cib::is_apply_record(other))
      print_warning(msg::pcs_config::property_set_omitted(other.attribute("id").value()));
  if (format == ListingFormat::cmd) return property_commands(set);
  return properties_json(set ? std::vector{set} : std::vector<pugi::xml_node>());
}

/// Returns the named options, or all. Without --full, pcs 0.12 omits advanced options: here, those without effect.
Result<std::vector<model::ClusterOption>> chosen_options(const Arguments& arguments, bool full) {
  if (arguments.full && !arguments.empty()) warn_no_effect("--full");
  std::vector<model::ClusterOption> chosen;
  for (const auto& name : arguments.words) {
    const auto* option = model::find_option(model::cluster_options(), name);
    if (option == nullptr) return pass(model::check_option(name, "").error());
    chosen.push_back(*option);
  }
  for (const auto& option : model::cluster_options())
    if (arguments.empty() && (option.has_effect || full || !emulates_pcs_0_12())) chosen.push_back(option);
  return chosen;
}

Status show_property_defaults(const Arguments& arguments) {
  const auto options = chosen_options(arguments, arguments.full || arguments.has("--defaults"));
  if (!options) return pass(options.error());
  PropertyValues values;
  for (const auto& option : *options) values.emplace(option.name, option.default_value);
  if (arguments.json)
    fmt::print("{}\n", nlohmann::json(values).dump(2));
  else if (!emulates_pcs_0_12())
    fmt::print("{}", property_list_0_11(values));
  else
    for (const auto& [name, value] : values) fmt::print("{}\n", quoted_pair(name, value));
  return {};
}

Status show_properties(const Arguments& arguments) {
  if (arguments.has("--defaults")) {
    if (arguments.all || arguments.options.contains("--output-format")) return usage_error("property config");
    return show_property_defaults(arguments);
  }
  return show_section(
      arguments, arguments.all || !arguments.empty(), [&](const cib::Document& cib, ListingFormat format) {
        const auto values = listed_properties(cib, arguments.words, arguments.all);
        if (format == ListingFormat::relevo_json) return nlohmann::json(values).dump(2) + "\n";
        return format == ListingFormat::text ? property_list(cib, values) : exported_properties(cib, format);
      });
}

void print_property_description(const model::ClusterOption& option) {
  const bool is_0_12 = emulates_pcs_0_12();
  fmt::print("{}\n  {}{}\n", option.name, is_0_12 ? "Description: " : "",
             option.alias_of.empty() ? std::string(option.description) : fmt::format("Alias of {}", option.alias_of));
  if (!option.choices.empty()) {
    auto choices = split(option.choices, '|');
    if (is_0_12) std::sort(choices.begin(), choices.end());
    fmt::print("  Allowed values: {}\n", is_0_12 ? "'" + join(choices, "', '") + "'" : join(choices, ", "));
  } else if (is_0_12) {
    fmt::print("  Type: {}\n", property_type_name(option.type));
  }
  if (!option.default_value.empty()) fmt::print("  Default: {}\n", option.default_value);
}

Status describe_properties(const Arguments& arguments) {
  const auto format = output_format(arguments);
  if (!format) return pass(format.error());
  if (*format == OutputFormat::cmd) return usage_error("property describe");
  const auto options = chosen_options(arguments, arguments.full || *format == OutputFormat::json);
  if (!options) return pass(options.error());
  if (*format == OutputFormat::json)
    fmt::print("{}", property_metadata_json(model::names_of(*options)));
  else
    for (const auto& option : *options) print_property_description(option);
  return {};
}

}  // namespace

std::string properties_text(const cib::Document& document) {
  return property_list(document, edit::properties(document));
}

const char* property_type_name(model::OptionType type) {
  using enum model::OptionType;
  for (const auto& [known, name] :
       {std::pair(boolean, "boolean"), std::pair(integer, "integer"), std::pair(score, "score"),
        std::pair(duration, "duration"), std::pair(choice, "select")})
    if (type == known) return name;
  return "string";
}

CommandTable property_table() {
  return {
      {"property,property config|show|list|", "[config] [NAME...]", "--all --defaults --output-format", show_properties,
       "Show the cluster properties that are set.\n"
       "--all includes unset properties with their default values. --defaults shows only the default values.",
       default_listing},
      {"property defaults", "[NAME...]", "--full", show_property_defaults,
       "Show the default values of cluster properties.\n"
       "With RELEVO_PCS_VERSION=0.12, properties that have no effect are listed only with --full.", read_only},
      {"property describe", "[NAME...] [--full] [--output-format text|json]", "--full --output-format",
       describe_properties, "Show the description, allowed values and default of cluster properties.", read_only},
      {"property set", "NAME=VALUE...", "--force", set_properties,
       "Set cluster properties.\n"
       "Example: relevo property set maintenance-mode=true"},
      {"property unset", "NAME...", "--force", unset_properties, "Reset cluster properties to their defaults."},
  };
}

}  // namespace relevo::cli::pcs

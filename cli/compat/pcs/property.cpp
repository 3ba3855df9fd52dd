// The words of `property ...`; see property.hpp. What they do is resmgr/edit/properties.
#include "cli/compat/pcs/property.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "common/base/text.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::pcs {
namespace {

Status set(const Arguments& arguments) {
  auto pairs = parse_pairs(arguments.words);
  if (!pairs) return pass(pairs.error());
  if (pairs->empty()) return usage_error("property set");
  return cib_admin::run_edit(arguments, [&](const auto& asked) { return edit::set_properties(asked, *pairs); });
}

Status unset(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("property unset");
  return cib_admin::run_edit(arguments,
                             [&](const auto& asked) { return edit::unset_properties(asked, arguments.words); });
}

Status config(const Arguments& arguments) {
  std::map<std::string, std::string> values;
  const bool only_defaults = arguments.has("--defaults");
  if (!only_defaults) {
    auto session = Session::open(arguments);
    if (!session) return pass(session.error());
    values = edit::properties(session->document());
  }
  if (arguments.all || only_defaults)
    for (const auto& option : model::cluster_options()) values.emplace(option.name, option.default_value);
  const auto& wanted = arguments.words;
  std::erase_if(values, [&](const auto& pair) {
    return !wanted.empty() && std::find(wanted.begin(), wanted.end(), pair.first) == wanted.end();
  });
  if (arguments.json) {
    fmt::print("{}\n", nlohmann::json(values).dump(2));
    return {};
  }
  fmt::print("Cluster Properties:\n");
  for (const auto& [name, value] : values) fmt::print(" {}: {}\n", name, value);
  return {};
}

/// What the options are for; some of them when they are named.
Status describe(const Arguments& arguments) {
  std::vector<model::ClusterOption> chosen;
  for (const auto& name : arguments.words) {
    const auto& all = model::cluster_options();
    const auto found = std::find_if(all.begin(), all.end(), [&](const auto& option) { return option.name == name; });
    if (found == all.end()) return pass(model::check_option(name, "").error());
    chosen.push_back(*found);
  }
  if (arguments.empty()) chosen = model::cluster_options();
  for (const auto& option : chosen) {
    fmt::print("{}\n", option.name);
    if (!option.alias_of.empty())
      fmt::print("  Alias of {}\n", option.alias_of);
    else
      fmt::print("  {}\n", option.description);
    if (!option.choices.empty()) fmt::print("  Allowed values: {}\n", join(split(option.choices, '|'), ", "));
    if (!option.default_value.empty()) fmt::print("  Default: {}\n", option.default_value);
  }
  return {};
}

}  // namespace

Status property_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb == "set") return set(arguments);
  if (verb == "unset") return unset(arguments);
  if (verb.empty() || verb == "config" || verb == "show" || verb == "list") return config(arguments);
  if (verb == "describe") return describe(arguments);
  if (verb == "defaults") {
    arguments.flags.insert("--defaults");
    return config(arguments);
  }
  return unknown_subcommand("property", verb);
}

}  // namespace relevo::cli::pcs

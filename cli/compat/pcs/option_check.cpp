// Classifies each option on a command line by the declared options and traits of the command.
#include "cli/compat/pcs/option_check.hpp"

#include <algorithm>

#include "cli/compat/pcs/manual.hpp"
#include "cli/support/options.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/pcs_options.hpp"

namespace relevo::cli::pcs {
namespace {

bool declares_option(const Route& route, std::string_view name) {
  return std::ranges::any_of(route.forms, [name](const auto* form) { return form->has_option(name); });
}

bool all_forms(const Route& route, bool Traits::* trait) {
  return std::ranges::all_of(route.forms, [trait](const auto* form) { return form->traits.*trait; });
}

Status check_plan_option(const Traits& traits, const Arguments& arguments) {
  if (!arguments.plan || traits.side_effect == nullptr) return {};
  if (traits.has_side_effect != nullptr && !traits.has_side_effect(arguments)) return {};
  const std::string_view option = arguments.has("--simulate") ? "--simulate" : "--plan";
  const auto advice =
      traits.preview.empty() ? msg::pcs::plan_advice_omit(option) : msg::pcs::plan_advice_alternative(traits.preview);
  return fail(ErrorKind::invalid,
              msg::pcs::plan_unsupported(join(arguments.command, " "), option, (*traits.side_effect)(), advice));
}

bool is_effective(const std::string& name, const Route& route) {
  // check_plan_option() refuses --plan and --simulate for every command that would still change something.
  if (is_choice(name, "--plan|--simulate|--root") || declares_option(route, name)) return true;
  if (name == "-f") return reads_cib(route);
  if (name == "--json" && declares_option(route, "--output-format")) return true;
  const bool has_side_effect = route.command != nullptr && route.command->traits.side_effect != nullptr;
  const bool manages_sbd = std::ranges::any_of(route.forms, [](const auto* form) { return form->traits.manages_sbd; });
  // run_edit() and Session::commit() implement these options for every change to the CIB.
  return is_choice(name, "--json|--wait") && !all_forms(route, &Traits::is_read_only) && !has_side_effect &&
         !manages_sbd;
}

/// Returns whether the result is still what the user asked for if the command ignores the option.
bool is_harmless(const std::string& name, const Route& route, const Arguments& arguments) {
  const bool is_read_only = all_forms(route, &Traits::is_read_only);
  if (name == "--output-format") return is_read_only && arguments.option(name) == "text";
  // With a CIB file, the running cluster cannot be changed by mistake.
  if (name == "--corosync_conf") return !arguments.file.empty() && reads_cib(route);
  if (name == "--json") return !is_read_only;
  return is_choice(name,
                   "--agent-validation|--autodelete|--brief|--debug|--force|--full|--no-expire-check|--nodesc|"
                   "--request-timeout|--skip-offline|--wait") ||
         (is_read_only && is_choice(name, "-f|--all|--hide-inactive"));
}

}  // namespace

Status check_options(const Route& route, const Arguments& arguments) {
  if (route.command != nullptr)
    if (auto allowed = check_plan_option(route.command->traits, arguments); !allowed) return allowed;
  if (route.forms.empty()) return {};
  std::vector<std::string> unsupported, usages;
  for (const auto& name : arguments.given) {
    if (is_effective(name, route)) continue;
    if (is_harmless(name, route, arguments))
      warn_no_effect(name);
    else
      unsupported.push_back(name);
  }
  if (unsupported.empty()) return {};
  usages.reserve(route.forms.size());
  for (const auto* form : route.forms) usages.push_back(usage_line(*form));
  const auto message = unsupported.size() == 1 ? msg::pcs_options::unsupported : msg::pcs_options::several_unsupported;
  return fail(ErrorKind::invalid, message(join(unsupported, "', '"), usage_list(usages)));
}

bool reads_cib(const Route& route) {
  return std::ranges::any_of(route.forms, [](const auto* form) { return form->traits.uses_cib; });
}

}  // namespace relevo::cli::pcs

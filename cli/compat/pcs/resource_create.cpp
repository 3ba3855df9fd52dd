// Reading the words of `resource create`; see resource_create.hpp.
#include "cli/compat/pcs/resource_create.hpp"

#include <algorithm>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/cluster/web_certificate.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/compat/pcs/resource_checks.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/create.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/metadata/services.hpp"

namespace relevo::cli::pcs {
namespace {

/// Reads `--group ID [--before ID | --after ID]` and `group ID [before ID | after ID]`.
Status read_group(const Sections& sections, const Arguments& arguments, edit::NewResource& wanted) {
  wanted.group = arguments.group;
  if (arguments.has("--future") && !wanted.group.empty())
    return fail(ErrorKind::invalid, msg::resource_edit::group_option_with_future(wanted.group));
  auto before = arguments.option("--before"), after = arguments.option("--after");
  if (sections.has("group")) {
    const Sections clause(sections.words("group"), {"before", "after"});
    if (clause.words("").empty()) return fail(ErrorKind::invalid, msg::pcs::group_name_missing());
    for (const auto& [keyword, ids] : clause.all()) {
      auto& id = keyword == "before" ? before : keyword == "after" ? after : wanted.group;
      if (ids.size() != 1 || ids.front().empty() || (!id.empty() && id != ids.front()))
        return fail(ErrorKind::invalid, msg::resource_edit::invalid_group_clause());
      id = ids.front();
    }
  }
  if (!before.empty() && !after.empty()) return fail(ErrorKind::invalid, msg::pcs::before_and_after());
  if (!(before + after).empty() && wanted.group.empty())
    return fail(ErrorKind::invalid, msg::pcs::position_without_group(before.empty() ? "--after" : "--before"));
  wanted.position = {before + after, !before.empty()};
  return {};
}

Status read_destination(const Sections& sections, const Arguments& arguments, edit::NewResource& wanted) {
  if (auto ok = read_group(sections, arguments, wanted); !ok) return ok;
  const bool promotable = sections.has("promotable");
  if (sections.has("clone") + promotable + sections.has("bundle") + !wanted.group.empty() > 1)
    return fail(ErrorKind::invalid, msg::pcs::several_parents());
  if (sections.has("bundle")) {
    const auto& words = sections.words("bundle");
    if (words.size() != 1 || words.front().empty()) return fail(ErrorKind::invalid, msg::pcs::one_bundle_required());
    wanted.bundle = words.front();
  }
  if (!promotable && !sections.has("clone")) return {};
  auto clone = read_clone(sections.words(promotable ? "promotable" : "clone"), promotable);
  if (!clone) return pass(clone.error());
  wanted.clone = std::move(*clone);
  return {};
}

Status read_sections(const Sections& sections, edit::NewResource& wanted) {
  auto parameters = parse_pairs(sections.words(""));
  if (!parameters) {
    const auto& words = sections.words("");
    if (std::find(words.begin(), words.end(), "master") != words.end())
      return fail(ErrorKind::invalid, msg::pcs::master_keyword_replaced(parameters.error().reason));
    return pass(parameters.error());
  }
  auto meta = parse_pairs(sections.words("meta"));
  if (!meta) return pass(meta.error());
  auto operations = read_operations(sections);
  if (!operations) return pass(operations.error());
  wanted.parameters = std::move(*parameters);
  wanted.meta = std::move(*meta);
  wanted.operations = std::move(*operations);
  return {};
}

/// Reads the arguments after the agent. With --future, `op` and `meta` belong to the parent that precedes them.
Status read_new_resource(const Arguments& arguments, edit::NewResource& wanted) {
  const auto& typed = arguments.words;
  if (!arguments.has("--future")) {
    const std::vector<std::string> clones{"clone", "promotable"};
    if (const auto clone = std::ranges::find_first_of(typed, clones);
        emulates_pcs_0_12() && std::count(clone, typed.end(), "meta") != 0)
      print_warning(msg::resource_edit::meta_goes_to_primitive(*clone));
    const Sections sections(typed, {"op", "meta", "clone", "promotable", "bundle", "group"});
    if (auto ok = read_sections(sections, wanted); !ok) return ok;
    return read_destination(sections, arguments, wanted);
  }
  const Sections parents(typed, {"clone", "promotable", "bundle", "group"});
  if (const auto group = parents.words("group"); !group.empty() && (group.front() == "meta" || group.front() == "op"))
    return fail(ErrorKind::invalid, msg::pcs::group_name_missing());
  for (const auto* keyword : {"clone", "promotable"})
    for (const auto& word : Sections(parents.words(keyword), {"meta", "op"}).words(""))
      if (word.find('=') != std::string::npos)
        return fail(ErrorKind::invalid, msg::resource_edit::clone_options_need_meta(word));
  if (auto ok = read_sections(Sections(parents.words(""), {"op", "meta"}), wanted); !ok) return ok;
  return read_destination(parents, arguments, wanted);
}

/// Returns whether --wait should expect the new resource to run.
bool is_meant_to_start(const edit::NewResource& wanted) {
  const auto clone = wanted.clone ? wanted.clone->options : edit::Pairs();
  const auto role = edit::value_or(wanted.meta, "target-role", edit::value_or(clone, "target-role"));
  return !wanted.disabled && !equals_ignoring_case(role, "Stopped") && edit::value_or(clone, "clone-max") != "0" &&
         edit::value_or(clone, "clone-node-max") != "0";
}

}  // namespace

Status resource_create(Arguments arguments) {
  if (arguments.words.size() < 2) return usage_error("resource create");
  edit::NewResource wanted;
  wanted.id = arguments.take();
  const auto typed = arguments.take();
  if (auto ok = read_new_resource(arguments, wanted); !ok) return ok;
  wanted.disabled = arguments.disabled;
  wanted.only_monitors = arguments.no_default_ops;
  wanted.with = arguments.option("--with");
  const auto verb = [&](const edit::EditContext& asked) -> Result<edit::EditResult> {
    auto agent = metadata::resolve_agent(typed);
    if (!agent) return pass(agent.error());
    wanted.agent = *agent;
    auto change = edit::create(asked, wanted, load_agent_metadata, cib_admin::address_probe(asked, arguments));
    check_new_resource(asked, arguments, wanted, change);
    if (auto warning = metadata::enabled_service_warning(agent->standard, agent->type); asked.live && !warning.empty())
      change.warnings.push_back(std::move(warning));
    if (to_string(*agent) != typed)
      change.info.insert(change.info.begin(), msg::pcs::agent_name_assumed(to_string(*agent), typed));
    return change;
  };
  auto created = cib_admin::run_edit(arguments, verb, {wanted.id}, is_meant_to_start(wanted));
  if (created && arguments.file.empty() && !arguments.plan && edit::is_virtual_address(wanted.agent, "ip"))
    cluster_admin::warn_if_not_in_certificate(io::find_root(arguments.root), edit::value_or(wanted.parameters, "ip"));
  return created;
}

Status stonith_create(Arguments arguments) {
  if (arguments.words.size() < 2 || arguments.words[1].empty()) return usage_error("stonith create");
  edit::NewResource wanted;
  wanted.id = arguments.take();
  const auto type = arguments.take();
  if (const auto colon = type.rfind(':'); colon != std::string::npos)
    return fail(ErrorKind::invalid, msg::pcs::invalid_fence_agent_name(type, type.substr(colon + 1)));
  wanted.agent = {"stonith", "", type};
  const Sections sections(arguments.words, {"op", "meta"});
  if (auto ok = read_sections(sections, wanted); !ok) return ok;
  if (auto ok = read_group(sections, arguments, wanted); !ok) return ok;
  wanted.disabled = arguments.disabled;
  const auto verb = [&](const edit::EditContext& context) {
    auto change = edit::create(context, wanted, load_agent_metadata);
    check_new_resource(context, arguments, wanted, change);
    return change;
  };
  return cib_admin::run_edit(arguments, verb, {wanted.id}, is_meant_to_start(wanted));
}

}  // namespace relevo::cli::pcs

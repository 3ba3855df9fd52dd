// Reading the words of `resource create`; see resource_create.hpp.
#include "cli/compat/pcs/resource_create.hpp"

#include <algorithm>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/cluster_admin/web_certificate.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/create.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/metadata/services.hpp"

namespace relevo::cli::pcs {
namespace {

Status read_destination(const Sections& sections, const Arguments& arguments, edit::NewResource& wanted) {
  wanted.group = arguments.group;
  if (const auto typed = sections.words("group"); typed.size() == 1 && wanted.group.empty())
    wanted.group = typed.front();
  if (sections.has("group") && wanted.group.empty()) return fail(ErrorKind::invalid, msg::pcs::group_name_missing());
  const auto before = arguments.option("--before"), after = arguments.option("--after");
  const bool promotable = sections.has("promotable");
  if (sections.has("clone") + promotable + sections.has("bundle") + !wanted.group.empty() > 1)
    return fail(ErrorKind::invalid, msg::pcs::several_parents());
  if (!before.empty() && !after.empty()) return fail(ErrorKind::invalid, msg::pcs::before_and_after());
  if (!(before + after).empty() && wanted.group.empty())
    return fail(ErrorKind::invalid, msg::pcs::position_without_group(before.empty() ? "--after" : "--before"));
  wanted.position = {before + after, !before.empty()};
  if (sections.has("bundle")) {
    const auto& words = sections.words("bundle");
    if (words.size() != 1) return fail(ErrorKind::invalid, msg::pcs::one_bundle_required());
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

}  // namespace

Status resource_create(Arguments arguments) {
  if (arguments.words.size() < 2) return usage_error("resource create");
  edit::NewResource wanted;
  wanted.id = arguments.take();
  const auto typed = arguments.take();
  const Sections sections(arguments.words, {"op", "meta", "clone", "promotable", "bundle", "group"});
  if (auto ok = read_sections(sections, wanted); !ok) return ok;
  if (auto ok = read_destination(sections, arguments, wanted); !ok) return ok;
  wanted.disabled = arguments.disabled;
  wanted.only_monitors = arguments.no_default_ops;
  wanted.with = arguments.option("--with");
  const auto verb = [&](const edit::EditContext& asked) -> Result<edit::EditResult> {
    auto agent = metadata::resolve_agent(typed);
    if (!agent) return pass(agent.error());
    wanted.agent = *agent;
    auto change = edit::create(asked, wanted, metadata::ask_agent, cib_admin::address_probe(asked, arguments));
    if (arguments.has("--agent-validation") && change.errors.empty())
      if (const auto ok = metadata::validate_by_agent(*agent, wanted.id, wanted.parameters); !ok)
        change.add_forceable_error(asked, ok.error().reason);
    if (auto warning = metadata::enabled_service_warning(agent->standard, agent->type); asked.live && !warning.empty())
      change.warnings.push_back(std::move(warning));
    if (to_string(*agent) != typed)
      change.info.insert(change.info.begin(), msg::pcs::agent_name_assumed(to_string(*agent), typed));
    return change;
  };
  auto created = cib_admin::run_edit(arguments, verb, {wanted.id}, !wanted.disabled);
  if (created && arguments.file.empty() && !arguments.plan && edit::is_virtual_address(wanted.agent, "ip"))
    cluster_admin::warn_if_not_in_certificate(io::find_root(arguments.root), edit::value_or(wanted.parameters, "ip"));
  return created;
}

}  // namespace relevo::cli::pcs

// Reading the words of `resource create`; see resource_create.hpp.
#include "cli/pcs/resource_create.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/catalogue/services.hpp"
#include "cli/hosts/guests.hpp"
#include "cli/pcs/agent_catalogue.hpp"
#include "cli/pcs/carry_out.hpp"
#include "cli/pcs/manual.hpp"
#include "cli/pcs/operation_words.hpp"
#include "cli/verbs/addresses.hpp"
#include "cli/verbs/create.hpp"
#include "cli/verbs/pairs.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::pcs {
namespace {

Status read_destination(const Sections& sections, const Arguments& arguments, verbs::NewResource& wanted) {
  wanted.group = arguments.group;
  if (const auto typed = sections.words("group"); typed.size() == 1 && wanted.group.empty())
    wanted.group = typed.front();
  if (sections.has("group") && wanted.group.empty())
    return fail(ErrorKind::invalid, "after 'group' its name is needed");
  const auto before = arguments.option("--before"), after = arguments.option("--after");
  const bool promotable = sections.has("promotable");
  if (sections.has("clone") + promotable + sections.has("bundle") + !wanted.group.empty() > 1)
    return fail(ErrorKind::invalid, "you can specify only one of clone, promotable, bundle or --group");
  if (!before.empty() && !after.empty())
    return fail(ErrorKind::invalid, "you cannot specify both --before and --after");
  if (!(before + after).empty() && wanted.group.empty())
    return fail(ErrorKind::invalid, "you cannot use --{} without --group", before.empty() ? "after" : "before");
  wanted.beside = {before + after, !before.empty()};
  if (sections.has("bundle")) {
    const auto& words = sections.words("bundle");
    if (words.size() != 1) return fail(ErrorKind::invalid, "you have to specify exactly one bundle");
    wanted.bundle = words.front();
  }
  if (!promotable && !sections.has("clone")) return {};
  auto clone = read_clone(sections.words(promotable ? "promotable" : "clone"), promotable);
  if (!clone) return pass(clone.error());
  wanted.clone = std::move(*clone);
  return {};
}

Status read_sections(const Sections& sections, verbs::NewResource& wanted) {
  auto parameters = parse_pairs(sections.words(""));
  if (!parameters) {
    const auto& words = sections.words("");
    if (std::find(words.begin(), words.end(), "master") != words.end())
      return fail(ErrorKind::invalid, "{}\nHint: what was 'master' is 'promotable' now", parameters.error().message);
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
  if (arguments.words.size() < 2) return wrong_words("resource create");
  verbs::NewResource wanted;
  wanted.id = arguments.take();
  const auto typed = arguments.take();
  const Sections sections(arguments.words, {"op", "meta", "clone", "promotable", "bundle", "group"});
  if (auto ok = read_sections(sections, wanted); !ok) return ok;
  if (auto ok = read_destination(sections, arguments, wanted); !ok) return ok;
  wanted.disabled = arguments.disabled;
  wanted.only_monitors = arguments.no_default_ops;
  wanted.with = arguments.option("--with");
  const auto verb = [&](const verbs::Asked& asked) -> Result<verbs::Change> {
    auto agent = resolve_agent(typed);
    if (!agent) return pass(agent.error());
    wanted.agent = *agent;
    auto change = verbs::create(asked, wanted, ask_agent, looking_around(asked, arguments));
    if (arguments.has("--agent-validation") && change.refusals.empty())
      if (const auto ok = validate_by_agent(*agent, wanted.id, wanted.parameters); !ok)
        change.object(asked, ok.error().message);
    if (auto warning = catalogue::enabled_service_warning(agent->standard, agent->type); asked.live && !warning.empty())
      change.warnings.push_back(std::move(warning));
    if (to_string(*agent) != typed)
      change.info.insert(change.info.begin(),
                         fmt::format("Assumed agent name '{}' (deduced from '{}')", to_string(*agent), typed));
    return change;
  };
  auto created = carry_out(arguments, verb, {wanted.id}, !wanted.disabled);
  if (created && arguments.file.empty() && !arguments.plan && verbs::is_virtual_address(wanted.agent, "ip"))
    hosts::tell_uncertified(io::find_root(arguments.root), verbs::value_or(wanted.parameters, "ip"));
  return created;
}

}  // namespace relevo::cli::pcs

// Lists the installed resource agents in the format of pcs.
#include "cli/compat/pcs/resource_agents.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/admin/resource/describe_agent.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns the full names of all agents except fence agents, which `pcs stonith list` shows.
std::vector<std::string> full_names() {
  std::vector<std::string> names;
  for (const auto& standard : metadata::standards()) {
    if (model::is_fence_class(standard)) continue;
    if (model::agent_class(standard).has_provider) {
      for (const auto& provider : metadata::providers())
        for (const auto& type : metadata::types(standard, provider))
          names.push_back(fmt::format("{}:{}:{}", standard, provider, type));
    } else {
      for (const auto& type : metadata::types(standard)) names.push_back(fmt::format("{}:{}", standard, type));
    }
  }
  return names;
}

}  // namespace

Status resource_list(Arguments arguments) {
  if (auto ok = need_live(arguments); !ok) return ok;
  if (arguments.words.size() > 1) return usage_error("resource list");
  const auto filter = to_lower(arguments.take());
  bool found = false;
  for (const auto& name : full_names()) {
    if (to_lower(name).find(filter) == std::string::npos) continue;
    found = true;
    const auto agent = metadata::parse_agent(name);
    const auto text = agent && !arguments.has("--nodesc") ? join(words(metadata::title(*agent)), " ") : std::string();
    fmt::print("{}{}\n", name, text.empty() ? "" : " - " + text);
  }
  if (!found) return fail(ErrorKind::not_found, msg::pcs::no_matching_resource_agents());
  return {};
}

Status resource_describe(Arguments arguments) {
  if (auto ok = need_live(arguments); !ok) return ok;
  if (arguments.words.size() != 1) return usage_error("resource describe");
  return resource_admin::describe_agent(arguments.take(), arguments.full);
}

Status resource_names(Arguments arguments) {
  const auto& what = arguments.verb();
  if (auto ok = need_live(arguments); !ok) return ok;
  if (arguments.words.size() > (what == "agents" ? 1U : 0U)) return usage_error("resource " + what);
  std::vector<std::string> names;
  if (what == "standards") {
    names = metadata::standards();
    std::erase_if(names, model::is_fence_class);
  } else if (what == "providers") {
    names = metadata::providers();
  } else if (const auto parts = split(arguments.take(), ':'); parts.front().empty()) {
    for (const auto& name : full_names()) names.push_back(name.substr(name.rfind(':') + 1));
  } else {
    names = metadata::types(parts.front(), parts.size() > 1 ? parts[1] : "");
  }
  std::sort(names.begin(), names.end());
  names.erase(std::unique(names.begin(), names.end()), names.end());
  if (names.empty()) return fail(ErrorKind::not_found, msg::pcs::nothing_to_list(what));
  for (const auto& name : names) fmt::print("{}\n", name);
  return {};
}

}  // namespace relevo::cli::pcs

// Lists the installed fence agents and prints their metadata.
#include "cli/compat/pcs/stonith_agents.hpp"

#include <fmt/format.h>

#include "cli/compat/pcs/manual.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::pcs {
namespace {

/// Collapses whitespace. The descriptions in agent metadata have arbitrary line breaks.
std::string in_one_line(const std::string& text) { return join(words(text), " "); }

}  // namespace

Status list_fence_agents(Arguments arguments) {
  if (arguments.words.size() > 1) return usage_error("stonith list");
  const auto filter = to_lower(arguments.take());
  bool found = false;
  for (const auto& type : metadata::types("stonith")) {
    if (to_lower(type).find(filter) == std::string::npos) continue;
    found = true;
    const auto title = arguments.has("--nodesc") ? std::string() : metadata::title({"stonith", "", type});
    fmt::print("{}{}\n", type, title.empty() ? "" : " - " + in_one_line(title));
  }
  if (!found)
    return fail(ErrorKind::not_found,
                filter.empty() ? msg::pcs::no_fence_agents() : msg::pcs::no_matching_fence_agents());
  return {};
}

Status describe_fence_agent(const Arguments& arguments) {
  if (arguments.words.size() != 1) return usage_error("stonith describe");
  const auto& type = arguments.words.front();
  const auto metadata = fence_agent_metadata({"stonith", "", type});
  if (!metadata) return pass(metadata.error());
  fmt::print("{}{}\n", type, metadata->shortdesc.empty() ? "" : " - " + in_one_line(metadata->shortdesc));
  if (!metadata->longdesc.empty()) fmt::print("\n{}\n", in_one_line(metadata->longdesc));
  fmt::print("\nStonith options:\n");
  // fence_agent_metadata() appends the options common to all devices after the agent's own parameters.
  const auto own = metadata->parameters.size() - model::fence_device_options().size();
  for (std::size_t i = 0; i < metadata->parameters.size(); ++i) {
    const auto& parameter = metadata->parameters[i];
    if (!arguments.full && (parameter.deprecated || i >= own)) continue;
    const auto text = parameter.longdesc.empty() ? parameter.shortdesc : parameter.longdesc;
    fmt::print("  {}{}{}\n", parameter.name, parameter.required ? " (required)" : "",
               text.empty() ? "" : ": " + in_one_line(text));
  }
  if (!arguments.full)
    fmt::print("\nRun 'relevo stonith describe {} --full' to see the options that all fence devices accept.\n", type);
  return {};
}

}  // namespace relevo::cli::pcs

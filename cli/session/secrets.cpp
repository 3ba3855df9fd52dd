// Finds a resource's agent in the CIB or in the event history, and asks its metadata which parameters are private.
#include "cli/session/secrets.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <optional>

#include "common/io/file.hpp"
#include "common/message/codes/change.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/secrets/parameters.hpp"

namespace relevo::cli::session {
namespace {

using Clock = std::chrono::steady_clock;
constexpr auto metadata_cache_ttl = std::chrono::minutes(5);  // how long an agent's metadata is cached

/// Finds the agent of a resource from the history entry for its creation or deletion, such as
/// `deleted fence1 (stonith:fence_ipmilan)`.
std::optional<edit::Agent> agent_from_history(const std::vector<events::Entry>& history, std::string_view resource) {
  const auto object = verbatim(resource);
  for (const auto& entry : history)
    for (const auto& change : entry.description) {
      if (!change.is_any_of({msg::change::created, msg::change::deleted}) || change.argument("object") != object)
        continue;
      const auto kind = change.argument("kind");
      if (!kind.code().empty()) continue;  // a phrase such as "location constraint"; an agent name is verbatim
      if (const auto agent = metadata::parse_agent(kind.text()))
        return edit::Agent{agent->standard, agent->provider, agent->type};
    }
  return std::nullopt;
}

}  // namespace

edit::MetadataLoader with_metadata_cache(edit::MetadataLoader load_metadata) {
  struct CacheEntry {
    edit::AgentMetadata metadata;
    Clock::time_point loaded_at;
  };
  return [load_metadata = std::move(load_metadata), cache = std::make_shared<std::map<std::string, CacheEntry>>()](
             const edit::Agent& agent) -> Result<edit::AgentMetadata> {
    const auto now = Clock::now();
    const auto name = to_string(agent);
    if (const auto cached = cache->find(name);
        cached != cache->end() && now - cached->second.loaded_at < metadata_cache_ttl)
      return cached->second.metadata;
    auto metadata = load_metadata(agent);
    if (metadata) cache->insert_or_assign(name, CacheEntry{*metadata, now});
    return metadata;
  };
}

bool is_secret(const edit::MetadataLoader& load_metadata, const edit::Agent& agent, std::string_view parameter) {
  if (model::is_secret(parameter)) return true;
  if (!load_metadata || agent.type.empty()) return false;
  const auto metadata = load_metadata(agent);
  return metadata && std::any_of(metadata->parameters.begin(), metadata->parameters.end(),
                                 [&](const auto& one) { return one.secret && one.name == parameter; });
}

model::IsSecret secrets_in(edit::MetadataLoader load_metadata, const cib::Document* document,
                           const std::vector<events::Entry>& history) {
  return [load_metadata = std::move(load_metadata), document, &history](std::string_view resource,
                                                                        std::string_view parameter) {
    const auto resources = document != nullptr ? document->section("resources") : pugi::xml_node();
    auto element = xml::find(resources, "primitive", resource);
    // The history can contain the plain-text value that a secret parameter had before it was stashed.
    if (secrets::secret_parameters(element).contains(std::string(parameter))) return true;
    // `resource` may also be a template.
    if (!element) element = xml::child(resources, "template", resource);
    const auto agent = element ? std::optional(edit::agent_of(element)) : agent_from_history(history, resource);
    if (!agent) return false;
    // An agent that is missing on this host may mark the parameter as private on the hosts that have it.
    const bool is_parameter = model::agent_class(agent->standard).has_metadata &&
                              model::find_option(model::meta_attributes(), parameter) == nullptr;
    return (is_parameter && load_metadata && !load_metadata(*agent)) || is_secret(load_metadata, *agent, parameter);
  };
}

cib::Document read_stored_cib(const io::Root& root) {
  auto document = io::read_file(root.cib_file()).and_then(cib::Document::parse);
  return document ? std::move(*document) : cib::Document();
}

}  // namespace relevo::cli::session

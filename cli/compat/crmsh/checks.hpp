// Checks a changed configuration against the agents on this host and against the known cluster properties.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "cli/compat/crmsh/language/objects.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::crmsh {

/// Returns the parameters of a primitive and its template. References are followed, and rules are not evaluated.
[[nodiscard]] std::map<std::string, std::string> parameters_of(const cib::Document& document, Element primitive);
/// Returns the metadata of a resource agent or fence agent. Each agent runs at most once in this process.
Result<edit::AgentMetadata> metadata_of(const edit::Agent& agent);

/// How much a finding matters in the default check mode.
enum class Severity : std::uint8_t {
  doubtful,  ///< crmsh refuses it, but the configuration can work; a warning
  broken,    ///< the setting cannot work; an error
};
/// Adds a finding as an error or a warning, depending on its severity and the preferences check-mode and force.
void add_finding(edit::EditResult& result, Severity severity, const UserMessage& what);

/// Checks the resources, properties and references that differ between the two configurations.
void check_changes(const cib::Document& before, const cib::Document& after, bool is_live, edit::EditResult& result);

/// Adds `provides=unfencing` to each new fence device that needs it, and reports new resources that cannot work here.
void prepare_new_resources(const cib::Document& before, edit::Draft& draft, bool is_live, edit::EditResult& result);

}  // namespace relevo::cli::crmsh

// Validation helpers for constraints: constrained resources, IDs, roles, scores and options.
// The edit functions for tags, alerts, ACLs and fencing levels also use the ID functions.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::edit {

using Options = Pairs;

/// An option that a constraint or resource set accepts.
/// `choices` lists the allowed values, separated by '/'. If it is empty, any value is allowed.
struct AllowedOption {
  std::string_view name;
  std::string_view choices;
};
/// Parses a score from the command line. Like pcs, it rejects lowercase `infinity`, although the CIB accepts that.
[[nodiscard]] std::optional<model::Score> parse_cli_score(std::string_view text);
/// Adds an error for each option name or value that `allowed` does not list. The option `score` must be a valid score.
void check_options(EditResult& change, const Options& options, const std::vector<AllowedOption>& allowed);

/// Adds an error if the resource does not exist. Adds a forceable error if it is inside a clone or bundle, because
/// the constraint should refer to the clone or bundle.
void check_constrained(const EditContext& context, EditResult& change, const std::string& id);
/// Adds an error if `id` is not a valid XML ID or is already in use.
void check_new_id(const Draft& draft, EditResult& change, const std::string& id);
/// Returns an unused ID: `wanted` without invalid characters, with a number appended if necessary.
[[nodiscard]] std::string new_id(const Draft& draft, std::string_view wanted);

/// Returns the canonical name of a role, or an empty string if `word` is not a role.
/// Ignores case and accepts the legacy names Master and Slave.
[[nodiscard]] std::string canonical_role(std::string_view word);
/// Like canonical_role(), but returns Master and Slave for a CIB whose schema has no other names for those roles.
[[nodiscard]] std::string role_for_schema(const cib::Document& document, std::string_view word);

}  // namespace relevo::edit

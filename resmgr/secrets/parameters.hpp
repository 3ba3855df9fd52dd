// Finds and edits the secret parameters of a CIB, and the meta attributes that hold their encrypted values.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/apply.hpp"
#include "resmgr/model/stored_secret.hpp"

namespace relevo::secrets {

/// The tool that the history records for a change by `relevo secret` or `cibsecret`.
inline constexpr const char* client_name = "cibsecret";

/// Returns the parameters whose value is the placeholder, including inherited ones and those of operations.
[[nodiscard]] std::set<std::string> secret_parameters(pugi::xml_node primitive);
/// Returns the encrypted value of a parameter, or the placeholder if the primitive has none.
[[nodiscard]] std::string_view encrypted_value(pugi::xml_node primitive, std::string_view parameter);
/// Returns the encrypted values of a primitive by parameter name.
[[nodiscard]] std::map<std::string, std::string> encrypted_values(pugi::xml_node primitive);

/// Replaces each placeholder in a list of names and values by the primitive's encrypted value.
template <class Pairs>
[[nodiscard]] Pairs with_encrypted_values(pugi::xml_node primitive, Pairs pairs) {
  for (auto& [name, value] : pairs)
    if (value == model::secret_placeholder) value = encrypted_value(primitive, name);
  return pairs;
}

/// Checks that the parameter can be secret and that the agent can receive the value. Errors: invalid.
Status check_secret(pugi::xml_node primitive, std::string_view parameter, std::string_view value);

/// Returns the operations that store an encrypted value. An empty text removes the stored value.
[[nodiscard]] std::vector<cib::Operation> store_value(const cib::Document& document, std::string_view resource,
                                                      std::string_view parameter, std::string_view encrypted);
/// Removes all encrypted values from the document.
void remove_encrypted_values(cib::Document& document);

/// Appends the operations that keep the encrypted values consistent with their parameters.
///
/// A tool that was written for Pacemaker may replace a resource with one that has only the placeholder. The value is
/// then kept. If a change gives the parameter a plain-text value or removes it, the encrypted value is removed.
void reconcile_values(const cib::Document& document, cib::Change& change);

}  // namespace relevo::secrets

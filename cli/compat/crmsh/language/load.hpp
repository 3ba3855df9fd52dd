// Applies statements to a configuration. The statements may come in any order.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "cli/compat/crmsh/language/parse.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::crmsh {

/// What happens to an existing object that a statement defines again. An object that would not change is left alone.
enum class LoadMethod : std::uint8_t {
  create,   ///< nodes, properties and defaults are merged; any other object is an error
  update,   ///< nodes, properties and defaults are merged; any other object is replaced
  edit,     ///< an object in the scope is replaced; outside the scope, as for `create`
  replace,  ///< the object is replaced, and its parts get new IDs
};

/// The parameters of load_statements().
struct LoadRequest {
  LoadMethod method = LoadMethod::create;
  /// The keys of the objects to delete unless a statement defines them. Only `edit` also deletes dependent objects.
  IdSet scope{};
  bool keeps_nodes = false;                                             ///< do not delete the nodes in the scope
  std::function<std::string(const std::string& type)> find_provider{};  ///< see ParseContext
};

/// Applies the statements, and adds notices to `result`. After an error, discard the draft.
/// The caller must validate the draft, because this function does not check the schema.
Status load_statements(edit::Draft& draft, const std::vector<Statement>& statements, const LoadRequest& request,
                       edit::EditResult& result);

/// Fails unless `member` is a top-level resource of a type that the container can hold.
Status check_new_member(Element container, Element member);

}  // namespace relevo::cli::crmsh

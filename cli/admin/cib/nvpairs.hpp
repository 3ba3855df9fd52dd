// Selects, sets and removes nvpairs by the rules of crm_attribute and crm_resource.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/edit.hpp"

namespace relevo::cli::cib_admin {

/// Selects nvpairs. An empty member matches all of them.
struct NvpairKey {
  std::string name{};
  std::string id{};
};

/// Returns the matching nvpairs. A set with a rule is searched only if the ID of the set or of the nvpair is given.
[[nodiscard]] std::vector<pugi::xml_node> find_nvpairs(const cib::edit::PairOwner& owner, const NvpairKey& key);
/// Returns the only matching nvpair, or a null node. Errors: invalid, if several match.
Result<pugi::xml_node> find_one_nvpair(const cib::edit::PairOwner& owner, const NvpairKey& key);

/// The operation that sets an nvpair, and the IDs that it uses.
struct NvpairUpdate {
  cib::Operation operation;
  std::string set_id, id;
};
/// Returns the update of `existing`. If that is null, the update creates the nvpair that `key` describes, in the
/// selected set or else in the set `owner.new_block_id`. Errors: not_found without a name; invalid if the ID is in use.
Result<NvpairUpdate> set_nvpair(const cib::Document& document, const cib::edit::PairOwner& owner,
                                const pugi::xml_node& existing, const NvpairKey& key, std::string_view value);
/// Returns the operation that deletes an nvpair.
[[nodiscard]] cib::Operation remove_nvpair(const cib::edit::PairOwner& owner, const pugi::xml_node& nvpair);

/// If `text` is `NAME++` or `NAME+=SCORE`, returns the incremented value of the element's XML attribute NAME.
/// A missing attribute counts as 0, as in Pacemaker 2. With `needs_value`, as in Pacemaker 3, it gives no result.
[[nodiscard]] std::optional<std::string> incremented(const pugi::xml_node& element, std::string_view name,
                                                     std::string_view text, bool needs_value = false);

}  // namespace relevo::cli::cib_admin

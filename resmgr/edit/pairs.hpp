// Writes sets of nvpairs, such as instance_attributes and meta_attributes, and validates names.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::edit {

/// Names and values, in the order in which the user gave them.
using Pairs = std::vector<std::pair<std::string, std::string>>;

/// Returns the first value for `name`, or `fallback`.
[[nodiscard]] std::string value_or(const Pairs& pairs, std::string_view name, const std::string& fallback = {});
/// Appends `<TAG id="OWNER-TAG">` with one nvpair for each pair, sorted by name. Does nothing if `pairs` is empty.
void add_block(const Draft& draft, pugi::xml_node owner, const char* tag, Pairs pairs);
/// Adds, changes and removes nvpairs in the owner's sets with this tag. An empty value removes the name.
/// Sets with a rule or an id-ref are not changed. A set that becomes empty is kept, because an id-ref may refer to it.
void update_block(const Draft& draft, pugi::xml_node owner, const char* tag, const Pairs& pairs);

/// Warns about meta attributes that the cluster does not understand. They are harmless, but have no effect.
void warn_about_meta(const Pairs& meta, EditResult& change);

/// Returns the message for a duration that cannot be parsed. Callers only warn, because pcs accepts such values.
/// It equals the error of model::check_value() for a duration, so one comparison recognizes both.
[[nodiscard]] UserMessage invalid_duration_message(std::string_view name, std::string_view value);
/// Returns an error message such as `invalid KIND name 'x', ...`, or an empty message if the name is valid.
/// Unlike the CIB, it rejects ':', which separates the instance number in the name of a clone instance.
[[nodiscard]] UserMessage invalid_name_message(const UserMessage& kind, std::string_view name);
/// Returns the first 20 characters of `name`. Like pcs, new properties and defaults use only these in the nvpair ID.
[[nodiscard]] std::string_view name_for_id(std::string_view name);

}  // namespace relevo::edit

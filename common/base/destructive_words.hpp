// The names of commands and options that a hint must not propose, because users run a proposed command unchecked.
#pragma once

#include <string_view>

namespace relevo {

/// Returns whether a command or option of this name deletes something, fences a node, or disables a safety check.
[[nodiscard]] bool is_destructive_word(std::string_view name);
/// Returns whether a spelling hint for `typed` may propose `name`. It never proposes a destructive word. It proposes
/// a word that can interrupt a service, such as `stop`, only for an obvious typing error.
[[nodiscard]] bool may_suggest(std::string_view typed, std::string_view name);

}  // namespace relevo

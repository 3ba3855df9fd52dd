// Regular expressions from the configuration (rsc-pattern, target-pattern), with bounded time and memory.
//
// Every node evaluates the same stored pattern, so a pattern that crashes or stalls the matcher stops the whole
// cluster. regcomp(3) has no such bound: it recurses on parentheses and needs exponential time for some short
// patterns. Use this class instead, for every pattern that a user can supply.
#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::model {

inline constexpr std::size_t max_pattern_bytes = 1024;
/// Levels of parentheses.
inline constexpr std::size_t max_pattern_nesting = 32;
/// The largest number in `{m,n}`. POSIX guarantees this value for RE_DUP_MAX.
inline constexpr std::size_t max_pattern_repetition = 255;
/// Characters and operators after every `{m,n}` has been expanded.
inline constexpr std::size_t max_pattern_elements = 4096;

/// A compiled POSIX extended regular expression; see regex(7).
///
/// The GNU escapes `\w \W \s \S \b \B \< \>` work. Back-references are refused. Matching is by bytes, as in the C
/// locale, and takes time proportional to the size of the pattern times the length of the text.
class Pattern {
 public:
  /// The whole match, then groups 1 to 9. A group that took no part in the match is empty.
  using Groups = std::vector<std::string>;

  /// Errors: invalid. The message gives the reason and does not repeat the pattern.
  static Result<Pattern> compile(std::string_view text);

  /// Returns the leftmost, longest match anywhere in `text`.
  [[nodiscard]] std::optional<Groups> match(std::string_view text) const;
  /// Returns whether the pattern matches anywhere in `text`.
  [[nodiscard]] bool matches(std::string_view text) const { return match(text).has_value(); }

 private:
  class Compiler;
  class Matcher;

  enum class Opcode : std::uint8_t {
    consume,  ///< reads one byte of `byte_sets_[argument]`
    jump,     ///< continues `argument` instructions further
    prefer,   ///< tries the next instruction first, then the one `argument` further
    repeat,   ///< tries the instruction `argument` further first, then the next one
    save,     ///< records the position in capture slot `argument`
    anchor,   ///< continues if the anchor holds; `argument` is its character, such as `^` or `b`
  };
  struct Instruction {
    Opcode opcode;
    int argument;
  };

  Pattern() = default;

  std::vector<Instruction> program_;  ///< the text matches when execution passes the last instruction
  std::vector<std::bitset<256>> byte_sets_;
};

}  // namespace relevo::model

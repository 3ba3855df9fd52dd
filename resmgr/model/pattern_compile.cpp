// Translates a regular expression into a program (Thompson's construction) and enforces the limits of pattern.hpp.
#include <algorithm>
#include <array>
#include <utility>

#include "common/message/codes/model.hpp"
#include "resmgr/model/pattern.hpp"

namespace relevo::model {
namespace {

using ByteSet = std::bitset<256>;

ByteSet byte_range(char first, char last) {
  ByteSet set;
  for (unsigned byte = static_cast<unsigned char>(first); byte <= static_cast<unsigned char>(last); ++byte)
    set.set(byte);
  return set;
}

ByteSet single_byte(char byte) { return byte_range(byte, byte); }

/// Returns the bytes of a character class such as `alpha`. The locale has no influence, so all nodes agree.
std::optional<ByteSet> named_class(std::string_view name) {
  using namespace std::string_view_literals;
  // Each pair of characters is one range.
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 12> classes{{
      {"alnum", "09AZaz"},
      {"alpha", "AZaz"},
      {"blank", "  \t\t"},
      {"cntrl", "\0\x1f\x7f\x7f"sv},
      {"digit", "09"},
      {"graph", "!~"},
      {"lower", "az"},
      {"print", " ~"},
      {"punct", "!/:@[`{~"},
      {"space", "  \t\r"},
      {"upper", "AZ"},
      {"xdigit", "09AFaf"},
  }};
  for (const auto& [known, ranges] : classes) {
    if (known != name) continue;
    ByteSet set;
    for (std::size_t i = 0; i < ranges.size(); i += 2) set |= byte_range(ranges[i], ranges[i + 1]);
    return set;
  }
  return std::nullopt;
}

tl::unexpected<Error> too_large() {
  return fail(ErrorKind::invalid, msg::model::pattern_too_large(max_pattern_elements));
}

}  // namespace

/// A recursive descent parser. Jumps are relative, so the code of a subexpression can be copied for `{m,n}`.
class Pattern::Compiler {
 public:
  explicit Compiler(std::string_view text) : rest_(text) {}

  Result<Pattern> run() {
    auto code = alternatives(0);
    if (!code) return pass(code.error());
    pattern_.program_ = std::move(*code);
    return std::move(pattern_);
  }

 private:
  using Code = std::vector<Instruction>;

  struct Count {
    std::size_t least = 0;
    std::optional<std::size_t> most;  ///< empty: no upper bound
  };
  /// One item of a bracket expression.
  struct BracketItem {
    ByteSet set;
    std::optional<char> byte;  ///< set if the item can be the end point of a range
  };

  static int length(const Code& code) { return static_cast<int>(code.size()); }
  static void append(Code& code, const Code& more) { code.insert(code.end(), more.begin(), more.end()); }

  bool take(std::string_view prefix) {
    if (!rest_.starts_with(prefix)) return false;
    rest_.remove_prefix(prefix.size());
    return true;
  }

  char take_byte() {
    const char byte = rest_.front();
    rest_.remove_prefix(1);
    return byte;
  }

  [[nodiscard]] bool at_repetition() const { return rest_.find_first_of("*+?{") == 0; }

  Code consume(const ByteSet& set) {
    pattern_.byte_sets_.push_back(set);
    return {{Opcode::consume, static_cast<int>(pattern_.byte_sets_.size()) - 1}};
  }

  Result<Code> alternatives(std::size_t depth) {
    auto code = sequence(depth);
    while (code && take("|")) {
      auto other = sequence(depth);
      if (!other) return other;
      code->insert(code->begin(), {Opcode::prefer, length(*code) + 2});
      code->push_back({Opcode::jump, length(*other) + 1});
      append(*code, *other);
      if (code->size() > max_pattern_elements) return too_large();
    }
    return code;
  }

  Result<Code> sequence(std::size_t depth) {
    Code code;
    // A closing parenthesis without an opening one is an ordinary character.
    while (!rest_.empty() && !rest_.starts_with('|') && (depth == 0 || !rest_.starts_with(')'))) {
      if (at_repetition()) return fail(ErrorKind::invalid, msg::model::pattern_nothing_to_repeat(rest_.front()));
      auto part = atom(depth);
      const bool is_anchor = part && part->size() == 1 && part->front().opcode == Opcode::anchor;
      while (part && !is_anchor && at_repetition()) part = repetition(*part);
      if (!part) return part;
      append(code, *part);
      if (code.size() > max_pattern_elements) return too_large();
    }
    return code;
  }

  Result<Code> atom(std::size_t depth) {
    const char byte = take_byte();
    switch (byte) {
      case '(':
        return group(depth + 1);
      case '[':
        return bracket();
      case '\\':
        return escape();
      case '.':
        return consume(~ByteSet());
      case '^':
      case '$':
        return Code{{Opcode::anchor, byte}};
      default:
        return consume(single_byte(byte));
    }
  }

  Result<Code> group(std::size_t depth) {
    if (depth > max_pattern_nesting)
      return fail(ErrorKind::invalid, msg::model::pattern_nested_too_deeply(max_pattern_nesting));
    const int number = ++groups_;
    auto code = alternatives(depth);
    if (!code) return code;
    if (!take(")")) return fail(ErrorKind::invalid, msg::model::pattern_parenthesis_missing());
    code->insert(code->begin(), {Opcode::save, 2 * number});
    code->push_back({Opcode::save, 2 * number + 1});
    return code;
  }

  Result<Code> escape() {
    if (rest_.empty()) return fail(ErrorKind::invalid, msg::model::pattern_trailing_backslash());
    const char byte = take_byte();
    if (byte >= '1' && byte <= '9') return fail(ErrorKind::invalid, msg::model::pattern_back_reference(byte));
    if (std::string_view("bB<>`'").find(byte) != std::string_view::npos) return Code{{Opcode::anchor, byte}};
    ByteSet set = single_byte(byte);
    if (byte == 'w' || byte == 'W') set = named_class("alnum").value_or(ByteSet()) | single_byte('_');
    if (byte == 's' || byte == 'S') set = named_class("space").value_or(ByteSet());
    return consume(byte == 'W' || byte == 'S' ? ~set : set);
  }

  Result<BracketItem> bracket_item() {
    for (const char kind : {':', '.', '='}) {
      if (!take(std::string{'[', kind})) continue;
      const auto end = rest_.find(std::string{kind, ']'});
      if (end == std::string_view::npos) return fail(ErrorKind::invalid, msg::model::pattern_bracket_missing());
      const auto name = rest_.substr(0, end);
      rest_.remove_prefix(end + 2);
      if (kind != ':' && name.size() == 1)
        return BracketItem{single_byte(name[0]), kind == '.' ? std::optional(name[0]) : std::nullopt};
      if (const auto set = named_class(name); set && kind == ':') return BracketItem{*set, std::nullopt};
      return fail(ErrorKind::invalid, msg::model::pattern_unknown_class(name));
    }
    if (rest_.empty()) return fail(ErrorKind::invalid, msg::model::pattern_bracket_missing());
    const char byte = take_byte();
    return BracketItem{single_byte(byte), byte};
  }

  Result<Code> bracket() {
    const bool negated = take("^");
    ByteSet set;
    // The first item may be a literal ']'.
    do {
      const auto first = bracket_item();
      if (!first) return pass(first.error());
      set |= first->set;
      if (rest_.starts_with("-]") || !take("-")) continue;
      const auto last = bracket_item();
      if (!last) return pass(last.error());
      const auto range = first->byte && last->byte ? byte_range(*first->byte, *last->byte) : ByteSet();
      if (range.none() || (rest_.starts_with('-') && !rest_.starts_with("-]")))
        return fail(ErrorKind::invalid, msg::model::pattern_invalid_range());
      set |= range;
    } while (!take("]"));
    return consume(negated ? ~set : set);
  }

  /// Reads a decimal number. A value above the limit is returned as the limit plus one.
  std::optional<std::size_t> number() {
    std::optional<std::size_t> value;
    while (!rest_.empty() && rest_.front() >= '0' && rest_.front() <= '9')
      value =
          std::min(value.value_or(0) * 10 + static_cast<std::size_t>(take_byte() - '0'), max_pattern_repetition + 1);
    return value;
  }

  Result<Count> count() {
    if (take("*")) return Count{0, std::nullopt};
    if (take("+")) return Count{1, std::nullopt};
    if (take("?")) return Count{0, 1};
    take("{");
    const auto least = number();
    const bool is_range = take(",");
    const Count read{least.value_or(0), is_range ? number() : least};
    if (std::max(read.least, read.most.value_or(0)) > max_pattern_repetition)
      return fail(ErrorKind::invalid, msg::model::pattern_repetition_too_large(max_pattern_repetition));
    if (!take("}") || (!least && !is_range) || read.most.value_or(read.least) < read.least)
      return fail(ErrorKind::invalid, msg::model::pattern_invalid_repetition());
    return read;
  }

  Result<Code> repetition(const Code& body) {
    const auto times = count();
    if (!times) return pass(times.error());
    // The size is checked before anything is copied, because nested counts multiply.
    const auto copies = times->most.value_or(std::max<std::size_t>(times->least, 1));
    if (copies * (body.size() + 1) > max_pattern_elements) return too_large();
    Code code;
    for (std::size_t i = 0; i < times->least; ++i) append(code, body);
    if (!times->most) {
      if (times->least == 0) {
        code.push_back({Opcode::prefer, length(body) + 2});
        append(code, body);
      }
      code.push_back({Opcode::repeat, -length(body)});
      return code;
    }
    for (auto left = static_cast<int>(copies - times->least); left > 0; --left) {
      code.push_back({Opcode::prefer, left * (length(body) + 1)});
      append(code, body);
    }
    return code;
  }

  std::string_view rest_;
  Pattern pattern_;
  int groups_ = 0;
};

Result<Pattern> Pattern::compile(std::string_view text) {
  if (text.size() > max_pattern_bytes)
    return fail(ErrorKind::invalid, msg::model::pattern_too_long(text.size(), max_pattern_bytes));
  return Compiler(text).run();
}

}  // namespace relevo::model

// Splits a command line into options and operands.
#include "common/args/parser.hpp"

#include <algorithm>
#include <utility>

namespace relevo::args {
namespace {

/// Reads the arguments from left to right, until their end or the first error.
class Parser {
 public:
  Parser(std::span<const std::string> arguments, const Table& table, const Syntax& syntax)
      : arguments_(arguments), table_(table), syntax_(syntax) {}

  Parsed run() && {
    for (; at_ < arguments_.size(); ++at_) {
      const auto& argument = arguments_[at_];
      if (argument == "--" && syntax_.double_dash_ends_options) {
        ++at_;
        break;
      }
      if (result_.operands.size() >= syntax_.stop_after_operands) break;
      if (is_operand(argument))
        result_.operands.push_back(argument);
      else if (argument.starts_with("--"))
        read_long(argument);
      else if (syntax_.short_options == ShortOptions::bundled)
        read_bundle(argument);
      else
        read_short(argument);
      if (result_.error) return std::move(result_);
    }
    const auto rest = arguments_.subspan(at_);
    result_.operands.insert(result_.operands.end(), rest.begin(), rest.end());
    return std::move(result_);
  }

 private:
  using Kind = ParseError::Kind;

  [[nodiscard]] bool is_operand(const std::string& argument) const {
    if (argument.size() < 2 || argument.front() != '-' || argument == "--") return true;
    return syntax_.is_operand != nullptr && syntax_.is_operand(argument);
  }

  [[nodiscard]] Value value_kind(const Match& match) const { return table_[match.option].value; }

  void reject(Kind kind, std::string name, std::size_t option = 0) {
    result_.error = ParseError{kind, at_, std::move(name), option};
  }

  [[nodiscard]] std::optional<Match> find_exact(const std::string& name) const {
    for (std::size_t i = 0; i < table_.size(); ++i) {
      const auto& names = table_[i].names;
      if (std::find(names.begin(), names.end(), name) != names.end()) return Match{i, name};
    }
    return std::nullopt;
  }

  /// Finds a long option by its name or an abbreviation. Sets the error if there is no such option, or several.
  std::optional<Match> find_long(const std::string& typed) {
    // An exact name wins even if it is a prefix of another name, as `--list` is of `--list-raw`.
    auto found = find_exact(typed);
    if (found) return found;
    for (std::size_t i = 0; syntax_.abbreviations && i < table_.size(); ++i) {
      for (const auto& name : table_[i].names) {
        if (!name.starts_with(typed)) continue;
        if (found && found->option != i) {
          result_.error = ParseError{Kind::ambiguous_option, at_, typed, 0, {found->name, name}};
          return std::nullopt;
        }
        found = Match{i, name};
      }
    }
    if (!found) reject(Kind::unknown_option, typed);
    return found;
  }

  /// Records an option. If it has no value yet, it takes the next argument where its kind allows that.
  void accept(Match match) {
    const auto kind = value_kind(match);
    const bool has_next = at_ + 1 < arguments_.size();
    if (!match.value && kind == Value::required) {
      if (!has_next) return reject(Kind::missing_value, std::move(match.name), match.option);
      match.value = arguments_[++at_];
    } else if (!match.value && kind == Value::optional && has_next && !arguments_[at_ + 1].starts_with('-')) {
      match.value = arguments_[++at_];
    }
    result_.options.push_back(std::move(match));
  }

  void read_long(const std::string& argument) {
    const auto equals = argument.find('=');
    auto match = find_long(argument.substr(0, equals));
    if (!match) return;
    if (equals != std::string::npos) {
      const auto kind = value_kind(*match);
      if (kind == Value::none) return reject(Kind::unexpected_value, std::move(match->name), match->option);
      const bool takes_next =
          syntax_.empty_value_takes_next && kind == Value::required && equals + 1 == argument.size();
      if (!takes_next) match->value = argument.substr(equals + 1);
    }
    accept(std::move(*match));
  }

  void read_short(const std::string& argument) {
    auto match = find_exact(argument);
    if (!match && syntax_.short_options == ShortOptions::attached_value) {
      match = find_exact(argument.substr(0, 2));
      if (match && value_kind(*match) == Value::required)
        match->value = argument.substr(2);
      else
        match.reset();
    }
    if (!match) return reject(Kind::unknown_option, argument);
    accept(std::move(*match));
  }

  void read_bundle(const std::string& argument) {
    for (std::size_t i = 1; i < argument.size(); ++i) {
      const std::string name{'-', argument[i]};
      auto match = find_exact(name);
      if (!match) return reject(Kind::unknown_option, name);
      const bool takes_value = value_kind(*match) == Value::required || value_kind(*match) == Value::optional;
      if (takes_value && i + 1 < argument.size()) match->value = argument.substr(i + 1);
      accept(std::move(*match));
      if (takes_value) return;
    }
  }

  std::span<const std::string> arguments_;
  const Table& table_;
  const Syntax& syntax_;
  std::size_t at_ = 0;  ///< the index of the current argument
  Parsed result_;
};

}  // namespace

Parsed parse(std::span<const std::string> arguments, const Table& table, const Syntax& syntax) {
  return Parser(arguments, table, syntax).run();
}

}  // namespace relevo::args

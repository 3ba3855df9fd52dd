// The parser for keepalived.conf. It removes comments, evaluates `@host` conditions, expands variables and includes,
// and then splits the lines into words and blocks.
#include "cli/import/keepalived/syntax.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "cli/import/keepalived/definitions.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

using Kind = Finding::Kind;
constexpr std::size_t max_block_depth = 32;
constexpr int max_include_depth = 16;
constexpr std::size_t max_files = 2000;
constexpr std::size_t max_text_size = 32U << 20;  ///< in bytes, after the expansion of variables and sequences
constexpr int max_expansion_depth = 16;           ///< the maximum nesting depth of line expansions

bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\f' || c == '\v'; }

/// Returns the line without its comment. `#` and `!` start a comment, except in double quotes or after a backslash.
std::string_view without_comment(std::string_view line) {
  bool quoted = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line[i] == '\\')
      ++i;
    else if (line[i] == '"')
      quoted = !quoted;
    else if (!quoted && (line[i] == '#' || line[i] == '!'))
      return line.substr(0, i);
  }
  return line;
}

/// Returns whether `text` starts with an unexpanded template placeholder: `{{ x }}`, `{% if %}` or `{$X}`.
/// In quotes, a Go template such as `{{.State}}` is an argument for a program and does not count.
bool is_placeholder(std::string_view text, bool quoted) {
  if (text.size() < 3 || text[0] != '{' || (text[1] != '{' && text[1] != '%' && text[1] != '$')) return false;
  if (!quoted) return true;
  const auto inside = trim(text.substr(2));
  return text[1] == '{' && !inside.empty() && std::isalpha(static_cast<unsigned char>(inside[0])) != 0 &&
         inside.substr(0, inside.find('}')).find(" .") == std::string_view::npos;
}

/// Replaces each placeholder by `?`, so that its braces do not open a block. Returns whether there was any.
bool mask_placeholders(std::string& line) {
  bool quoted = false, found = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line[i] == '\\')
      ++i;
    else if (line[i] == '"')
      quoted = !quoted;
    else if (is_placeholder(std::string_view(line).substr(i), quoted)) {
      const auto close = line.find('}', i);
      auto end = close == std::string::npos ? line.size() : close + 1;
      if (line[i + 1] == '{' && end < line.size() && line[end] == '}') ++end;
      line.replace(i, end - i, "?");
      found = true;
    }
  }
  return found;
}

/// Returns whether the word contains a placeholder of the form `<interface>`.
bool has_angle_placeholder(std::string_view word) {
  const auto open = word.find('<'), close = word.find('>', open == std::string_view::npos ? 0 : open);
  if (open == std::string_view::npos || close == std::string_view::npos || close < open + 2) return false;
  return std::all_of(word.begin() + static_cast<std::ptrdiff_t>(open) + 1,
                     word.begin() + static_cast<std::ptrdiff_t>(close),
                     [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-'; });
}

bool is_include(const std::string& word) {
  static const std::vector<std::string> all = {"include", "includer", "includem", "includew", "includeb", "includea"};
  return std::find(all.begin(), all.end(), word) != all.end();
}

/// Parses the files of one node into a tree of statements.
class Reader {
 public:
  Reader(std::string host, const Include& include) : host_(std::move(host)), include_(include) { open_ = {&root_}; }

  void read_file(const SourceFile& file, int depth);
  ParsedConfig finish();

 private:
  void read_line(std::string_view line, const SourceLocation& at, int depth);
  void tokenize(const std::string& line, const SourceLocation& at);
  void end_statement(const SourceLocation& at);
  void open_block(const SourceLocation& at);
  void close_block(const SourceLocation& at);
  void read_included(const Statement& statement);
  bool is_for_this_host(std::string_view& line, const SourceLocation& at);
  bool count_text(std::size_t more, const SourceLocation& at);
  void error(const SourceLocation& at, UserMessage message) { out_.findings.add(Kind::error, at, std::move(message)); }

  std::string host_;
  std::string directory_;  ///< the value of `${_PWD}` in the current file
  const Include& include_;
  Definitions variables_;
  Statement root_;
  std::vector<Statement*> open_;    ///< the stack of open blocks, starting with root_
  std::vector<std::string> words_;  ///< the words of the current statement
  std::string text_;                ///< the text of those words
  std::size_t statements_ = 0;
  std::size_t text_read_ = 0;
  std::size_t files_ = 0;
  int include_depth_ = 0;
  bool is_over_limit_ = false;  ///< a limit was exceeded, and parsing has stopped
  ParsedConfig out_;
};

void Reader::read_file(const SourceFile& file, int depth) {
  if (file.text.size() > max_file_size) return error({file.path, 0}, msg::keepalived::file_too_large());
  if (file.text.find('\0') != std::string::npos) return error({file.path, 0}, msg::keepalived::not_text_file());
  // With CR line endings, the file would be parsed as a single line. A leading comment would then hide all of it.
  if (file.text.find('\n') == std::string::npos && trim(file.text).find('\r') != std::string_view::npos)
    return error({file.path, 0}, msg::keepalived::cr_line_endings());
  include_depth_ = depth;
  // Set keepalived's predefined variables.
  const auto slash = file.path.rfind('/');
  directory_ = !file.directory.empty() ? file.directory : slash == std::string::npos ? "." : file.path.substr(0, slash);
  variables_.set("_PWD", directory_);
  variables_.set("_INSTANCE", host_);
  variables_.set("_HASH", "\\#");
  variables_.set("_BANG", "\\!");
  std::string_view text = file.text;
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);  // the UTF-8 byte order mark
  std::string logical_line;                                     // the logical line, including its continuation lines
  SourceLocation at{file.path, 0};
  for (std::size_t number = 1; !text.empty() && !is_over_limit_; ++number) {
    const auto end = std::min(text.find('\n'), text.size());
    const auto raw = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (logical_line.empty()) at.line = number;
    if (raw.starts_with("<<<<<<< ") || raw.starts_with(">>>>>>> ") || trim(raw) == "=======") {
      error({file.path, number}, msg::keepalived::merge_conflict_marker());
      continue;
    }
    auto line = trim(without_comment(raw));
    const bool is_continued = line.ends_with('\\') && !text.empty();
    if (is_continued) line = trim(line.substr(0, line.size() - 1));
    logical_line += line;
    if (is_continued) {
      // A definition keeps its line breaks, because it can expand to several statements. It may follow an `@host`.
      logical_line += logical_line.starts_with('$') || logical_line.starts_with('@') ? '\n' : ' ';
      continue;
    }
    read_line(logical_line, at, 0);
    logical_line.clear();
  }
}

/// Evaluates the `@name` or `@^name` condition at the start of the line and removes it.
/// Returns false if the line does not apply to this host.
bool Reader::is_for_this_host(std::string_view& line, const SourceLocation& at) {
  const bool is_negated = line.starts_with("@^");
  const auto begin = is_negated ? 2U : 1U;
  const auto end = std::min(line.find_first_of(" \t\n", begin), line.size());
  const auto name = line.substr(begin, end - begin);
  if (host_.empty()) {
    error(at, msg::keepalived::conditional_line_needs_node(name, at.file));
    return false;
  }
  line = trim(line.substr(end));
  return (name == host_.substr(0, host_.find('.'))) != is_negated;
}

/// Counts `more` bytes against the limit on expanded text. Returns false once parsing has stopped.
bool Reader::count_text(std::size_t more, const SourceLocation& at) {
  // The fixed cost for each call also bounds the number of empty lines.
  text_read_ += more + 16;
  if (!is_over_limit_ && text_read_ > max_text_size) {
    is_over_limit_ = true;
    error(at, msg::keepalived::expanded_text_too_large());
  }
  return !is_over_limit_;
}

/// Expands and parses one logical line. `depth` is the number of expansions that produced it.
void Reader::read_line(std::string_view line, const SourceLocation& at, int depth) {
  line = trim(line);
  if (!count_text(line.size(), at) || line.empty()) return;
  if (depth > max_expansion_depth) return error(at, msg::keepalived::recursive_variables());
  if (line[0] == '@' && !is_for_this_host(line, at)) return;
  if (variables_.try_define(line)) return;
  const auto repetition = read_repetition(line);
  if (!repetition) return error(at, repetition.error().reason);
  if (*repetition) {
    for (const auto& values : (*repetition)->iterations) {
      for (std::size_t i = 0; i < values.size(); ++i) variables_.set((*repetition)->names[i], values[i]);
      read_line((*repetition)->rest, at, depth + 1);
      if (is_over_limit_) return;
    }
    return;
  }
  if (const auto lines = variables_.multiline_value(line)) {
    for (const auto& one : split(*lines, '\n')) read_line(one, at, depth + 1);
    return;
  }
  auto text = variables_.expand(std::string(line));
  if (!text) return error(at, text.error().reason);
  if (!count_text(text->size(), at)) return;
  // The expansion can produce a new condition or repetition, which must be evaluated in turn.
  if (*text != line && (text->starts_with('@') || text->starts_with('~'))) return read_line(*text, at, depth + 1);
  if (mask_placeholders(*text)) error(at, msg::keepalived::unexpanded_template());
  for (const auto& one : split(*text, '\n')) tokenize(one, at);
}

/// Splits an expanded line into words and braces.
void Reader::tokenize(const std::string& line, const SourceLocation& at) {
  std::string word;
  bool quoted = false, has_word = false, had_quotes = false;
  const auto end_word = [&] {
    if (has_word && !had_quotes && has_angle_placeholder(word)) error(at, msg::keepalived::unexpanded_template());
    if (has_word) words_.push_back(std::move(word));
    word.clear();
    has_word = had_quotes = false;
  };
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    if (quoted || (c != '{' && c != '}')) text_ += c;
    if (c == '\\' && i + 1 < line.size()) {
      text_ += line[i + 1];
      // Keep the backslash, except where it only escapes a comment character outside of quotes.
      if (quoted || (line[i + 1] != '#' && line[i + 1] != '!')) word += c;
      word += line[++i];
      has_word = true;
    } else if (c == '"') {
      quoted = !quoted;
      has_word = had_quotes = true;
    } else if (quoted) {
      word += c;
    } else if (c == '{' || c == '}') {
      end_word();
      c == '{' ? open_block(at) : close_block(at);
    } else if (is_blank(c)) {
      end_word();
    } else {
      word += c;
      has_word = true;
    }
  }
  if (quoted) out_.findings.add(Kind::warning, at, msg::keepalived::unclosed_quote());
  end_word();
  end_statement(at);
}

void Reader::end_statement(const SourceLocation& at) {
  auto text = std::exchange(text_, "");
  if (words_.empty() || is_over_limit_) return;
  if (++statements_ > max_statements) {
    is_over_limit_ = true;
    return error(at, msg::keepalived::too_many_statements());
  }
  Statement statement;
  statement.words = std::move(words_);
  statement.at = at;
  statement.text = std::move(text);
  words_.clear();
  if (is_include(statement.words[0])) return read_included(statement);
  open_.back()->block.push_back(std::move(statement));
}

void Reader::open_block(const SourceLocation& at) {
  const bool is_new = !words_.empty();
  end_statement(at);
  if (is_over_limit_) return;
  auto& block = open_.back()->block;
  // The brace can be on the line after its keyword. It then belongs to the previous statement.
  if (!is_new && (block.empty() || block.back().has_block)) {
    out_.findings.add(Kind::warning, at, msg::keepalived::block_without_keyword());
    block.push_back({{}, {}, false, at});
  }
  if (open_.size() > max_block_depth || block.empty()) {
    is_over_limit_ = true;
    return error(at, msg::keepalived::blocks_nested_too_deeply());
  }
  block.back().has_block = true;
  open_.push_back(&block.back());
}

void Reader::close_block(const SourceLocation& at) {
  end_statement(at);
  if (open_.size() > 1)
    open_.pop_back();
  else
    out_.findings.add(Kind::warning, at, msg::keepalived::unmatched_closing_brace());
}

/// Parses the files that an include statement names, at the position of that statement.
void Reader::read_included(const Statement& statement) {
  const auto depth = include_depth_ + 1;
  if (statement.words.size() < 2) return error(statement.at, msg::keepalived::include_needs_file());
  if (depth > max_include_depth || ++files_ > max_files) {
    is_over_limit_ = true;
    return error(statement.at, msg::keepalived::include_limit_exceeded());
  }
  const auto files = include_(statement.words[1], statement.at.file);
  if (!files || files->empty())
    out_.missing_includes.push_back(
        {statement.at, (statement.words[1].starts_with('/') ? "" : directory_ + "/") + statement.words[1]});
  if (!files && files.error().kind == ErrorKind::not_found &&
      files.error().reason.is(msg::keepalived::include_not_copied)) {
    out_.findings.add(statement.words[0] == "include" ? Kind::warning : Kind::error, statement.at,
                      files.error().reason);
    return;
  }
  if (!files) return error(statement.at, files.error().reason);
  const auto directory = directory_;
  const auto &keyword = statement.words[0], &name = statement.words[1];
  if (statement.words.size() > 2)
    out_.findings.add(Kind::warning, statement.at,
                      msg::keepalived::include_extra_argument(keyword, statement.words[2]));
  if (files->empty()) {
    const bool has_wildcard = name.find_first_of("*?[") != std::string::npos;
    const bool is_required = keyword == "includea" || keyword == (has_wildcard ? "includew" : "includem");
    out_.findings.add(is_required ? Kind::error : Kind::warning, statement.at, msg::keepalived::file_missing(name));
  }
  for (const auto& file : *files) {
    if (trim(file.text).empty())
      out_.findings.add(Kind::warning, statement.at, msg::keepalived::included_file_empty(file.path));
    read_file(file, depth);
  }
  // Restore the state of the including file, which read_file() has overwritten.
  include_depth_ = depth - 1;
  directory_ = directory;
  variables_.set("_PWD", directory_);
}

ParsedConfig Reader::finish() {
  if (open_.size() > 1 && !is_over_limit_) error(open_.back()->at, msg::keepalived::unclosed_block());
  out_.statements = std::move(root_.block);
  return std::move(out_);
}

}  // namespace

const std::string& Statement::word(std::size_t index) const {
  static const std::string none;
  return index < words.size() ? words[index] : none;
}

ParsedConfig parse_config(const SourceFile& file, const std::string& host, const Include& include) {
  Reader reader(host, include);
  reader.read_file(file, 0);
  return reader.finish();
}

}  // namespace relevo::cli::keepalived

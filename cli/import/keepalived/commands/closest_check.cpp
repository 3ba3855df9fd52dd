// Searches a command for a test that resembles a built-in check. It ignores the control flow, and accepts any text.
#include <algorithm>
#include <map>

#include "cli/import/keepalived/commands/shell_tokens.hpp"
#include "cli/import/keepalived/commands/translation.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::keepalived {
namespace {

/// These limits bound the work for a recursive or generated script.
constexpr std::size_t max_texts = 50, max_text_size = 64U << 10, max_value_size = 2048, max_pipeline_words = 100;

/// Returns the port in a pattern such as `:80 ` or `0.0.0.0:6443`.
std::string port_in(const std::string& pattern) {
  constexpr const char* digits = "0123456789";
  const auto tail = pattern.substr(pattern.rfind(':') + 1);
  const auto start = std::min(tail.find_first_of(digits), tail.size());
  return tail.substr(start, tail.find_first_not_of(digits, start) - start);
}

/// Describes a pipeline that lists sockets, processes or units, or that tests a file. `call` starts with the program.
std::optional<Probe> similar_to_query(const Words& call) {
  const auto program = program_name(call[0]);
  bool is_subject_next = false;
  for (std::size_t i = 1; i < call.size(); ++i) {
    const auto& word = call[i];
    std::optional<Probe> probe;
    if (is_any_of(program, "netstat ss lsof") && !word.starts_with("-u"))
      probe = recognize_probe({"nc", "127.0.0.1", port_in(word)});
    if (is_any_of(program, "ps systemctl") && is_subject_next && !word.starts_with('-') && word != "grep")
      probe = recognize_probe({"pidof", word.substr(0, word.rfind(".service"))});
    if (is_any_of(program, "test [ [[") && i == 2 && is_any_of(call[1], "-e -f"))
      if (const auto check = health::parse_check("file " + word, health::loopback_address)) probe = Probe{*check};
    if (probe) return probe;
    is_subject_next = is_subject_next || is_any_of(program_name(word), "-C grep egrep is-active status");
  }
  return std::nullopt;
}

class TestFinder {
 public:
  explicit TestFinder(const ReadScript& read_script) : read_script_(read_script) {}

  std::optional<Probe> find(const std::string& text) {
    if (++texts_ > max_texts || text.size() > max_text_size) return std::nullopt;
    Words pipeline;
    for (const auto& token : tokenize_shell(text + "\n", true)) {
      if (token.kind == ShellToken::Kind::no_output) continue;
      for (const auto& piece : token.pieces)
        if (auto probe = piece.kind == WordPiece::Kind::substitution ? find(piece.text) : std::nullopt) return probe;
      if (token.kind == ShellToken::Kind::word || token.kind == ShellToken::Kind::pipe) {
        if (pipeline.size() < max_pipeline_words) pipeline.push_back(token.pieces.empty() ? "|" : expand(token));
        continue;
      }
      if (auto probe = find_in_pipeline(pipeline)) return probe;
      pipeline.clear();
    }
    return std::nullopt;
  }

  /// The first test of a file. Scripts also test lock files, so any other test takes precedence.
  std::optional<Probe> file_test;

 private:
  std::string expand(const ShellToken& word) {
    std::string text;
    for (const auto& piece : word.pieces)
      if (text.size() < max_value_size)
        text += piece.kind == WordPiece::Kind::literal ? piece.text : variables_[piece.text];
    if (const auto name = assigned_variable(word); !name.empty()) variables_[name] = text.substr(name.size() + 1);
    return text;
  }

  /// The program can follow a keyword, or a wrapper such as sudo.
  std::optional<Probe> find_in_pipeline(const Words& pipeline) {
    for (auto word = pipeline.begin(); word != pipeline.end() && !is_any_of(*word, "echo printf logger"); ++word) {
      auto probe = recognize_probe({word, std::find(word, pipeline.end(), "|")});
      if (!probe) probe = similar_to_query({word, pipeline.end()});
      if (probe && probe->check.kind == health::Check::Kind::file) {
        if (!file_test) file_test = probe;
        return std::nullopt;
      }
      if (!probe && *word == "-c" && word + 1 != pipeline.end()) probe = find(word[1]);
      if (!probe && word->starts_with('/') && texts_ < max_texts)
        if (const auto script = read_script_(*word)) probe = find(*script);
      if (probe) return probe;
    }
    return std::nullopt;
  }

  const ReadScript& read_script_;
  std::map<std::string, std::string> variables_;
  std::size_t texts_ = 0;
};

}  // namespace

std::optional<Probe> closest_check(const std::string& command, const Words& virtual_ips,
                                   const ReadScript& read_script) {
  TestFinder finder(read_script);
  auto probe = finder.find(command);
  if (!probe) return finder.file_test;
  if (std::ranges::count(virtual_ips, probe->check.address) != 0) probe->check.address = health::loopback_address;
  // The exact name keeps the advice from repeating a pattern that is too wide.
  if (!probe->pattern.empty() && !probe->matches_arguments)
    if (auto by_name = recognize_probe({"pidof", probe->pattern})) return by_name;
  return probe;
}

}  // namespace relevo::cli::keepalived

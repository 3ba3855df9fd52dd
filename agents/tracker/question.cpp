// Recognizes the check commands that the tracker can run as built-in checks. Any command that is not fully understood
// is left to the shell.
#include "agents/tracker/question.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"

namespace relevo::agents::tracker {
namespace {

using Words = std::vector<std::string>;

constexpr std::size_t longest_comm = 15;  // the kernel truncates a process name to this length

std::string last_part(const std::string& path) { return path.substr(path.rfind('/') + 1); }

/// Parses `processes LEAST MOST MATCH NAME...`.
std::optional<Question> read_processes(const std::vector<std::string>& typed) {
  // The order is that of Question::Match.
  constexpr std::array matches = {"name", "exact", "partial", "initial"};
  if (typed.size() < 5) return std::nullopt;
  const auto least = parse_uint(typed[1]), most = parse_uint(typed[2]);
  const auto match = std::find(matches.begin(), matches.end(), typed[3]);
  if (!least || !most || match == matches.end()) return std::nullopt;
  Question out;
  out.name = join({typed.begin() + 4, typed.end()}, " ");
  out.match = static_cast<Question::Match>(match - matches.begin());
  out.least = *least;
  out.most = *most;
  return out;
}

bool is_number(std::string_view text) { return text.find_first_not_of("0123456789") == std::string_view::npos; }

/// Splits a command into words as a shell would. A redirection and its target form one word.
/// Returns nothing if the command needs other shell features, such as expansions, pipes or lists.
std::optional<Words> shell_words(std::string_view text) {
  Words out;
  std::string word;
  bool has_word = false, is_redirection = false;
  const auto end_word = [&] {
    if (has_word) out.push_back(std::move(word));
    word.clear();
    has_word = is_redirection = false;
  };
  char quote = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool redirects = quote == 0 && (c == '<' || c == '>' || (c == '&' && text.substr(i + 1).starts_with('>')));
    if (quote != 0 && c == quote) {
      quote = 0;
    } else if (quote != 0) {
      if (quote == '"' && std::string_view("$`\\").find(c) != std::string_view::npos) return std::nullopt;
      word += c;
    } else if (c == '\'' || c == '"') {
      quote = c;
      has_word = true;
    } else if (redirects) {
      if (!is_redirection && !is_number(word)) end_word();
      word += c;
      has_word = is_redirection = true;
    } else if (c == '&' && word.ends_with('>')) {
      word += c;
    } else if (std::string_view(" \t").find(c) != std::string_view::npos) {
      const bool waits_for_target =
          is_redirection && std::string_view("<>").find(word.back()) != std::string_view::npos;
      if (!waits_for_target) end_word();
    } else if (std::string_view("|&;()$`\\*?[]{}~#\n").find(c) != std::string_view::npos) {
      return std::nullopt;
    } else {
      word += c;
      has_word = true;
    }
  }
  end_word();
  return quote == 0 ? std::optional(std::move(out)) : std::nullopt;
}

bool throws_output_away(const std::string& word) {
  constexpr std::array all = {">/dev/null", "1>/dev/null", "2>/dev/null", "&>/dev/null", "2>&1", ">&/dev/null"};
  return std::find(all.begin(), all.end(), word) != all.end();
}

/// Returns the words of the command inside any `timeout N` and `sh -c` wrappers, without redirections to /dev/null.
/// Stores N in `patience`.
std::optional<Words> innermost(std::string_view script, Duration& patience) {
  constexpr int deepest = 8;
  auto typed = shell_words(script);
  for (int i = 0; typed && i < deepest; ++i) {
    std::erase_if(*typed, throws_output_away);
    if (typed->size() < 3) return typed;
    const auto program = last_part(typed->front());
    auto span = (*typed)[1];
    if (span.ends_with('s')) span.pop_back();
    const auto seconds = parse_uint(span);
    if (program == "timeout" && seconds && *seconds <= 86'400) {
      patience = std::chrono::seconds(*seconds);
      typed->erase(typed->begin(), typed->begin() + 2);
    } else if ((program == "bash" || program == "sh") && (*typed)[1] == "-c" && typed->size() == 3) {
      typed = shell_words(std::string((*typed)[2]));
    } else {
      return typed;
    }
  }
  return std::nullopt;
}

std::optional<Question> connection_to(const std::string& host, const std::string& port) {
  const auto number = parse_uint(port);
  if (host.empty() || !number || *number == 0 || *number > UINT16_MAX) return std::nullopt;
  Question out;
  out.kind = Question::Kind::connection;
  out.name = host;
  out.port = static_cast<std::uint16_t>(*number);
  return out;
}

/// Parses `</dev/tcp/HOST/PORT`, `echo >/dev/tcp/HOST/PORT` and `exec 3<>/dev/tcp/HOST/PORT`.
std::optional<Question> read_device(const Words& typed) {
  constexpr std::array harmless = {":", "true", "echo", "exec"};
  constexpr std::string_view device = "/dev/tcp/";
  const auto& word = typed.back();
  const auto at = word.find_first_not_of("0123456789<>");
  if (at == 0 || at == std::string::npos || !word.substr(at).starts_with(device) || typed.size() > 2)
    return std::nullopt;
  if (word.find_first_of("<>") >= at) return std::nullopt;
  if (typed.size() == 2 && std::find(harmless.begin(), harmless.end(), typed.front()) == harmless.end())
    return std::nullopt;
  const auto parts = split(word.substr(at + device.size()), '/');
  return parts.size() == 2 ? connection_to(parts[0], parts[1]) : std::nullopt;
}

/// Parses `nc -z -w 2 HOST PORT` and `nc -vzw2 HOST PORT`. Without `-z`, the command does more than connect.
std::optional<Question> read_netcat(const Words& typed) {
  Words places;
  bool only_looks = false;
  auto family = Question::Family::any;
  std::optional<std::uint64_t> seconds;
  for (std::size_t i = 1; i < typed.size(); ++i) {
    const auto& word = typed[i];
    if (!word.starts_with('-')) {
      places.push_back(word);
      continue;
    }
    for (std::size_t k = 1; k < word.size(); ++k) {
      only_looks = only_looks || word[k] == 'z';
      if (word[k] == '4') family = Question::Family::v4;
      if (word[k] == '6') family = Question::Family::v6;
      if (std::string_view("zvnN46").find(word[k]) != std::string_view::npos) continue;
      if (word[k] != 'w') return std::nullopt;
      const auto rest = word.substr(k + 1);
      seconds = parse_uint(!rest.empty() ? rest : i + 1 < typed.size() ? typed[++i] : "");
      if (!seconds || *seconds == 0 || *seconds > 86'400) return std::nullopt;
      break;
    }
  }
  auto out = only_looks && places.size() == 2 ? connection_to(places[0], places[1]) : std::nullopt;
  if (out) out->family = family;
  if (out && seconds) out->patience = std::chrono::seconds(*seconds);
  return out;
}

/// Parses `systemctl is-active --quiet nginx`. Source: systemctl(1).
std::optional<Question> read_unit(Words typed) {
  constexpr std::array kinds = {".service", ".socket", ".target", ".device", ".mount", ".automount",
                                ".swap",    ".timer",  ".path",   ".slice",  ".scope"};
  std::erase_if(typed, [](const std::string& word) { return word == "--quiet" || word == "-q"; });
  if (typed.size() != 3 || typed[1] != "is-active" || typed[2].starts_with('-')) return std::nullopt;
  Question out;
  out.kind = Question::Kind::unit;
  out.name = typed[2];
  if (std::none_of(kinds.begin(), kinds.end(), [&](const char* kind) { return out.name.ends_with(kind); }))
    out.name += ".service";
  return out;
}

/// Parses the checks that need only the local kernel: `carrier`, pidof, killall, pgrep, pkill and test.
std::optional<Question> read_own(const Words& typed) {
  if (typed.size() < 2 || typed.size() > 4 || typed.back().starts_with('-')) return std::nullopt;
  const auto program = last_part(typed.front());
  Question out;
  out.name = typed.back();
  if (typed.size() == 2 && typed.front() == "carrier") {
    out.kind = Question::Kind::carrier;
    return out;
  }
  const auto form = join({typed.begin() + 1, typed.end() - 1}, " ");
  // With a slash, these two programs look for the processes that execute a file.
  if (out.name.find('/') == std::string::npos) {
    if (program == "pidof" && form.empty()) return out;
    out.match = Question::Match::kernel_name;
    if (program == "killall" && form == "-0") return out;
  }
  // These two take a regular expression. Any that needs more than the dot is left to the program.
  if (!out.name.empty() && out.name.find_first_of("\\^$*+?()[]{}|") == std::string::npos) {
    out.match = form.ends_with("-x") ? Question::Match::whole_pattern : Question::Match::pattern;
    if (program == "pgrep" && (form.empty() || form == "-x")) return out;
    if (program == "pkill" && (form == "-0" || form == "-0 -x")) return out;
  }
  out.kind = Question::Kind::file;
  out.is_negated = typed.size() == 4 && typed[1] == "!";
  const auto& what = typed[typed.size() - 2];
  out.is_plain = what == "-f";
  const bool is_test =
      program == "test" && typed.size() == (out.is_negated ? 4U : 3U) && (what == "-e" || what == "-f");
  return is_test ? std::optional(out) : std::nullopt;
}

}  // namespace

std::optional<Question> read_question(const std::string& script) {
  if (const auto own = words(script); !own.empty() && own.front() == "processes") return read_processes(own);
  Duration patience{0};
  const auto typed = innermost(script, patience);
  if (!typed || typed->empty()) return std::nullopt;
  const auto program = last_part(typed->front());
  const bool is_netcat = program == "nc" || program == "netcat" || program == "ncat";
  auto out = is_netcat                                              ? read_netcat(*typed)
             : program == "systemctl"                               ? read_unit(*typed)
             : typed->back().find("/dev/tcp/") != std::string::npos ? read_device(*typed)
                                                                    : read_own(*typed);
  if (out && patience > Duration{} && (out->patience == Duration{} || patience < out->patience))
    out->patience = patience;
  return out;
}

std::int64_t tracked_number(std::string_view text) {
  text = trim(text);
  if (text.starts_with('+')) text.remove_prefix(1);
  return parse_int(text.substr(0, text.find_first_not_of("0123456789", text.starts_with('-') ? 1 : 0))).value_or(0);
}

bool is_meant(const Question& question, const std::string& comm, const std::vector<std::string>& line) {
  const auto& wanted = question.name;
  if (question.match == Question::Match::name)
    return comm == wanted.substr(0, longest_comm) || (!line.empty() && last_part(line.front()) == wanted);
  if (question.match == Question::Match::kernel_name) return comm == wanted.substr(0, longest_comm);
  const auto fits = [](char actual, char pattern) { return pattern == '.' || actual == pattern; };
  if (question.match == Question::Match::pattern)
    return std::search(comm.begin(), comm.end(), wanted.begin(), wanted.end(), fits) != comm.end();
  if (question.match == Question::Match::whole_pattern)
    return std::equal(comm.begin(), comm.end(), wanted.begin(), wanted.end(), fits);
  if (line.empty()) return false;
  auto own = line;
  if (!wanted.starts_with('/')) own.front() = last_part(own.front());
  const auto text = join(own, " ");
  if (question.match == Question::Match::initial) return text.starts_with(wanted);
  return text == wanted || (question.match == Question::Match::partial && text.starts_with(wanted + " "));
}

}  // namespace relevo::agents::tracker

// Recognizes the check commands that the tracker can run as built-in checks. Any command that is not fully understood
// is left to the shell.
#include "agents/tracker/builtin_check.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/message/codes/failing_check.hpp"
#include "common/message/codes/health_check.hpp"
#include "common/message/codes/service.hpp"

namespace relevo::agents::tracker {
namespace {

using Words = std::vector<std::string>;

constexpr std::size_t max_comm_length = 15;  // the kernel truncates a process name to this length

std::string base_name(const std::string& path) { return path.substr(path.rfind('/') + 1); }

/// Parses `processes LEAST MOST MATCH NAME...`.
std::optional<BuiltinCheck> parse_process_check(const std::vector<std::string>& args) {
  // The order is that of BuiltinCheck::Match.
  constexpr std::array matches = {"name", "exact", "partial", "initial"};
  if (args.size() < 5) return std::nullopt;
  const auto min_count = parse_uint(args[1]), max_count = parse_uint(args[2]);
  const auto match = std::find(matches.begin(), matches.end(), args[3]);
  if (!min_count || !max_count || match == matches.end()) return std::nullopt;
  BuiltinCheck out;
  out.name = join({args.begin() + 4, args.end()}, " ");
  out.match = static_cast<BuiltinCheck::Match>(match - matches.begin());
  out.min_count = *min_count;
  out.max_count = *max_count;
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

bool discards_output(const std::string& word) {
  constexpr std::array all = {">/dev/null", "1>/dev/null", "2>/dev/null", "&>/dev/null", "2>&1", ">&/dev/null"};
  return std::find(all.begin(), all.end(), word) != all.end();
}

/// Returns the words of the command inside any `timeout N` and `sh -c` wrappers, without redirections to /dev/null.
/// Stores N in `timeout`.
std::optional<Words> unwrap_command(std::string_view script, Duration& timeout) {
  constexpr int max_depth = 8;
  auto args = shell_words(script);
  for (int i = 0; args && i < max_depth; ++i) {
    std::erase_if(*args, discards_output);
    if (args->size() < 3) return args;
    const auto program = base_name(args->front());
    auto duration = (*args)[1];
    if (duration.ends_with('s')) duration.pop_back();
    const auto seconds = parse_uint(duration);
    if (program == "timeout" && seconds && *seconds <= 86'400) {
      timeout = std::chrono::seconds(*seconds);
      args->erase(args->begin(), args->begin() + 2);
    } else if ((program == "bash" || program == "sh") && (*args)[1] == "-c" && args->size() == 3) {
      args = shell_words(std::string((*args)[2]));
    } else {
      return args;
    }
  }
  return std::nullopt;
}

std::optional<BuiltinCheck> connection_to(const std::string& host, const std::string& port) {
  const auto number = parse_uint(port);
  if (host.empty() || !number || *number == 0 || *number > UINT16_MAX) return std::nullopt;
  BuiltinCheck out;
  out.kind = BuiltinCheck::Kind::connection;
  out.name = host;
  out.port = static_cast<std::uint16_t>(*number);
  return out;
}

/// Parses `</dev/tcp/HOST/PORT`, `echo >/dev/tcp/HOST/PORT` and `exec 3<>/dev/tcp/HOST/PORT`.
std::optional<BuiltinCheck> parse_dev_tcp(const Words& args) {
  constexpr std::array no_op_commands = {":", "true", "echo", "exec"};
  constexpr std::string_view device = "/dev/tcp/";
  const auto& word = args.back();
  const auto at = word.find_first_not_of("0123456789<>");
  if (at == 0 || at == std::string::npos || !word.substr(at).starts_with(device) || args.size() > 2)
    return std::nullopt;
  if (word.find_first_of("<>") >= at) return std::nullopt;
  if (args.size() == 2 && std::find(no_op_commands.begin(), no_op_commands.end(), args.front()) == no_op_commands.end())
    return std::nullopt;
  const auto parts = split(word.substr(at + device.size()), '/');
  return parts.size() == 2 ? connection_to(parts[0], parts[1]) : std::nullopt;
}

/// Parses `nc -z -w 2 HOST PORT` and `nc -vzw2 HOST PORT`. Without `-z`, the command does more than connect.
std::optional<BuiltinCheck> parse_netcat(const Words& args) {
  Words operands;
  bool is_scan_only = false;
  auto family = BuiltinCheck::Family::any;
  std::optional<std::uint64_t> seconds;
  for (std::size_t i = 1; i < args.size(); ++i) {
    const auto& word = args[i];
    if (!word.starts_with('-')) {
      operands.push_back(word);
      continue;
    }
    for (std::size_t k = 1; k < word.size(); ++k) {
      is_scan_only = is_scan_only || word[k] == 'z';
      if (word[k] == '4') family = BuiltinCheck::Family::v4;
      if (word[k] == '6') family = BuiltinCheck::Family::v6;
      if (std::string_view("zvnN46").find(word[k]) != std::string_view::npos) continue;
      if (word[k] != 'w') return std::nullopt;
      const auto rest = word.substr(k + 1);
      seconds = parse_uint(!rest.empty() ? rest : i + 1 < args.size() ? args[++i] : "");
      if (!seconds || *seconds == 0 || *seconds > 86'400) return std::nullopt;
      break;
    }
  }
  auto out = is_scan_only && operands.size() == 2 ? connection_to(operands[0], operands[1]) : std::nullopt;
  if (out) out->family = family;
  if (out && seconds) out->timeout = std::chrono::seconds(*seconds);
  return out;
}

/// Parses `systemctl is-active --quiet nginx`. Source: systemctl(1).
std::optional<BuiltinCheck> parse_systemctl(Words args) {
  constexpr std::array kinds = {".service", ".socket", ".target", ".device", ".mount", ".automount",
                                ".swap",    ".timer",  ".path",   ".slice",  ".scope"};
  std::erase_if(args, [](const std::string& word) { return word == "--quiet" || word == "-q"; });
  if (args.size() != 3 || args[1] != "is-active" || args[2].starts_with('-')) return std::nullopt;
  BuiltinCheck out;
  out.kind = BuiltinCheck::Kind::unit;
  out.name = args[2];
  if (std::none_of(kinds.begin(), kinds.end(), [&](const char* kind) { return out.name.ends_with(kind); }))
    out.name += ".service";
  return out;
}

/// Parses the checks that need only the local kernel: `carrier`, pidof, killall, pgrep, pkill and test.
std::optional<BuiltinCheck> parse_local_check(const Words& args) {
  if (args.size() < 2 || args.size() > 4 || args.back().starts_with('-')) return std::nullopt;
  const auto program = base_name(args.front());
  BuiltinCheck out;
  out.name = args.back();
  if (args.size() == 2 && args.front() == "carrier") {
    out.kind = BuiltinCheck::Kind::carrier;
    return out;
  }
  const auto options = join({args.begin() + 1, args.end() - 1}, " ");
  // With a slash, these two programs look for the processes that execute a file.
  if (out.name.find('/') == std::string::npos) {
    if (program == "pidof" && options.empty()) return out;
    out.match = BuiltinCheck::Match::kernel_name;
    if (program == "killall" && options == "-0") return out;
  }
  // These two take a regular expression. Any that needs more than the dot is left to the program.
  if (!out.name.empty() && out.name.find_first_of("\\^$*+?()[]{}|") == std::string::npos) {
    out.match = options.ends_with("-x") ? BuiltinCheck::Match::whole_pattern : BuiltinCheck::Match::pattern;
    if (program == "pgrep" && (options.empty() || options == "-x")) return out;
    if (program == "pkill" && (options == "-0" || options == "-0 -x")) return out;
    out.match = BuiltinCheck::Match::line_pattern;
    if (program == "pgrep" && options == "-f") return out;
  }
  out.kind = BuiltinCheck::Kind::file;
  out.is_negated = args.size() == 4 && args[1] == "!";
  const auto& what = args[args.size() - 2];
  out.needs_regular_file = what == "-f";
  const bool is_test = program == "test" && args.size() == (out.is_negated ? 4U : 3U) && (what == "-e" || what == "-f");
  return is_test ? std::optional(out) : std::nullopt;
}

}  // namespace

std::optional<BuiltinCheck> parse_builtin_check(const std::string& script) {
  if (const auto tokens = words(script); !tokens.empty() && tokens.front() == "processes")
    return parse_process_check(tokens);
  Duration timeout{0};
  const auto args = unwrap_command(script, timeout);
  if (!args || args->empty()) return std::nullopt;
  const auto program = base_name(args->front());
  const bool is_netcat = program == "nc" || program == "netcat" || program == "ncat";
  auto out = is_netcat                                             ? parse_netcat(*args)
             : program == "systemctl"                              ? parse_systemctl(*args)
             : args->back().find("/dev/tcp/") != std::string::npos ? parse_dev_tcp(*args)
                                                                   : parse_local_check(*args);
  if (out && timeout > Duration{} && (out->timeout == Duration{} || timeout < out->timeout)) out->timeout = timeout;
  return out;
}

UserMessage builtin_failure(const BuiltinCheck& builtin, const std::string& cause) {
  const auto& name = builtin.name;
  switch (builtin.kind) {
    case BuiltinCheck::Kind::carrier:
      return msg::failing_check::no_carrier(name);
    case BuiltinCheck::Kind::file:
      return builtin.is_negated ? msg::failing_check::file_exists(name) : msg::health_check::file_missing(name);
    case BuiltinCheck::Kind::unit:
      return msg::failing_check::unit_inactive(name);
    case BuiltinCheck::Kind::connection: {
      const auto target = fmt::format("port {} of {}", builtin.port, name);
      return cause.empty() ? msg::failing_check::no_connection(target) : msg::service::connect_failed(target, cause);
    }
    case BuiltinCheck::Kind::process:
      break;
  }
  // The arguments of a process can contain a secret.
  const auto program = name.substr(0, name.find(' '));
  return builtin.min_count == 1 && builtin.max_count == UINT64_MAX ? msg::health_check::process_missing(program)
                                                                   : msg::failing_check::process_count(program);
}

std::int64_t tracked_number(std::string_view text) {
  text = trim(text);
  if (text.starts_with('+')) text.remove_prefix(1);
  return parse_int(text.substr(0, text.find_first_not_of("0123456789", text.starts_with('-') ? 1 : 0))).value_or(0);
}

bool matches_process(const BuiltinCheck& builtin, const std::string& comm, const std::vector<std::string>& line) {
  const auto& wanted = builtin.name;
  if (builtin.match == BuiltinCheck::Match::name)
    return comm == wanted.substr(0, max_comm_length) || (!line.empty() && base_name(line.front()) == wanted);
  if (builtin.match == BuiltinCheck::Match::kernel_name) return comm == wanted.substr(0, max_comm_length);
  const auto matches_character = [](char actual, char pattern) { return pattern == '.' || actual == pattern; };
  if (builtin.match == BuiltinCheck::Match::pattern)
    return std::search(comm.begin(), comm.end(), wanted.begin(), wanted.end(), matches_character) != comm.end();
  if (builtin.match == BuiltinCheck::Match::whole_pattern)
    return std::equal(comm.begin(), comm.end(), wanted.begin(), wanted.end(), matches_character);
  if (builtin.match == BuiltinCheck::Match::line_pattern) {
    // A kernel thread has no command line, and pgrep then uses its name.
    const auto text = line.empty() ? comm : join(line, " ");
    return std::search(text.begin(), text.end(), wanted.begin(), wanted.end(), matches_character) != text.end();
  }
  if (line.empty()) return false;
  auto tokens = line;
  if (!wanted.starts_with('/')) tokens.front() = base_name(tokens.front());
  const auto text = join(tokens, " ");
  if (builtin.match == BuiltinCheck::Match::initial) return text.starts_with(wanted);
  return text == wanted || (builtin.match == BuiltinCheck::Match::partial && text.starts_with(wanted + " "));
}

}  // namespace relevo::agents::tracker

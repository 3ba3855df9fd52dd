// Each program has a list of the options that do not affect its result. Any option that is not listed or handled makes
// the probe inexact. Source: curl(1), wget(1), nc(1), pgrep(1), killall(1), pidof(8).
#include "cli/import/keepalived/commands/probe.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/base/url.hpp"

namespace relevo::cli::keepalived {
namespace {

using Output = Probe::Output;

/// The arguments of a program. Each option has its dashes, so `-sm2` becomes `-s`, and `-m` with the value `2`.
struct Call {
  std::vector<std::pair<std::string, std::string>> options;
  Words operands;

  [[nodiscard]] std::optional<std::string> value(std::string_view names) const {
    const auto found =
        std::find_if(options.rbegin(), options.rend(), [&](const auto& one) { return is_any_of(one.first, names); });
    return found == options.rend() ? std::nullopt : std::optional(found->second);
  }
  [[nodiscard]] bool has(std::string_view names) const { return value(names).has_value(); }
  [[nodiscard]] bool has_only(std::string_view names) const {
    return std::ranges::all_of(options, [&](const auto& one) { return is_any_of(one.first, names); });
  }
};

/// `with_value` lists the options that take a value.
Call parse_call(const Words& arguments, std::string_view with_value) {
  Call call;
  for (std::size_t i = 1; i < arguments.size(); ++i) {
    const auto& word = arguments[i];
    const auto next = [&] { return i + 1 < arguments.size() ? arguments[++i] : std::string(); };
    if (word.size() < 2 || word[0] != '-') {
      call.operands.push_back(word);
    } else if (const auto equals = word.find('='); word[1] == '-' && equals != std::string::npos) {
      call.options.emplace_back(word.substr(0, equals), word.substr(equals + 1));
    } else if (word[1] == '-') {
      call.options.emplace_back(word, is_any_of(word, with_value) ? next() : "");
    } else {
      for (std::size_t k = 1; k < word.size(); ++k) {
        auto& [name, value] = call.options.emplace_back(std::string{'-', word[k]}, "");
        if (!is_any_of(name, with_value)) continue;
        value = k + 1 < word.size() ? word.substr(k + 1) : next();
        break;
      }
    }
  }
  return call;
}

std::optional<Probe> probe_for(const std::string& check_text) {
  auto check = health::parse_check(check_text, health::loopback_address);
  return check ? std::optional(Probe{std::move(*check)}) : std::nullopt;
}

/// Describes a GET request for the URL among the operands.
std::optional<Probe> request_probe(const Call& call, bool skips_verification) {
  if (call.operands.empty()) return std::nullopt;
  // The value of an unknown option also looks like an operand.
  const auto found = std::ranges::find_if(call.operands, [](const auto& one) { return one.starts_with("http"); });
  auto url = found == call.operands.end() ? call.operands.back() : *found;
  if (url.find("://") == std::string::npos) url = "http://" + url;
  auto probe = url.find(' ') == std::string::npos ? probe_for("http " + url) : std::nullopt;
  if (!probe) return std::nullopt;
  auto& check = probe->check;
  probe->names_localhost = split_url(url).host == "localhost";
  // Linux takes a connection to 0.0.0.0 for one to the loopback address.
  if (check.address == "0.0.0.0") check.address = health::loopback_address;
  // A built-in check resolves no name and verifies no certificate. curl expands braces and brackets in a path.
  probe->is_exact = call.operands.size() == 1 && check.host.empty() &&
                    (skips_verification || check.kind == health::Check::Kind::http) &&
                    check.argument.find_first_of("{}[]") == std::string::npos;
  for (const auto& [name, value] : call.options) {
    if (!is_any_of(name, "-H --header")) continue;
    const auto host = to_lower(value).starts_with("host:") ? std::string(trim(value.substr(5))) : "";
    const auto named = probe_for("http http://" + host);
    // Over TLS, the host of a built-in check is also the server name, which the header does not set.
    if (named && !host.empty() && named->check.host == host && check.kind == health::Check::Kind::http)
      check.host = host;
    else
      probe->is_exact = false;
  }
  return probe;
}

std::optional<Probe> curl_probe(const Words& arguments) {
  const auto call = parse_call(arguments,
                               "-m --max-time --connect-timeout -o --output -w --write-out -H --header -X --request "
                               "--noproxy -u --user -A --user-agent -d --data --cacert --cert --key --retry --resolve");
  auto probe = request_probe(call, call.has("-k --insecure"));
  if (!probe) return std::nullopt;
  const bool tests_status = call.has("-f --fail --fail-with-body");
  probe->check.options.statuses = {tests_status ? health::StatusRange{100, 399} : health::any_status};
  const auto file = call.value("-o --output").value_or("-");
  const auto format = call.value("-w --write-out").value_or("");
  if (file == "/dev/null" && is_any_of(format, "%{http_code} %{http_code}\\n %{response_code}"))
    probe->output = Output::status;
  // A server can return different status codes for HEAD and GET.
  const bool depends_on_method = call.has("-I --head") && (tests_status || probe->output == Output::status);
  // --connect-timeout limits only the connection attempt, which a running host accepts or refuses immediately.
  probe->is_exact = probe->is_exact && is_any_of(file, "- /dev/null") && !depends_on_method &&
                    call.value("-X --request").value_or("GET") == "GET" &&
                    call.has_only(
                        "-s --silent -S --show-error -f --fail --fail-with-body -k --insecure -m --max-time "
                        "--connect-timeout -o --output -w --write-out -H --header -X --request -I --head -i --include "
                        "-v --verbose -q --disable -g --globoff -4 --ipv4 --http1.1 --noproxy --no-progress-meter");
  limit_timeout(*probe, call.value("-m --max-time").value_or("0"));
  return probe;
}

std::optional<Probe> wget_probe(Words arguments) {
  std::erase(arguments, "-nv");
  const auto call = parse_call(arguments,
                               "-T --timeout --connect-timeout -t --tries -O --output-document -o --output-file "
                               "--header --max-redirect -U --user-agent --user --password --ca-certificate");
  auto probe = request_probe(call, call.has("--no-check-certificate"));
  if (!probe) return std::nullopt;
  probe->follows_redirects = call.value("--max-redirect") != "0";
  if (!probe->follows_redirects) probe->check.options.statuses = {{200, 299}};
  probe->is_exact = probe->is_exact && is_any_of(call.value("-O --output-document").value_or("-"), "- /dev/null") &&
                    call.value("-o --output-file").value_or("/dev/null") == "/dev/null" &&
                    call.has_only(
                        "-q --quiet --no-verbose -S --server-response --spider -T --timeout --connect-timeout -t "
                        "--tries -O --output-document -o --output-file --header --max-redirect "
                        "--no-check-certificate --no-proxy -4 --inet4-only");
  limit_timeout(*probe, call.value("-T --timeout").value_or("0"));
  return probe;
}

std::optional<Probe> connection_probe(const std::string& host, const std::string& port) {
  const bool is_local = host == "localhost" || host == "0.0.0.0";
  const auto ip = parse_ip(host);
  auto probe = parse_uint(port) ? probe_for("tcp " + port) : std::nullopt;
  if (!probe || host.empty()) return std::nullopt;
  if (ip && !is_local) probe->check.address = ip_text(*ip);
  probe->names_localhost = host == "localhost";
  probe->output = Output::nothing;
  // The tracker resolves the name.
  if (!ip && !is_local)
    probe->check = {.kind = health::Check::Kind::command, .argument = fmt::format("nc -z {} {}", host, port)};
  probe->is_exact = shell_word(host) == host;
  return probe;
}

std::optional<Probe> netcat_probe(const Words& arguments) {
  const auto call = parse_call(arguments, "-w --wait -i -q -s -p");
  if (call.operands.size() != 2 || call.has("-u --udp -U -l")) return std::nullopt;
  auto probe = connection_probe(call.operands[0], call.operands[1]);
  if (!probe) return std::nullopt;
  // Without -z, the program also exchanges data.
  probe->is_exact = probe->is_exact && call.has("-z") && call.has_only("-z -v -n -N -4 -w --wait");
  limit_timeout(*probe, call.value("-w --wait").value_or("0"));
  return probe;
}

/// Returns the check `process NAME` for the first name in a path or a pattern.
std::optional<Probe> similar_process_probe(const std::string& text) {
  auto name = program_name(text.substr(0, text.find_first_of(" |")));
  std::erase_if(name, [](char c) { return std::string_view("^$[]()*+?\\").find(c) != std::string_view::npos; });
  auto probe = probe_for("process " + name);
  if (!probe) return std::nullopt;
  probe->is_exact = name == text;
  probe->reads_processes = true;
  return probe;
}

/// pidof, killall and pgrep match names in different ways. `process` has the rules of pidof, and the tracker has those
/// of the other programs for their commands.
std::optional<Probe> process_probe(const std::string& program, const Words& arguments) {
  const bool sends_signal = program == "killall" || program == "pkill";
  const auto call = parse_call(arguments, program == "pidof" ? "-o" : "-s --signal -u -U -g -G -P -F");
  if (call.operands.empty() || (sends_signal && !call.has("-0") && call.value("-s --signal") != "0"))
    return std::nullopt;
  const auto& name = call.operands[0];
  auto probe = similar_process_probe(name);
  if (program == "pidof" || program == "killall") {
    if (!probe) return std::nullopt;
    probe->is_exact = probe->is_exact && call.operands.size() == 1 && call.has_only("-0 -s --signal -q --quiet");
    probe->output = sends_signal || call.has("-q") ? Output::nothing : Output::process_ids;
    if (probe->is_exact && sends_signal)
      probe->check = {.kind = health::Check::Kind::command, .argument = "killall -0 " + name};
    return probe;
  }
  // Of the operators of a regular expression, the tracker has only the dot.
  if (call.operands.size() != 1 || name.empty() || name.find_first_of("\\^$*+?()[]{}|'\n") != std::string::npos ||
      !call.has_only("-0 --signal -x --exact -f --full -c --count -l -a -n -o") ||
      (call.has("-x --exact") && call.has("-f --full"))) {
    if (probe) probe->is_exact = false;
    return probe;
  }
  Probe exact{.check = {.kind = health::Check::Kind::command},
              .output = call.has("-c --count") ? Output::count
                        : sends_signal         ? Output::nothing
                                               : Output::process_ids,
              .reads_processes = true,
              .pattern = name,
              .matches_arguments = call.has("-f --full"),
              .matches_whole = call.has("-x --exact")};
  const auto* option = exact.matches_arguments ? "-f " : exact.matches_whole ? "-x " : "";
  exact.check.argument = fmt::format("pgrep {}{}", option, shell_word(name));
  return exact;
}

}  // namespace

bool Probe::finds(std::string_view name, std::string_view command_line) const {
  constexpr std::size_t max_name_length = 15;  // the kernel truncates a process name
  const auto text = matches_arguments ? command_line : name.substr(0, max_name_length);
  const auto matches = [](char actual, char wanted) { return wanted == '.' || actual == wanted; };
  return !pattern.empty() && (!matches_whole || text.size() == pattern.size()) &&
         !std::ranges::search(text, pattern, matches).empty();
}

std::optional<Probe> recognize_probe(const Words& arguments) {
  if (arguments.empty()) return std::nullopt;
  const auto program = system_program(arguments[0]);
  if (program == "curl") return curl_probe(arguments);
  if (program == "wget") return wget_probe(arguments);
  if (is_any_of(program, "nc ncat netcat")) return netcat_probe(arguments);
  if (is_any_of(program, "pidof killall pgrep pkill")) return process_probe(program, arguments);
  if (!arguments.back().starts_with("/dev/tcp/")) return std::nullopt;
  const auto parts = split(arguments.back(), '/');
  auto probe = parts.size() == 5 ? connection_probe(parts[3], parts[4]) : std::nullopt;
  if (probe && arguments.size() > 1 && (arguments.size() > 2 || !is_any_of(program, ": true echo exec")))
    probe->is_exact = false;
  return probe;
}

std::string system_program(const std::string& path) {
  const auto name = program_name(path);
  const auto directory = path.substr(0, path.size() - name.size());
  return is_any_of(directory, "/bin/ /sbin/ /usr/bin/ /usr/sbin/ /usr/local/bin/") ? name : path;
}

void limit_timeout(Probe& probe, const std::string& seconds) {
  constexpr std::uint64_t max_seconds = 86'400;
  const auto number = seconds.ends_with('s') ? seconds.substr(0, seconds.size() - 1) : seconds;
  const auto dot = std::min(number.find('.'), number.size());
  const auto whole = parse_uint("0" + number.substr(0, dot));
  const auto fraction = parse_uint((number.substr(std::min(dot + 1, number.size())) + "000").substr(0, 3));
  if (number.empty() || !whole || !fraction || *whole > max_seconds) {
    probe.is_exact = false;
    return;
  }
  const std::chrono::milliseconds limit(*whole * 1000 + *fraction);
  auto& timeout = probe.check.options.timeout;
  if (limit.count() != 0 && (timeout.count() == 0 || limit < timeout)) timeout = limit;
}

}  // namespace relevo::cli::keepalived

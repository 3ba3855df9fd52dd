// Converts a health check between its text, the parameters of its agent and the command of the tracker.
#include "common/health/check.hpp"

#include <algorithm>
#include <array>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/health/probe_target.hpp"
#include "common/message/codes/health_check.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/vip.hpp"

namespace relevo::health {
namespace {

using Kind = Check::Kind;

/// The order is that of Check::Kind.
constexpr std::array<std::string_view, 6> kind_names{"http", "https", "tcp", "process", "file", "command"};
/// A tracker of release 0.3.0 passes an HTTP check to a shell. This prefix makes it fail there, and run nothing.
constexpr std::string_view http_script_prefix = "false # ";
constexpr std::string_view tcp_script_prefix = "nc -z -n ";

std::string_view name_of(Kind kind) { return kind_names.at(static_cast<std::size_t>(kind)); }

std::string bracketed(const std::string& address) {
  return address.find(':') == std::string::npos ? address : "[" + address + "]";
}

std::optional<Address> address_of_host(const std::string& host) {
  return parse_ip(host == "localhost" ? loopback_address : host);
}

Result<Check> parse_http(Kind kind, const std::string& text, const std::string& default_address) {
  const bool lacks_host = text.starts_with('/') || text.starts_with(':');
  const auto target = parse_probe_target(lacks_host ? fmt::format("{}://host{}", name_of(kind), text) : text);
  if (!target || target->path.empty()) return fail(ErrorKind::invalid, msg::service::url_invalid(text));
  if (kind == Kind::https && !target->uses_tls) return fail(ErrorKind::invalid, msg::health_check::url_lacks_tls(text));
  Check check{target->uses_tls ? Kind::https : Kind::http, default_address, target->port, target->path};
  // A host name only selects the virtual host. The check must not depend on a name server.
  if (const auto ip = address_of_host(target->host))
    check.address = ip_text(*ip);
  else if (!lacks_host)
    check.host = target->host;
  return check;
}

Result<Check> parse_tcp(const std::string& text, const std::string& default_address) {
  const bool lacks_host = text.find(':') == std::string::npos;
  const auto target = parse_probe_target((lacks_host ? "tcp:localhost:" : "tcp:") + text);
  const auto ip = target ? address_of_host(target->host) : std::nullopt;
  if (!ip) return fail(ErrorKind::invalid, msg::service::port_invalid(text));
  return Check{Kind::tcp, lacks_host ? default_address : ip_text(*ip), target->port};
}

}  // namespace

bool is_check_kind(std::string_view word) { return std::ranges::count(kind_names, word) != 0; }

Result<Check> parse_check(std::string_view text, const std::string& default_address) {
  const auto invalid = [text] { return fail(ErrorKind::invalid, msg::vip::invalid_check(text)); };
  text = trim(text);
  const auto name = text.substr(0, text.find(' '));
  const std::string rest(trim(text.substr(name.size())));
  if (!is_check_kind(name) || rest.empty()) return invalid();
  const auto kind = static_cast<Kind>(std::ranges::find(kind_names, name) - kind_names.begin());
  if (kind == Kind::http || kind == Kind::https) return parse_http(kind, rest, default_address);
  if (kind == Kind::tcp) return parse_tcp(rest, default_address);
  // The name and the path become part of a command, so they must be one word for a shell.
  const bool is_word = rest.find_first_of(" \t\r\n|&;<>()$`\\\"'*?[]") == std::string::npos && !rest.starts_with('-');
  if ((kind != Kind::command && !is_word) || (kind == Kind::file && !rest.starts_with('/'))) return invalid();
  return Check{.kind = kind, .argument = rest};
}

std::string check_text(const Check& check, const std::string& default_address) {
  const auto name = name_of(check.kind);
  const auto address = check.address == default_address ? "" : bracketed(check.address);
  if (check.kind == Kind::tcp) return fmt::format("tcp {}{}{}", address, address.empty() ? "" : ":", check.port);
  if (!check.is_http()) return fmt::format("{} {}", name, check.argument);
  const auto& host = check.host.empty() ? address : check.host;
  const bool is_default_port = check.port == (check.kind == Kind::https ? 443 : 80);
  return fmt::format("{} {}{}{}", name, host.empty() ? "" : fmt::format("{}://{}", name, host),
                     is_default_port ? "" : fmt::format(":{}", check.port), check.argument);
}

std::vector<std::pair<std::string, std::string>> check_parameters(const Check& check) {
  // The agent of release 0.3.0 ignores relevo_check. Without `port`, it reports an error instead of making another
  // check.
  const bool uses_port = check.kind == Kind::http || check.kind == Kind::tcp;
  return {{"address", check.address},
          {"port", uses_port ? std::to_string(check.port) : ""},
          {"url_path", uses_port ? check.argument : ""},
          {"host", uses_port ? check.host : ""},
          {check_parameter, uses_port ? "" : check_text(check, check.address)}};
}

Result<Check> check_from_parameters(const std::function<std::string(const char*)>& value) {
  const auto address = value("address"), path = value("url_path");
  if (const auto text = value(check_parameter); !text.empty()) {
    for (const auto* name : {"port", "url_path", "host"})
      if (!value(name).empty()) return fail(msg::health_check::parameter_conflict(name));
    if (!address.empty() && !parse_ip(address)) return fail(msg::service::parameter_invalid("address"));
    return parse_check(text, address.empty() ? loopback_address : address);
  }
  const auto port = parse_uint(value("port")).value_or(0);
  if (port == 0 || port > UINT16_MAX) return fail(msg::service::parameter_invalid("port"));
  if (!parse_ip(address)) return fail(msg::service::parameter_invalid("address"));
  if (!path.empty() && !path.starts_with('/')) return fail(msg::service::parameter_invalid("url_path"));
  // Other characters could add lines to the request.
  for (const auto* name : {"url_path", "host"})
    if (std::ranges::any_of(value(name), [](char c) { return c <= ' ' || c > '~'; }))
      return fail(msg::service::parameter_invalid(name));
  return Check{path.empty() ? Kind::tcp : Kind::http, address, static_cast<std::uint16_t>(port), path, value("host")};
}

std::string tracker_script(const Check& check) {
  if (check.is_http()) return fmt::format("{}{}", http_script_prefix, check_text(check, loopback_address));
  // The tracker of every release makes these three checks itself, without the named programs.
  if (check.kind == Kind::tcp) return fmt::format("{}{} {}", tcp_script_prefix, check.address, check.port);
  if (check.kind == Kind::process) return "pidof " + check.argument;
  return check.kind == Kind::file ? "test -e " + check.argument : check.argument;
}

Check check_from_script(const std::string& script) {
  if (script.starts_with("pidof ")) return {.kind = Kind::process, .argument = script.substr(6)};
  if (script.starts_with("test -e ")) return {.kind = Kind::file, .argument = script.substr(8)};
  std::string text;
  if (script.starts_with(http_script_prefix)) text = script.substr(http_script_prefix.size());
  if (const auto all = words(script); script.starts_with(tcp_script_prefix) && all.size() == 5)
    text = fmt::format("tcp {}:{}", bracketed(all[3]), all[4]);
  const auto check = parse_check(text, loopback_address);
  return check && tracker_script(*check) == script ? *check : Check{.kind = Kind::command, .argument = script};
}

}  // namespace relevo::health

// Converts a health check between its text, the parameters of its agent and the command of the tracker.
#include "common/health/check.hpp"

#include <algorithm>
#include <array>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/health/probe_target.hpp"
#include "common/message/codes/check_options.hpp"
#include "common/message/codes/health_check.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/vip.hpp"

namespace relevo::health {
namespace {

using Kind = Check::Kind;

using Operand = CheckType::Operand;

/// The order is that of Check::Kind. ocf:relevo:healthcheck has the probe for each type.
constexpr std::array check_types{
    CheckType{Kind::http, "http", Operand::url, "PATH|URL"},
    CheckType{Kind::https, "https", Operand::url, "PATH|URL"},
    CheckType{Kind::tcp, "tcp", Operand::port, "PORT", "nc -z -n "},
    CheckType{Kind::process, "process", Operand::word, "NAME", "pidof "},
    // A restarting service is briefly unavailable, but a file is removed on purpose.
    CheckType{Kind::file, "file", Operand::path, "PATH", "test -e ", 1},
    CheckType{Kind::command, "command", Operand::command, "COMMAND", ""},
};
static_assert(std::ranges::is_sorted(check_types, {}, &CheckType::kind));

/// In tracker_script(), this precedes the text of a check that has no equivalent command.
constexpr std::string_view text_marker = "false # ";
/// This precedes the text of a check that release 0.4.0 cannot run. Its shell must not reach a second line of the text.
constexpr std::string_view new_text_marker = "exit 1 # ";
constexpr std::string_view address_separator = " at ", node_suffix = " at node";

const CheckType* find_type(std::string_view name) {
  const auto* found = std::ranges::find(check_types, name, &CheckType::name);
  return found == check_types.end() ? nullptr : found;
}

std::string bracketed(const std::string& address) {
  return address.find(':') == std::string::npos ? address : "[" + address + "]";
}

std::optional<Address> address_of_host(const std::string& host) {
  return parse_ip(host == "localhost" ? loopback_address : host);
}

Result<Check> parse_http(const CheckType& type, const std::string& text, const std::string& default_address) {
  if (const auto at = text.find(address_separator); at != std::string::npos) {
    const auto ip = parse_ip(text.substr(at + address_separator.size()));
    if (!ip) return fail(ErrorKind::invalid, msg::service::url_invalid(text));
    auto check = parse_http(type, text.substr(0, at), ip_text(*ip));
    return check && check->host.empty() ? fail(ErrorKind::invalid, msg::service::url_invalid(text)) : check;
  }
  const bool lacks_host = text.starts_with('/') || text.starts_with(':');
  const auto target = parse_probe_target(lacks_host ? fmt::format("{}://host{}", type.name, text) : text);
  if (!target || target->path.empty()) return fail(ErrorKind::invalid, msg::service::url_invalid(text));
  if (type.kind == Kind::https && !target->uses_tls)
    return fail(ErrorKind::invalid, msg::health_check::url_lacks_tls(text));
  Check check{target->uses_tls ? Kind::https : Kind::http, default_address, target->port, target->path};
  // A host name only selects the virtual host. The check must not depend on a name server.
  if (const auto ip = address_of_host(target->host))
    check.address = ip_text(*ip);
  else if (!lacks_host)
    check.host = target->host;
  return check;
}

Result<Check> parse_port(const CheckType& type, const std::string& text, const std::string& default_address) {
  const bool lacks_host = text.find(':') == std::string::npos;
  const auto target = parse_probe_target((lacks_host ? "tcp:localhost:" : "tcp:") + text);
  const auto ip = target ? address_of_host(target->host) : std::nullopt;
  if (!ip) return fail(ErrorKind::invalid, msg::service::port_invalid(text));
  return Check{type.kind, lacks_host ? default_address : ip_text(*ip), target->port};
}

Result<Check> parse_connection(const CheckType& type, const std::string& text, const std::string& default_address) {
  const auto parse = type.operand == Operand::url ? parse_http : parse_port;
  if (!text.ends_with(node_suffix)) return parse(type, text, default_address);
  auto check = parse(type, std::string(trim(text.substr(0, text.size() - node_suffix.size()))), node_address);
  if (check && check->address != node_address) return fail(ErrorKind::invalid, msg::check_options::two_addresses(text));
  return check;
}

/// Parses the text of a check from its type on.
Result<Check> parse_type_and_operand(std::string_view text, const std::string& default_address) {
  const auto invalid = [&text] { return fail(ErrorKind::invalid, msg::vip::invalid_check(text)); };
  const auto name = text.substr(0, text.find(' '));
  const std::string rest(trim(text.substr(name.size())));
  const auto* type = find_type(name);
  if (type == nullptr || rest.empty()) return invalid();
  if (type->operand == Operand::command) return Check{.kind = type->kind, .argument = rest};
  if (const auto all = words(rest); all.size() > 1 && is_option(all.back()))
    return fail(ErrorKind::invalid, msg::check_options::misplaced(all.back(), name));
  if (type->operand == Operand::url || type->operand == Operand::port)
    return parse_connection(*type, rest, default_address);
  // The name and the path become part of a command, so they must be one word for a shell.
  const bool is_word = rest.find_first_of(" \t\r\n|&;<>()$`\\\"'*?[]") == std::string::npos && !rest.starts_with('-');
  if (!is_word || (type->operand == Operand::path && !rest.starts_with('/'))) return invalid();
  return Check{.kind = type->kind, .argument = rest};
}

std::string type_and_operand_text(const Check& check, const std::string& default_address) {
  const auto& type = type_of(check);
  const auto address = check.address == default_address ? "" : bracketed(check.address);
  if (type.operand == Operand::port)
    return fmt::format("{} {}{}{}", type.name, address, address.empty() ? "" : ":", check.port);
  if (type.operand != Operand::url) return fmt::format("{} {}", type.name, check.argument);
  const auto& host = check.host.empty() ? address : check.host;
  const bool is_default_port = check.port == (check.kind == Kind::https ? 443 : 80);
  const auto text = fmt::format("{} {}{}{}", type.name, host.empty() ? "" : fmt::format("{}://{}", type.name, host),
                                is_default_port ? "" : fmt::format(":{}", check.port), check.argument);
  return check.host.empty() || address.empty() ? text : fmt::format("{}{}{}", text, address_separator, check.address);
}

}  // namespace

const CheckType& type_of(const Check& check) { return check_types.at(static_cast<std::size_t>(check.kind)); }

std::string all_check_forms() {
  std::vector<std::string> forms;
  forms.reserve(check_types.size());
  for (const auto& type : check_types) forms.push_back(fmt::format("'{} {}'", type.name, type.operand_syntax));
  return join(forms, ", ");
}

bool is_check_kind(std::string_view word) { return find_type(word) != nullptr; }

Result<Check> parse_check(std::string_view text, const std::string& default_address) {
  auto options = parse_options(text);
  if (!options) return pass(options.error());
  const auto rest = without_options(text);
  auto check = parse_type_and_operand(rest.empty() ? trim(text) : rest, default_address);
  if (!check) return check;
  if (!options->statuses.empty() && !check->is_http())
    return fail(ErrorKind::invalid, msg::check_options::status_needs_http(type_of(*check).name));
  check->options = std::move(*options);
  return check;
}

std::string check_text(const Check& check, const std::string& default_address) {
  const bool is_at_node = check.address == node_address;
  return fmt::format("{}{}{}", options_text(check.options),
                     type_and_operand_text(check, is_at_node ? check.address : default_address),
                     is_at_node ? node_suffix : "");
}

bool needs_release_0_5(const Check& check) { return check.options != Options() || check.address == node_address; }

Check with_default_options(Check check) {
  check.options = {};
  return check;
}

std::vector<std::pair<std::string, std::string>> check_parameters(const Check& check) {
  // Every release has stored these two types with `port`. Another form would restart the existing checks.
  const bool uses_port = (check.kind == Kind::http || check.kind == Kind::tcp) && !needs_release_0_5(check);
  return {{"address", check.address == node_address ? "" : check.address},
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
  if (needs_release_0_5(check)) return fmt::format("{}{}", new_text_marker, check_text(check, loopback_address));
  const auto& type = type_of(check);
  if (!type.command_prefix) return fmt::format("{}{}", text_marker, check_text(check, loopback_address));
  // The tracker recognizes these commands, and makes the checks without the named programs.
  if (type.operand == Operand::port) return fmt::format("{}{} {}", *type.command_prefix, check.address, check.port);
  return fmt::format("{}{}", *type.command_prefix, check.argument);
}

Check check_from_script(const std::string& script) {
  if (script.starts_with(new_text_marker))
    if (auto check = parse_check(script.substr(new_text_marker.size()), loopback_address);
        check && tracker_script(*check) == script)
      return std::move(*check);
  for (const auto& type : check_types) {
    const auto prefix = type.command_prefix.value_or(text_marker);
    if (!script.starts_with(prefix)) continue;
    auto text = script.substr(prefix.size());
    if (const auto all = words(text); type.command_prefix && type.operand == Operand::port && all.size() == 2)
      text = fmt::format("{}:{}", bracketed(all[0]), all[1]);
    const auto check =
        parse_check(type.command_prefix ? fmt::format("{} {}", type.name, text) : text, loopback_address);
    if (check && check->kind != Kind::command && tracker_script(*check) == script) return *check;
  }
  return {.kind = Kind::command, .argument = script};
}

std::string check_name(const Check& check) {
  constexpr std::size_t max_length = 40;
  const auto& type = type_of(check);
  if (type.operand == Operand::url || type.operand == Operand::command) return std::string(type.name);
  auto name = check_text(with_default_options(check), loopback_address).substr(0, max_length);
  std::ranges::replace_if(name, [](char c) { return name_characters.find(c) == std::string_view::npos; }, '-');
  return name;
}

bool is_numbered_name(std::string_view name, std::string_view stem) {
  if (!name.starts_with(stem)) return false;
  name.remove_prefix(stem.size());
  return name.empty() || (name.starts_with('-') && parse_uint(name.substr(1)).has_value());
}

}  // namespace relevo::health

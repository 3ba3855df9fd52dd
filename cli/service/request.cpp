// Validates each option. The values become arguments of systemctl and of agents that run as root, so each kind of value
// has a fixed set of characters.
#include "cli/service/request.hpp"

#include <algorithm>
#include <array>

#include "cli/hostd/protocol/loopback.hpp"
#include "common/base/text.hpp"
#include "common/health/probe_target.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::cli::service {
namespace {

constexpr std::size_t max_value_length = 255;

/// Returns whether the text has only ASCII letters, digits and the characters in `others`.
bool consists_of(std::string_view text, std::string_view others) {
  return !text.empty() && text.size() <= max_value_length && std::ranges::all_of(text, [&](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           others.find(c) != std::string_view::npos;
  });
}

/// Returns an absolute path without empty parts, or an empty string if the text is not a plain absolute path.
std::string plain_path(const std::string& text) {
  auto parts = split(text, '/');
  std::erase(parts, "");
  if (!text.starts_with('/') || !consists_of(text, "/._-:+@=") || std::ranges::count(parts, "..") != 0 ||
      std::ranges::count(parts, ".") != 0)
    return {};
  return "/" + join(parts, "/");
}

UserMessage unit_problem(const std::string& typed) {
  const auto unit = model::full_unit_name(typed);
  if (!consists_of(typed, ":-_.@\\") || typed.find_first_of("-.@") == 0 || !unit.ends_with(".service"))
    return msg::service::unit_invalid(typed);
  if (unit.ends_with("@.service")) return msg::service::unit_is_template(unit);
  constexpr std::array aliases{"corosync.service", "pacemaker.service", "pcsd.service"};
  if (unit.starts_with("relevo-") || std::ranges::count(aliases, unit) != 0) return msg::service::unit_is_cluster(unit);
  return {};
}

std::string default_name(const std::string& unit) {
  const auto name = short_unit_name(unit);
  // An ID cannot start with a digit.
  return edit::vip::sanitize_id(name.find_first_of("0123456789:\\") == 0 ? "unit-" + name : name);
}

Result<HealthCheck> parse_http_check(const std::string& text, const std::string& address) {
  const bool is_path = text.starts_with('/');
  const auto target = health::parse_probe_target(is_path ? "http://host" + text : text);
  if (!target || target->path.empty()) return fail(msg::service::url_invalid(text));
  if (target->uses_tls) return fail(msg::service::url_uses_tls());
  HealthCheck check{address, target->port, target->path};
  // A host name only selects the virtual host. The check must not depend on a name server.
  if (const auto ip = parse_ip(target->host == "localhost" ? "127.0.0.1" : target->host))
    check.address = ip_text(*ip);
  else if (!is_path)
    check.host = target->host;
  return check;
}

void parse_check(const Request& request, Definition& definition, edit::EditResult& result) {
  if (!request.http.empty() && !request.tcp.empty()) {
    result.add_error(msg::service::two_checks(), "tcp");
  } else if (!request.http.empty()) {
    if (const auto check = parse_http_check(request.http, definition.address))
      definition.check = *check;
    else
      result.add_error(check.error().reason, "http");
  } else if (!request.tcp.empty()) {
    const auto port = parse_uint(request.tcp).value_or(0);
    if (port == 0 || port > UINT16_MAX) result.add_error(msg::service::port_invalid(request.tcp), "tcp");
    definition.check = HealthCheck{definition.address, static_cast<std::uint16_t>(port)};
  }
}

void parse_file_system(const Request& request, Definition& definition, edit::EditResult& result) {
  if (request.device.empty() && request.directory.empty() && request.fstype.empty()) return;
  if (request.everywhere) return result.add_error(msg::service::file_system_everywhere(), "everywhere");
  if (request.device.empty() || request.directory.empty() || request.fstype.empty())
    return result.add_error(msg::service::file_system_incomplete(), request.device.empty()      ? "device"
                                                                    : request.directory.empty() ? "directory"
                                                                                                : "fstype");
  const FileSystem wanted{plain_path(request.device), plain_path(request.directory), request.fstype};
  if (!wanted.device.starts_with("/dev/")) result.add_error(msg::service::device_invalid(request.device), "device");
  // A mount would hide these directories from the system, and the agent kills their users before it unmounts.
  constexpr std::array system_directories{"",          "/",        "/bin",     "/boot",   "/dev",     "/etc",
                                          "/lib",      "/proc",    "/root",    "/run",    "/sbin",    "/sys",
                                          "/tmp",      "/usr",     "/var",     "/lib64",  "/usr/bin", "/usr/lib",
                                          "/usr/sbin", "/var/lib", "/var/log", "/var/run"};
  if (std::ranges::count(system_directories, wanted.directory) != 0)
    result.add_error(msg::service::directory_invalid(request.directory), "directory");
  // These types need a lock manager, or have no block device.
  constexpr std::array other_types{"gfs2", "ocfs2", "nfs", "nfs4", "cifs", "none", "swap"};
  if (!consists_of(wanted.type, "") || std::ranges::count(other_types, wanted.type) != 0)
    result.add_error(msg::service::fstype_invalid(wanted.type), "fstype");
  definition.file_system = wanted;
}

}  // namespace

std::string short_unit_name(const std::string& unit) {
  const auto stem = unit.substr(0, unit.rfind('.'));
  // Without its suffix, `backup.timer.service` would name a timer.
  return model::full_unit_name(stem) == unit ? stem : unit;
}

Definition parse_request(const Request& request, edit::EditResult& result) {
  Definition definition;
  if (auto problem = unit_problem(request.unit); !problem.empty()) result.add_error(std::move(problem), "unit");
  definition.unit = model::full_unit_name(request.unit);
  definition.name = request.name.empty() ? default_name(definition.unit) : request.name;
  if (auto problem = edit::invalid_name_message(msg::edit::kind_resource(), definition.name); !problem.empty())
    result.add_error(std::move(problem), "name");
  definition.everywhere = request.everywhere;

  if (const auto address = edit::vip::parse_address_argument(request.vip))
    definition.address = ip_text(address->ip);
  else
    result.add_error(request.vip.empty() ? msg::service::address_required() : address.error().reason, "vip");
  if (hostd::protocol::is_loopback_address(definition.address))
    result.add_error(msg::vip_command::address_is_loopback(definition.address), "vip");

  parse_check(request, definition, result);
  parse_file_system(request, definition, result);
  if (!request.gateway.empty()) {
    if (const auto gateway = parse_ip(request.gateway)) definition.gateway = ip_text(*gateway);
    if (definition.gateway.empty() || definition.gateway == definition.address ||
        hostd::protocol::is_loopback_address(definition.gateway))
      result.add_error(msg::service::gateway_invalid(request.gateway), "gateway");
  }
  if (!request.start_timeout.empty()) {
    definition.start_timeout = parse_duration(request.start_timeout).value_or(0s);
    if (*definition.start_timeout < 5s || *definition.start_timeout > 20min)
      result.add_error(msg::service::timeout_invalid(request.start_timeout), "start_timeout");
  }
  return definition;
}

}  // namespace relevo::cli::service

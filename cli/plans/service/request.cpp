// Validates each option. The values become arguments of systemctl and of agents that run as root, so each kind of value
// has a fixed set of characters.
#include "cli/plans/service/request.hpp"

#include <algorithm>
#include <array>
#include <tuple>

#include "cli/hostd/protocol/loopback.hpp"
#include "cli/plans/mirror/protocol.hpp"
#include "common/base/text.hpp"
#include "common/health/probe_target.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/file_sync/declaration.hpp"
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

Names with_first(const std::string& first, Names others) {
  if (!first.empty()) others.insert(others.begin(), first);
  return others;
}

/// The options that change one list of a service.
struct ListOptions {
  const char* option;
  Names given, added, removed;
  bool replaces;    ///< `given` replaces the list instead of extending it
  bool knows_list;  ///< otherwise only the syntax is validated
};

/// Applies the options to `list`. `parse` returns the canonical form of an element.
template <class T, class Parse>
void change_list(std::vector<T>& list, const ListOptions& options, const Parse& parse, edit::EditResult& result) {
  std::vector<T> seen;
  const auto for_each = [&](const Names& texts, const auto& use) {
    for (const auto& text : texts)
      if (const Result<T> value = parse(text); !value)
        result.add_error(value.error().reason, options.option);
      else if (std::ranges::count(seen, *value) != 0)
        result.add_error(msg::service_update::given_twice(text), options.option);
      else
        use(seen.emplace_back(*value), text);
  };
  if (options.replaces && !options.given.empty()) list.clear();
  const auto add = [&](const T& value, const std::string&) {
    if (std::ranges::count(list, value) == 0) list.push_back(value);
  };
  for_each(options.given, add);
  // The given elements take the given order, and the others keep their positions.
  auto next = seen.begin();
  for (auto& value : list)
    if (next != seen.end() && std::ranges::count(seen, value) != 0) value = *next++;
  for_each(options.added, add);
  for_each(options.removed, [&](const T& value, const std::string& text) {
    if (std::erase(list, value) == 0 && options.knows_list)
      result.add_error(msg::service_update::not_a_part(text), options.option);
  });
}

Result<std::string> parse_unit(const std::string& typed) {
  if (auto problem = unit_problem(typed); !problem.empty()) return fail(std::move(problem));
  return model::full_unit_name(typed);
}

Result<std::string> parse_vip(const std::string& typed) {
  const auto address = edit::vip::parse_address_argument(typed);
  if (!address) return pass(address.error());
  auto text = ip_text(address->ip);
  if (hostd::protocol::is_loopback_address(text)) return fail(msg::vip_command::address_is_loopback(text));
  return text;
}

void parse_units_and_addresses(const Request& request, bool is_complete, Definition& definition,
                               edit::EditResult& result) {
  const bool is_update = !request.service.empty();
  const auto units = with_first(request.unit, request.units), vips = with_first(request.vip, request.vips);
  change_list(definition.units, {"unit", units, request.add_units, request.remove_units, is_update, is_complete},
              parse_unit, result);
  change_list(definition.addresses, {"vip", vips, request.add_vips, request.remove_vips, is_update, is_complete},
              parse_vip, result);
  if (!definition.units.empty())
    definition.unit = definition.units.front();
  else if (is_complete && units.empty())
    result.add_error(is_update ? msg::service_update::unit_required() : msg::service::unit_invalid(""), "unit");
  if (!definition.addresses.empty())
    definition.address = definition.addresses.front();
  else if (is_complete && vips.empty())
    result.add_error(msg::service::address_required(), "vip");
}

/// Also accepts the forms that `relevo service list` prints: a URL, and `tcp:ADDRESS:PORT`.
Result<HealthCheck> parse_check(std::string text, const std::string& address) {
  text = std::string(trim(text));
  const auto target = health::without_options(text);
  const auto start = text.size() - target.size();
  if (target.starts_with("http://") || target.starts_with("https://"))
    text.insert(start, "http ");
  else if (target.starts_with("tcp:"))
    text.replace(start, 4, "tcp ");
  return health::parse_check(text, address);
}

void parse_checks(const Request& request, bool is_complete, const Definition& current, Definition& definition,
                  edit::EditResult& result) {
  auto& checks = definition.checks;
  for (auto& check : checks)
    if (is_listed(current.addresses, check.address) && !is_listed(definition.addresses, check.address))
      check.address = definition.address;
  const auto previous = checks;
  const bool clears = request.checks == Names{no_value};
  if (clears || (!request.service.empty() && !request.checks.empty())) checks.clear();
  const auto replace = [&](const std::string& option, const std::string& text, const auto& is_of_kind) {
    if (text.empty()) return;
    std::erase_if(checks, is_of_kind);
    if (text == no_value) return;
    const auto check = parse_check(option + " " + text, definition.address);
    if (!check) return result.add_error(check.error().reason, option);
    // A path alone does not change where an existing check connects to.
    const auto existing = std::ranges::find_if(previous, is_of_kind);
    checks.emplace_back(is_path_only(text) && existing != previous.end() ? *existing : *check).argument =
        check->argument;
  };
  replace("http", request.http, [](const HealthCheck& one) { return one.is_http(); });
  replace("tcp", request.tcp, [](const HealthCheck& one) { return one.kind == HealthCheck::Kind::tcp; });
  change_list(
      checks,
      {"check", clears ? Names() : request.checks, request.add_checks, request.remove_checks, false, is_complete},
      [&](const std::string& text) { return parse_check(text, definition.address); }, result);
}

Result<std::string> parse_local_file(std::string pattern) {
  while (pattern.size() > 1 && pattern.ends_with('/')) pattern.pop_back();
  const auto is_control = [](unsigned char c) { return c < ' ' || c == '\x7f'; };
  if (pattern.find_first_of("/*") != 0 || std::ranges::any_of(pattern, is_control))
    return fail(msg::service_update::local_files_invalid(pattern));
  return pattern;
}

void parse_local_files(const Request& request, Definition& definition, edit::EditResult& result) {
  if (request.local_files == Names{no_value}) return definition.local_files.clear();
  // The meta attribute separates its patterns by commas, so a pattern cannot contain one.
  const auto given = request.local_files.empty() ? Names() : split(join(request.local_files, ","), ',');
  change_list(definition.local_files, {"local_files", given, {}, {}, !request.service.empty(), false}, parse_local_file,
              result);
}

Result<std::string> parse_synced_path(std::string path) {
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  return file_sync::check_path(path).map([&] { return path; });
}

void parse_synced_paths(const Request& request, Definition& definition, edit::EditResult& result) {
  if (request.files == Names{no_value}) return definition.files.clear();
  change_list(definition.files, {"files", request.files, {}, {}, !request.service.empty(), false}, parse_synced_path,
              result);
}

/// Returns whether the option is valid.
bool parse_timeout(const std::string& text, std::chrono::milliseconds longest,
                   std::optional<std::chrono::milliseconds>& timeout) {
  if (text == no_value) timeout.reset();
  if (text.empty() || text == no_value) return true;
  timeout = parse_duration(text).value_or(0s);
  return *timeout >= 5s && *timeout <= longest;
}

void check_mount_point(const std::string& typed, edit::EditResult& result) {
  // A mount would hide these directories from the system, and the agent kills their users before it unmounts.
  constexpr std::array system_directories{"",          "/",        "/bin",     "/boot",   "/dev",     "/etc",
                                          "/lib",      "/proc",    "/root",    "/run",    "/sbin",    "/sys",
                                          "/tmp",      "/usr",     "/var",     "/lib64",  "/usr/bin", "/usr/lib",
                                          "/usr/sbin", "/var/lib", "/var/log", "/var/run"};
  if (std::ranges::count(system_directories, plain_path(typed)) != 0)
    result.add_error(msg::service::directory_invalid(typed), "directory");
}

void parse_file_system(Request request, bool is_complete, Definition& definition, edit::EditResult& result) {
  if (request.directory.empty() && request.fstype.empty()) {
    if (request.device == no_value) return definition.file_system.reset();
    if (request.device.empty()) return;
  }
  if (const auto& current = definition.file_system) {
    if (request.device.empty()) request.device = current->device;
    if (request.directory.empty()) request.directory = current->directory;
    if (request.fstype.empty()) request.fstype = current->type;
  }
  if (!is_complete) return;
  if (request.device.empty() || request.directory.empty() || request.fstype.empty())
    return result.add_error(msg::service::file_system_incomplete(), request.device.empty()      ? "device"
                                                                    : request.directory.empty() ? "directory"
                                                                                                : "fstype");
  const FileSystem wanted{plain_path(request.device), plain_path(request.directory), request.fstype};
  if (!wanted.device.starts_with("/dev/")) result.add_error(msg::service::device_invalid(request.device), "device");
  check_mount_point(request.directory, result);
  // These types need a lock manager, or have no block device.
  constexpr std::array other_types{"gfs2", "ocfs2", "nfs", "nfs4", "cifs", "none", "swap"};
  if (!consists_of(wanted.type, "") || std::ranges::count(other_types, wanted.type) != 0)
    result.add_error(msg::service::fstype_invalid(wanted.type), "fstype");
  definition.file_system = wanted;
}

/// An existing mirror accepts only another device. A form of the web UI repeats the values of its file system.
void parse_existing_mirror(const Request& request, Definition& definition, edit::EditResult& result) {
  const auto mount = definition.file_system.value_or(FileSystem());
  const auto differs = [](const std::string& given, const std::string& value) {
    return !given.empty() && given != value;
  };
  if (request.mirror == no_value || differs(request.device, mount.device) || differs(request.fstype, mount.type) ||
      (!request.directory.empty() && plain_path(request.directory) != mount.directory) ||
      (!request.mirror.empty() && !definition.file_system))
    result.add_error(msg::mirror_setup::cannot_change(definition.name), "device");
  else if (!request.mirror.empty())
    definition.mirror->device = plain_path(request.mirror);
}

void parse_new_mirror(const Request& request, bool is_complete, Definition& definition, edit::EditResult& result) {
  if (!request.device.empty() || !request.fstype.empty())
    return result.add_error(msg::mirror_setup::options_conflict(), "mirror");
  if (!is_complete) return;
  if (definition.file_system) return result.add_error(msg::mirror_setup::has_shared_disk(definition.name), "mirror");
  if (request.directory.empty()) return result.add_error(msg::mirror_setup::options_incomplete(), "directory");
  check_mount_point(request.directory, result);
  if (!definition.name.empty() && !mirror::is_resource_name(definition.name))
    result.add_error(msg::mirror_setup::name_invalid(definition.name), "name");
  definition.mirror = {definition.name, plain_path(request.mirror)};
  definition.file_system = definition.mirror->file_system(plain_path(request.directory));
}

void parse_storage(const Request& request, bool is_complete, Definition& definition, edit::EditResult& result) {
  const bool names_device = !request.mirror.empty() && request.mirror != no_value;
  if (names_device && !plain_path(request.mirror).starts_with("/dev/"))
    result.add_error(msg::service::device_invalid(request.mirror), "mirror");
  else if (definition.mirror)
    parse_existing_mirror(request, definition, result);
  else if (names_device)
    parse_new_mirror(request, is_complete, definition, result);
  else
    parse_file_system(request, is_complete, definition, result);
}

}  // namespace

std::string short_unit_name(const std::string& unit) {
  const auto stem = unit.substr(0, unit.rfind('.'));
  // Without its suffix, `backup.timer.service` would name a timer.
  return model::full_unit_name(stem) == unit ? stem : unit;
}

std::string default_name(const std::string& unit) {
  const auto name = short_unit_name(unit);
  // An ID cannot start with a digit.
  return edit::vip::sanitize_id(name.find_first_of("0123456789:\\") == 0 ? "unit-" + name : name);
}

bool is_listed(const Names& names, std::string_view name) { return std::ranges::find(names, name) != names.end(); }

std::string timeout_text(std::chrono::milliseconds time) {
  return time % 1s == 0s ? fmt::format("{}s", time / 1s) : fmt::format("{}ms", time.count());
}

Request request_of(const Definition& definition) {
  Request request{.service = definition.name,
                  .name = definition.name,
                  .gateway = definition.gateway,
                  .vips = definition.addresses,
                  .local_files = definition.local_files,
                  .files = definition.files,
                  .everywhere = definition.everywhere};
  for (const auto& unit : definition.units) request.units.push_back(short_unit_name(unit));
  for (const auto& check : definition.checks) request.checks.push_back(health::check_text(check, definition.address));
  if (const auto& mount = definition.file_system; mount && definition.mirror)
    std::tie(request.mirror, request.directory) = std::tie(definition.mirror->device, mount->directory);
  else if (mount)
    std::tie(request.device, request.directory, request.fstype) =
        std::tie(mount->device, mount->directory, mount->type);
  if (definition.start_timeout) request.start_timeout = timeout_text(*definition.start_timeout);
  if (definition.stop_timeout) request.stop_timeout = timeout_text(*definition.stop_timeout);
  return request;
}

bool is_path_only(std::string_view http) { return http.starts_with('/') && words(http).size() == 1; }

bool has_checks_of_release_0_5(const Request& request) {
  Names texts{"http " + request.http, "tcp " + request.tcp};
  for (const auto* list : {&request.checks, &request.add_checks}) texts.insert(texts.end(), list->begin(), list->end());
  return std::ranges::any_of(texts, [](const auto& text) {
    return parse_check(text, health::loopback_address).map(health::needs_release_0_5).value_or(false);
  });
}

Names typed_addresses(const Request& request) {
  auto all = with_first(request.vip, request.vips);
  all.insert(all.end(), request.add_vips.begin(), request.add_vips.end());
  return all;
}

std::set<std::uint16_t> checked_ports(const Definition& definition) {
  std::set<std::uint16_t> ports;
  for (const auto& check : definition.checks)
    if (is_listed(definition.addresses, check.address)) ports.insert(check.port);
  return ports;
}

Definition parse_request(const Request& request, edit::EditResult& result, const Definition& current) {
  const bool is_complete = request.service.empty() || !current.units.empty();
  auto definition = current;
  parse_units_and_addresses(request, is_complete, definition, result);
  if (!request.name.empty()) definition.name = request.name;
  if (definition.name.empty() && !definition.unit.empty()) definition.name = default_name(definition.unit);
  if (auto problem = edit::invalid_name_message(msg::edit::kind_resource(), definition.name);
      !problem.empty() && !definition.name.empty())
    result.add_error(std::move(problem), "name");
  if (request.everywhere && request.no_everywhere)
    result.add_error(msg::service_update::everywhere_conflict(), "everywhere");
  definition.everywhere = request.everywhere || (current.everywhere && !request.no_everywhere);

  parse_checks(request, is_complete, current, definition, result);
  parse_storage(request, is_complete, definition, result);
  parse_local_files(request, definition, result);
  parse_synced_paths(request, definition, result);
  if (definition.everywhere && definition.file_system)
    result.add_error(msg::service::file_system_everywhere(), "everywhere");
  if (!request.gateway.empty()) definition.gateway.clear();
  if (!request.gateway.empty() && request.gateway != no_value) {
    if (const auto gateway = parse_ip(request.gateway)) definition.gateway = ip_text(*gateway);
    if (definition.gateway.empty() || is_listed(definition.addresses, definition.gateway) ||
        hostd::protocol::is_loopback_address(definition.gateway))
      result.add_error(msg::service::gateway_invalid(request.gateway), "gateway");
  }
  if (!parse_timeout(request.start_timeout, 2h, definition.start_timeout))
    result.add_error(msg::service::timeout_invalid(request.start_timeout), "start_timeout");
  if (!parse_timeout(request.stop_timeout, 24h, definition.stop_timeout))
    result.add_error(msg::service_update::stop_timeout_invalid(request.stop_timeout), "stop_timeout");
  return definition;
}

}  // namespace relevo::cli::service

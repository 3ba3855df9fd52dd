// Parses /proc/net/tcp and its relatives, and matches processes with resources.
#include "resmgr/doctor/sockets.hpp"

#include <algorithm>
#include <charconv>
#include <cstring>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/trial_start.hpp"

namespace relevo::doctor {
namespace {

std::uint32_t hexadecimal(std::string_view text) {
  std::uint32_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value, 16);
  return value;
}

/// The kernel prints an address as 32-bit numbers in the byte order of the host.
std::string scope_of(std::string_view digits, const std::set<std::string>& virtual_addresses) {
  namespace scope = takeover::listener_scope;
  Address address;
  address.family = digits.size() == 8 ? Address::Family::v4 : Address::Family::v6;
  for (std::size_t i = 0; i < 4 && 8 * i < digits.size(); ++i) {
    const auto number = hexadecimal(digits.substr(8 * i, 8));
    std::memcpy(&address.bytes[4 * i], &number, sizeof number);
  }
  // An IPv6 socket can be bound to an IPv4 address.
  constexpr std::array<std::uint8_t, 12> mapped{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
  if (std::equal(mapped.begin(), mapped.end(), address.bytes.begin()))
    address = {Address::Family::v4, {address.bytes[12], address.bytes[13], address.bytes[14], address.bytes[15]}};
  if (address.bytes == Address().bytes) return scope::any;
  auto text = ip_text(address);
  if (text.starts_with("127.")) return text;
  return text == "::1" ? scope::ipv6_loopback : virtual_addresses.contains(text) ? scope::virtual_ip : scope::host;
}

}  // namespace

std::map<std::string, takeover::Listener> parse_socket_table(std::string_view table, const std::string& protocol,
                                                             const std::set<std::string>& virtual_addresses) {
  constexpr std::size_t address_field = 1, state_field = 3, inode_field = 9;
  constexpr std::uint32_t first_ephemeral_port = 32768;
  const bool is_tcp = protocol == "TCP";
  const std::string_view listening_state = is_tcp ? "0A" : "07";
  std::map<std::string, takeover::Listener> listeners;
  for (const auto& line : split(table, '\n')) {
    const auto fields = words(line);
    if (fields.size() <= inode_field || fields[state_field] != listening_state) continue;
    const auto local = split(fields[address_field], ':');
    const auto port = local.size() == 2 ? hexadecimal(local[1]) : 0;
    // The UDP socket of a client looks like that of a server, and would change the published results all the time.
    if (port == 0 || port > UINT16_MAX || (!is_tcp && port >= first_ephemeral_port)) continue;
    listeners[fields[inode_field]] = {protocol, static_cast<std::uint16_t>(port), scope_of(local[0], virtual_addresses),
                                      ""};
  }
  return listeners;
}

bool belongs_to(const ProcessFiles& process, const ResourceCheck& resource) {
  const auto contains = [](const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
  };
  // The host sees the processes of a trial start, which have the same units and command lines.
  if (model::is_trial_cgroup(process.cgroup)) return false;
  if (!model::agent_class(resource.standard).follows_ocf_api) {
    const auto members = model::unit_members(resource.type, resource.parameter(model::units_variable));
    return std::ranges::any_of(members, [&](const std::string& unit) {
      return contains(process.cgroup, "/" + unit + "\n") || contains(process.cgroup, "/" + unit + "/");
    });
  }
  // A daemon inherits the variables of the agent that has started it.
  if (contains(process.environment, "OCF_RESOURCE_INSTANCE=" + resource.id + '\0')) return true;
  // Some daemons overwrite their variables, but their command line names their configuration.
  auto line = process.command_line;
  std::ranges::replace(line, '\0', ' ');
  line += ' ';
  for (const auto* name : {"configfile", "conffile", "config", "named_config", "pgdata"})
    if (const auto path = resource.parameter(name); path.starts_with('/') && contains(line, path + " ")) return true;
  return resource.type == "nginx" && resource.parameter("configfile").empty() &&
         contains(line, " -c /etc/nginx/nginx.conf ");
}

}  // namespace relevo::doctor

// Each interface is one end of a veth pair. The other end is in the same namespace, and has no address.
#include "cli/diagnosis/trial/sandbox/network.hpp"

#include <arpa/inet.h>
#include <sys/socket.h>

#include <array>
#include <cstring>

#include "cli/diagnosis/trial/plan/findings.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/net/addresses.hpp"
#include "common/net/links.hpp"

namespace relevo::cli::trial {
namespace {

/// Nothing listens here, so a query fails at once. A raw socket still receives a copy.
constexpr const char* name_server = "127.0.0.153";

}  // namespace

Network::Network(const Setup& setup) : setup_(setup) {
  const auto links = net::links();
  const auto addresses = net::addresses();
  setup_.require(links && addresses, "netlink");
  std::string routes;
  for (const auto& link : *links) {
    std::string own;
    for (const auto& one : *addresses) {
      const auto ip = ip_text(one.ip);
      if (one.interface != link.index || ip == "127.0.0.1" || ip == "::1" || net::is_link_local(one.ip)) continue;
      const bool is_ipv6 = ip.find(':') != std::string::npos;
      own += fmt::format("address replace {}/{} dev {}{}\n", ip, one.prefix, link.name, is_ipv6 ? " nodad" : "");
      if (link.up && !link.loopback)
        routes.insert(0, fmt::format("route replace {}/0 dev {}\n", is_ipv6 ? "::" : "0.0.0.0", link.name));
    }
    // A host with containers has hundreds of these.
    if (own.empty() && link.name.starts_with("veth")) continue;
    interfaces_[link.index] = link.name;
    commands_ += fmt::format("link set dev {} {}\n{}", link.name, link.up ? "up" : "down", own);
  }
  commands_ += routes;
  for (const auto* name : {"ipv4/ip_nonlocal_bind", "ipv6/ip_nonlocal_bind", "ipv4/ip_unprivileged_port_start",
                           "ipv6/bindv6only", "ipv6/conf/lo/disable_ipv6", "ipv4/ip_forward", "ipv4/ping_group_range"})
    if (const auto path = fmt::format("/proc/sys/net/{}", name); io::file_exists(path))
      sysctls_[path] = io::read_file(path).value_or("");
}

void Network::write_files(const Strings& host_entries) const {
  setup_.put_file("/etc/hosts", io::read_file("/etc/hosts").value_or("") + "\n" + join(host_entries, "\n") + "\n");
  setup_.put_file("/etc/resolv.conf", fmt::format("nameserver {}\noptions timeout:1 attempts:1\n", name_server));
}

void Network::configure() {
  for (const auto& [path, value] : sysctls_) setup_.require(write_text(path, value), path);
  // The kernel has created the loopback interface, and one for each tunnel module.
  for (const auto& [index, name] : interfaces_)
    if (!net::find_link(name))
      commands_.insert(
          0, fmt::format("link add name {0} type veth peer name trial{1}\nlink set dev trial{1} up arp off\n", name,
                         index));
  if (const auto done = run_tool("ip", {"-batch", "-"}, commands_); !done)
    setup_.finish({Obstacle::no_isolation, done.error().reason});
  queries_.reset(::socket(AF_INET, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_UDP));
  const sockaddr_in server{AF_INET, 0, {::inet_addr(name_server)}, {}};
  sockaddr address{};
  std::memcpy(&address, &server, sizeof server);
  setup_.require(::bind(queries_.get(), &address, sizeof server) == 0, name_server);
}

void Network::add_findings(Outcome& outcome) const {
  constexpr std::size_t max_names = 32, max_packets = 1000;
  std::array<char, 512> packet{};
  std::set<std::string> names;
  for (std::size_t i = 0; i < max_packets && names.size() < max_names; ++i) {
    const auto size = ::recv(queries_.get(), packet.data(), packet.size(), 0);
    if (size <= 0) break;
    names.insert(queried_name({packet.data(), static_cast<std::size_t>(size)}));
  }
  names.erase("");
  outcome.queried_names.assign(names.begin(), names.end());
  outcome.sought_peers =
      !run_tool("ip", {"neighbour", "show", "nud", "failed", "nud", "incomplete"}).value_or("").empty();
}

}  // namespace relevo::cli::trial

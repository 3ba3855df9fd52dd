// Writes and removes the lease record of a virtual IP, and detaches its routes before the address is removed.
#include "agents/address/record.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include "common/net/lease.hpp"
#include "common/net/source_routes.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::agents::ipaddr2 {

Answer record_lease(const Settings& s, const net::InterfaceAddress& address, const std::string& interface_name) {
  if (!s.lease) {
    net::remove_lease(s.state_folder, s.resource);
    return {};
  }
  ::mkdir(s.state_folder.c_str(), 0755);
  const auto written = net::write_lease(s.state_folder, s.resource,
                                        {address.ip, address.prefix, interface_name, std::chrono::seconds(*s.lease)});
  if (!written) return {model::ocf_error, written.error().reason};
  return {};
}

void adopt_address(const Settings& s, const net::InterfaceAddress& address, const std::string& interface_name) {
  if (!s.lease || ::access(net::lease_path(s.state_folder, s.resource).c_str(), F_OK) == 0) return;
  (void)record_lease(s, address, interface_name);  // after a failure, the next monitor tries again
}

void detach_routes(net::Host& host, const Settings& s, const net::InterfaceAddress& address) {
  if (!s.lease || address.ip.family != Address::Family::v4) return;
  net::detach_routes(s.state_folder, address, host.source_routes());
}

}  // namespace relevo::agents::ipaddr2

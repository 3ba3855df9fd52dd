// The network state of this host, for work on many addresses at once.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/net/addresses.hpp"
#include "common/net/find_interface.hpp"
#include "common/net/links.hpp"
#include "common/net/source_routes.hpp"

namespace relevo::net {

/// Reads each list from the kernel at most once, and makes all changes through one socket.
///
/// It sees only its own changes after that, so use a new object for each batch.
class Host {
 public:
  using Addresses = InterfaceAddresses;

  Host();
  ~Host();
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  [[nodiscard]] const Result<Addresses>& addresses();
  [[nodiscard]] const Result<std::vector<Link>>& links();
  [[nodiscard]] const std::vector<SourceRoute>& source_routes();
  /// These return null if there is no such item, or if the list cannot be read.
  [[nodiscard]] const InterfaceAddress* find_address(const Address& ip, int interface);
  [[nodiscard]] const Link* find_link(int index);
  [[nodiscard]] const Link* find_link(std::string_view name);

  /// Does what net::find_interface() does.
  Result<Place> find_interface(const Address& ip, const std::string& name, std::optional<std::uint8_t> prefix);
  /// Returns the place of an address that may be outside this host's subnets. Without `name`, that is the interface
  /// with the best route to the address, or else the first one that has an address. The default is a host prefix.
  Result<Place> find_routed_interface(const Address& ip, const std::string& name, std::optional<std::uint8_t> prefix);

  /// These do what the free functions of the same name do.
  [[nodiscard]] bool host_owns_prefix_route(const InterfaceAddress& address);
  bool promote_secondaries(const Link& link);
  Status add_address(const InterfaceAddress& address, const std::string& interface_name);
  Status extend_address(const InterfaceAddress& address, const std::string& interface_name);
  /// Invalidates the pointers to this address.
  Status remove_address(const InterfaceAddress& address, const std::string& interface_name);

 private:
  [[nodiscard]] Netlink* netlink();
  [[nodiscard]] const Result<Routes>& routes();

  std::unique_ptr<Netlink> netlink_;
  std::optional<Result<Addresses>> addresses_;
  std::optional<Result<std::vector<Link>>> links_;
  std::optional<Result<Routes>> routes_;
  std::optional<std::vector<Subnet>> own_subnets_;
  std::optional<std::vector<SourceRoute>> source_routes_;
  std::vector<std::pair<InterfaceAddress, bool>> prefix_routes_;
  std::map<int, bool> promotions_;  ///< by interface
};

}  // namespace relevo::net

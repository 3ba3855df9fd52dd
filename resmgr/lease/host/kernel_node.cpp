// Each listing starts a new net::Host, which reads the links and the routes only if they are needed.
#include "resmgr/lease/host/kernel_node.hpp"

#include <fcntl.h>
#include <poll.h>

#include "common/net/address_removals.hpp"
#include "common/net/prefix_route.hpp"
#include "common/net/source_routes.hpp"

namespace relevo::lease {

Instant KernelNode::now() const { return Instant(std::chrono::steady_clock::now().time_since_epoch()); }

void KernelNode::unlock() {
  lock_.reset();
  // The round has ended, and its lists can be large.
  host_.reset();
}

void KernelNode::mark_given_up(const std::string& resource) {
  const io::Fd file(::open(net::given_up_path(record_dir_, resource).c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
}

Status KernelNode::list() {
  const auto& listed = host_.emplace().addresses();
  return listed ? Status() : pass(listed.error());
}

std::optional<int> KernelNode::interface_index(const std::string& name) {
  const auto* link = host().find_link(name);
  return link != nullptr ? std::optional(link->index) : std::nullopt;
}

Status KernelNode::set_lifetime(const InterfaceAddress& address, std::uint32_t seconds, const std::string& interface) {
  auto changed = address;
  changed.valid_lft = seconds;
  // An address with the value 0 is deprecated on purpose.
  if (address.preferred_lft != 0) changed.preferred_lft = seconds;
  return address.valid_lft == net::forever ? net::change_lifetime(address, changed, interface)
                                           : host().extend_address(changed, interface);
}

Status KernelNode::add(const InterfaceAddress& address, const std::string& interface) {
  return host().add_address(address, interface);
}

Status KernelNode::remove(const InterfaceAddress& address, const std::string& interface) {
  return host().remove_address(address, interface);
}

bool KernelNode::promote_secondaries(const std::string& interface) {
  const auto* link = host().find_link(interface);
  return link != nullptr && host().promote_secondaries(*link);
}

std::size_t KernelNode::detach_routes(const InterfaceAddress& address) {
  return net::detach_routes(record_dir_, address, host().source_routes());
}

void KernelNode::reattach_routes(const Address& ip) { net::reattach_routes(record_dir_, ip); }

bool KernelNode::may_have_removals() const {
  pollfd input{removals_, POLLIN, 0};
  return removals_ < 0 || ::poll(&input, 1, 0) != 0;
}

std::vector<Removal> KernelNode::read_removals() {
  std::vector<Removal> removals;
  if (removals_ < 0) return removals;
  std::map<std::uint32_t, bool> is_manager;  // by sender
  for (const auto& [ip, sender] : net::read_address_removals(removals_)) {
    const auto [known, is_new] = is_manager.try_emplace(sender);
    if (is_new) known->second = net::is_network_manager(sender);
    removals.push_back({ip, known->second, sender != 0});
  }
  return removals;
}

bool KernelNode::has_network_manager() const { return net::is_network_manager(0); }

}  // namespace relevo::lease

// Skips the gaps in the address list of a node.
#include "common/config/link_numbers.hpp"

namespace relevo::config {

std::vector<std::size_t> link_numbers(const NodeConfig& node) {
  std::vector<std::size_t> numbers;
  for (std::size_t number = 0; number < node.addresses.size(); ++number)
    if (!node.addresses[number].empty()) numbers.push_back(number);
  return numbers;
}

std::vector<std::string> link_addresses(const NodeConfig& node) {
  auto addresses = node.addresses;
  std::erase(addresses, "");
  return addresses;
}

std::string first_address(const NodeConfig& node) {
  const auto addresses = link_addresses(node);
  return addresses.empty() ? std::string() : addresses.front();
}

bool has_link(const ClusterConfig& config, std::size_t number) {
  if (config.nodes.empty()) return false;
  const auto& addresses = config.nodes.front().addresses;
  return number < addresses.size() && !addresses[number].empty();
}

}  // namespace relevo::config

// Checks the addresses, links and options of a new cluster.
#include "cli/commands/hosts/setup_validation.hpp"

#include <map>
#include <set>

#include "cli/admin/cluster/config_options.hpp"
#include "common/base/address.hpp"
#include "common/message/codes/cluster_config.hpp"

namespace relevo::cli::hosts {
namespace {

using cluster_admin::NewCluster;
using cluster_admin::OptionGroup;
using cluster_admin::OptionValidator;

void validate_addresses(const NewCluster& cluster, OptionValidator& validator) {
  const std::size_t limit = cluster.transport == "knet" ? 8 : 1;
  const auto& first = cluster.nodes.front();
  config::OptionValues options(cluster.options.begin(), cluster.options.end());
  std::set<std::string> used;
  std::map<std::size_t, bool> link_is_ipv4;
  for (const auto& node : cluster.nodes) {
    if (node.addresses.size() > limit)
      validator.add_error(msg::cluster_config::too_many_addresses(node.name, cluster.transport, limit));
    if (node.addresses.size() != first.addresses.size())
      validator.add_error(msg::cluster_config::address_counts_differ(first.name, node.name));
    for (std::size_t link = 0; link < node.addresses.size(); ++link) {
      const auto& address = node.addresses[link];
      if (!used.insert(address).second) validator.add_error(msg::cluster_config::address_repeated(address));
      const auto ip = parse_ip(address);
      if (!ip) continue;
      const bool is_ipv4 = ip->family == Address::Family::v4;
      link_is_ipv4.emplace(link, is_ipv4);
      if (link_is_ipv4[link] != is_ipv4 || options["ip_version"] == (is_ipv4 ? "ipv6" : "ipv4"))
        validator.add_error(msg::cluster_config::address_family_differs(address, link));
    }
  }
}

void validate_link_numbers(const NewCluster& cluster, OptionValidator& validator) {
  std::set<std::uint64_t> used;
  for (const auto number : cluster_admin::link_numbers(cluster)) {
    if (number >= cluster.nodes.front().addresses.size())
      validator.add_error(msg::cluster_config::link_without_addresses(number));
    if (!used.insert(number).second)
      validator.add_error(msg::cluster_config::keyword_repeated(fmt::format("link linknumber={}", number)));
  }
}

}  // namespace

Status validate_setup_file(const NewCluster& cluster) {
  OptionValidator validator;
  const bool is_knet = cluster.transport == "knet";
  validate_addresses(cluster, validator);
  validate_link_numbers(cluster, validator);
  validator.check(is_knet ? OptionGroup::knet : OptionGroup::udp, cluster.options);
  for (const auto& link : cluster.links)
    validator.check(is_knet ? OptionGroup::knet_link : OptionGroup::udp_link, link);
  if (!is_knet && !cluster.compression.empty()) validator.add_error(msg::cluster_config::needs_knet("compression"));
  if (!is_knet && !cluster.crypto.empty()) validator.add_error(msg::cluster_config::needs_knet("crypto"));
  validator.check(OptionGroup::compression, cluster.compression);
  validator.check(OptionGroup::crypto, cluster.crypto);
  validator.check(OptionGroup::totem, cluster.totem);
  validator.check(OptionGroup::quorum, cluster.quorum);
  return validator.result();
}

Status validate_setup_option_names(const NewCluster& cluster) {
  OptionValidator validator;
  validator.check_names(cluster.transport == "knet" ? OptionGroup::knet : OptionGroup::udp, "totem", cluster.options);
  for (const auto& link : cluster.links) validator.check_names(OptionGroup::knet_link, "totem.interface", link);
  validator.check_names(OptionGroup::compression, "totem", cluster.compression);
  validator.check_names(OptionGroup::crypto, "totem", cluster.crypto);
  validator.check_names(OptionGroup::totem, "totem", cluster.totem);
  validator.check_names(OptionGroup::quorum, "quorum", cluster.quorum);
  return validator.result();
}

}  // namespace relevo::cli::hosts

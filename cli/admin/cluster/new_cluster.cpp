// Writes the sections of a new cluster.conf.
#include "cli/admin/cluster/new_cluster.hpp"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>

#include "cli/admin/cluster/config_options.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::cluster_admin {
namespace {

std::string lines_of(OptionGroup group, const Pairs& pairs, const char* indent = "    ") {
  config::OptionValues sorted;
  for (const auto& [name, value] : pairs)
    if (name != "broadcast")
      sorted[name_in_file(group, name)] = value;
    else if (parse_bool(value).value_or(false))
      sorted.emplace(name, "yes");
  std::string out;
  for (const auto& [name, value] : sorted) out += fmt::format("{}{}: {}\n", indent, name, value);
  return out;
}

std::string value_in(const Pairs& pairs, const std::string& name) {
  const auto found = std::ranges::find(pairs, name, &Pairs::value_type::first);
  return found == pairs.end() ? std::string() : found->second;
}

std::string interface_sections(const NewCluster& cluster) {
  const auto numbers = link_numbers(cluster);
  std::multimap<std::uint64_t, Pairs> links;
  for (std::size_t i = 0; i < numbers.size(); ++i)
    if (!cluster.links[i].empty()) links.emplace(numbers[i], cluster.links[i]);
  std::string text;
  for (auto& [number, link] : links) {
    if (value_in(link, "linknumber").empty()) link.emplace_back("linknumber", std::to_string(number));
    text += fmt::format("\n    interface {{\n{}    }}\n", lines_of(OptionGroup::knet_link, link, "        "));
  }
  return text;
}

}  // namespace

std::string link_option(const std::string& name) { return name_in_file(OptionGroup::knet_link, name); }

std::string generate_cluster_uuid() {
  std::array<std::uint8_t, 16> bytes{};
  randombytes_buf(bytes.data(), bytes.size());
  return to_hex(bytes.data(), bytes.size());
}

std::vector<std::uint64_t> link_numbers(const NewCluster& cluster) {
  std::set<std::uint64_t> given;
  for (const auto& link : cluster.links)
    if (const auto number = parse_uint(value_in(link, "linknumber"))) given.insert(*number);
  std::vector<std::uint64_t> numbers;
  std::uint64_t next = 0;
  for (const auto& link : cluster.links) {
    while (given.contains(next)) ++next;
    const auto number = parse_uint(value_in(link, "linknumber"));
    numbers.push_back(number ? *number : next++);
  }
  return numbers;
}

std::string config_text(const NewCluster& cluster) {
  auto text = fmt::format("totem {{\n    version: 2\n    cluster_name: {}\n    transport: {}\n", cluster.name,
                          cluster.transport);
  text += lines_of(OptionGroup::totem, cluster.totem) + lines_of(OptionGroup::knet, cluster.options) +
          lines_of(OptionGroup::compression, cluster.compression) + lines_of(OptionGroup::crypto, cluster.crypto);
  if (cluster.transport == "knet" && cluster.crypto.empty())
    text += "    crypto_cipher: aes256\n    crypto_hash: sha256\n";
  if (!cluster.uuid.empty()) text += fmt::format("    cluster_uuid: {}\n", cluster.uuid);
  text += interface_sections(cluster);
  text += "}\n\nnodelist {\n";
  for (std::size_t i = 0; i < cluster.nodes.size(); ++i) {
    const auto& node = cluster.nodes[i];
    if (i != 0) text += "\n";
    text += "    node {\n";
    if (node.addresses.empty()) text += fmt::format("        ring0_addr: {}\n", node.name);
    for (std::size_t link = 0; link < node.addresses.size(); ++link)
      text += fmt::format("        ring{}_addr: {}\n", link, node.addresses[link]);
    text += fmt::format("        name: {}\n        nodeid: {}\n    }}\n", node.name, i + 1);
  }
  text += "}\n\nquorum {\n    provider: corosync_votequorum\n" + lines_of(OptionGroup::quorum, cluster.quorum);
  if (cluster.nodes.size() == 2 && !parse_bool(value_in(cluster.quorum, "auto_tie_breaker")).value_or(false))
    text += "    two_node: 1\n";
  return text +
         "}\n\nlogging {\n    to_logfile: yes\n    logfile: /var/log/corosync/corosync.log\n    to_syslog: yes\n    "
         "timestamp: on\n}\n";
}

}  // namespace relevo::cli::cluster_admin

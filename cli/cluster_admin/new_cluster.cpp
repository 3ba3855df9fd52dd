// Writes the sections of a new cluster.conf, and converts the option names of pcs to those of the file.
#include "cli/cluster_admin/new_cluster.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string_view>

namespace relevo::cli::cluster_admin {
namespace {

/// Converts the pcs name of an option to its name in the configuration file.
std::string name_in_file(const std::string& section, const std::string& name) {
  static const std::map<std::string, std::vector<std::string>> prefixed = {
      {"knet_", {"link_priority", "ping_interval", "ping_precision", "ping_timeout", "pong_count"}}};
  if (section == "crypto") return "crypto_" + name;
  if (section == "compression") return "knet_compression_" + name;
  if (section == "link" && name == "transport") return "knet_transport";
  for (const auto& [prefix, names] : prefixed)
    if (section == "link" && std::find(names.begin(), names.end(), name) != names.end()) return prefix + name;
  return name;
}

std::string lines_of(const std::string& section, const Pairs& pairs, const char* indent) {
  std::string out;
  for (const auto& [name, value] : pairs) out += fmt::format("{}{}: {}\n", indent, name_in_file(section, name), value);
  return out;
}

bool has(const Pairs& pairs, std::string_view name) {
  return std::any_of(pairs.begin(), pairs.end(), [&](const auto& pair) { return pair.first == name; });
}

}  // namespace

std::string link_option(const std::string& name) { return name_in_file("link", name); }

std::string config_text(const NewCluster& cluster) {
  auto text = fmt::format("totem {{\n    version: 2\n    cluster_name: {}\n    transport: {}\n", cluster.name,
                          cluster.transport);
  if (cluster.transport == "knet" && cluster.crypto.empty())
    text += "    crypto_cipher: aes256\n    crypto_hash: sha256\n";
  text += lines_of("transport", cluster.options, "    ") + lines_of("crypto", cluster.crypto, "    ") +
          lines_of("compression", cluster.compression, "    ") + lines_of("totem", cluster.totem, "    ");
  std::size_t number = 0;
  for (const auto& link : cluster.links) {
    text += "\n    interface {\n";
    if (!has(link, "linknumber")) text += fmt::format("        linknumber: {}\n", number);
    text += lines_of("link", link, "        ") + "    }\n";
    ++number;
  }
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
  text += "}\n\nquorum {\n    provider: corosync_votequorum\n" + lines_of("quorum", cluster.quorum, "    ");
  if (cluster.nodes.size() == 2 && !has(cluster.quorum, "auto_tie_breaker")) text += "    two_node: 1\n";
  return text +
         "}\n\nlogging {\n    to_logfile: yes\n    logfile: /var/log/corosync/corosync.log\n    to_syslog: yes\n    "
         "timestamp: on\n}\n";
}

}  // namespace relevo::cli::cluster_admin

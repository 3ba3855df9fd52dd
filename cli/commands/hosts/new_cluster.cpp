// The grammar of `pcs cluster setup`, and the generator for corosync.conf.
#include "cli/commands/hosts/new_cluster.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/message/codes/command.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::cli::hosts {
namespace {

constexpr const char* setup_syntax =
    "pcs cluster setup <cluster name> (<node name> [addr=<node address>]...)... [transport knet|udp|udpu "
    "[<options>] "
    "[link <options>]... [compression <options>] [crypto <options>]] [totem <options>] [quorum <options>]";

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

Status check_value(const std::string& word) {
  if (word.find_first_of("{}\n\r") == std::string::npos) return {};
  return fail(ErrorKind::invalid, msg::hosts::character_not_allowed(word));
}

Result<NewCluster> read_setup(const std::vector<std::string>& words) {
  if (words.size() < 2) return fail(ErrorKind::invalid, msg::command::usage(setup_syntax));
  NewCluster out;
  out.name = words[0];
  if (out.name.empty() || out.name.find('=') != std::string::npos)
    return fail(ErrorKind::invalid, msg::hosts::cluster_name_invalid(out.name));
  if (auto valid = check_value(out.name); !valid) return pass(valid.error());
  Pairs* pairs = nullptr;  // the section that receives NAME=VALUE arguments; null while nodes are being read
  std::size_t at = 1;
  for (; at < words.size(); ++at) {
    const auto& word = words[at];
    if (auto valid = check_value(word); !valid) return pass(valid.error());
    const auto equals = word.find('=');
    if (word == "transport" && pairs == nullptr) {
      if (++at == words.size()) return fail(ErrorKind::invalid, msg::hosts::transport_missing());
      out.transport = words[at];
      if (out.transport != "knet" && out.transport != "udp" && out.transport != "udpu")
        return fail(ErrorKind::invalid, msg::hosts::transport_invalid(out.transport));
      pairs = &out.options;
    } else if (word == "link" && pairs != nullptr) {
      pairs = &out.links.emplace_back();
    } else if (word == "compression" && pairs != nullptr) {
      pairs = &out.compression;
    } else if (word == "crypto" && pairs != nullptr) {
      pairs = &out.crypto;
    } else if (word == "totem") {
      pairs = &out.totem;
    } else if (word == "quorum") {
      pairs = &out.quorum;
    } else if (pairs != nullptr) {
      if (equals == std::string::npos || equals == 0)
        return fail(ErrorKind::invalid, msg::hosts::option_value_missing(word));
      pairs->emplace_back(word.substr(0, equals), word.substr(equals + 1));
    } else if (word.empty()) {
      return fail(ErrorKind::invalid, msg::hosts::node_name_empty());
    } else if (equals == std::string::npos) {
      if (std::any_of(out.nodes.begin(), out.nodes.end(), [&](const auto& node) { return node.name == word; }))
        return fail(ErrorKind::invalid, msg::hosts::node_repeated(word));
      out.nodes.push_back({word, {}});
    } else if (word.substr(0, equals) == "addr" && out.nodes.empty()) {
      return fail(ErrorKind::invalid, msg::hosts::address_before_node(word, out.name));
    } else if (word == "addr=") {
      return fail(ErrorKind::invalid, msg::hosts::address_empty(out.nodes.back().name));
    } else if (word.substr(0, equals) == "addr") {
      out.nodes.back().addresses.push_back(word.substr(equals + 1));
    } else {
      return fail(ErrorKind::invalid, msg::hosts::setup_node_option_invalid(word));
    }
  }
  if (out.nodes.empty()) return fail(ErrorKind::invalid, msg::hosts::no_nodes());
  return out;
}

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

}  // namespace relevo::cli::hosts

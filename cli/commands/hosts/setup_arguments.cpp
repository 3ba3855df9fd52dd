// The grammar of `pcs cluster setup`.
#include "cli/commands/hosts/setup_arguments.hpp"

#include <algorithm>

#include "cli/admin/cluster/config_options.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/command.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::cli::hosts {
namespace {

constexpr const char* setup_syntax =
    "relevo cluster setup <cluster name> (<node name> [addr=<node address>]...)... [transport knet|udp|udpu "
    "[<options>] "
    "[link <options>]... [compression <options>] [crypto <options>]] [totem <options>] [quorum <options>]";

}  // namespace

Result<cluster_admin::NewCluster> read_setup(const std::vector<std::string>& words) {
  if (words.size() < 2) return fail(ErrorKind::invalid, msg::command::usage(setup_syntax));
  cluster_admin::NewCluster out;
  out.name = words[0];
  if (out.name.empty() || out.name.find('=') != std::string::npos)
    return fail(ErrorKind::invalid, msg::hosts::cluster_name_invalid(out.name));
  if (auto valid = cluster_admin::check_config_value(out.name); !valid) return pass(valid.error());
  cluster_admin::Pairs* pairs =
      nullptr;  // the section that receives NAME=VALUE arguments; null while nodes are being read
  bool has_transport = false;
  std::size_t at = 1;
  for (; at < words.size(); ++at) {
    const auto& word = words[at];
    if (auto valid = cluster_admin::check_config_value(word); !valid) return pass(valid.error());
    const auto equals = word.find('=');
    if (word == "transport") {
      if (has_transport) return fail(ErrorKind::invalid, msg::cluster_config::keyword_repeated(word));
      has_transport = true;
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
      if (auto read = cluster_admin::read_option(word, *pairs); !read) return pass(read.error());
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

}  // namespace relevo::cli::hosts

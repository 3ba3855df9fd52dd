// The text must stay that of release 0.4.0, whose nodes compare it with their own.
#include "cli/plans/run/layout.hpp"

#include <charconv>

#include "resmgr/model/digest.hpp"

namespace relevo::cli::run_file {

Layout layout_of(const File& file) { return {file.name, file.profile, file.port, file.nodes}; }

Layout layout_of(const config::ClusterConfig& config) {
  const auto raw = [&](const char* key, const std::string& fallback) {
    const auto found = config.raw.find(key);
    return found == config.raw.end() ? fallback : found->second;
  };
  Layout layout{config.totem.cluster_name, raw("totem.profile", File().profile), config::port_of_link(config, 0), {}};
  for (const auto& node : config.nodes) {
    layout.nodes[node.name] = node.addresses;
    if (node.votes == 0) layout.without_vote.insert(node.name);
  }
  const auto text = cluster_conf_text(layout, raw("totem.cluster_uuid", ""), config.totem.config_version);
  const auto plain = config::parse_cluster_config(text, "");
  layout.has_other_settings = !plain || plain->raw != config.raw;
  return layout;
}

std::string cluster_conf_text(const Layout& layout, const std::string& uuid, std::uint64_t version) {
  auto text = fmt::format("totem {{\n  version: 2\n  config_version: {}\n  cluster_name: {}\n", version, layout.name);
  if (!uuid.empty()) text += fmt::format("  cluster_uuid: {}\n", uuid);
  if (layout.profile != File().profile) text += fmt::format("  profile: {}\n", layout.profile);
  for (std::size_t link = 0; !layout.nodes.empty() && link < layout.nodes.begin()->second.size(); ++link)
    text += fmt::format("  interface {{\n    linknumber: {}\n    mcastport: {}\n  }}\n", link, layout.port + link);
  text += "}\nnodelist {\n";
  for (const auto& [name, addresses] : layout.nodes) {
    text += fmt::format("  node {{\n    nodeid: {}\n    name: {}\n", node_id(name).value, name);
    for (std::size_t link = 0; link < addresses.size(); ++link)
      text += fmt::format("    ring{}_addr: {}\n", link, addresses[link]);
    text += layout.without_vote.contains(name) ? "    quorum_votes: 0\n  }\n" : "  }\n";
  }
  return text + fmt::format("}}\nquorum {{\n  provider: corosync_votequorum\n{}}}\nlogging {{\n  to_syslog: no\n}}\n",
                            layout.nodes.size() == 2 ? "  two_node: 1\n" : "");
}

std::uint64_t first_config_version(const Layout& layout) {
  // Release 0.4.0 uses the lower half for a node that starts without addresses.
  constexpr auto range = agreed_config_version / 2;
  const auto digest = model::md5_hex(cluster_conf_text(layout, "", 0)).substr(0, 16);
  std::uint64_t number = 0;
  std::from_chars(digest.data(), digest.data() + digest.size(), number, 16);
  return range + number % range;
}

}  // namespace relevo::cli::run_file

// Reading the node list; see nodes.hpp.
#include "common/config/nodes.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/config/link_numbers.hpp"
#include "common/config/raw_values.hpp"
#include "common/message/codes/config.hpp"

namespace relevo::config {
namespace {

constexpr std::size_t max_nodes = 64;

/// What stands inside of a section that comes once.
std::span<const Section> inside(const Section& root, std::string_view name) {
  for (const auto& section : root.sections)
    if (section.name == name) return section.sections;
  return {};
}

/// Returns the N of the key `ringN_addr`. An unknown key only causes a warning, so it can also begin with `ring`.
std::optional<std::size_t> link_of(const Entry& entry) {
  for (std::size_t link = 0; link < max_links; ++link)
    if (entry.key == fmt::format("ring{}_addr", link)) return link;
  return std::nullopt;
}

/// Corosync takes it from the IPv4 address where multicast or unicast of its own is the transport. Source:
/// corosync.conf(5), nodeid and clear_node_high_bit.
NodeId id_of_address(const ClusterConfig& config, const std::string& address) {
  const auto transport = word_of(config, "totem.transport");
  const auto ip = parse_ip(address);
  if ((transport != "udp" && transport != "udpu") || !ip || ip->family != Address::Family::v4) return {};
  std::uint32_t id = 0;
  for (std::size_t i = 0; i < 4; ++i) id = id << 8 | ip->bytes[i];
  return NodeId(flag_of(config, "totem.clear_node_high_bit", false) ? id & 0x7fffffff : id);
}

/// The smallest that no node of the file has.
std::uint32_t free_id(const Section& root) {
  std::set<std::string_view> used;
  for (const auto& node : inside(root, "nodelist"))
    for (const auto& entry : node.entries)
      if (entry.key == "nodeid") used.insert(entry.value);
  std::uint32_t id = 1;
  while (used.contains(std::to_string(id))) ++id;
  return id;
}

/// The same address is on every interface, so the kernel needs to know which one is meant.
bool lacks_interface(const std::string& address) {
  const auto ip = parse_ip(address);  // one with %INTERFACE is none here: only the host can read that
  return ip && ip->family == Address::Family::v6 && ip->bytes[0] == 0xfe && (ip->bytes[1] & 0xc0) == 0x80;
}

Result<NodeConfig> read_node(const Section& section, const Section& root, const ClusterConfig& config,
                             std::string_view file) {
  NodeConfig node;
  std::map<std::size_t, std::string> addresses;
  for (const auto& entry : section.entries) {
    if (entry.key == "nodeid") node.id = NodeId(static_cast<std::uint32_t>(parse_int(entry.value).value_or(0)));
    if (entry.key == "name") node.name = entry.value;
    if (entry.key == "quorum_votes") node.votes = static_cast<std::uint32_t>(parse_int(entry.value).value_or(1));
    if (const auto link = link_of(entry)) addresses[*link] = entry.value;
  }
  if (node.id.value == 0 && addresses.contains(0)) node.id = id_of_address(config, addresses.at(0));
  if (node.id.value == 0)
    return fail(ErrorKind::invalid, msg::config::node_id_missing(file, section.line, free_id(root)));
  for (const auto& [link, address] : addresses) {
    if (address.empty()) continue;
    if (lacks_interface(address))
      return fail(ErrorKind::invalid,
                  msg::config::link_local_without_interface(file, section.line, node.id, link, address));
    node.addresses.resize(link + 1);
    node.addresses[link] = address;
  }
  if (node.addresses.empty())
    return fail(ErrorKind::invalid, msg::config::node_address_missing(file, section.line, node.id));
  return node;
}

/// Checks that two nodes have the same links. `line` is the line of `node`.
Status check_same_links(const NodeConfig& node, const NodeConfig& other, std::string_view file, std::size_t line) {
  const auto own = link_numbers(node), others = link_numbers(other);
  if (own == others) return {};
  if (own.size() != others.size())
    return fail(ErrorKind::invalid,
                msg::config::address_count_differs(file, line, node.id, own.size(), other.id, others.size()));
  const auto [link, other_link] = std::ranges::mismatch(own, others);
  return fail(ErrorKind::invalid, msg::config::link_numbers_differ(file, line, node.id, *link, other.id, *other_link));
}

Status check_against(const NodeConfig& node, const std::vector<NodeConfig>& others, std::string_view file,
                     std::size_t line) {
  for (const auto& other : others) {
    if (other.id == node.id) return fail(ErrorKind::invalid, msg::config::duplicate_node_id(file, line, node.id));
    if (auto same = check_same_links(node, other, file, line); !same) return same;
    for (const auto& address : link_addresses(node))
      if (std::find(other.addresses.begin(), other.addresses.end(), address) != other.addresses.end())
        return fail(ErrorKind::invalid, msg::config::duplicate_address(file, line, address, other.id, node.id));
    if (other.name == node.name)
      return fail(ErrorKind::invalid, msg::config::duplicate_node_name(file, line, node.name));
  }
  return {};
}

void record_raw(ClusterConfig& config, const NodeConfig& node, const Section& section, std::size_t place) {
  const auto prefix = fmt::format("nodelist.node.{}.", place);
  config.raw[prefix + "nodeid"] = fmt::format("{}", node.id);
  config.raw[prefix + "name"] = node.name;
  for (const auto link : link_numbers(node))
    config.raw[fmt::format("{}ring{}_addr", prefix, link)] = node.addresses[link];
  if (std::ranges::any_of(section.entries, [](const Entry& entry) { return entry.key == "quorum_votes"; }))
    config.raw[prefix + "quorum_votes"] = fmt::format("{}", node.votes);
}

/// Commands and constraints from Pacemaker's time know such nodes by their host names, which no file tells us.
void note_nameless(const std::vector<UserMessage>& nameless, ClusterConfig& config, std::string_view file) {
  if (nameless.empty()) return;
  config.notes.push_back({Level::warning, msg::config::unnamed_nodes(file, join_messages(nameless, ", "))});
}

/// Corosync found the others by multicast, or had them in its interface sections.
tl::unexpected<Error> no_nodes(const Section& root, std::string_view file) {
  std::vector<std::string> members;
  for (const auto& interface : inside(root, "totem"))
    for (const auto& member : interface.sections)
      for (const auto& entry : member.entries)
        if (entry.key == "memberaddr") members.push_back(entry.value);
  return fail(ErrorKind::invalid, members.empty() ? msg::config::no_nodes(file)
                                                  : msg::config::no_nodes_but_members(file, join(members, ", ")));
}

}  // namespace

bool is_unfinished(const ClusterConfig& config) {
  const auto is_loopback = [](const std::string& address) {
    const auto ip = parse_ip(address);
    if (!ip) return equals_ignoring_case(address, "localhost");
    return ip->family == Address::Family::v4 ? ip->bytes[0] == 127 : ip == parse_ip("::1");
  };
  return std::all_of(config.nodes.begin(), config.nodes.end(), [&](const NodeConfig& node) {
    return std::ranges::all_of(link_addresses(node), is_loopback);
  });
}

Status fill_nodes(const Section& root, ClusterConfig& config, std::string_view file) {
  std::vector<UserMessage> nameless;
  for (const auto& section : inside(root, "nodelist")) {
    auto node = read_node(section, root, config, file);
    if (!node) return pass(node.error());
    if (node->name.empty()) {
      node->name = first_address(*node);
      if (parse_ip(node->name)) nameless.push_back(msg::config::unnamed_node(node->id, node->name));
    }
    if (auto ok = check_against(*node, config.nodes, file, section.line); !ok) return ok;
    record_raw(config, *node, section, config.nodes.size());
    config.nodes.push_back(std::move(*node));
  }
  if (config.nodes.empty()) return no_nodes(root, file);
  if (config.nodes.size() > max_nodes)
    return fail(ErrorKind::unsupported, msg::config::too_many_nodes(file, config.nodes.size(), max_nodes));
  std::sort(config.nodes.begin(), config.nodes.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
  config.links = config.nodes.front().addresses.size();
  note_nameless(nameless, config, file);
  return {};
}

}  // namespace relevo::config

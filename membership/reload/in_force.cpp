// Naming and comparing configurations; see in_force.hpp.
#include "membership/reload/in_force.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "common/base/text.hpp"
#include "common/config/link_numbers.hpp"
#include "common/config/options.hpp"
#include "common/message/codes/reload.hpp"

namespace relevo::reload {
namespace {

/// FNV-1a, 64 bits: configurations are compared, not defended; who sends them is authenticated.
class Digest {
 public:
  void add(std::string_view text) {
    for (const char c : text) mix(static_cast<std::uint8_t>(c));
    mix(0);  // so that two neighbours cannot share a text in two ways
  }
  [[nodiscard]] std::uint64_t value() const { return value_; }

 private:
  void mix(std::uint8_t byte) { value_ = (value_ ^ byte) * 0x100000001b3ULL; }
  std::uint64_t value_ = 0xcbf29ce484222325ULL;
};

/// Hosts may differ in how they log and who may ask them, and in what has no effect.
bool counts_for_all(const std::string& key) {
  for (const std::string_view own : {"logging.", "system.", "uidgid.", "nodelist.", "totem.config_version"})
    if (key.starts_with(own)) return false;
  // As the first release counts, for which one of them had an effect and the other had none.
  if (key.ends_with(".knet_transport")) return true;
  if (key == "totem.clear_node_high_bit") return false;
  const auto* row = config::find_raw_option(key);
  return row != nullptr && row->use == config::Use::used;
}

std::string node_text(const config::NodeConfig& node) {
  return fmt::format("{} {} {} {}", node.id, node.name, join(node.addresses, ","), node.votes);
}

const config::NodeConfig* find(const config::ClusterConfig& config, NodeId id) {
  const auto found = std::find_if(config.nodes.begin(), config.nodes.end(), [&](const auto& n) { return n.id == id; });
  return found == config.nodes.end() ? nullptr : &*found;
}

UserMessage value_of(const config::ClusterConfig& config, const std::string& key) {
  const auto found = config.raw.find(key);
  return found == config.raw.end() ? msg::reload::default_value() : verbatim(found->second);
}

Status compare_keys(const config::ClusterConfig& now, const config::ClusterConfig& next, Difference& out) {
  std::set<std::string> keys;
  for (const auto* config : {&now, &next})
    for (const auto& [key, value] : config->raw)
      if (!key.starts_with("nodelist.") && key != "totem.config_version") keys.insert(key);
  for (const auto& key : keys) {
    const auto was = value_of(now, key), is = value_of(next, key);
    if (was == is) continue;
    const auto* row = config::find_raw_option(key);
    const auto change = row == nullptr ? config::Change::running : row->change;
    if (change == config::Change::never) return fail(ErrorKind::unsupported, msg::reload::option_fixed(key, was, is));
    if (change == config::Change::restart) out.restart.push_back(key);
    out.changed.push_back(msg::reload::option_changed(key, was, is));
  }
  return {};
}

/// `fixed`: whether a node with this id must be who it was.
template <class Fixed>
Status compare_nodes(const config::ClusterConfig& now, const config::ClusterConfig& next, Fixed fixed, Difference& out) {
  for (const auto& node : next.nodes) {
    const auto* was = find(now, node.id);
    if (was == nullptr) {
      for (const auto& other : now.nodes)
        if (other.name == node.name && (fixed(other.id) || fixed(node.id)))
          return fail(ErrorKind::unsupported, msg::reload::node_id_fixed(node.name, other.id, node.id));
      out.changed.push_back(msg::reload::node_added(node.id, node.name));
    } else if (was->name != node.name && was->name != config::first_address(*was) && fixed(node.id)) {
      return fail(ErrorKind::unsupported, msg::reload::node_name_fixed(node.id, was->name, node.name));
    } else if (was->addresses != node.addresses) {
      out.changed.push_back(msg::reload::node_addresses_changed(node.id, node.name, join(config::link_addresses(*was), ", "),
                                                                join(config::link_addresses(node), ", ")));
    }
    if (was != nullptr && was->name != node.name)
      out.changed.push_back(msg::reload::node_renamed(node.id, was->name, node.name));
    if (was != nullptr && was->votes != node.votes)
      out.changed.push_back(msg::reload::node_votes_changed(node.id, node.name, was->votes, node.votes));
  }
  for (const auto& node : now.nodes)
    if (find(next, node.id) == nullptr) out.changed.push_back(msg::reload::node_removed(node.id, node.name));
  return {};
}

}  // namespace

InForce in_force_of(const config::ClusterConfig& config) {
  Digest digest;
  for (const auto& [key, value] : config.raw) {
    if (!counts_for_all(key)) continue;
    digest.add(key);
    digest.add(value);
  }
  for (const auto& node : config.nodes) digest.add(node_text(node));
  return {config.totem.config_version, digest.value()};
}

UserMessage describe(const InForce& in_force) {
  return msg::reload::version(in_force.version, fmt::format("{:08x}", in_force.digest >> 32));
}

Result<Difference> compare(const config::ClusterConfig& now, const config::ClusterConfig& next, NodeId self, Steps steps) {
  Difference out;
  if (auto ok = compare_keys(now, next, out); !ok) return pass(ok.error());
  const auto fixed = [&](NodeId id) { return steps == Steps::one || id == self; };
  if (auto ok = compare_nodes(now, next, fixed, out); !ok) return pass(ok.error());
  out.removes_self = find(next, self) == nullptr;
  return out;
}

}  // namespace relevo::reload

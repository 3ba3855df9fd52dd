// The cache of resolved node names. If a name does not resolve at startup, the daemon uses the cached address, and
// corrects it when name resolution works again.
#include "membership/daemon/name_cache.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/daemon/daemon.hpp"

namespace relevo::membership {
namespace {
constexpr auto name_retry_delay = std::chrono::seconds(5);
}  // namespace

NameCache names_of(const config::ClusterConfig& config, const NodeAddresses& addresses) {
  NameCache names;
  for (const auto& node : config.nodes) {
    const auto found = addresses.find(node.id);
    if (found == addresses.end()) continue;
    for (std::size_t link = 0; link < std::min(node.addresses.size(), found->second.size()); ++link) {
      if (node.addresses[link].empty() || parse_ip(node.addresses[link])) continue;
      auto address = found->second[link];
      address.port = 0;
      names[node.addresses[link]] = address;
    }
  }
  return names;
}

std::string names_text(const NameCache& names) {
  std::string text;
  for (const auto& [name, address] : names) text += fmt::format("{} {}\n", name, ip_text(address));
  return text;
}

NameCache parse_names(std::string_view text) {
  NameCache names;
  for (const auto& line : split(text, '\n')) {
    const auto parts = words(line);
    if (parts.size() != 2) continue;
    if (const auto address = parse_ip(parts[1])) names[parts[0]] = *address;
  }
  return names;
}

std::string names_path(const std::string& state_dir) { return state_dir + "/names"; }

/// Saves the resolved names. If the daemon is still using cached addresses, schedules another lookup instead.
void Daemon::keep_names() {
  if (!setup_.remembered.empty()) return names_timer_.after(name_retry_delay, [this] { look_for_names(); });
  auto text = names_text(names_of(setup_.config, setup_.addresses));
  if (text.empty()) return;
  // A write error is ignored here. A failing disk is reported when the ring ID is stored.
  loop_.offload(
      [path = names_path(setup_.root.state_dir()), text = std::move(text)] {
        if (io::read_file(path).value_or("") != text) (void)io::write_file_durably(path, text, 0644);
      },
      [] {});
}

/// Resolves all names on a worker thread. The result is discarded if the configuration version has changed meanwhile.
void Daemon::look_for_names() {
  auto found = std::make_shared<NodeAddresses>();
  const auto version = setup_.config.totem.config_version;
  loop_.offload([found, config = setup_.config] { *found = resolve_nodes(config).value_or(NodeAddresses{}); },
                [this, found, version] {
                  if (stopping_ || failed_ || !aside_.empty() || setup_.remembered.empty()) return;
                  if (found->empty() || version != setup_.config.totem.config_version) return keep_names();
                  names_are_back(std::move(*found));
                },
                io::Loop::Helping::names);
}

/// Replaces the cached addresses with the resolved ones.
void Daemon::names_are_back(NodeAddresses found) {
  setup_.remembered.clear();
  log::write(Level::notice, msg::membership::names_resolve_again());
  const auto moved = moved_hosts(setup_.addresses, found);
  for (const auto& line : moved) log::write(Level::notice, line);
  if (found.at(setup_.self) != setup_.addresses.at(setup_.self)) {
    // The daemon listens on an address that the other nodes no longer use for this node, so it must restart.
    log::write(Level::error, msg::membership::own_address_changed());
    failed_ = true;
    return loop_.stop();
  }
  setup_.addresses = std::move(found);
  if (!moved.empty()) {
    step(stack::HostsMoved{settings()});
    after_steps();
  }
  keep_names();
}

}  // namespace relevo::membership

// Encodes the listening sockets of a node, and compares those of two nodes.
#include "resmgr/takeover/listeners.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"

namespace relevo::takeover {
namespace {

constexpr char listeners_mark = '@';

bool sockets_overlap(const Listener& a, const Listener& b) {
  return a.protocol == b.protocol && a.port == b.port &&
         (a.scope == listener_scope::any || b.scope == listener_scope::any ||
          (a.scope == b.scope && a.scope != listener_scope::virtual_ip));
}

}  // namespace

std::string encode_listeners(const Listeners& listeners) {
  std::string word(1, listeners_mark);
  for (const auto& one : listeners)
    word += fmt::format("{},{},{},{};", one.protocol, one.port, one.scope, one.resource);
  return word;
}

std::optional<Listeners> decode_listeners(std::string_view text) {
  const auto mark = text.find(listeners_mark);
  if (mark == std::string_view::npos) return std::nullopt;
  text.remove_prefix(mark + 1);
  Listeners listeners;
  for (const auto& entry : split(text.substr(0, text.find(' ')), ';')) {
    if (entry.empty()) continue;
    const auto fields = split(entry, ',');
    const auto port = fields.size() == 4 ? parse_uint(fields[1]) : std::nullopt;
    if (!port || *port > UINT16_MAX) return std::nullopt;
    listeners.insert({fields[0], static_cast<std::uint16_t>(*port), fields[2], fields[3]});
  }
  return listeners;
}

PortCheck check_ports(std::string_view resource, const std::optional<Listeners>& on_source,
                      const std::optional<Listeners>& on_target) {
  if (!on_source || !on_target) return {};
  bool has_ports = false, is_shared = false;
  for (const auto& needed : *on_source) {
    if (needed.resource != resource) continue;
    has_ports = true;
    for (auto other = on_target->lower_bound({needed.protocol, needed.port, "", ""});
         other != on_target->end() && other->port == needed.port; ++other) {
      // A socket that exists beside the resource on the active node evidently does not disturb it.
      if (other->resource == resource || !sockets_overlap(needed, *other) || on_source->contains(*other)) continue;
      if (other->resource.empty()) return {true, *other};
      // The cluster may move or stop that other resource first.
      is_shared = true;
    }
  }
  return {has_ports && !is_shared, std::nullopt};
}

}  // namespace relevo::takeover

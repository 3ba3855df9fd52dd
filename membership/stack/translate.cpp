// Options of the parts from the configuration; see translate.hpp.
#include "membership/stack/translate.hpp"

#include "common/message/codes/membership.hpp"
#include "membership/quorum/configured.hpp"

namespace relevo::stack {

namespace {

::relevo::Status check_addresses(const Options& o) {
  const auto links = o.config.links;
  if (links < 1 || links > max_links)
    return fail(ErrorKind::invalid, msg::membership::invalid_link_count(max_links, links));
  for (const auto& node : o.config.nodes) {
    const auto it = o.addresses.find(node.id);
    if (it == o.addresses.end() || it->second.size() != links)
      return fail(ErrorKind::invalid, msg::membership::wrong_address_count(
                                          node.id, node.name, links, it == o.addresses.end() ? 0 : it->second.size()));
  }
  if (o.addresses.size() != o.config.nodes.size())
    return fail(ErrorKind::invalid, msg::membership::wrong_node_count(o.addresses.size(), o.config.nodes.size()));
  if (o.addresses.count(o.self) == 0) return fail(ErrorKind::invalid, msg::membership::node_not_listed(o.self));
  return {};
}

links::Mode mode_of(config::LinkMode mode) {
  if (mode == config::LinkMode::active) return links::Mode::active;
  return mode == config::LinkMode::round_robin ? links::Mode::round_robin : links::Mode::passive;
}

}  // namespace

::relevo::Status check(const Options& options) {
  if (auto ok = check_addresses(options); !ok) return ok;
  if (auto ok = quorum::parse_tie_breaker(options.config.quorum.auto_tie_breaker_node); !ok) return pass(ok.error());
  return quorum::check(quorum::options_from(options.config));
}

totem::Options ring_options(const config::TotemConfig& c) {
  totem::Options t;
  t.token = c.token;
  t.token_retransmit = c.token_retransmit;
  t.hold = c.hold;
  t.join = c.join;
  t.consensus = c.consensus;
  t.merge = c.merge;
  // Windows count frames only when a person asked for it: the ring's own are in bytes, whatever the frames' size.
  const config::TotemConfig usual;
  if (c.window_size != usual.window_size) t.window_size = c.window_size;
  if (c.max_messages != usual.max_messages) t.max_messages = c.max_messages;
  t.miss_count = c.miss_count;
  // Thirty idle rotations after each message were most of what a busy cluster cost: a held token is let go within one
  // hop.
  t.seqno_unchanged = c.seqno_unchanged != usual.seqno_unchanged ? c.seqno_unchanged : 4;
  return t;
}

links::Options link_options(const Options& o) {
  links::Options l;
  l.self = o.self;
  l.addresses = o.addresses;
  const auto& t = o.config.totem;
  if (t.heartbeat > Duration{}) l.heartbeat = t.heartbeat;
  if (t.link_timeout > Duration{}) l.link_timeout = t.link_timeout;
  l.ask_hosts = t.ask_hosts;
  l.mode = mode_of(t.link_mode);
  for (const auto& link : t.links) l.links.push_back({link.priority, link.heartbeat, link.timeout});
  l.mtu = t.mtu;
  l.pmtud_interval = t.pmtud_interval;
  return l;
}

}  // namespace relevo::stack

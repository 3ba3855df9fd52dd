// The inputs of local clients.
#include "common/message/codes/membership.hpp"
#include "membership/stack/impl.hpp"

namespace relevo::stack {

void Stack::Impl::on(const ClientConnected& input, Instant) {
  groups.connect(input.client, input.pid);
  if (regular) out.events.push_back(ClientEvent{false, {input.client}, *regular});
  out.events.push_back(ClientEvent{false, {input.client}, quorum.view()});
}

void Stack::Impl::on(const ClientGone& input, Instant) { groups.gone(input.client); }

void Stack::Impl::on(const ClientJoin& input, Instant) {
  if (auto done = groups.join(input.client, input.group); !done) reject(input.client, input.group, 0, done.error());
}

void Stack::Impl::on(const ClientLeave& input, Instant) {
  if (auto done = groups.leave(input.client, input.group); !done) reject(input.client, input.group, 0, done.error());
}

void Stack::Impl::on(const ClientMulticast& input, Instant) {
  if (auto done = groups.multicast(input.client, input.group, input.guarantee, input.payload); !done)
    reject(input.client, input.group, input.tag, done.error());
}

Output turned_away(const Input& input) {
  Output out;
  const auto refuse = [&](ClientId client, const std::string& group, std::uint64_t tag) {
    out.events.push_back(ClientEvent{
        false, {client}, Rejected{group, tag, {msg::membership::not_in_cluster(), ErrorKind::not_connected}}});
  };
  if (const auto* m = std::get_if<ClientMulticast>(&input)) refuse(m->client, m->group, m->tag);
  if (const auto* j = std::get_if<ClientJoin>(&input)) refuse(j->client, j->group, 0);
  if (const auto* l = std::get_if<ClientLeave>(&input)) refuse(l->client, l->group, 0);
  return out;
}

void Stack::Impl::reject(ClientId client, const std::string& group, std::uint64_t tag, Error error) {
  out.events.push_back(ClientEvent{false, {client}, Rejected{group, tag, std::move(error)}});
}

}  // namespace relevo::stack

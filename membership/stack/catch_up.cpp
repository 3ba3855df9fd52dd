// A node that was away while the node list changed may be shut out by that alone: it does not know, or does not find, a member of the
// cluster's ring, and only inside would it be told the new list. So it asks one whom it hears.
#include <algorithm>

#include "common/message/codes/reload.hpp"
#include "membership/links/reassembly.hpp"
#include "membership/stack/impl.hpp"

namespace relevo::stack {

namespace {
/// First bytes that no packet of the ring has: those count from 1.
constexpr std::uint8_t question = 0xE0;
constexpr std::uint8_t answer = 0xE1;
/// As a rule two rings that see each other are one long before.
constexpr Duration patience = 3s;
}  // namespace

void Stack::Impl::on_other_ring(NodeId from, const wire::MergeDetect& its, Instant now) {
  if (quorum.is_the_one()) return ask_configuration_at.reset();
  if (!its.quorate || (regular && std::ranges::count(regular->members, from) != 0)) return;
  if (!ask_configuration_at) ask_configuration_at = now + patience;
  if (now < *ask_configuration_at) return;
  ask_configuration_at = now + patience;
  Writer body;
  body.u8(question);
  body.raw(reload::encode(agreement.in_force()));
  send_outside(from, body.view());
}

/// True when the body is no packet of the ring but of this file.
bool Stack::Impl::on_outside(NodeId from, BytesView body) {
  if (body.empty() || (body.front() != question && body.front() != answer)) return false;
  if (phase != Phase::running) return true;
  if (body.front() == question) tell_configuration(from, body.subspan(1));
  else learn_configuration(from, body.subspan(1));
  return true;
}

void Stack::Impl::tell_configuration(NodeId to, BytesView asked) {
  const auto its = reload::decode_in_force(asked);
  if (!its || !quorum.view().quorate || its->version >= agreement.in_force().version) return;
  Writer body;
  body.u8(answer);
  body.raw(reload::encode(reload::Adopt{agreement.in_force(), agreement.text()}));
  if (body.size() > links::max_body) return out.notes.push_back({Level::warning, msg::reload::too_long_to_send(to)});
  send_outside(to, body.view());
}

/// Of all that is said about configurations only this may come from outside: the rest needs the order of a ring.
void Stack::Impl::learn_configuration(NodeId from, BytesView told) {
  const auto message = reload::decode(told);
  const auto* adopt = message ? std::get_if<reload::Adopt>(&*message) : nullptr;
  if (adopt == nullptr || quorum.is_the_one()) return;
  stirred = true;
  told_outside = adopt->target;
  take(agreement.on_delivered(from, *message));
}

void Stack::Impl::send_outside(NodeId to, BytesView body) {
  auto frames = links.send_to(to, body);
  std::move(frames.begin(), frames.end(), std::back_inserter(out.sends));
}

}  // namespace relevo::stack

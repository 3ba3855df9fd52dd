// Connects the arbiter client to the ring and to the shell.
#include "membership/stack/impl.hpp"
#include "membership/quorum/configured.hpp"
#include "membership/stack/translate.hpp"

#include <algorithm>
#include <iterator>

namespace relevo::stack {

void Stack::Impl::on(const ArbiterToken& input, Instant now) {
  if (!device.configured || device.witness) return;
  arbiter::ClientOptions options;
  options.cluster = cluster_name;
  options.node = self;
  options.incarnation = incarnation;
  options.settings.algorithm = arbiter::parse_algorithm(device.algorithm).value_or(arbiter::Algorithm::ffsplit);
  options.settings.tie_breaker = arbiter::parse_tie_breaker(device.tie_breaker).value_or(arbiter::TieBreaker{});
  options.token = input.token;
  options.longest_lease = device.timeout;
  arbiter::Client client(std::move(options));
  if (arbiter && client_id == quorum::device_id(device)) client.take_over(*arbiter);
  if (arbiter) out.arbiter.emplace_back(arbiter::Disconnect{});
  arbiter.emplace(std::move(client));
  client_id = quorum::device_id(device);
  take(arbiter->start(now));
}

void Stack::Impl::on(const ArbiterConnected& input, Instant now) {
  if (arbiter) take(arbiter->on_connected(input.binding, now));
}

void Stack::Impl::on(const ArbiterFrame& input, Instant now) {
  if (arbiter) take(arbiter->on_frame(input.bytes, now));
}

void Stack::Impl::on(const ArbiterLost& input, Instant now) {
  if (arbiter) take(arbiter->on_lost(input.why, now));
}

void Stack::Impl::take(arbiter::ClientOutput output) {
  std::move(output.actions.begin(), output.actions.end(), std::back_inserter(out.arbiter));
  std::move(output.notes.begin(), output.notes.end(), std::back_inserter(out.notes));
  if (output.sign) life.on_arbiter(*output.sign, step_time);
}

/// Tells the arbiter of a new ring.
void Stack::Impl::drive_arbiter(Instant now) {
  take(arbiter->on_tick(now));
  if (regular && !breaking_up) {
    const arbiter::Nodes members(regular->members.begin(), regular->members.end());
    take(arbiter->report({regular->ring, members, configured_nodes, configured_version, quorum.view().quorate, false,
                          links.patience(), lacks_carrier && members.size() == 1, manager_report.cannot_serve},
                         now));
  }
}

}  // namespace relevo::stack

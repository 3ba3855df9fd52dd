// The holder asks the provider only once a minute, and other nodes never do. Their published state is not enough.
#include "cli/session/stranding_check.hpp"

#include <algorithm>
#include <cstdlib>

#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "resmgr/cib/assignment_notices.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/provider_attributes.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/stranded_addresses.hpp"

namespace relevo::cli::session {
namespace {

using forecast::AddressMove;
constexpr std::chrono::milliseconds answer_timeout{5000}, poll_interval{100};

std::vector<AddressMove> moves_of(const cib::Document& document, const forecast::Conditions& conditions,
                                  const std::vector<cib::Operation>& operations,
                                  const std::vector<forecast::SimulatedEvent>& events) {
  const auto changed = cib::apply(document, {operations, "", "", "", conditions.now.at});
  if (!changed) return {};
  const auto outcome = forecast::predict(changed->document, conditions, events, forecast::Timing::ignore);
  return outcome ? forecast::routed_address_moves(document, outcome->running) : std::vector<AddressMove>();
}

/// Makes the target of each move ask the provider. Returns the CIB with the answers that have arrived in time.
Result<cib::Document> ask_targets(resmgr::Client& client, const std::vector<AddressMove>& moves) {
  const auto query = std::to_string(std::chrono::system_clock::now().time_since_epoch().count());
  for (const auto& move : moves)
    if (const auto sent =
            client.update_attribute({move.to, std::string(cib::provider_query_prefix) + move.resource, query});
        !sent)
      return pass(sent.error());
  const auto deadline = std::chrono::steady_clock::now() + answer_timeout;
  while (true) {
    pause_for(poll_interval);
    const auto snapshot = client.snapshot();
    if (!snapshot) return pass(snapshot.error());
    auto document = cib::Document::parse(snapshot->cib);
    if (!document || std::chrono::steady_clock::now() >= deadline) return document;
    auto states = cib::provider_states(*document);
    if (std::ranges::all_of(moves, [&](const auto& move) { return states[move.resource][move.to].query.empty(); }))
      return document;
  }
}

std::vector<UserMessage> check_for_stranding(Session& session, const std::vector<cib::Operation>& operations,
                                             const std::vector<forecast::SimulatedEvent>& events) {
  const auto& document = session.document();
  // An agent must not wait, and plans no move. In safe mode, the scheduler could crash this command.
  if (!session.live() || session.snapshot().cib.find(cib::assignment_prefix) == std::string::npos ||
      std::getenv("OCF_RESOURCE_INSTANCE") != nullptr || cib::has_notice(document, cib::safe_mode_notice))
    return {};
  const auto conditions = session.conditions();
  const auto moves = moves_of(document, conditions, operations, events);
  // A node of release 0.4 would not answer.
  if (moves.empty() || !session.snapshot().all_members_run_0_5()) return forecast::stranding_warnings(document, moves);
  const auto answered = ask_targets(session.client(), moves);
  if (!answered) return forecast::stranding_warnings(document, moves);
  // The scheduler avoids a node that has reported a failure, so the answers can change the moves.
  return forecast::stranding_warnings(*answered, moves_of(*answered, conditions, operations, events));
}

}  // namespace

void warn_about_stranding(Session& session, const std::vector<cib::Operation>& operations,
                          const std::vector<forecast::SimulatedEvent>& events) {
  for (const auto& warning : check_for_stranding(session, operations, events)) print_warning(warning);
}

}  // namespace relevo::cli::session

// Queries the outcome of a prepared setup, and passes it to the helper.
#include "cli/hostd/daemon/setup_recovery.hpp"

#include <nlohmann/json.hpp>

#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration outcome_timeout = 5s;
constexpr Duration setup_outcome_delay = 10s, setup_retry = 2s;

}  // namespace

void SetupRecovery::resolve() {
  helper_.request("node", nlohmann::json::object(),
                  {{}, [this](const Reply& state) {
                     const auto staged = object_of(state.body, "prepared");
                     if (!state.ok()) return timer_.after(setup_retry, [this] { resolve(); });
                     const auto id = text_of(staged, "id");
                     if (id.empty()) return;
                     hosts_.request(text_of(staged, "from"), "outcome", {{"id", id}}, outcome_timeout,
                                    {{}, [this, id](const Reply& reply) {
                                       const auto outcome = text_of(reply.body, "outcome");
                                       if (outcome == "commit" || outcome == "abort")
                                         helper_.request(outcome, {{"id", id}}, {{}, [](const Reply&) {}});
                                       timer_.after(setup_retry, [this] { resolve(); });
                                     }});
                   }});
}

void SetupRecovery::schedule() {
  timer_.after(setup_outcome_delay, [this] { resolve(); });
}

}  // namespace relevo::cli::hostd

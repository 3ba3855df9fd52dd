// The check `cluster.witness`. It uses the last cycle of each node, and sends no request to the store.
#include "common/message/codes/witness_report.hpp"
#include "common/message/codes/witness_store.hpp"
#include "resmgr/doctor/areas.hpp"

namespace relevo::doctor {

void judge_witness(const Input& input, Findings& out) {
  namespace text = msg::witness_report;
  constexpr std::int64_t day = 86'400, expiry_notice = 30 * day;
  if (!input.config || !input.config->quorum.device.witness) return;
  const auto overdue_ms = to_ms(input.config->quorum.device.witness->check_interval + 1min);
  for (const auto& [name, host] : input.hosts) {
    const auto add = [&](bool is_failure, const UserMessage& evidence, const UserMessage& remedy) {
      out.push_back({"cluster.witness", is_failure ? Grade::fail : Grade::warn, name, "", evidence, remedy});
    };
    const auto& facts = host.witness;
    if (!facts.credentials_error.empty()) add(true, facts.credentials_error, text::fix_credentials());
    if (const auto left = facts.token_expiry - input.now.at.seconds; facts.token_expiry != 0 && left < expiry_notice)
      add(left <= 0, left <= 0 ? text::token_expired() : text::token_expires(left / day + 1), text::fix_credentials());
    if (facts.has_temporary_key)
      add(false, msg::witness_store::key_temporary(), msg::witness_store::fix_key_temporary());
    if (facts.state.empty()) continue;  // other checks report a stopped node
    const bool is_ready = facts.state == "ready";
    if (!facts.trouble.empty())
      add(!is_ready, text::notice(name, facts.trouble), text::fix_status());
    else if (!is_ready)
      add(facts.state == "stale" || facts.state == "no_record", text::in_state(facts.state), text::fix_status());
    else if (facts.checked_ms_ago > overdue_ms)
      add(false, text::check_overdue(facts.checked_ms_ago / 1000), text::fix_status());
  }
}

}  // namespace relevo::doctor

// A wrong answer of take() is harmless: it only decides whether a duplicate is looked for before or after the start.
#include "resmgr/takeover/previous_holders.hpp"

#include <algorithm>
#include <cstdlib>
#include <ranges>

#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/history/resource_state.hpp"

namespace relevo::takeover {
namespace {

/// A fence and the starts that precede the address can take minutes.
constexpr Duration loss_period = 5min;
/// A failed start is followed by a stop. That stop must be forgotten before failure-timeout erases the failure.
constexpr std::chrono::seconds stop_period{15}, failure_period{60};

bool is_recent(const op_history::Entry& entry, WallTime now, std::chrono::seconds period) {
  const auto time = entry.changed_at();
  return time && std::abs(now.seconds - time->seconds) <= period.count();
}

}  // namespace

std::optional<std::vector<std::string>> PreviousHolders::observe(const cib::Document& cib, Instant now) {
  std::vector<std::string> addresses;
  bool has_loss = false;
  for (const auto state : cib.section("status").children("node_state")) {
    const auto id = xml::attribute_or(state, "id");
    const auto known = absent_nodes_.find(id);
    const auto membership = cib::read_membership(state);
    if (membership.is_member && membership.has_controller) {
      if (known != absent_nodes_.end()) absent_nodes_.erase(known);
      continue;
    }
    if (known != absent_nodes_.end()) continue;
    bool is_lost = membership.is_expected;
    std::erase_if(lost_at_, [&](const auto& one) { return now - one.second > loss_period; });
    for (const auto history : op_history::NodeHistory(state).resources())
      if (xml::attribute_or(history.element(), "type") == "IPaddr2" && op_history::may_be_active(history)) {
        lost_at_.insert_or_assign(addresses.emplace_back(history.id()), now);
        is_lost = true;
      }
    absent_nodes_.emplace(id, is_lost);
    has_loss = has_loss || is_lost;
  }
  return has_loss ? std::optional(std::move(addresses)) : std::nullopt;
}

std::optional<std::vector<std::string>> PreviousHolders::on_rejoined() {
  if (absent_nodes_.empty()) return std::nullopt;
  for (auto& [id, is_lost] : absent_nodes_) is_lost = true;
  return lost_at_ | std::views::keys | std::ranges::to<std::vector>();
}

bool PreviousHolders::is_any_lost() const {
  return std::ranges::any_of(absent_nodes_, [](const auto& node) { return node.second; });
}

PreviousHolder PreviousHolders::take(const cib::Document& cib, const std::string& resource, const std::string& node,
                                     Instant now, WallTime wall) {
  const auto loss = lost_at_.extract(resource);
  auto holder = !loss.empty() && now - loss.mapped() <= loss_period ? PreviousHolder::lost : PreviousHolder::none;
  for (const auto state : cib.section("status").children("node_state")) {
    const auto history = op_history::NodeHistory(state).find(resource);
    if (!history) continue;
    // A duplicate gives this exit code. The next node must not take the address from the host that has it.
    if (const auto failure = history.last_failure();
        failure && failure.has_rc(model::ocf_error) && is_recent(failure, wall, failure_period))
      return PreviousHolder::none;
    const auto last = history.last();
    if (holder == PreviousHolder::none && xml::attribute_or(state, "uname") != node && last && last.task() == "stop" &&
        last.has_rc(model::ocf_ok) && is_recent(last, wall, stop_period))
      holder = PreviousHolder::stopped;
  }
  return holder;
}

}  // namespace relevo::takeover

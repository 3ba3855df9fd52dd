// Formats and filters the entries of the fencing history.
#include "resmgr/status/fences.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "common/xml/tree.hpp"
#include "resmgr/status/text_parts.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::status {
namespace {

using model::Fence;
using model::FenceState;

std::string fence_title(const Fence& fence) {
  const auto* what = fence.action == "off" ? "turning off" : fence.action == "on" ? "unfencing" : fence.action.c_str();
  return fmt::format("{} of {}", what, fence.target);
}

const char* state_of(const Fence& fence) {
  return fence.state == FenceState::pending ? "pending" : fence.state == FenceState::failed ? "failed" : "successful";
}

/// Returns the node that executed the action. A successful entry without one is a manual confirmation.
std::string delegate_of(const Fence& fence) {
  return fence.delegate.empty() && fence.state == FenceState::success ? "a human" : fence.delegate;
}

/// Returns the reason for a failure in parentheses, or an empty string. The cause of the fencing is not shown here.
std::string failure_suffix(const Fence& fence) {
  return fence.state == FenceState::failed && !fence.reason.empty() ? fmt::format(" ({})", fence.reason) : "";
}

/// Returns whether the options select entries that have the state of this one.
bool is_chosen(const Fence& fence, const TextOptions& options) {
  return fence.state == FenceState::pending  ? options.fences_pending
         : fence.state == FenceState::failed ? options.fences_failed
                                             : options.fences_succeeded;
}

LineStyle fence_style(const Fence& fence, bool detail) {
  if (fence.state == FenceState::failed) return LineStyle::bad;
  return fence.state == FenceState::success && !detail ? LineStyle::good : LineStyle::plain;
}

}  // namespace

std::string fence_sentence(const Fence& fence, bool last) {
  const auto by = delegate_of(fence);
  const bool is_completed = fence.state != FenceState::pending;
  return fmt::format("{}{} for {}@{} {}{}{}{}", fence_title(fence), by.empty() ? "" : " by " + by, fence.client,
                     fence.origin, last ? "last " : "", state_of(fence),
                     is_completed ? " at " + format_timestamp(fence.at.seconds) : "", failure_suffix(fence));
}

std::string fence_record(const Fence& fence, bool last) {
  const auto by = delegate_of(fence);
  auto out = fmt::format("{} {}{}: {}client={}, origin={}", fence_title(fence), state_of(fence), failure_suffix(fence),
                         by.empty() ? "" : fmt::format("delegate={}, ", by), fence.client, fence.origin);
  if (fence.state != FenceState::pending)
    out += fmt::format(", {}='{}'", last ? fmt::format("last-{}", state_of(fence)) : "completed",
                       format_timestamp(fence.at.seconds));
  return out;
}

void put_fence(pugi::xml_node parent, const Fence& fence) {
  auto event = parent.append_child("fence_event");
  const auto put = [&](const char* name, std::string_view value) { xml::set_attribute(event, name, value); };
  put("action", fence.action);
  put("target", fence.target);
  put("client", fence.client);
  put("origin", fence.origin);
  put("status", fence.state == FenceState::success ? "success" : state_of(fence));
  if (fence.state == FenceState::failed && !fence.reason.empty()) put("exit-reason", fence.reason);
  if (const auto by = delegate_of(fence); !by.empty()) put("delegate", by);
  if (fence.state != FenceState::pending) put("completed", format_timestamp(fence.at.seconds));
}

bool is_successful_fencing(const Fence& fence) { return fence.state == FenceState::success && fence.action != "on"; }

std::vector<Fence> newest_of_each(const std::vector<Fence>& fences) {
  std::set<std::tuple<std::string_view, std::string_view, FenceState>> seen;
  std::set<std::string_view> fenced;
  std::vector<Fence> newest;
  for (const auto& fence : fences) {
    if (is_successful_fencing(fence)) fenced.insert(fence.target);
    // The input is sorted newest first, so `fenced` holds the nodes that were fenced successfully after this entry.
    if (fence.state == FenceState::failed && fence.action != "on" && fenced.contains(fence.target)) continue;
    if (seen.emplace(fence.target, fence.action, fence.state).second) newest.push_back(fence);
  }
  return newest;
}

void put_fences_text(StatusLines& out, const ClusterView& cluster, const TextOptions& options) {
  const auto fences = options.all_fences ? cluster.fences : newest_of_each(cluster.fences);
  for (const auto& [state, title] : {std::pair(FenceState::failed, "Failed Fencing Actions"),
                                     {FenceState::pending, "Pending Fencing Actions"},
                                     {FenceState::success, "Fencing History"}}) {
    StatusLines items;
    for (const auto& fence : fences)
      if (fence.state == state && is_chosen(fence, options))
        items.push_back(list_item(
            1, options.detail ? fence_record(fence, !options.all_fences) : fence_sentence(fence, !options.all_fences),
            fence_style(fence, options.detail)));
    add_section(out, title, items);
  }
}

}  // namespace relevo::status

// Converts starts, stops, role changes and node losses to periods of activity.
#include "cli/hostd/api/placement.hpp"

#include <map>
#include <optional>
#include <string>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/moves.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/events/log/incidents.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

/// Enough for the loss of a node in a cluster with 2,000 resources.
constexpr std::size_t max_moves = 2000;

/// Collects the periods while the events are replayed in order. Times are in seconds.
class PeriodBuilder {
 public:
  explicit PeriodBuilder(double history_begin) : history_begin_(history_begin) {}

  void add(const UserMessage& event, double at) {
    if (event.is_any_of({msg::event::node_lost, msg::event::node_left, msg::event::node_fenced})) {
      const auto node = event.argument("node").text();
      for (auto& [resource, nodes] : open_)
        if (const auto found = nodes.find(node); found != nodes.end()) {
          end(found->second, at);
          // A node that was not fenced can return with its resources still active.
          if (event.is(msg::event::node_fenced)) found->second.reset();
        }
    } else if (event.is_any_of({msg::event::resource_started, msg::event::resource_stopped,
                                msg::event::resource_migrated, msg::event::resource_promoted,
                                msg::event::resource_demoted})) {
      add_resource_event(event, at);
    } else if (event.is(msg::event::operation_failed)) {
      // The stop that follows a failed start must not look like the end of a period that began before the history.
      if (event.argument("task").text() == "start")
        close(open_[event.argument("resource").text()][event.argument("node").text()], at);
    }
  }

  [[nodiscard]] json take() { return std::move(periods_); }

 private:
  /// An index into `periods_`, or nothing if the resource is known to be inactive on the node.
  using OpenPeriod = std::optional<std::size_t>;

  void add_resource_event(const UserMessage& event, double at) {
    const auto resource = event.argument("resource").text(), node = event.argument("node").text();
    auto& nodes = open_[resource];
    const bool is_start = event.is_any_of({msg::event::resource_started, msg::event::resource_migrated});
    // The start is older than the history.
    if (nodes.empty() && !is_start)
      nodes[node] = open(resource, node, history_begin_, event.is(msg::event::resource_demoted));
    if (event.is(msg::event::resource_migrated))
      for (auto& [name, period] : nodes) close(period, at);
    // Only an active resource is stopped or changes its role, so it has outlasted any loss of its node.
    if (const auto period = nodes[node]; period && !is_start) periods_[*period]["to"] = at;
    close(nodes[node], at);
    if (!event.is(msg::event::resource_stopped))
      nodes[node] = open(resource, node, at, event.is(msg::event::resource_promoted));
  }

  std::size_t open(const std::string& resource, const std::string& node, double at, bool is_promoted) {
    periods_.push_back(
        {{"resource", resource}, {"node", node}, {"from", at}, {"to", nullptr}, {"promoted", is_promoted}});
    return periods_.size() - 1;
  }

  /// Sets the end of a period, unless it already has one.
  void end(const OpenPeriod& period, double at) {
    if (period && periods_[*period]["to"].is_null()) periods_[*period]["to"] = at;
  }

  void close(OpenPeriod& period, double at) {
    end(period, at);
    period.reset();
  }

  double history_begin_;
  json periods_ = json::array();
  std::map<std::string, std::map<std::string, OpenPeriod>> open_;  ///< by resource and node
};

}  // namespace

json placement_of(const std::vector<events::Entry>& history, Duration detection_delay) {
  const std::int64_t since = history.empty() ? 0 : history.front().at.seconds;
  PeriodBuilder periods(static_cast<double>(since));
  for (const auto& entry : history)
    for (const auto& event : entry.description)
      // A node without quorum reports the others as lost, although they keep running their resources.
      if (!events::is_node_local_event(entry) || event.is(msg::event::resource_stopped))
        periods.add(event, static_cast<double>(events::time_ms(entry)) / 1000);
  MessageIndex index(history);
  auto list = json::array();
  const auto moves = moves_in(history, detection_delay);
  for (auto move = moves.rbegin(); move != moves.rend() && list.size() < max_moves; ++move) {
    auto& item = list.emplace_back(move_json(*move, index));
    item["resource"] = move->resource;
    item["at"] = history[move->start].at.seconds;
  }
  return index.with_said({{"since", since}, {"periods", periods.take()}, {"moves", std::move(list)}});
}

}  // namespace relevo::cli::hostd::api

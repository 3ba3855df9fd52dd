// Keeps a histogram for each agent and action, and the slowest recent run of each resource and action.
#include "resmgr/daemon/operation_statistics.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "resmgr/model/instance_name.hpp"

namespace relevo::resmgr {

void OperationStatistics::advance(Instant now) {
  const auto number = now.time_since_epoch() / period;
  if (number == period_number_) return;
  previous_ratios_ = std::exchange(ratios_, {});
  if (number != period_number_ + 1) previous_ratios_.clear();
  period_number_ = number;
}

void OperationStatistics::add(const executor::Operation& operation, Instant started, Instant now) {
  advance(now);
  const auto took_ms = to_ms(now - started);
  const auto provider = operation.provider.empty() ? std::string() : operation.provider + ":";
  durations_[{operation.klass + ":" + provider + operation.type, operation.task}].add(took_ms);
  if (operation.timeout.count() <= 0) return;
  auto& highest = ratios_[{model::primitive_id_string(operation.resource), operation.task}];
  highest = std::max(highest, static_cast<double>(took_ms) / static_cast<double>(operation.timeout.count()));
}

nlohmann::json OperationStatistics::to_json(Instant now) {
  advance(now);
  auto durations = nlohmann::json::array(), ratios = nlohmann::json::object();
  for (const auto& [key, histogram] : durations_)
    durations.push_back({{"agent", key.first},
                         {"action", key.second},
                         {"buckets", histogram.buckets},
                         {"count", histogram.count},
                         {"sum_ms", histogram.sum_ms}});
  for (const auto* all : {&previous_ratios_, &ratios_})
    for (const auto& [key, ratio] : *all)
      if (auto& highest = ratios[key.first][key.second]; highest.is_null() || highest.get<double>() < ratio)
        highest = ratio;
  return {{"durations", std::move(durations)}, {"timeout_ratios", std::move(ratios)}};
}

}  // namespace relevo::resmgr

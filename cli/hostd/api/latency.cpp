// Records link reports, and discards the samples that have expired.
#include "cli/hostd/api/latency.hpp"

#include <nlohmann/json.hpp>

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

constexpr std::int64_t retention_seconds = 3600;

/// A sample is in the future after the clock was set back.
bool is_expired(std::int64_t at, WallTime now) { return at <= now.seconds - retention_seconds || at > now.seconds; }

}  // namespace

void LatencyHistory::record(const nlohmann::json& report, WallTime now) {
  if (!report.is_object()) return;
  for (const auto& peer : report.value("peers", json::array()))
    for (const auto& item : peer.value("links", json::array())) {
      auto& link = links_[{peer.value("name", ""), item.value("link", std::int64_t{0})}];
      link.address = item.value("remote", "");
      link.samples[now.seconds] =
          item.value("up", false) ? std::optional(item.value("latency_us", std::int64_t{0})) : std::nullopt;
    }
  for (auto& [key, link] : links_)
    std::erase_if(link.samples, [now](const auto& sample) { return is_expired(sample.first, now); });
  std::erase_if(links_, [](const auto& entry) { return entry.second.samples.empty(); });
}

json LatencyHistory::to_json(WallTime now) const {
  auto list = json::array();
  for (const auto& [key, link] : links_) {
    auto samples = json::array();
    for (const auto& [at, microseconds] : link.samples)
      if (!is_expired(at, now)) samples.push_back(json::array({at, microseconds ? json(*microseconds) : json()}));
    if (samples.empty()) continue;
    list.push_back(
        {{"node", key.first}, {"link", key.second}, {"address", link.address}, {"samples", std::move(samples)}});
  }
  return {{"links", std::move(list)}};
}

}  // namespace relevo::cli::hostd::api

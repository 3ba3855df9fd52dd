// Summarizes the link report of the membership daemon for each node.
#include "cli/hostd/api/links.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "common/message/codes/api.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli::hostd::api {

void add_links(nlohmann::json& state, std::string_view report) {
  using nlohmann::json;
  const auto read = parse_json(report);
  const auto links = read.is_object() ? read.value("links", json::array()) : json::array();
  for (auto& node : state["nodes"]) {
    std::int64_t all = 0, up = 0, fastest_us = -1;
    auto down = json::array();
    std::string address;
    for (const auto& link : links) {
      if (link.value("node", "") != node.value("name", "")) continue;
      if (++all == 1) address = link.value("remote", "");
      if (!link.value("up", false)) {
        down.push_back(link.value("remote", ""));
        continue;
      }
      ++up;
      const auto us = link.value("latency_average_us", std::int64_t{0});
      fastest_us = fastest_us < 0 ? us : std::min(fastest_us, us);
    }
    if (all == 0) continue;
    // Round to 0.1 ms. With more precision, every measurement would change the state and cause a live update.
    const auto tenths = (fastest_us + 50) / 100;
    node["links"] = {{"up", up}, {"all", all}, {"ms", static_cast<double>(tenths) / 10}, {"address", address}};
    if (up == 0 || down.empty()) continue;
    state["troubles"].push_back(
        {{"id", "link_down"},
         {"values", {{"node", node["name"]}, {"addresses", down}}},
         {"text", msg::api::problem_links_down(all - up, all, node["name"].get<std::string>()).text()}});
    auto& verdict = state["cluster"]["verdict"];
    if (verdict == "ok") verdict = "attention";
  }
}

}  // namespace relevo::cli::hostd::api

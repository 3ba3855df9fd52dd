// Randomized test of the web UI's incremental state updates. Applying each update must reproduce the full state.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/hostd/api/state_diff.hpp"
#include "common/base/rng.hpp"

using namespace relevo;
using nlohmann::json;

namespace {

/// Applies an update to the state in the same way as cli/hostd/web/live.ts.
void put_in(json& state, const json& news) {
  for (const auto& [name, value] : news.items()) {
    if (value.is_null()) {
      state.erase(name);
      continue;
    }
    auto next = value;
    if (value.is_array())
      for (auto& one : next)
        if (one.is_number()) one = json(state[name][one.get<std::size_t>()]);
    state[name] = std::move(next);
  }
}

}  // namespace

TEST_CASE("state diff: applying each update reproduces the full state with less than half of the data",
          "[hostd_page]") {
  Rng rng(7);
  json whole = json::object(), seen = json::object();
  std::size_t of_changes = 0, of_states = 0;
  for (int step = 0; step < 2000; ++step) {
    const auto before = whole;
    for (const auto* name : {"nodes", "resources"}) {
      auto& list = whole[name];
      if (!list.is_array() || rng.below(50) == 0) list = json::array();
      const auto at = [&] { return list.begin() + static_cast<std::ptrdiff_t>(rng.below(list.size())); };
      if (list.size() < 20 || rng.below(3) == 0)
        list.insert(list.begin() + static_cast<std::ptrdiff_t>(rng.below(list.size() + 1)),
                    json{{"id", rng.below(30)}, {"state", "started"}, {"nodes", {"nodo1.example.com"}}});
      if (rng.below(4) == 0) (*at())["state"] = rng.below(2) == 0 ? "failed" : "started";
      if (rng.below(4) == 0) std::iter_swap(at(), at());
      if (rng.below(4) == 0) list.erase(at());
    }
    if (rng.below(5) == 0) whole["cluster"] = {{"quorate", rng.below(2) == 0}};
    if (rng.below(5) == 0) whole.erase("cluster");
    const auto news = cli::hostd::api::diff_state(before, whole);
    put_in(seen, news);
    REQUIRE(seen == whole);
    REQUIRE(news.empty() == (before == whole));
    of_changes += news.dump().size();
    of_states += whole.dump().size();
  }
  CHECK(of_changes < of_states / 2);
}

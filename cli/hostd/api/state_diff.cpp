// Encodes a cluster state as a difference from the previous one.
#include "cli/hostd/api/state_diff.hpp"

#include <map>

#include <nlohmann/json.hpp>

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

struct ByValue {
  bool operator()(const json* a, const json* b) const { return *a < *b; }
};

json diff_list(const json& before, const json& after) {
  std::map<const json*, std::size_t, ByValue> indexes;
  for (std::size_t i = 0; i < before.size(); ++i) indexes.emplace(&before[i], i);
  auto list = json::array();
  for (const auto& element : after) {
    const auto known = indexes.find(&element);
    list.push_back(known == indexes.end() ? element : json(known->second));
  }
  return list;
}

}  // namespace

json diff_state(const json& before, const json& after) {
  auto out = json::object();
  for (const auto& [name, value] : after.items()) {
    const auto old = before.find(name);
    if (old == before.end())
      out[name] = value;
    else if (*old != value)
      out[name] = value.is_array() && old->is_array() ? diff_list(*old, value) : value;
  }
  for (const auto& [name, value] : before.items())
    if (!after.contains(name)) out[name] = nullptr;
  return out;
}

}  // namespace relevo::cli::hostd::api

// Encodes a cluster state as a difference from the previous one.
#include "cli/hostd/page/changes.hpp"

#include <map>

namespace relevo::cli::hostd::page {
namespace {

using nlohmann::json;

struct ByValue {
  bool operator()(const json* a, const json* b) const { return *a < *b; }
};

json list_of_changes(const json& before, const json& after) {
  std::map<const json*, std::size_t, ByValue> places;
  for (std::size_t i = 0; i < before.size(); ++i) places.emplace(&before[i], i);
  auto list = json::array();
  for (const auto& element : after) {
    const auto known = places.find(&element);
    list.push_back(known == places.end() ? element : json(known->second));
  }
  return list;
}

}  // namespace

json changes(const json& before, const json& after) {
  auto out = json::object();
  for (const auto& [name, value] : after.items()) {
    const auto old = before.find(name);
    if (old == before.end())
      out[name] = value;
    else if (*old != value)
      out[name] = value.is_array() && old->is_array() ? list_of_changes(*old, value) : value;
  }
  for (const auto& [name, value] : before.items())
    if (!after.contains(name)) out[name] = nullptr;
  return out;
}

}  // namespace relevo::cli::hostd::page

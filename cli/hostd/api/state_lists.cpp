// Serializes the groups and clones, and the fence history.
#include "cli/hostd/api/state_lists.hpp"

#include <nlohmann/json.hpp>

#include "resmgr/model/secret.hpp"

namespace relevo::cli::hostd::api {
namespace {

std::string_view name_of(model::FenceState state) {
  if (state == model::FenceState::pending) return "pending";
  return state == model::FenceState::success ? "success" : "failed";
}

}  // namespace

nlohmann::json collections_json(const status::ClusterStatus& cluster) {
  auto list = nlohmann::json::array();
  for (const auto& one : cluster.collections) {
    if (!one.inside.empty()) continue;
    list.push_back({{"id", one.id}, {"kind", one.promotable ? "promotable" : one.kind}});
    if (one.kind == "clone" && one.unique) list.back()["unique"] = true;
  }
  return list;
}

nlohmann::json fences_json(const std::vector<model::Fence>& fences, MessageIndex& index) {
  auto list = nlohmann::json::array();
  for (const auto& fence : fences)
    list.push_back({{"at", fence.at.seconds},
                    {"target", fence.target},
                    {"action", fence.action},
                    {"state", name_of(fence.state)},
                    {"client", index.add_client(fence.client)},
                    {"origin", fence.origin},
                    {"delegate", fence.delegate},
                    {"reason", index.add(model::without_embedded_secrets(index.with_code(fence.reason_message())))}});
  return list;
}

}  // namespace relevo::cli::hostd::api

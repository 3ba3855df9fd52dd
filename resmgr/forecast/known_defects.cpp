// Reads the cluster state only if a node has published a problem.
#include "resmgr/forecast/known_defects.hpp"

#include "resmgr/takeover/dependencies.hpp"

namespace relevo::forecast {

KnownDefects::KnownDefects(const cib::Document& document, LocalTime now) {
  if (!takeover::has_published_problem(document)) return;
  cluster_ = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  checks_.emplace(cluster_);
  for (const auto index : cluster_.resources.indexes())
    if (takeover::is_service(cluster_.resources[index])) services_.emplace(cluster_.resources[index].id, index);
}

std::optional<takeover::Judgment> KnownDefects::find(std::string_view primitive, std::string_view node) const {
  const auto service = services_.find(primitive);
  const auto target = service == services_.end() ? std::nullopt : find_node(cluster_, node);
  if (!target || !checks_) return std::nullopt;
  std::optional<scheduler::NodeIndex> source;
  for (const auto index : cluster_.resources[service->second].histories)
    if (const auto& history = cluster_.histories[index]; is_active(history.role)) source = history.node;
  auto judgment = checks_->judge(service->second, source, *target);
  return judgment.verdict == takeover::Verdict::blocked || judgment.has_failed_start
             ? std::optional(std::move(judgment))
             : std::nullopt;
}

}  // namespace relevo::forecast

// Collects the inputs of the cluster state: the snapshot, the event history, the configuration and the forecast.
#include "cli/hostd/page/painter.hpp"

#include <functional>

#include "cli/hostd/page/state.hpp"
#include "cli/view/membership_settings.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::page {
namespace {

/// Returns a hash that changes with the history. It depends only on the text, so it is comparable between hosts.
std::uint32_t mark_of(const std::string& journal) {
  return static_cast<std::uint32_t>(std::hash<std::string>{}(journal));
}

/// Reads the membership configuration. Errors: not_found, if the file cannot be read; parse errors.
Result<config::ClusterConfig> configuration_in(const io::Root& root) {
  const auto path = io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf();
  const auto text = io::read_file(path);
  if (!text) return fail(ErrorKind::not_found, "no file");
  return config::parse_cluster_config(*text, path);
}

/// This is the longest wait: a fence device that reports the node as off ends it early.
Duration failover_grace(const io::Root& root, bool fencing_enabled) {
  const auto config = configuration_in(root);
  if (!config) return {};
  const auto& grace = config->totem.failure_grace;
  return fencing_enabled || grace.without_fencing ? grace.after_detection : Duration{};
}

}  // namespace

Duration notice_time(const io::Root& root) {
  const auto config = configuration_in(root);
  // The timeout runs from the last heartbeat, which on average was sent half an interval before the failure.
  return config ? config->totem.link_timeout - config->totem.heartbeat / 2 : Duration{};
}

Result<Sight> read_sight(const std::string& event) {
  const auto json = resmgr::read_json(event);
  if (!json) return pass(json.error());
  Sight sight{resmgr::snapshot_from(*json), {}};
  auto document = cib::Document::parse(sight.snapshot.cib);
  if (!document) return in_context(document.error(), "the cluster's CIB");
  sight.document = std::move(*document);
  return sight;
}

nlohmann::json Painter::paint(const SharedText& event, const SharedText& journal, WallTime now) {
  auto sight =
      event ? read_sight(*event) : Result<Sight>(fail(ErrorKind::not_connected, "the cluster does not run here"));
  if (!sight) {
    sight_.reset();
    return state_without_cluster(host_, now, has_cluster());
  }
  sight_ = std::make_unique<Sight>(std::move(*sight));
  if (journal && journal != journal_) {
    past_ = journal::decode(*journal);
    journal_ = journal;
  }
  auto cluster = view::build(sight_->document, sight_->snapshot, io::local_time(now));
  if (!cluster) return state_without_cluster(host_, now, has_cluster());
  if (cluster->cluster_name.empty()) cluster->cluster_name = cluster_name();
  cluster->safety_warnings = relevo::advice::safety_warnings(sight_->document, view::read_membership_settings(root_));
  // Include the planned moves, so that a browser learns the new node of a virtual IP before it loses its connection.
  const bool is_busy = !sight_->snapshot.idle;
  auto moves = is_busy ? moves_ahead(sight_->document, io::local_time(now)) : std::map<std::string, std::string>();
  auto state = state_of({sight_->document, sight_->snapshot, *cluster, past_, successors_, std::move(moves),
                         notice_time(root_), failover_grace(root_, cluster->fencing_enabled)});
  state["journal"] = journal_ ? mark_of(*journal_) : 0;
  return state;
}

bool Painter::has_cluster() const {
  const auto config = configuration_in(root_);
  return config ? !config::is_unfinished(*config) : config.error().kind != ErrorKind::not_found;
}

const std::string& Painter::cluster_name() {
  if (cluster_name_.empty())
    if (const auto config = configuration_in(root_)) cluster_name_ = config->totem.cluster_name;
  return cluster_name_;
}

bool Painter::foresee(WallTime now) {
  if (!sight_ || !sight_->snapshot.idle) return false;
  auto successors = forecast(sight_->document, io::local_time(now));
  if (successors == successors_) return false;
  successors_ = std::move(successors);
  return true;
}

}  // namespace relevo::cli::hostd::page

// Collects the inputs of the cluster state: the snapshot, the event history, the configuration and the forecast.
#include "cli/hostd/api/state_serializer.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/state.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/api.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/status/membership_settings.hpp"

namespace relevo::cli::hostd::api {
namespace {

/// Returns a hash that changes with the history. It depends only on the text, so it is comparable between hosts.
std::uint32_t history_hash(const std::string& journal) {
  return static_cast<std::uint32_t>(std::hash<std::string>{}(journal));
}

/// Reads the membership configuration. Errors: not_found, if the file cannot be read; parse errors.
Result<config::ClusterConfig> configuration_in(const io::Root& root) {
  const auto path = io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf();
  const auto text = io::read_file(path);
  if (!text) return fail(ErrorKind::not_found, text.error().reason);
  return config::parse_cluster_config(*text, path);
}

}  // namespace

Result<ParsedSnapshot> parse_snapshot(const resmgr::Snapshot& snapshot) {
  ParsedSnapshot parsed{snapshot, {}};
  auto document = cib::Document::parse(parsed.snapshot.cib);
  if (!document) return in_context(document.error(), msg::api::cluster_cib());
  parsed.document = std::move(*document);
  return parsed;
}

nlohmann::json StateSerializer::serialize(const std::shared_ptr<const resmgr::Snapshot>& snapshot,
                                          const SharedText& journal, WallTime now) {
  // The same snapshot is serialized again when the history or the forecast changes.
  if (snapshot != snapshot_) {
    snapshot_ = snapshot;
    has_forecast_ = has_downtimes_ = false;
    parsed_.reset();
    if (snapshot)
      if (auto parsed = parse_snapshot(*snapshot)) parsed_ = std::make_unique<ParsedSnapshot>(std::move(*parsed));
  }
  if (!parsed_) return state_without_cluster(host_, now, has_cluster());
  if (journal && journal != journal_) {
    history_ = events::decode(*journal);
    journal_ = journal;
    has_downtimes_ = false;
  }
  auto cluster = status::build(parsed_->document, parsed_->snapshot, io::local_time(now));
  if (!cluster) return state_without_cluster(host_, now, has_cluster());
  if (cluster->cluster_name.empty()) cluster->cluster_name = cluster_name();
  cluster->safety_warnings =
      relevo::explain::safety_warnings(parsed_->document, status::read_membership_settings(root_));
  // Include the planned moves, so that a browser learns the new node of a virtual IP before it loses its connection.
  const bool is_busy = !parsed_->snapshot.idle;
  auto moves =
      is_busy ? planned_moves(parsed_->document, status::conditions_of(parsed_->snapshot, root_, io::local_time(now)))
              : std::map<std::string, std::string>();
  auto state = state_of({parsed_->document, parsed_->snapshot, *cluster, history_, failovers_, std::move(moves),
                         detection_time(root_), downtimes_});
  state["journal"] = journal_ ? history_hash(*journal_) : 0;
  return state;
}

bool StateSerializer::has_cluster() const {
  const auto config = configuration_in(root_);
  return config ? !config::is_unfinished(*config) : config.error().kind != ErrorKind::not_found;
}

const std::string& StateSerializer::cluster_name() {
  if (cluster_name_.empty())
    if (const auto config = configuration_in(root_)) cluster_name_ = config->totem.cluster_name;
  return cluster_name_;
}

bool StateSerializer::update_forecast(WallTime now) {
  // The reasons contain the age of a start, in minutes.
  if (std::exchange(forecast_minute_, now.seconds / 60) != now.seconds / 60) has_forecast_ = has_downtimes_ = false;
  if (!parsed_ || !parsed_->snapshot.idle || std::exchange(has_downtimes_, true)) return false;
  const auto conditions = status::conditions_of(parsed_->snapshot, root_, io::local_time(now));
  std::vector<forecast::Readiness> failovers;
  // In safe mode, the configuration could crash this process too.
  if (!cib::has_notice(parsed_->document, cib::safe_mode_notice))
    failovers =
        std::exchange(has_forecast_, true) ? failovers_ : forecast::failovers(parsed_->document, conditions, SIZE_MAX);
  auto downtimes = failover_downtimes(parsed_->document, conditions, history_, failovers);
  if (failovers == failovers_ && downtimes == downtimes_) return false;
  failovers_ = std::move(failovers);
  downtimes_ = std::move(downtimes);
  return true;
}

}  // namespace relevo::cli::hostd::api

// Plans the takeover checks of this node, and publishes their results. These functions need root.
#pragma once

#include "cli/diagnosis/doctor/data_scan.hpp"
#include "cli/diagnosis/doctor/local.hpp"
#include "cli/diagnosis/doctor/start_store.hpp"

namespace relevo::cli::doctor {

/// The work of this node, and the results that it has published.
struct LocalWork {
  StartScope scope;
  std::vector<relevo::doctor::FenceQuery> queries;
  bool may_query = false;  ///< no fence is due, so `queries` is complete
  std::map<std::string, std::uint32_t> device_keys;
  std::set<std::string> virtual_addresses;
  takeover::Record record;
  std::optional<takeover::Listeners> listeners;
  takeover::Observations observations;
  std::vector<takeover::DataUnit> data_units;
};
[[nodiscard]] LocalWork plan_work(const LocalCib& cib, const std::string& node);
/// Adds the failed fence queries, storage checks and local data from before the node last joined.
void restore_findings(const io::Root& root, LocalWork& work);
/// Returns the input of a search for the data of all services.
[[nodiscard]] DataScope data_scope(const io::Root& root, LocalWork work);

/// The results of one run. The published value of an absent member stays.
struct NewResults {
  std::optional<takeover::Record> record{};
  std::optional<takeover::Listeners> listeners{};  ///< counts only together with `record`
  std::optional<std::map<std::string, relevo::doctor::FirewallFacts>> firewalls{};
  std::optional<std::vector<relevo::doctor::FenceFacts>> fences{};
  std::optional<std::vector<relevo::doctor::StorageProblem>> storage{};
  DataByUnit data{};
  bool has_all_fences = true;      ///< otherwise the other failed queries stay
  bool has_current_starts = true;  ///< update_starts() has not failed, so the stored successes still hold
  bool keeps_starts = false;       ///< the caller has not looked at the starts, so the published ones stay
};

/// Returns the results of the checks in the form that the node publishes.
[[nodiscard]] takeover::Record results_of(const LocalWork& work,
                                          const std::map<std::string, relevo::doctor::ResourceFacts>& facts);

/// Publishes the results and the stored starts if they have changed. The write makes the DC plan again.
/// Errors: try_again, unless the cluster is idle.
Status publish_if_idle(const io::Root& root, const NewResults& results);
/// Waits a moment for an idle cluster, but a longer transition does not hide the results.
Status publish(const io::Root& root, const NewResults& results);

}  // namespace relevo::cli::doctor

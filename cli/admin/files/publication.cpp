// Several processes of a node can publish at once. Each reads the disk and writes the attribute under one lock.
#include "cli/admin/files/publication.hpp"

#include <unistd.h>

#include <algorithm>

#include "cli/admin/files/local_files.hpp"
#include "cli/diagnosis/doctor/start_store.hpp"
#include "cli/support/file_stamps.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/takeover/comparison_findings.hpp"
#include "resmgr/unit_guard/host/certbot_guard.hpp"

namespace relevo::cli::files {
namespace {

/// It is in /run, because the cause is often a full disk.
std::string failure_file(const std::string& service) {
  return fmt::format("{}/files-{}.failed", io::Root{}.run_dir(), file_sync::files_instance(service));
}

/// It has the text of the alert, so that a node that cannot publish it at once does so later.
std::string renewal_alert_file() { return io::Root{}.run_dir() + "/renewal-alert"; }

file_sync::Report report_of(const LocalCluster& cluster, const std::string& service) {
  const auto files = LocalFiles::open(cluster, service);
  if (!files) return {.has_error = true};
  const auto local = files->read();
  if (!local) {
    const auto header = files->store().read({}).value_or(LocalState()).revision.header;
    return {.lineage = header, .time = header.time, .has_error = true};
  }
  const auto summary = summarize(local->revision, local->disk);
  const bool has_rejected = !local->state.rejected.empty();
  return {.lineage = summary.header,
          .time = summary.header.time,
          .has_edits = !summary.edits.empty(),
          .has_rejected = has_rejected,
          .has_new_paths = summary.has_new_paths,
          .has_error = !has_rejected && io::file_exists(failure_file(service))};
}

std::string_view attribute_of(const LocalCluster& cluster, const char* name) {
  const auto node = scheduler::find_node(cluster.state(), cluster.node());
  return node ? takeover::node_attribute(cluster.state().nodes[*node], name) : "";
}

Status set_attribute(const LocalCluster& cluster, const char* name, const std::string& value) {
  if (cluster.is_live() && attribute_of(cluster, name) == value) return {};
  // A write makes the DC plan again, which must not delay a fence.
  if (!cluster.is_live() || cluster.is_fencing()) return fail(ErrorKind::try_again, msg::doctor::cluster_busy());
  auto client = resmgr::Client::connect(io::Root{}.resmgr_socket(), 5s);
  if (!client) return pass(client.error());
  return client->update_attribute({cluster.node(), name, value.empty() ? std::nullopt : std::optional(value)});
}

bool is_deployed_everywhere(const LocalCluster& cluster, const std::string& service) {
  for (const auto& declaration : file_sync::declarations(cluster.document()))
    if (declaration.service == service)
      return std::ranges::all_of(file_sync::node_revisions(cluster.state(), declaration),
                                 [](const auto& one) { return one.warning.empty(); });
  return true;
}

}  // namespace

Status refresh_node() {
  const auto lock = doctor::take_lock({}, "file-reports", doctor::Clock::now() + 10s);
  if (!lock) return pass(lock.error());
  const auto cluster = LocalCluster::read();
  if (!cluster) return pass(cluster.error());
  const auto certbot_service = cluster->certbot_service();
  auto guarded = unit_guard::set_certbot_guard(!certbot_service.empty());
  file_sync::Reports reports;
  for (const auto& one : file_sync::declarations(cluster->document()))
    reports[file_sync::files_instance(one.service)] = report_of(*cluster, one.service);
  const auto text = file_sync::encode_reports(reports);
  if (auto published = set_attribute(*cluster, model::revisions_attribute, text); !published) return published;
  const auto file = file_reports_file({});
  const bool is_unchanged = io::read_file(file).value_or("") == text;
  if (text.empty()) ::unlink(file.c_str());
  if (!text.empty() && !is_unchanged) (void)io::write_file_durably(file, text, 0600);
  const auto alert = io::read_file(renewal_alert_file()).value_or("");
  // After a change, `cluster` still has the previous report.
  const bool has_ended = (is_unchanged || text.empty()) &&
                         attribute_of(*cluster, model::renewal_alert_attribute) == alert &&
                         is_deployed_everywhere(*cluster, certbot_service);
  if (has_ended) ::unlink(renewal_alert_file().c_str());
  return set_attribute(*cluster, model::renewal_alert_attribute, has_ended ? "" : alert).and_then([&] {
    return guarded;
  });
}

void note_result(const std::string& service, const Status& result) {
  if (result || result.error().kind == ErrorKind::exists)
    ::unlink(failure_file(service).c_str());
  else
    (void)io::write_file_durably(failure_file(service), "", 0600);
}

void raise_renewal_alert(const std::string& node, const std::string& service) {
  (void)io::write_file_durably(renewal_alert_file(), msg::file_sync::renewal_alert(node, service).text(), 0600);
  (void)refresh_node();
}

}  // namespace relevo::cli::files

// Collects the facts of all hosts in parallel, and passes them to the pure checks.
#include "cli/diagnosis/doctor/doctor.hpp"

#include <unistd.h>

#include <nlohmann/json.hpp>

#include "cli/diagnosis/doctor/codec.hpp"
#include "cli/diagnosis/doctor/comparison.hpp"
#include "cli/diagnosis/doctor/local.hpp"
#include "cli/diagnosis/doctor/parallel.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/support/dmi.hpp"
#include "cli/support/run_directory.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/client/access.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/status/cluster_view.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/status/membership_settings.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

Input collect_input(const io::Root& root, const Selection& selection) {
  const auto deadline = Clock::now() + 27s;
  const auto hosts = list_hosts(root);
  Input input;
  input.is_run_node = is_run_directory(root);
  Parallel<HostFacts>::Jobs jobs;
  for (const auto& [name, addresses] : hosts.addresses) {
    if (input.is_run_node && name != hosts.local) continue;
    input.hosts[name].error = msg::doctor::no_answer();
    jobs.emplace_back([root, hosts, selection, name] {
      return name == hosts.local ? gather_facts(root, hosts, selection) : request_facts(root, name, selection);
    });
  }
  Parallel<HostFacts> running(std::move(jobs), input.hosts.size(), deadline);
  auto cib = read_local_cib(root);
  input.cib = std::move(cib.document);
  input.is_live = !cib.node.empty();
  input.config = hosts.config;
  input.membership = status::read_membership_settings(root);
  input.cloud = local_cloud(root);
  input.now = io::local_now();
  if (input.is_live) input.conditions = status::conditions_of(cib.snapshot, root, input.now);
  if (input.cib && input.is_live)
    if (auto view = status::build(*input.cib, cib.snapshot, input.now))
      input.status_warnings = std::move(view->warnings);
  for (std::size_t next = 0; auto& [name, facts] : input.hosts) facts = running.take(next++).value_or(facts);
  return input;
}

}  // namespace

Result<nlohmann::json> run_checks(const io::Root& root, const std::string& only, bool record) {
  const auto ids = check_ids();
  if (std::ranges::none_of(ids, [&](const auto& id) { return is_selected(id, only); }))
    return fail(ErrorKind::invalid, msg::doctor::unknown_check(only, join(ids, ", ")));
  if (auto allowed = resmgr::require_right(root, resmgr::Right::read_all); !allowed) return pass(allowed.error());
  if (::geteuid() != 0) {
    if (record) return fail(ErrorKind::permission, msg::doctor::record_needs_root());
    return hostd::client::request(root, hostd::ops.doctor, {only});
  }
  const Selection selection{only, record || only.empty() || only.starts_with("takeover")};
  auto input = collect_input(root, selection);
  // Only this host has the facts of all hosts, so it publishes the comparison of each.
  if (selection.record && input.is_live && !input.is_run_node)
    if (const auto published = publish_comparisons(root, input.hosts); !published)
      for (auto& [name, facts] : input.hosts)
        if (facts.inventory && facts.record_error.empty()) facts.record_error = published.error().reason;
  for (const auto& [name, facts] : input.hosts)
    if (record && !facts.record_error.empty())
      return fail(ErrorKind::try_again, msg::doctor::record_failed(name, facts.record_error));
  return findings_json(input.hosts, judge(input, only));
}

Result<std::vector<std::string>> failed_checks(const io::Root& root) {
  auto report = run_checks(root);
  if (!report) return pass(report.error());
  std::vector<std::string> ids;
  for (const auto& finding : (*report)["findings"]) {
    auto id = resmgr::text_of(finding, "id");
    if (resmgr::text_of(finding, "status") == grade_name(Grade::fail) && (ids.empty() || ids.back() != id))
      ids.push_back(std::move(id));
  }
  return ids;
}

}  // namespace relevo::cli::doctor

// Uses the checks of `relevo doctor`, also for a service that is stopped or not yet configured.
#include "cli/admin/files/checks.hpp"

#include <algorithm>

#include "cli/admin/files/certbot.hpp"
#include "cli/admin/files/progress.hpp"
#include "cli/diagnosis/doctor/inventory.hpp"
#include "cli/diagnosis/doctor/service_host.hpp"
#include "cli/plans/service/status.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/doctor/configuration_test.hpp"
#include "resmgr/doctor/unit_checks.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/takeover_attribute.hpp"

namespace relevo::cli::files {
namespace {

using relevo::doctor::ResourceCheck;
namespace text = msg::file_sync;

ResourceCheck check_of(const cib::Document& document, const service::Service& service,
                       const service::ServiceUnit& unit) {
  ResourceCheck check;
  std::tie(check.id, check.standard, check.type) = std::tuple(unit.id, "systemd", service::short_unit_name(unit.name));
  check.parameters[model::units_variable] = join(unit.members, " ");
  check.command =
      cib::ResourceView(service::resource_element(document, unit.id)).own_meta(model::check_command_attribute);
  check.later_addresses = service.definition.addresses;
  check.later_units = service.definition.units;
  if (const auto& mount = service.definition.file_system) check.later_mount_points = {mount->directory};
  return check;
}

/// Returns whether the unit has a test, and that test has passed.
Result<bool> test_unit(const ResourceCheck& check, bool quotes_output) {
  constexpr std::size_t max_output = 2000;
  auto host = doctor::local_service_host(doctor::Clock::now() + 1min, [] {});
  relevo::doctor::ResourceFacts facts;
  const auto launch = relevo::doctor::check_unit_start(host, check, facts);
  std::string output;
  host.run = [&output, run = host.run](const auto& command, const std::string& input) {
    auto result = run(command, input);
    auto lines = split(result && result->exit_code != 0 ? result->output : "", '\n');
    // BIND also lists each zone that is correct.
    std::erase_if(lines, [](const auto& line) { return line.find(": loaded serial ") != std::string::npos; });
    output = join(lines, "\n").substr(0, max_output);
    return result;
  };
  relevo::doctor::test_configuration(host, check, launch, facts.service, true);
  if (const auto& error = facts.service.configuration_error; !error.empty())
    return fail(join_messages({text::test_failed(error), verbatim(quotes_output ? trim(output) : "")}, "\n"));
  return (facts.service.coverage.made & takeover::check::configuration) != 0;
}

Strings own_names(const LocalCluster& cluster, const service::Service& service) {
  const auto& node = cluster.node();
  Strings names{node, node.substr(0, node.find('.'))};
  const auto index = scheduler::find_node(cluster.state(), node);
  const auto shared = index ? relevo::doctor::virtual_addresses(cluster.state(), *index) : std::set<std::string>();
  for (const auto& address : doctor::read_host_inventory().value_or(relevo::doctor::HostInventory()).addresses)
    if (!shared.contains(address) && !service::is_listed(service.definition.addresses, address) &&
        !address.starts_with("127.") && address != "::1")
      names.push_back(address);
  return names;
}

}  // namespace

Status check_place(const LocalCluster& cluster, const service::Service& service) {
  if (!cluster.is_live()) return fail(ErrorKind::not_connected, text::cluster_not_running());
  if (cluster.is_updating()) return fail(text::update_running());
  const auto nodes = service::status_of({cluster.document(), io::local_now()}, service).unit_nodes;
  if (nodes.empty() || service::is_listed(nodes, cluster.node())) return {};
  return fail(text::runs_elsewhere(service.definition.name, join(nodes, ", ")));
}

Result<bool> test_files(const cib::Document& document, const service::Service& service, Revision& revision,
                        const SyncOptions& options) {
  const auto& files = revision.files;
  bool has_all_tests = true;
  const auto& mount = service.definition.file_system;
  const auto mounts = doctor::read_local_mounts(mount ? Strings{mount->directory} : Strings());
  std::set<std::string> configuration, directories(files.scope.paths.begin(), files.scope.paths.end());
  for (const auto& unit : service.units) {
    const auto check = check_of(document, service, unit);
    const auto is_tested = test_unit(check, options.quotes_output);
    if (!is_tested) return pass(is_tested.error());
    has_all_tests &= *is_tested;
    auto found = doctor::find_compared_files({}, check, mounts, doctor::Clock::now() + 30s);
    configuration.merge(found.configuration);
    configuration.merge(found.named);
    directories.merge(found.directories);
  }
  // certbot's own files name every key, also one that the service's configuration has left out.
  for (const auto& [path, entry] : files.tree)
    if (entry.kind != Entry::Kind::directory && !file_sync::paths_overlap(path, file_sync::certbot_directory))
      configuration.insert(path);
  const auto accepted = std::exchange(revision.header.keyless, {});
  for (const auto& certificate :
       relevo::doctor::find_keyless_certificates(doctor::certificate_host(mounts), configuration, directories)) {
    const bool is_known = service::is_listed(accepted, certificate.fingerprint);
    if (!is_known && !options.is_forced) return fail(text::key_mismatch(certificate.path));
    if (!is_known) warn(text::keyless(certificate.path));
    revision.header.keyless.push_back(certificate.fingerprint);
  }
  if (has_all_tests) inform(text::test_passed());
  return has_all_tests;
}

Result<bool> try_on_standby(const service::Service& service, const Summaries& others, Request request,
                            const SyncOptions& options) {
  request.action = action::trial;
  if (std::ranges::all_of(others, [](const auto& one) { return one.second.runs_service; })) inform(text::no_standby());
  for (const auto& [node, summary] : others) {
    if (summary.runs_service) continue;
    inform((options.is_preview ? text::would_try : text::trying)(node));
    if (options.is_preview) return true;
    const auto answer = ask_node(node, request);
    const auto report = answer ? answer->trial : trial::NodeReport{trial::result::unchecked, answer.error().reason};
    if (report.result == trial::result::passed) {
      inform(text::trial_passed(node));
      return true;
    }
    if (report.result == trial::result::failed) {
      const auto log = verbatim(options.quotes_output ? join(report.journal, "\n") : "");
      const auto failure = join_messages({text::trial_failed(node, report.reason), log}, "\n");
      if (!options.is_forced) return fail(failure);
      warn(failure);
      return false;
    }
    inform(text::trial_unchecked(node, report.reason));
    // A health check often needs a backend that a trial cannot reach. The units before it have started.
    if (!report.failed_resource.empty()) return service::is_listed(service.check_ids, report.failed_resource);
  }
  return false;
}

Status check_no_data(const Scope& scope, const Strings& data) {
  for (const auto& path : scope.paths)
    for (const auto& one : data)
      if (file_sync::paths_overlap(path, one)) return fail(ErrorKind::invalid, text::path_has_data(path, one));
  return {};
}

Status check_answers(const Answers& answers) {
  for (const auto& [node, answer] : answers) {
    if (!answer && answer.error().kind == ErrorKind::unsupported) return fail(answer.error().reason);
    if (answer && !answer->unknown_owner.empty()) return fail(text::owner_missing(node, answer->unknown_owner));
  }
  return {};
}

std::vector<UserMessage> file_warnings(const LocalCluster& cluster, const service::Service& service,
                                       const LocalState& local, const Answers& answers) {
  std::vector<UserMessage> warnings;
  for (const auto& path : files_that_gained(own_names(cluster, service), local.revision.files.tree, local.disk.tree))
    warnings.push_back(text::names_node(path, cluster.node()));
  for (const auto& path : other_certbot_schedulers(local.disk.scope))
    warnings.push_back(text::other_scheduler(path, cluster.node()));
  for (const auto& [node, answer] : answers)
    for (const auto& path : answer ? answer->schedulers : Strings())
      warnings.push_back(text::other_scheduler(path, node));
  return warnings;
}

}  // namespace relevo::cli::files

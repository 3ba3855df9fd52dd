// Selects the services and the nodes, and prints the reports. A trial interrupts nothing, so it asks no question.
#include "cli/commands/drill/trial_drill.hpp"

#include <unistd.h>

#include "cli/diagnosis/trial/plan/plan.hpp"
#include "cli/diagnosis/trial/sandbox/sandbox.hpp"
#include "cli/diagnosis/trial/trial.hpp"
#include "cli/session/session.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/drill.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/takeover/start_rules.hpp"

namespace relevo::cli::drill {
namespace {

using TrialNodes = std::vector<scheduler::NodeIndex>;

/// The active node takes part too, because the other nodes' checks are compared with its results.
Result<TrialNodes> trial_nodes(const cib::Document& document, const scheduler::ClusterState& cluster,
                               const std::string& typed) {
  const auto only = typed.empty() ? pugi::xml_node() : edit::find_node(document, typed);
  if (!only) return pass(only.error());
  TrialNodes nodes;
  for (const auto index : cluster.nodes.indexes())
    if (const auto& node = cluster.nodes[index];
        typed.empty() ? node.kind == scheduler::NodeKind::cluster : node.name == only->attribute("uname").value())
      nodes.push_back(index);
  return nodes;
}

void print_trial_plan(const scheduler::ClusterState& cluster, const trial::Subject& subject, const TrialNodes& nodes) {
  for (const auto node : nodes) {
    const auto name = cluster.nodes[node].name;
    const auto plan = cluster.nodes[node].online
                          ? plan_trial(cluster, node, subject, relevo::doctor::plan_resource_checks(cluster, node))
                          : trial::Plan();
    trial::Strings ids;
    for (const auto& step : plan.order.steps) ids.push_back(step.resource);
    say("{}: {}", name,
        ids.empty() ? "no trial of " + subject.name : fmt::format("start {} in isolation", join(ids, ", ")));
    for (const auto& [id, obstacle] : plan.omitted)
      say("{}: {} is left out, because {}", name, id, takeover::describe(obstacle));
  }
}

std::map<std::string, std::vector<trial::NodeReport>> collect_reports(const io::Root& root,
                                                                      const scheduler::ClusterState& cluster,
                                                                      const trial::Strings& names, Duration timeout,
                                                                      const TrialNodes& nodes) {
  trial::Strings online;
  for (const auto node : nodes)
    if (cluster.nodes[node].online) online.emplace_back(cluster.nodes[node].name);
  auto reports = trial::run_on_nodes(root, names, timeout, online);
  for (const auto node : nodes)
    reports.try_emplace(std::string(cluster.nodes[node].name), names.size(),
                        trial::NodeReport{trial::result::unchecked, msg::trial::offline()});
  return reports;
}

int run_trials(const Arguments& args, Duration timeout, const cib::Document& document) {
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  const auto nodes = trial_nodes(document, cluster, args.value("to"));
  if (!nodes) return print_error(nodes.error());
  auto subjects = args.has("all") ? trial::all_subjects(document, cluster) : std::vector<trial::Subject>();
  for (const auto& name : args.words()) {
    const auto subject = trial::find_subject(document, cluster, name);
    if (!subject) return print_error(subject.error());
    subjects.push_back(*subject);
  }
  if (args.has("plan")) {
    for (const auto& subject : subjects) print_trial_plan(cluster, subject, *nodes);
    return exit_ok;
  }
  trial::Strings names;
  for (const auto& subject : subjects) names.push_back(subject.name);
  const auto reports = collect_reports(io::find_root(args.value("root")), cluster, names, timeout, *nodes);
  auto all = nlohmann::json::array();
  std::set<std::string> results;
  for (std::size_t i = 0; i < names.size(); ++i)
    for (const auto& [node, of_node] : reports) {
      const auto& report = of_node[i];
      results.insert(report.result);
      all.push_back({{"resource", names[i]},
                     {"node", node},
                     {"result", report.result},
                     {"reason", report.reason.text()},
                     {"journal", report.journal}});
      if (args.has("json")) continue;
      say("{}: {}", node, describe(names[i], report));
      for (const auto& line : report.journal) say("    {}", line);
    }
  if (args.has("json")) print_json({{"format", 1}, {"trials", all}});
  if (results.contains(trial::result::failed) || results.contains(trial::result::unchecked)) return exit_failed;
  const bool is_done = results.contains(trial::result::passed) || args.has("all");
  return is_done ? exit_ok : print_error(Error(msg::trial::nothing_tried(args.words().front())));
}

}  // namespace

int run_trial_drill(const Arguments& args, Duration timeout) {
  for (const auto* option : {"probe", "max-gap"})
    if (args.has(option)) return print_usage_error(msg::trial::option_not_for_trial(option));
  if (args.has("json") && args.has("plan")) return print_usage_error(msg::trial::plan_has_no_json());
  if (timeout > trial::max_time_limit)
    return print_usage_error(msg::trial::timeout_too_long(trial::max_time_limit / 1min));
  if (::geteuid() != 0) return print_error({msg::drill::refused(msg::drill::needs_root()), ErrorKind::permission});
  if (!session::selected_file().empty()) return print_error(Error(msg::drill::refused(msg::drill::needs_cluster())));
  auto session = session::Session::open({"", args.value("root")});
  return session ? run_trials(args, timeout, session->document())
                 : print_error(session.error(), start_hint(session.error()));
}

Command sandbox_command() {
  const auto supervise = [](const Arguments&) {
    return trial::supervise() ? exit_ok : print_error(Error(msg::trial::internal_command()));
  };
  return Command(trial::supervisor_command, "", supervise,
                 Usage("", 0, 0, "Supervise a trial start in its transient unit."));
}

}  // namespace relevo::cli::drill

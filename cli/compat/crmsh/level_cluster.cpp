// Starts, stops and checks the cluster. Most commands have the same arguments as those of `relevo cluster`.
#include "cli/compat/crmsh/level_cluster.hpp"

#include <chrono>

#include "cli/cluster_admin/local_status.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/session/session.hpp"
#include "common/base/text.hpp"
#include "common/io/blocking_wait.hpp"
#include "common/message/codes/crm.hpp"

namespace relevo::cli::crmsh {
namespace {

int run_cluster_verb(const char* verb, Words words) {
  words.insert(words.begin(), verb);
  return relevo_cluster()(words);
}

Command cluster_verb(const char* verb) {
  return {"[ARGUMENT...]", [verb](const Words& words) { return run_cluster_verb(verb, words); }};
}

Status restart_cluster(const CommandArguments& arguments) {
  auto words = arguments.operands;
  if (arguments.all) words.emplace_back("--all");
  if (run_cluster_verb("stop", words.empty() ? Words{"--if-running"} : words) == 0 &&
      run_cluster_verb("start", words) == 0)
    return {};
  return fail(msg::crm::restart_failed());
}

/// Prints the status on one line. The exit code is that of `crm_mon -s`, which monitoring systems evaluate.
int cluster_health(const Words& words) {
  return words.empty() ? top_commands().at("status").run({"simple"})
                       : report_error(msg::crm::health_topic_unsupported(words[0]));
}

int wait_for_startup(const Words& words) {
  const auto limit = parse_duration(words.empty() ? "10" : words[0]);
  if (!limit) return report_error(msg::crm::wrong_word("SECONDS", words[0]));
  const auto start = std::chrono::steady_clock::now();
  for (;;) {
    const auto session = session::Session::open({session::selected_file(), ""});
    if (session) return 0;
    if (std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - start) >= *limit)
      return report_error(session.error().reason);
    io::blocking_wait(std::chrono::milliseconds(250));
  }
}

}  // namespace

ClusterCommand& relevo_cluster() {
  static ClusterCommand command;
  return command;
}

CommandTable cluster_commands() {
  return {{"status", {"", [](const Words&) { return cluster_admin::print_local_status(io::find_root(""), false); }}},
          {"start", cluster_verb("start")},
          {"stop", cluster_verb("stop")},
          {"enable", cluster_verb("enable")},
          {"disable", cluster_verb("disable")},
          {"rename", cluster_verb("rename")},
          {"restart", {"[NODE...]", {}, {"--all"}, restart_cluster}},
          {"health", {"[TOPIC]", cluster_health}},
          {"wait_for_startup", {"[SECONDS]", wait_for_startup}}};
}

}  // namespace relevo::cli::crmsh

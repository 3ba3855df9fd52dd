// The top-level commands `status`, `report` and `verify`.
#include <fmt/format.h>

#include <algorithm>

#include "cli/admin/cib/verify.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/diagnosis/report/report.hpp"
#include "cli/diagnosis/simulation/simulation.hpp"
#include "cli/reports/cluster_status.hpp"
#include "cli/session/cib_source.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "resmgr/status/text.hpp"
#include "resmgr/status/xml.hpp"

namespace relevo::cli::crmsh {
namespace {

constexpr const char* status_choices =
    "full|bynode|inactive|ops|timing|failcounts|verbose|quiet|html|xml|simple|tickets|noheaders|detail|brief";

status::TextOptions status_options(const Words& words) {
  const bool full = has_word(words, "full");
  status::TextOptions options;
  options.inactive = true;
  options.by_node = full || has_word(words, "bynode");
  options.failcounts = full || has_word(words, "failcounts");
  options.timing = full || has_word(words, "timing");
  options.operations = has_word(words, "ops");
  options.tickets = has_word(words, "tickets");
  options.detail = has_word(words, "detail");
  options.brief = has_word(words, "brief");
  options.heading = !has_word(words, "noheaders");
  options.times = !has_word(words, "quiet");
  return options;
}

/// The output and the exit codes are those of crm_mon.
int show_status(const Words& words) {
  const auto format =
      std::find_if(words.begin(), words.end(), [](const auto& word) { return is_one_of(word, {"xml", "simple"}); });
  for (const auto& word : words) {
    if (!has_word(split(status_choices, '|'), word)) return report_error(msg::crm::wrong_word(status_choices, word));
    if (word == "verbose" || (format != words.end() && word != *format))
      report_warning(msg::crm::option_without_effect(word));
  }
  const auto cluster = reports::read_status({session::selected_file(), ""});
  if (!cluster) return cluster.error();
  int code = 0;
  const auto options = status_options(words);
  if (format == words.end())
    fmt::print("{}",
               has_word(words, "html") ? status::render_html(*cluster, options, 0) : status::render(*cluster, options));
  else
    fmt::print("{}", *format == "xml" ? status::to_xml(*cluster, "crm_mon -1 --output-as=xml")
                                      : status::render_one_line(*cluster, code));
  return code;
}

/// Checks the committed configuration and prints its errors.
int verify_cib(const Words& words) {
  const auto text = cib_admin::read_cib_to_verify("");
  const auto verdict = text ? cib_admin::verify_live_text(*text, "") : text.error();
  cib_admin::print_verdict(verdict, 1);
  const int simulated = text && !words.empty() ? simulation::simulate({.live = true, .run = true, .scores = true}) : 0;
  return verdict.code != 0 ? verdict.code : simulated;
}

int write_report(const Words& words) {
  const int code = cluster_report::report_command("crm_report").run("crm report", words);
  return code > exit_usage ? exit_failed : code;
}

}  // namespace

CommandTable top_commands() {
  return {{"status", fmt::format("[{}]...", status_choices), "", show_status},
          {"report", "[ARGUMENT...]", "", write_report},
          tool_command("verify", "[scores]", verify_cib)};
}

}  // namespace relevo::cli::crmsh

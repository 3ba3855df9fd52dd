// Runs crm_simulate: passes its options to cli/diagnosis/simulation, and implements --profile.
#include "cli/compat/pacemaker/crm_simulate/simulate.hpp"

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <filesystem>

#include <fmt/format.h>

#include "cli/compat/pacemaker/crm_simulate/simulate_options.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/compat/tool/no_effect.hpp"
#include "cli/diagnosis/simulation/simulation.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/support/commands.hpp"
#include "common/base/text.hpp"
#include "common/io/huge_pages.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::cli::crm_simulate {
namespace {

constexpr int exit_usage = 64, exit_data = 65, exit_no_input = 66, exit_cannot_write = 73;

/// Prints an error and returns `code`.
int report_error(int code, const UserMessage& what) {
  fmt::print(stderr, "crm_simulate: {}\n", what);
  return code;
}

constexpr const char* introduction =
    "Usage: crm_simulate [-x FILE | -p | -L] [OPTION...]\n"
    "Show how the cluster would respond to its current state or to simulated events.\n"
    "The running cluster is never changed.\n"
    "OPERATION has the form RESOURCE_ACTION_INTERVAL@NODE=CODE, with the interval in milliseconds.\n"
    "Example: crm_simulate -S -i db_monitor_20000@node1=7\n\nOptions:\n";

/// Implements --profile, which measures the scheduling time for each XML file in a directory.
/// It reports processor time, so that other load on the machine does not distort the result.
int profile(const std::string& directory, int repeat) {
  io::use_huge_pages();
  std::error_code unreadable;
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(directory, unreadable))
    if (entry.path().extension() == ".xml") files.push_back(entry.path());
  if (unreadable) return report_error(exit_no_input, msg::general::context(directory, unreadable.message()));
  std::sort(files.begin(), files.end());
  fmt::print("Timings:\n");
  for (const auto& file : files) {
    const auto text = session::read_input(file);
    const auto document = text ? cib::Document::parse(*text) : pass(text.error());
    if (!document) {
      report_error(exit_data, document.error().reason);
      continue;
    }
    const auto begin = std::clock();
    const auto now = io::local_now();
    for (int i = 0; i < repeat; ++i) (void)scheduler::plan(*document, now.at, {.holds = std::nullopt});
    const double took = static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
    fmt::print("  * Testing {} ... {:.2f} secs\n", file, took);
  }
  return 0;
}

/// Implements --save-output without --simulate. The result is then the input with the injected events.
int save_injected(simulation::SimulationRequest request) {
  if (request.save_input.empty() || request.save_input == "-") request.save_input.swap(request.save_output);
  const int code = simulation::simulate(request);
  if (code != 0 || request.save_output.empty() || request.save_output == request.save_input) return code;
  const auto text = session::read_input(request.save_input);
  const auto written = text ? session::write_output(request.save_output, *text) : Status(pass(text.error()));
  return written ? 0 : report_error(exit_cannot_write, written.error().reason);
}

}  // namespace

int crm_simulate(const std::vector<std::string>& args) {
  const tool::CommandLine line{"crm_simulate", introduction, simulate_options(), exit_usage};
  Arguments parsed;
  if (const auto ended = line.parse(args, parsed)) return *ended;
  if (!parsed.words().empty())
    return report_error(exit_usage, msg::pacemaker_tool::simulate_takes_only_options(parsed.words().front()));
  if (const auto format = parsed.value("output-as", "text"); !is_choice(format, "text|xml|none"))
    return report_error(exit_usage, msg::pacemaker_tool::unknown_output_format(format));
  if (parsed.has("help")) return line.show_usage();
  if (parsed.has("version")) {
    fmt::print("Relevo {}\n", RELEVO_VERSION);
    return 0;
  }
  if (!parsed.has("quiet")) tool::warn_of_no_effect(parsed, {"verbose", "html-cgi"});
  if (!parsed.value("profile").empty())
    return profile(parsed.value("profile"), static_cast<int>(parsed.number("repeat", 1)));
  auto request = request_of(parsed);
  request.command_line = "crm_simulate " + join(args, " ");
  return request.simulate || request.save_output.empty() ? simulation::simulate(request) : save_injected(request);
}

}  // namespace relevo::cli::crm_simulate

// Runs crm_simulate: passes its options to cli/simulation, and implements --profile.
#include "cli/compat/pacemaker/crm_simulate/simulate.hpp"

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <filesystem>

#include <fmt/format.h>

#include "cli/compat/pacemaker/crm_simulate/simulate_options.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/simulation/simulation.hpp"
#include "cli/support/output.hpp"
#include "cli/support/typed_name.hpp"
#include "common/base/text.hpp"
#include "common/io/huge_pages.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/tool_option.hpp"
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

/// Returns the kind of event that an option letter injects.
simulation::InjectionKind injection_kind(char letter) {
  using Kind = simulation::InjectionKind;
  switch (letter) {
    case 'u':
      return Kind::node_up;
    case 'd':
      return Kind::node_down;
    case 'f':
      return Kind::node_fail;
    case 'g':
      return Kind::ticket_grant;
    case 'r':
      return Kind::ticket_revoke;
    case 'b':
      return Kind::ticket_standby;
    case 'e':
      return Kind::ticket_activate;
    default:
      return Kind::operation_result;
  }
}

/// Implements --profile, which measures the scheduling time for each XML file in a directory.
/// It reports processor time, so that other load on the machine does not distort the result.
int profile(const SimulateOptions& options) {
  io::use_huge_pages();
  std::error_code unreadable;
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(options.profile, unreadable))
    if (entry.path().extension() == ".xml") files.push_back(entry.path());
  if (unreadable) return report_error(exit_no_input, msg::general::context(options.profile, unreadable.message()));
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
    for (int i = 0; i < options.repeat; ++i) (void)scheduler::plan(*document, now.at, {.holds = std::nullopt});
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
  auto options = parse_simulate_options(args);
  if (!options) return report_error(exit_usage, options.error().reason);
  if (options->help) {
    fmt::print("{}", with_typed_names(simulate_usage()));
    return 0;
  }
  if (options->version) {
    fmt::print("Relevo {}\n", RELEVO_VERSION);
    return 0;
  }
  if (!options->quiet)
    for (const auto& name : options->without_effect) print_warning(msg::tool_option::no_effect(name));
  if (!options->profile.empty()) return profile(*options);
  if (options->output_as == "none") options->output_to.clear();
  options->as_xml = options->output_as == "xml";
  options->command_line = "crm_simulate " + join(args, " ");
  for (const auto& [letter, subject] : options->events)
    options->injections.push_back({injection_kind(letter), subject});
  return options->simulate || options->save_output.empty() ? simulation::simulate(*options) : save_injected(*options);
}

}  // namespace relevo::cli::crm_simulate

// The command-line options of crm_simulate, as documented in crm_simulate(8) of Pacemaker 2.1.5.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::crm_simulate {

struct SimulateOptions {
  std::string file;       ///< -x, or `-` for -p; empty if no file was given
  std::string root;       ///< --root: the directory prefix of the running cluster's files
  bool live = false;      ///< -L
  bool run = false;       ///< -R; also set by every option that needs a plan
  bool simulate = false;  ///< -S
  bool in_place = false;  ///< -X
  bool quiet = false;     ///< -Q
  bool attributes = false, failcounts = false, scores = false, utilization = false;  ///< -A -c -s -U
  bool fancy = false;        ///< --text-fancy: keep the headings when scores are shown
  bool all_actions = false;  ///< -a
  bool help = false, version = false;
  std::string output_as = "text", output_to = "-";
  std::string save_input, save_output, save_graph, save_dot;
  std::string datetime, quorum, watchdog;
  std::string profile;
  int repeat = 1;
  /// The events to inject, as option letter and argument. They are sorted in the order -u -d -f -g -r -b -e -i.
  /// Events with the same letter keep their command-line order.
  std::vector<std::pair<char, std::string>> events;
  std::vector<std::string> failures;  ///< -F
};

/// Parses the arguments. Errors: invalid, with a message for the user.
Result<SimulateOptions> parse_simulate_options(const std::vector<std::string>& args);
[[nodiscard]] const char* simulate_usage();

}  // namespace relevo::cli::crm_simulate

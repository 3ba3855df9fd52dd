// The levels of crm but `configure`, and what their words stand for: nearly each is a command that exists under another
// name.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace relevo::cli::crm {

using Words = std::vector<std::string>;

struct Verb {
  std::string takes;  ///< the words behind it, as a manual writes them: `RESOURCE [NODE]`
  std::function<int(const Words&)> run;
};
using Verbs = std::map<std::string, Verb>;
[[nodiscard]] const std::map<std::string, Verbs>& levels();

/// Carries it out, or says how it goes when words are missing. Gives the exit code.
int run_verb(const std::string& level, const std::string& verb, const Words& words);

/// A program with Pacemaker's or Corosync's name. Exit code 0 or 1.
int tool(const std::string& name, const Words& words);

}  // namespace relevo::cli::crm

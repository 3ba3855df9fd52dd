// The network of a trial. It has the interface names and the addresses of the host, but leads nowhere.
#pragma once

#include "cli/diagnosis/trial/sandbox/setup.hpp"
#include "common/io/fd.hpp"

namespace relevo::cli::trial {

/// A copy of the host's network settings.
class Network {
 public:
  /// Reads the settings. Call it in the host's network namespace.
  explicit Network(const Setup& setup);

  /// Replaces /etc/hosts and /etc/resolv.conf in the trial's root directory.
  void write_files(const Strings& host_entries) const;
  /// Applies the settings in the new network namespace.
  void configure();
  /// Adds what the processes have tried to reach.
  void add_findings(Outcome& outcome) const;

 private:
  const Setup& setup_;
  std::map<int, std::string> interfaces_;  ///< by index
  std::string commands_;                   ///< for `ip -batch`
  std::map<std::string, std::string> sysctls_;
  io::Fd queries_;
};

}  // namespace relevo::cli::trial

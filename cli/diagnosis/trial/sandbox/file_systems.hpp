// The files of a trial: a disposable overlay of each local file system, and private kernel interfaces.
#pragma once

#include "cli/diagnosis/trial/sandbox/setup.hpp"
#include "resmgr/doctor/local_mounts.hpp"

namespace relevo::cli::trial {

/// The directory on the host through which the processes of a trial communicate.
inline constexpr const char* trial_directory = "/run/relevo/trial";

/// Returns the file `order` or `outcome` of a slot.
[[nodiscard]] inline std::string trial_file(const char* name, std::size_t slot) {
  return fmt::format("{}/{}-{}", trial_directory, name, slot);
}

/// Returns how many bytes a trial may write.
[[nodiscard]] inline std::uint64_t scratch_limit(const Order& order) { return order.memory_limit / 2; }

/// The root directory of a trial.
class FileSystems {
 public:
  /// Moves this process into a new mount namespace that has no mount of the host. All overlays are still writable.
  FileSystems(const Setup& setup, relevo::doctor::LocalMounts mounts, const Order& order);

  /// Gives the overlays the flags of the host's mounts. Call it before the user namespace locks them.
  void apply_flags() const;
  /// Returns an excluded mount point that a process has tried to use, or an empty string.
  [[nodiscard]] std::string used_excluded_path() const;
  /// Returns a file system that the trial has written to although it is full on the host, or an empty string.
  [[nodiscard]] std::string used_full_path() const;

 private:
  void detach_excluded_mounts() const;
  bool add_overlay(const Mount& mount, const std::string& layer);
  void add_kernel_interfaces() const;
  void add_placeholders() const;

  const Setup& setup_;
  relevo::doctor::LocalMounts mounts_;
  std::vector<Mount> overlays_;
  std::map<std::string, int> full_;  ///< the open upper directory of each full file system
};

}  // namespace relevo::cli::trial

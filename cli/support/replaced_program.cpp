// Detects a replaced program file by the suffix " (deleted)" that the kernel adds to the link /proc/PID/exe.
#include "cli/support/replaced_program.hpp"

#include <fmt/format.h>

#include <filesystem>

namespace relevo::cli {

bool runs_replaced_program(pid_t pid) {
  std::error_code error;
  return std::filesystem::read_symlink(fmt::format("/proc/{}/exe", pid), error).string().ends_with(" (deleted)");
}

}  // namespace relevo::cli

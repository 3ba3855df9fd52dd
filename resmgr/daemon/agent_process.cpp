// Reads the agents' environment files, and changes /proc/self/oom_score_adj for the duration of a spawn.
#include "resmgr/daemon/agent_process.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/io/file.hpp"
#include "common/io/installation.hpp"

namespace relevo::resmgr {

AgentEnvironment::AgentEnvironment(io::Root root, std::function<void(Note)> on_note)
    : root_(std::move(root)), on_note_(std::move(on_note)) {}

void AgentEnvironment::add_to(model::Environment& environment) {
  auto variables =
      model::read_agent_variables(root_.prefix, [](const std::string& path) { return io::read_file(path); });
  for (const auto& warning : variables.warnings)
    if (std::ranges::find(logged_warnings_, warning) == logged_warnings_.end()) on_note_({Level::warning, warning});
  logged_warnings_ = std::move(variables.warnings);
  model::add_agent_variables(environment, variables.values, io::installation().links);
}

ScopedDefaultOomScore::ScopedDefaultOomScore() : file_(::open("/proc/self/oom_score_adj", O_RDWR | O_CLOEXEC)) {
  std::array<char, 16> buffer{};
  const auto size = ::pread(file_.get(), buffer.data(), buffer.size(), 0);
  if (size > 0 && buffer[0] != '0' && ::pwrite(file_.get(), "0", 1, 0) == 1)
    original_.assign(buffer.data(), static_cast<std::size_t>(size));
}

ScopedDefaultOomScore::~ScopedDefaultOomScore() {
  // The kernel always lets a process return to the adjustment that it had before.
  if (!original_.empty()) std::ignore = ::pwrite(file_.get(), original_.data(), original_.size(), 0);
}

}  // namespace relevo::resmgr

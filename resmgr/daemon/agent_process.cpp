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
namespace {

model::AgentVariables read_environment_files(const io::Root& root) {
  return model::read_agent_variables(root.prefix, [](const std::string& path) { return io::read_file(path); });
}

}  // namespace

AgentEnvironment::AgentEnvironment(io::Loop& loop, io::Root root, std::function<void(Note)> on_note)
    : root_(std::move(root)),
      on_note_(std::move(on_note)),
      variables_(read_environment_files(root_).values),
      patience_(loop),
      reader_(loop.context(), io::Worker::AtEnd::leave) {}

void AgentEnvironment::refresh(std::function<void()> done) {
  if (state_ == State::overdue) return done();
  waiting_.push_back(std::move(done));
  if (std::exchange(state_, State::reading) == State::reading) return;
  // A stop that waited for a stalled configuration directory would time out, and the node would be fenced.
  patience_.after(std::chrono::milliseconds(250), [this] {
    state_ = State::overdue;
    finish_waiting();
  });
  const auto read = std::make_shared<model::AgentVariables>();
  reader_.add([read, root = root_] { *read = read_environment_files(root); },
              [this, read] {
                for (const auto& warning : read->warnings)
                  if (std::ranges::find(logged_warnings_, warning) == logged_warnings_.end())
                    on_note_({Level::warning, warning});
                logged_warnings_ = std::move(read->warnings);
                variables_ = std::move(read->values);
                state_ = State::idle;
                patience_.cancel();
                finish_waiting();
              });
}

void AgentEnvironment::finish_waiting() {
  for (const auto& done : std::exchange(waiting_, {})) done();
}

void AgentEnvironment::add_to(model::Environment& environment) const {
  model::add_agent_variables(environment, variables_, io::installation().links);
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

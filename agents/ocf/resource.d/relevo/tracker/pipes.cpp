// Creates the notify FIFOs, writes events to them, and keeps their reader programs running.
#include "agents/ocf/resource.d/relevo/tracker/pipes.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agents/ocf/resource.d/relevo/tracker/host.hpp"

namespace relevo::agents::tracker {

void Pipes::begin() {
  for (const auto& [name, pipe] : pipes_) {
    (void)::mkfifo(pipe.path.c_str(), 0600);
    struct stat status{};
    if (::stat(pipe.path.c_str(), &status) != 0 || !S_ISFIFO(status.st_mode)) continue;
    // With O_RDWR the FIFO opens without a reader, and it keeps the lines until a reader arrives.
    open_[name] = io::Fd(::open(pipe.path.c_str(), O_RDWR | O_NONBLOCK | O_CLOEXEC));
    if (!pipe.reader.empty()) start(name);
  }
}

void Pipes::start(const std::string& name) {
  const auto& pipe = pipes_.at(name);
  readers_[name] = io::Child::run(loop_, shell_for(pipe.reader, "", {pipe.path}), [this, name](const auto&) {
    auto [timer, is_new] = again_.try_emplace(name, loop_);
    timer->second.after(std::chrono::seconds(1), [this, name] { start(name); });
  });
}

void Pipes::tell(const std::string& line) {
  const auto text = line + "\n";
  for (const auto& [name, file] : open_)
    // A FIFO is full only if it is not being read. The line is then dropped.
    if (file.valid() && ::write(file.get(), text.data(), text.size()) < 0) continue;
}

}  // namespace relevo::agents::tracker

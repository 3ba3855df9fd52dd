// Creates the notify FIFOs, writes events to them, and keeps their reader programs running.
#include "agents/ocf/resource.d/relevo/tracker/notify_fifos.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agents/ocf/resource.d/relevo/tracker/host.hpp"

namespace relevo::agents::tracker {

void NotifyFifos::open_all() {
  for (const auto& [name, fifo] : fifos_) {
    (void)::mkfifo(fifo.path.c_str(), 0600);
    struct stat status{};
    if (::stat(fifo.path.c_str(), &status) != 0 || !S_ISFIFO(status.st_mode)) continue;
    // With O_RDWR the FIFO opens without a reader, and it keeps the lines until a reader arrives.
    open_[name] = io::Fd(::open(fifo.path.c_str(), O_RDWR | O_NONBLOCK | O_CLOEXEC));
    if (!fifo.reader.empty()) start_reader(name);
  }
}

void NotifyFifos::start_reader(const std::string& name) {
  const auto& fifo = fifos_.at(name);
  readers_[name] = io::Child::run(loop_, shell_process_for(fifo.reader, "", {fifo.path}), [this, name](const auto&) {
    auto [timer, is_new] = restart_timers_.try_emplace(name, loop_);
    timer->second.after(std::chrono::seconds(1), [this, name] { start_reader(name); });
  });
}

void NotifyFifos::write_line(const std::string& line) {
  const auto text = line + "\n";
  for (const auto& [name, file] : open_)
    // A FIFO is full only if it is not being read. The line is then dropped.
    if (file.valid() && ::write(file.get(), text.data(), text.size()) < 0) continue;
}

}  // namespace relevo::agents::tracker

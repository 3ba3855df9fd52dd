// Runs crm_mon as a daemon that rewrites its output file after each change in the cluster and at each interval.
#include "cli/compat/pacemaker/crm_mon/daemon.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <fmt/format.h>

#include "cli/compat/pacemaker/crm_mon/external_agent.hpp"
#include "cli/compat/pacemaker/crm_mon/output.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/terminal/wake.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::crm_mon {
namespace {

constexpr auto reconnect_delay = std::chrono::seconds(1);

Result<std::string> text_of_file(const Options& options) {
  const auto snapshot = session::read_snapshot({options.cib_file, options.root});
  if (!snapshot) return pass(snapshot.error());
  const auto cluster = view_of(*snapshot, options);
  if (!cluster) return pass(cluster.error());
  return text_of(*cluster, options);
}

/// A daemon that only runs an external agent has no output file.
Status write_if_requested(const Options& options, const std::string& text) {
  return options.output.empty() ? Status() : write_output_file(options.output, text);
}

/// Keeps the output file up to date, and runs the external agent.
class StatusFileWriter {
 public:
  StatusFileWriter(const Options& options, const terminal::Wake& wake) : options_(options), wake_(wake) {}

  /// Runs until a termination signal arrives. While the cluster is down, tries to connect once per second.
  void run() {
    if (!options_.cib_file.empty()) return poll_cib_file();
    while (!stopping_) {
      auto client = session::connect_to_cluster(options_.root);
      if (client)
        (void)client->watch(
            [this](const resmgr::Snapshot& snapshot) {
              snapshot_ = snapshot;
              write();
              return !stopping_;
            },
            wake_.fd(), [this] { return on_wake(); });
      if (stopping_) return;
      (void)write_if_requested(options_, msg::pacemaker_tool::cluster_not_running().text() + "\n");
      wake_.wait(reconnect_delay);
      bool resized = false;
      stopping_ = wake_.drain(resized);
    }
  }

 private:
  /// A CIB file sends no change notifications, so it is read again at each interval.
  void poll_cib_file() {
    while (!stopping_) {
      const auto text = text_of_file(options_);
      (void)write_if_requested(options_, text ? *text : text.error().message + "\n");
      wake_.wait(options_.interval);
      bool resized = false;
      stopping_ = wake_.drain(resized);
    }
  }

  /// Handles a signal or the timer. Returns false if the daemon must exit.
  /// The file is rewritten even without a change, because it contains the time of the last update.
  bool on_wake() {
    bool resized = false;
    stopping_ = wake_.drain(resized);
    if (!stopping_) write();
    return !stopping_;
  }

  /// Writes the output file. Errors are ignored, because a full disk may have space again at the next update.
  void write() {
    const auto cluster = view_of(snapshot_, options_);
    (void)write_if_requested(options_, cluster ? text_of(*cluster, options_) : cluster.error().message + "\n");
    if (cluster && snapshot_.synced) agent_.report_new_results(*cluster);
  }

  const Options& options_;
  const terminal::Wake& wake_;
  resmgr::Snapshot snapshot_;
  ExternalAgent agent_{options_};
  bool stopping_ = false;
};

/// Detaches from the caller's terminal, and closes the inherited standard streams so that the caller does not wait
/// on a pipe.
void detach_from_terminal() {
  ::setsid();
  const int null = ::open("/dev/null", O_RDWR);
  for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) ::dup2(null, fd);
  if (null > STDERR_FILENO) ::close(null);
}

}  // namespace

int run_in_background(const Options& options) {
  // Write the file once before the fork, while an error can still be reported. The exit codes are from sysexits.h.
  const auto first = options.cib_file.empty()
                         ? Result<std::string>(msg::pacemaker_tool::waiting_for_cluster().text() + "\n")
                         : text_of_file(options);
  if (!first) {
    fmt::print(stderr, "crm_mon: {}\n", first.error().message);
    return 66;
  }
  if (auto ok = write_if_requested(options, *first); !ok) {
    fmt::print(stderr, "crm_mon: {}\n", ok.error().message);
    return 73;
  }
  const auto child = ::fork();
  if (child < 0) {
    fmt::print(stderr, "crm_mon: {}\n", msg::pacemaker_tool::fork_failed());
    return 71;
  }
  if (child > 0) {
    if (options.pid_file.empty()) return 0;
    const auto written = write_output_file(options.pid_file, fmt::format("{}\n", child));
    if (!written) fmt::print(stderr, "crm_mon: {}\n", written.error().message);
    return written ? 0 : 73;
  }
  detach_from_terminal();
  const auto wake = terminal::Wake::open(options.interval);
  if (wake) StatusFileWriter(options, *wake).run();
  ::_exit(0);
}

}  // namespace relevo::cli::crm_mon

// Asks the membership daemon for its reports, and then reads the headers of the SBD devices.
#include "cli/hostd/core/host_metrics.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <future>
#include <map>
#include <thread>

#include <nlohmann/json.hpp>

#include "cli/supervisor/preflight.hpp"
#include "cli/support/replaced_program.hpp"
#include "cli/support/stalls.hpp"
#include "common/base/text.hpp"
#include "common/io/unix_socket.hpp"
#include "common/sbd/io/config_file.hpp"
#include "common/sbd/io/disk.hpp"
#include "membership/client/client.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration host_metrics_timeout = 2s, header_poll_interval = 5ms, stall_window = 15min;

std::optional<std::int64_t> active_key_creation_time(const nlohmann::json& report) {
  for (const auto& key : report.value("keys", nlohmann::json())) {
    std::tm created{};
    if (resmgr::text_of(key, "state") == "active" &&
        ::strptime(resmgr::text_of(key, "created").c_str(), "%Y-%m-%dT%H:%M:%SZ", &created) != nullptr)
      return ::timegm(&created);
  }
  // A key file in the format of Corosync records no time.
  struct stat file{};
  if (::stat(resmgr::text_of(report, "file").c_str(), &file) != 0) return std::nullopt;
  return file.st_mtime;
}

/// The thread is detached, because a hung device can block it indefinitely.
std::future<Result<sbd::Header>> start_header_read(const std::string& device) {
  std::packaged_task<Result<sbd::Header>()> task([device]() -> Result<sbd::Header> {
    const auto disk = sbd::Disk::open(device, sbd::Disk::Access::read);
    if (!disk) return pass(disk.error());
    return disk->read_header();
  });
  auto header = task.get_future();
  std::thread(std::move(task)).detach();
  return header;
}

}  // namespace

class HostMetrics::Impl {
 public:
  Impl(io::Loop& loop, io::Root root) : loop_(loop), root_(std::move(root)), timeout_(loop), poll_(loop) {}

  void collect(Responder responder) {
    waiting_.push_back(std::move(responder));
    if (waiting_.size() > 1) return;
    reply_ = {{"restart_needed", runs_replaced_program(::getpid())}};
    timeout_.after(host_metrics_timeout, [this] { finish(); });
    membership::Handlers handlers;
    handlers.on_welcome = [this](const membership::Welcome&) { request_reports(); };
    handlers.on_lost = [this](const std::string&) { finish(); };
    auto client = membership::Client::connect(loop_, root_.membership_socket(), std::move(handlers));
    if (!client) return finish();
    client_ = std::move(*client);
  }

 private:
  void request_report(const std::string& name, std::function<void(nlohmann::json)> use) {
    client_->report(name, [use = std::move(use)](const Result<std::string>& text) {
      if (auto report = resmgr::read_json(text.value_or("")); report && report->is_object()) use(std::move(*report));
    });
  }

  /// The daemon answers in order, so `status` arrives last.
  void request_reports() {
    request_report("cmap-stats", [this](const nlohmann::json& report) {
      reply_["stall_max_ms"] = longest_stall_ms(report, loop_.wall(), stall_window);
    });
    request_report("keys", [this](const nlohmann::json& report) {
      if (const auto created = active_key_creation_time(report))
        reply_["key_age_seconds"] = loop_.wall().seconds - *created;
    });
    request_report("status", [this](nlohmann::json report) {
      reply_["cluster"] = resmgr::text_of(report, "cluster_name");
      if (needs_restart(report)) reply_["restart_needed"] = true;
      reply_["membership"] = std::move(report);
      read_headers();
    });
  }

  bool needs_restart(const nlohmann::json& report) {
    if (resmgr::flag_of(report, "restart_needed")) return true;
    for (const auto& program : report.value("programs", nlohmann::json()))
      if (resmgr::text_of(program, "name") == "relevo-resmgrd" &&
          runs_replaced_program(static_cast<pid_t>(resmgr::number_of(program, "pid"))))
        return true;
    const auto daemon = io::connect_unix(loop_, root_.membership_socket());
    return daemon && runs_replaced_program((*daemon)->peer().pid);
  }

  void read_headers() {
    const auto config = sbd::read_config(root_).value_or(sbd::Config{});
    awaited_.clear();
    for (const auto& device : config.devices) {
      reply_["sbd"][device] = nullptr;
      // A device that has not answered an earlier scrape gets no second thread.
      auto& read = reads_[device];
      if (read.valid() && read.wait_for(0s) != std::future_status::ready) continue;
      read = start_header_read(device);
      awaited_.push_back(device);
    }
    poll_headers();
  }

  void poll_headers() {
    std::erase_if(awaited_, [this](const std::string& device) {
      auto& read = reads_.at(device);
      if (read.wait_for(0s) != std::future_status::ready) return false;
      if (const auto header = read.get())
        reply_["sbd"][device] = {{"watchdog", header->timeouts.watchdog.count()},
                                 {"msgwait", header->timeouts.msgwait.count()}};
      return true;
    });
    if (awaited_.empty()) return finish();
    poll_.after(header_poll_interval, [this] { poll_headers(); });
  }

  void finish() {
    timeout_.cancel();
    poll_.cancel();
    if (!reply_.contains("cluster"))
      if (const auto config = supervisor::check_config(root_)) reply_["cluster"] = config->totem.cluster_name;
    for (const auto& responder : std::exchange(waiting_, {})) responder.end({200, reply_});
    client_.reset();
  }

  io::Loop& loop_;
  io::Root root_;
  io::Timer timeout_, poll_;
  std::unique_ptr<membership::Client> client_;
  std::vector<Responder> waiting_;
  nlohmann::json reply_;
  std::map<std::string, std::future<Result<sbd::Header>>> reads_;  ///< by device
  std::vector<std::string> awaited_;                               ///< the devices that this reply waits for
};

HostMetrics::HostMetrics(io::Loop& loop, io::Root root) : impl_(std::make_unique<Impl>(loop, std::move(root))) {}
HostMetrics::~HostMetrics() = default;
void HostMetrics::collect(Responder responder) { impl_->collect(std::move(responder)); }

}  // namespace relevo::cli::hostd

// Reads the disk only on a worker thread, and reads the CIB only after it has changed.
#include "cli/hostd/helper/file_catch_up.hpp"

#include <algorithm>

#include "cli/support/file_stamps.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/unit_guard/host/certbot_guard.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration watch_interval = 5s, catch_up_interval = 1min;

}  // namespace

FileCatchUp::FileCatchUp(io::Loop& loop, io::Root root, RunChild run)
    : loop_(loop),
      root_(std::move(root)),
      run_(std::move(run)),
      timer_(loop),
      worker_(loop.context(), io::Worker::AtEnd::leave) {
  // A cluster below another root directory does not own the files of this host.
  if (root_.prefix.empty()) timer_.after(1s, [this] { read_facts(); });
}

void FileCatchUp::read_facts() {
  const auto facts = std::make_shared<Facts>(facts_);
  worker_.add(
      [facts, root = root_] {
        auto stamp = stamp_of({root.cib_file(), root.resmgr_socket(), file_reports_file(root)});
        if (stamp == facts->stamp) return;
        // The last two files remain from a declaration that has ended.
        *facts = {std::move(stamp),
                  io::read_file(root.cib_file()).value_or("").find(model::files_attribute) != std::string::npos ||
                      io::file_exists(file_reports_file(root)) || io::file_exists(unit_guard::certbot_hook)};
      },
      [this, facts] { run_if_due(*facts); });
}

void FileCatchUp::run_if_due(const Facts& facts) {
  const bool is_due = facts.stamp != facts_.stamp || loop_.now() >= next_run_;
  facts_ = facts;
  if (!facts.has_work || !is_due) return timer_.after(watch_interval, [this] { read_facts(); });
  is_running_ = true;
  const auto done = [this, began = loop_.now()](const Reply& reply) {
    const auto answer = decode<CatchUpLog>(resmgr::read_json(decode<Text>(reply.body).text).value_or(nullptr));
    for (const auto& line : answer.changes) log::write(Level::notice, verbatim(line));
    const auto error = reply.ok() ? answer.error : reply.reason();
    // A failure is common while the cluster starts, so only one that lasts is logged, and only once.
    if (!error.empty() && retry_delay_ == 4 * watch_interval) log::write(Level::warning, error);
    retry_delay_ = error.empty() ? 0s : std::clamp(2 * retry_delay_, watch_interval, catch_up_interval);
    next_run_ = began + (error.empty() ? catch_up_interval : retry_delay_);
    is_running_ = false;
    timer_.after(watch_interval, [this] { read_facts(); });
  };
  run_({ops.catch_up_files, encode(Nothing{})}, {{}, done});
}

}  // namespace relevo::cli::hostd

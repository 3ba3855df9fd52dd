// The record of self-resets; see reset_history.hpp.
#include "membership/watchdog/host/reset_history.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/watchdog.hpp"
#include "membership/watchdog/host/load_record.hpp"

namespace relevo::watchdog {

ResetHistory::ResetHistory(io::Loop& loop, std::string path, std::string boot_id)
    : loop_(loop),
      path_(std::move(path)),
      boot_id_(std::move(boot_id)),
      started_(loop.wall()),
      earlier_(load_record(path_, decode_reset_records).value_or(std::vector<ResetRecord>{})) {
  constexpr std::ptrdiff_t kept_records = 16;
  if (earlier_.empty() || !earlier_.back().next_boot_id.empty()) return;
  if (earlier_.back().boot_id == boot_id_) {
    earlier_.pop_back();  // The daemon has restarted before the reset.
  } else {
    earlier_.back().next_boot_id = boot_id_;
    log::write(Level::warning, msg::watchdog::previous_reset(earlier_.back().reset.reason));
  }
  if (std::ssize(earlier_) > kept_records) earlier_.erase(earlier_.begin(), earlier_.end() - kept_records);
  save();
}

void ResetHistory::describe(State& state) const {
  constexpr std::int64_t hour = 3600;
  if (!earlier_.empty() && earlier_.back().next_boot_id == boot_id_) state.last_reset = earlier_.back().reset;
  const auto is_recent = [&](const ResetRecord& record) { return record.reset.time.seconds > started_.seconds - hour; };
  state.recent_resets = static_cast<std::uint32_t>(std::ranges::count_if(earlier_, is_recent));
}

void ResetHistory::expect(const UserMessage& reason) {
  if (std::exchange(expected_, reason) != reason) save();
}

void ResetHistory::wait_until_saved(Duration limit) const {
  if (saved_.valid()) saved_.wait_for(limit);
}

void ResetHistory::save() {
  auto records = earlier_;
  if (is_expected()) records.push_back({boot_id_, {loop_.wall(), expected_}});
  const auto done = std::make_shared<std::promise<void>>();
  const auto written = std::make_shared<Status>();
  saved_ = done->get_future();
  loop_.offload(
      [done, written, path = path_, bytes = encode(records)] {
        *written = io::write_file_durably(path, as_text(bytes), 0600);
        done->set_value();
      },
      [written] {
        if (!*written) log::write(Level::warning, written->error().reason);
      });
}

}  // namespace relevo::watchdog

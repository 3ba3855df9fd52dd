// The store has its own `relevo-witness` process, so that a hung request cannot end those of the current witness.
#include "membership/daemon/retired_witness.hpp"

#include <memory>
#include <utility>

#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/witness.hpp"
#include "common/witness/credentials.hpp"

namespace relevo::membership {
namespace {

/// With the 8 s of a request that hangs, this is shorter than the wait of a late claim.
constexpr Duration closing_retry_interval = 10s;
constexpr Duration longest_closing = 24h;

}  // namespace

RetiredWitness::RetiredWitness(io::Loop& loop, const io::Root& root, config::WitnessConfig config,
                               witness::Closing closing)
    : loop_(loop),
      store_{std::move(config)},
      closing_(closing),
      gives_up_at_(loop.now() + longest_closing),
      timer_(loop) {
  client_.emplace(loop, root, [this](const witness::Answer& answer) { on_answer(answer); });
  const auto found = std::make_shared<witness::Store>(store_);
  // This precedes the write of cluster.conf on the same thread, and the commands delete the files only after that.
  loop.offload(
      [root, found] {
        const auto read = [&](const std::string& name) { return io::read_file(root.config_dir() + "/" + name); };
        if (auto files = witness::select_files(found->config.location, read)) found->files = std::move(*files);
      },
      [this, found] {
        store_ = std::move(*found);
        client_->send(store_, closing_.request());
      });
}

void RetiredWitness::on_answer(const witness::Answer& answer) {
  const auto outcome = closing_.on_answer(answer);
  const auto folder = store_.config.location + "/" + closing_.folder();
  if (outcome == witness::Closing::Outcome::closed) return end(Level::notice, msg::witness::closed(folder));
  const bool has_failed = outcome == witness::Closing::Outcome::failed;
  if (has_failed) {
    const auto problem =
        msg::witness::not_closed(folder, answer.error.empty() ? msg::witness::inconsistent() : answer.error);
    if (loop_.now() >= gives_up_at_) return end(Level::error, problem);
    if (!std::exchange(has_warned_, true)) log::write(Level::warning, problem);
  }
  timer_.after(has_failed ? closing_retry_interval : Duration(), [this] { client_->send(store_, closing_.request()); });
}

void RetiredWitness::end(Level level, const UserMessage& result) {
  log::write(level, result);
  // The client is still calling this object.
  timer_.after({}, [this] {
    client_.reset();
    store_.files.reset();
  });
}

}  // namespace relevo::membership

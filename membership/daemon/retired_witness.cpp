// The store has its own `relevo-witness` process, so that a hung request cannot end those of the current witness.
#include "membership/daemon/retired_witness.hpp"

#include <filesystem>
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
constexpr std::string_view file_prefix = "witness-closing-";

Bytes encode_closing(const witness::Store& store, const witness::Closing& closing) {
  Writer out;
  out.u64(closing.position().log);
  out.u64(closing.position().number);
  out.bytes(encode(witness::Job{store, closing.request()}));
  return out.take();
}

}  // namespace

RetiredWitness::RetiredWitness(io::Loop& loop, const io::Root& root, witness::Store store, witness::Closing closing)
    : loop_(loop),
      path_(root.state_dir() + "/" + std::string(file_prefix) + closing.folder()),
      store_(std::move(store)),
      closing_(closing),
      gives_up_at_(loop.now() + longest_closing),
      timer_(loop) {
  client_.emplace(loop, root, [this](const witness::Answer& answer) { on_answer(answer); });
  const auto found = std::make_shared<witness::Store>(store_);
  const auto saved = std::make_shared<Status>();
  // This precedes the write of cluster.conf on the same thread, and the commands delete the files only after that.
  loop.offload(
      [root, found, saved, closing, path = path_] {
        if (found->files) return;  // a resumed closing
        const auto read = [&](const std::string& name) { return io::read_file(root.config_dir() + "/" + name); };
        if (auto files = witness::select_files(found->config.location, read)) found->files = std::move(*files);
        *saved = io::write_file_durably(path, as_text(encode_closing(*found, closing)), 0600);
      },
      [this, found, saved] {
        if (!*saved) log::write(Level::warning, saved->error().reason);
        store_ = std::move(*found);
        client_->send(store_, closing_.request());
      });
}

void RetiredWitness::resume_all(io::Loop& loop, const io::Root& root, std::list<RetiredWitness>& retired) {
  std::error_code error;
  for (std::filesystem::directory_iterator entry(root.state_dir(), error), end; !error && entry != end;
       entry.increment(error)) {
    // An interrupted write leaves a temporary file with an extension.
    const auto& path = entry->path();
    if (!path.filename().string().starts_with(file_prefix) || path.has_extension()) continue;
    const auto content = io::read_file(path, witness::longest_packet).value_or("");
    Reader in(as_bytes(content));
    const witness::Closing closing(witness::Position{in.u64(), in.u64()});
    if (auto job = witness::decode_job(in.bytes()); job && in.ok())
      retired.emplace_back(loop, root, std::move(job->store), closing);
    else
      log::write(Level::warning, msg::witness::closing_unreadable(path.string()));
  }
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
  loop_.offload(
      [path = path_] {
        std::error_code ignored;  // the next process then closes the log again
        std::filesystem::remove(path, ignored);
      },
      [] {});
  // The client is still calling this object.
  timer_.after({}, [this] {
    client_.reset();
    store_.files.reset();
  });
}

}  // namespace relevo::membership

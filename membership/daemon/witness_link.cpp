// The hold is in the run directory, with the boot ID, because that directory can outlast a reboot with --root.
#include "membership/daemon/witness_link.hpp"

#include <unistd.h>

#include <cerrno>
#include <memory>
#include <utility>

#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/witness.hpp"

namespace relevo::membership {
namespace {

/// A hold expires while no daemon runs, because an administrator may unblock the peer of a stopped node.
constexpr Duration lifetime_after_request = 90s, lifetime_after_stop = 10s;

}  // namespace

WitnessLink::WitnessLink(io::Loop& loop, const io::Root& root, std::function<void(const stack::Input&)> step)
    : loop_(loop),
      root_(root),
      state_path_(root.state_dir() + "/witness"),
      hold_path_(root.run_dir() + "/witness-vote"),
      known_store_path_(root.state_dir() + "/witness-addresses"),
      step_(std::move(step)),
      client_(loop, root, [this](const witness::Answer& answer) {
        step_(answer);
        save_known_store();
      }) {}

stack::WitnessFiles WitnessLink::load() {
  constexpr std::size_t longest_file = 4096;
  RetiredWitness::resume_all(loop_, root_, retired_);
  // Without this file, the first request only has to wait for a name server.
  const auto known = io::read_file(known_store_path_, witness::longest_packet).value_or("");
  known_store_ = witness::decode_known_store(as_bytes(known)).value_or(witness::KnownStore{});
  client_.restore(known_store_);
  stack::WitnessFiles files;
  const auto state = io::read_file(state_path_, longest_file);
  if (state) files.saved = witness::decode_saved(as_bytes(*state));
  if (!files.saved && (state || state.error().kind != ErrorKind::not_found))
    log::write(Level::warning, msg::witness::state_unreadable(state_path_));
  const auto hold = io::read_file(hold_path_, longest_file).value_or("");
  Reader in(as_bytes(hold));
  if (in.text() == io::boot_id() && loop_.now() < Instant(Duration(in.i64())))
    files.hold = hold_ = witness::decode_hold(in.bytes());
  return files;
}

Status WitnessLink::perform(const witness::Output& output, const std::optional<config::WitnessConfig>& store) {
  if (output.hold) hold_ = *output.hold;
  // A holder sends a request at least every 20 s, whether or not the store answers.
  if (output.hold || (hold_ && !output.requests.empty()))
    if (auto written = write_hold(lifetime_after_request); !written) return written;
  if (output.save) save(*output.save);
  for (const auto& request : output.requests)
    if (store) client_.send({*store}, request);
  return {};
}

void WitnessLink::close(const config::WitnessConfig& store, const witness::Closing& closing) {
  // The closing continues even if a failed move brings this witness back, because the nodes then begin a new log.
  retired_.remove_if([](const RetiredWitness& one) { return one.has_ended(); });
  retired_.emplace_back(loop_, root_, witness::Store{store}, closing);
}

void WitnessLink::on_stop() {
  if (hold_) (void)write_hold(lifetime_after_stop);
}

Status WitnessLink::write_hold(Duration lifetime) {
  if (hold_) {
    Writer out;
    out.text(io::boot_id());
    out.i64((loop_.now() + lifetime).time_since_epoch().count());
    out.bytes(encode(*hold_));
    const auto written = io::write_file_durably(hold_path_, as_text(out.view()), 0600);
    if (written) return {};
    // Without the file, the next process only has to claim again.
    log::write(Level::warning, written.error().reason);
  }
  if (::unlink(hold_path_.c_str()) == 0 || errno == ENOENT) return {};
  return fail(msg::witness::hold_not_deleted(hold_path_));
}

void WitnessLink::save(const witness::Saved& saved) {
  const auto written = std::make_shared<Status>();
  loop_.offload([written, path = state_path_,
                 bytes = encode(saved)] { *written = io::write_file_durably(path, as_text(bytes), 0600); },
                [this, written, id = saved.device_id] {
                  step_(stack::WitnessSaved{id, *written ? UserMessage() : written->error().reason});
                });
}

void WitnessLink::save_known_store() {
  // One write at a time, so that they do not pile up behind a stalled disk.
  if (is_saving_known_store_ || known_store_ == client_.known_store()) return;
  is_saving_known_store_ = true;
  const auto written = std::make_shared<Status>();
  loop_.offload(
      [written, path = known_store_path_, bytes = encode(client_.known_store())] {
        *written = io::write_file_durably(path, as_text(bytes), 0600);
      },
      [this, written, known = client_.known_store()] {
        is_saving_known_store_ = false;
        // The next answer repeats a failed write. The state file in the same directory reports the cause.
        if (!*written) return;
        known_store_ = known;
        save_known_store();
      });
}

}  // namespace relevo::membership

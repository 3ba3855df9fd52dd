// What two nodes in one ring do: test the store, open the next record, and delete old ones (rules 1 and 7).
#pragma once

#include <cstdint>
#include <optional>

#include "membership/witness/local.hpp"

namespace relevo::witness {

/// One node's part in the cycles of one ring. Both nodes do the same, and neither leads.
class Cycle {
 public:
  Cycle(Local& local, Instant now);

  /// Abandons the current cycle. The peer follows.
  void restart(Local& local, Instant now);
  void on_answer(const Answer& answer) { call_.on_answer(answer); }
  /// Does all that is possible now. It releases the vote only if `is_claiming` is false.
  void advance(Local& local, bool is_claiming, Instant now);
  [[nodiscard]] Instant next_deadline() const { return call_.is_open() ? call_.expires() : restart_at_; }

  [[nodiscard]] const Progress& progress() const { return own_; }
  /// Returns whether the log ends with an open record of this ring, as far as this node knows.
  [[nodiscard]] bool is_open() const { return is_open_; }
  /// See WitnessView::sync_request.
  [[nodiscard]] std::uint64_t sync_request() const { return sync_request_; }

 private:
  enum class Step : std::uint8_t {
    none,
    read_unblock,
    create_unblock,
    read_newest,
    create_log,
    read_next,
    test,
    create_open,
    read_open,
    remove
  };
  void begin(std::uint64_t cycle, Local& local, Instant now);
  void send(Step step, const Request& request, Local& local, Instant now);
  void enter(Phase phase, const Local& local, Instant now);
  void fail(const UserMessage& problem, Local& local, Instant now);
  void on_result(const Answer& answer, Local& local, Instant now);
  void on_unblock_result(const Answer& answer, Local& local, Instant now);
  void on_survey_result(Step step, const Answer& answer, Local& local, Instant now);
  void leave_phase(Local& local, bool is_claiming, Instant now);
  void read_unblocks(Local& local, Instant now);
  void survey(Local& local, Instant now);
  void create_log(Local& local, Instant now);
  void release(Local& local, bool is_claiming, Instant now);
  void confirm(Local& local, Instant now);
  void finish(Local& local, Instant now);
  void record_claim_time(Local& local);
  void remove_next(Local& local, Instant now);

  Progress own_;
  Call call_;
  Step step_ = Step::none;
  Record record_;  ///< the end of the log so far, and later the new open record
  Instant restart_at_{};
  std::uint64_t log_seed_;
  std::uint64_t sync_request_ = 0;
  Duration read_time_{}, refusal_time_{};  ///< of the first read and of the refused creation
  Instant write_began_{};                  ///< of the open record, moved by the time for reading that record
  Duration write_time_{};                  ///< of the last open record
  bool has_claim_time_ = false;            ///< this cycle has set Local::claim_time
  bool has_written_ = false;               ///< a cycle has ended since the last survey
  bool has_checked_unblocks_ = false;      ///< that log has had no gap since the last rollback
  bool has_failed_ = false, is_new_log_ = false, awaits_sync_ = false, has_recorded_ = false, is_open_ = false;
};

}  // namespace relevo::witness

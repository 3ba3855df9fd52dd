// The bookkeeping of checks and requests.
#include "membership/witness/local.hpp"

#include <algorithm>
#include <utility>

#include "common/message/codes/witness.hpp"

namespace relevo::witness {

void Health::record(const UserMessage& problem, Instant now) {
  failures_ = problem.empty() ? 0 : failures_ + 1;
  if (failures_ == 1) return;
  problem_ = problem;
  checked_ = now;
  ++checks_;
}

Duration Health::retry_delay() const {
  return failures_ <= 1 ? Duration(200ms) : std::chrono::seconds(std::min<std::uint64_t>(failures_ - 1, 10));
}

Duration Local::deadline() const { return manager.has_fencing ? std::max<Duration>(settings.grace, 1s) : 1s; }

void Call::send(Request request, Local& local, Instant now) {
  constexpr auto timeout = 10s;  // longer than that of the shell, whose error names the cause
  request.id = local.rng.next();
  local.out.requests.push_back(request);
  request_ = std::move(request);
  answer_.reset();
  sent_ = now;
  expires_ = now + timeout;
}

void Call::repeat(Duration interval, Local& local, Instant now) {
  if (!request_ || now < sent_ + interval) return;
  local.out.requests.push_back(*request_);
  sent_ = now;
}

void Call::on_answer(const Answer& answer) {
  if (request_ && request_->id == answer.id && !answer_) answer_ = answer;
}

std::optional<Answer> Call::take_answer(Instant now) {
  // After a pause of this process, an answer can be too old to act on.
  if (request_ && now >= expires_) answer_ = Answer{.error = msg::witness::no_answer()};
  if (answer_) request_.reset();
  return std::exchange(answer_, std::nullopt);
}

}  // namespace relevo::witness

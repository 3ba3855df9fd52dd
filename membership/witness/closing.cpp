// Both nodes close the log, and the record is the same for both.
#include "membership/witness/closing.hpp"

#include <utility>

namespace relevo::witness {

Request Closing::request() const { return reads_ ? read_request(record_.at) : create_request(record_); }

std::string Closing::folder() const {
  const auto name = request().name;
  return name.substr(0, name.find('/'));
}

Closing::Outcome Closing::on_answer(const Answer& answer) {
  if (answer.kind == Answer::Kind::failed) return Outcome::failed;
  // Only a read proves the result, because a proxy may answer every request with success.
  if (!std::exchange(reads_, !reads_)) return Outcome::unfinished;
  const auto found = record_in(answer, record_.at);
  if (!found) return Outcome::failed;
  if (found == record_) return Outcome::closed;
  // This is a record that this node has not stored: the open record of an unfinished cycle, or a claim.
  record_.at = record_.at.next();
  return Outcome::unfinished;
}

}  // namespace relevo::witness

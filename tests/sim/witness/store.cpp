// Carries out requests after random delays, and keeps a journal from which it restores older states.
#include "tests/sim/witness/store.hpp"

#include <fmt/format.h>

#include <array>
#include <memory>
#include <utility>

#include "common/base/text.hpp"

namespace relevo::sim {
namespace {

constexpr Duration request_timeout = 8s;
constexpr Duration latest_request = 60s;

witness::Record record_of(const witness::Request& request) {
  const auto parts = split(request.name, '/');
  const witness::Position position{std::stoull(parts.at(0), nullptr, 16), std::stoull(parts.at(1))};
  return witness::record_in({.kind = witness::Answer::Kind::done, .body = request.body}, position).value();
}

std::string name_at(witness::Position position) { return witness::read_request(position).name; }

}  // namespace

Duration WitnessStore::delay(Duration longest) { return std::chrono::microseconds(rng_.between(100, longest / 1us)); }

void WitnessStore::send(const StorePath& path, const witness::Request& request, OnAnswer on_answer) {
  const auto reply = [this, waiting = std::make_shared<OnAnswer>(std::move(on_answer))](Duration time,
                                                                                        const witness::Answer& answer) {
    after_(time, [waiting, answer] {
      if (*waiting) std::exchange(*waiting, nullptr)(answer);
    });
  };
  const auto has_fault = [&] { return rng_.chance(path.fault_percent, 100); };
  const bool loses_request = path.is_down || has_fault(), loses_reply = has_fault(), is_late = has_fault();
  const bool is_reset = (loses_request || loses_reply || is_late) && rng_.chance(1, 2);
  reply(is_reset ? delay(20ms) : request_timeout, {.id = request.id, .error = verbatim("the connection has failed")});
  if (loses_request) return;
  if (has_fault())
    after_(delay(rng_.chance(1, 2) ? path.longest_delay : latest_request), [this, request] { execute(request); });
  after_(delay(is_late ? latest_request : path.longest_delay), [=, this] {
    const auto answer = execute(request);
    if (!loses_reply) reply(delay(path.longest_delay), answer);
  });
}

witness::Answer WitnessStore::execute(const witness::Request& request) {
  using Kind = witness::Answer::Kind;
  const auto found = objects_.find(request.name);
  const bool exists = found != objects_.end();
  if (request.kind == witness::Request::Kind::read)
    return {request.id, exists ? Kind::done : Kind::missing, exists ? witness::create_request(found->second).body : ""};
  if (request.kind == witness::Request::Kind::create) {
    const auto record = record_of(request);
    if (exists && (!claims_overwrite_ || record.is_open() || record == found->second))
      return {request.id, Kind::exists};
    objects_[request.name] = record;
    journal_.push_back({now_, record});
    votes_.on_created(record, objects_.contains(name_at({record.at.log, record.at.number - 1})));
  } else if (exists) {
    journal_.push_back({now_, found->second, true});
    objects_.erase(found);
  }
  return {request.id, Kind::done};
}

void WitnessStore::restore(Duration age) {
  for (; !journal_.empty() && journal_.back().at + age > now_; journal_.pop_back()) {
    const auto& change = journal_.back();
    if (change.is_removal) {
      objects_[name_at(change.record.at)] = change.record;
    } else {
      objects_.erase(name_at(change.record.at));
      votes_.on_lost(change.record);
    }
  }
}

bool WitnessStore::contains(const witness::Record& record) const {
  const auto found = objects_.find(name_at(record.at));
  return found != objects_.end() && found->second == record;
}

std::string describe(const witness::Request& request, const witness::Answer& answer) {
  constexpr std::array operations{"create", "read", "remove"};
  constexpr std::array results{"done", "exists", "missing", "failed"};
  const auto fields = words(request.body + answer.body);
  return fmt::format("store: {} {}: {}{}", operations.at(static_cast<std::size_t>(request.kind)), request.name,
                     results.at(static_cast<std::size_t>(answer.kind)),
                     fields.empty() ? "" : fmt::format(" ({} {})", fields.at(4), fields.at(5)));
}

}  // namespace relevo::sim

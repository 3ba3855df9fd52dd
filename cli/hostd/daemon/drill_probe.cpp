// Attempts overlap. An attempt that waits for a lost packet would otherwise hide the return of the service.
#include "cli/hostd/daemon/drill_probe.hpp"

#include <netdb.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <atomic>
#include <cstring>
#include <list>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "cli/hostd/daemon/probe_attempt.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/drill.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::int64_t tcp_probe_interval_ms = 10, url_probe_interval_ms = 20, unread_probe_limit_ms = 60'000;
/// With the intervals above, at most 200 sockets are open.
constexpr std::int64_t probe_attempt_limit_ms = 2'000;

/// The interval of a URL until its first answer, and the longest interval for a slow application.
constexpr std::int64_t first_url_interval_ms = 250, longest_url_interval_ms = 1'000;

std::int64_t probe_clock_ms() { return to_ms(std::chrono::steady_clock::now().time_since_epoch()); }

/// Returns the first address of the host. For an unknown host the address is empty, and every attempt fails.
io::SocketAddress resolve_probe_target(const health::ProbeTarget& target) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  io::SocketAddress address;
  if (::getaddrinfo(target.host.c_str(), std::to_string(target.port).c_str(), &hints, &found) != 0) return address;
  std::memcpy(&address.storage, found->ai_addr, found->ai_addrlen);
  address.length = found->ai_addrlen;
  ::freeaddrinfo(found);
  return address;
}

}  // namespace

struct DrillProbe::Run {
  std::atomic<std::int64_t> end_ms{probe_clock_ms() + unread_probe_limit_ms}, successes{0}, gap_ms{0};
  std::int64_t last_success_ms = 0;  ///< used only by the thread

  /// The time between two requests for a URL, and the time that the last answer took. Only the thread uses them.
  std::int64_t url_interval_ms = first_url_interval_ms, last_answer_ms = probe_attempt_limit_ms;

  void count_success(std::int64_t began) {
    const auto now = probe_clock_ms();
    // Requests that arrive faster than the application answers would pile up until all of them time out.
    // One slow answer does not count, because a longer interval makes the measurement less precise.
    const auto answer_ms = std::min(std::exchange(last_answer_ms, now - began), now - began);
    url_interval_ms = std::clamp(2 * answer_ms, url_probe_interval_ms, longest_url_interval_ms);
    if (successes != 0) gap_ms = std::max(gap_ms.load(), now - last_success_ms);
    last_success_ms = now;
    ++successes;
  }

  void probe(const health::ProbeTarget& target) {
    const auto address = resolve_probe_target(target);
    const std::shared_ptr<SSL_CTX> tls(target.uses_tls ? ::SSL_CTX_new(::TLS_client_method()) : nullptr,
                                       ::SSL_CTX_free);
    std::list<std::pair<std::int64_t, ProbeAttempt>> attempts;
    for (auto now = probe_clock_ms(), next = now; now < end_ms; now = probe_clock_ms()) {
      while (!attempts.empty() && now - attempts.front().first >= probe_attempt_limit_ms) attempts.pop_front();
      if (now >= next) {
        attempts.emplace_back(now, ProbeAttempt(target, address, tls.get()));
        next = now + (target.http_request.empty() ? tcp_probe_interval_ms : url_interval_ms);
      }
      std::vector<pollfd> sockets;
      sockets.reserve(attempts.size());
      for (const auto& [began, attempt] : attempts) sockets.push_back(attempt.wanted());
      ::poll(sockets.data(), sockets.size(), static_cast<int>(next - now));
      auto attempt = attempts.begin();
      for (const auto& socket : sockets) {
        const auto outcome = socket.revents == 0 ? ProbeAttempt::Outcome::pending : attempt->second.advance();
        if (outcome == ProbeAttempt::Outcome::succeeded) {
          count_success(attempt->first);
          // The first interval must not appear as a gap of a fast application.
          next = std::min(next, probe_clock_ms() + url_interval_ms);
        }
        attempt = outcome == ProbeAttempt::Outcome::pending ? std::next(attempt) : attempts.erase(attempt);
      }
    }
  }
};

DrillProbe::~DrillProbe() {
  if (run_) run_->end_ms = 0;
}

void DrillProbe::add_handlers(Handlers& handlers) {
  handlers.add(ops.start_probe, &DrillProbe::start, this);
  handlers.add(ops.read_probe, &DrillProbe::read, this, false);
  handlers.add(ops.stop_probe, &DrillProbe::read, this, true);
}

void DrillProbe::start(const Probe& probe, const Respond<ProbeCounts>& respond) {
  const auto target = health::parse_probe_target(probe.target);
  if (!target) return respond.fail(400, target.error().reason);
  auto run = std::make_shared<Run>();
  try {
    std::thread([run, target] { run->probe(*target); }).detach();
  } catch (const std::system_error& error) {
    return respond.fail(503, verbatim(error.what()));
  }
  log::write(Level::notice, msg::drill::probe_started(target->host, target->port));
  if (run_) run_->end_ms = 0;
  run_ = std::move(run);
  id_ = probe.id;
  read(false, probe, respond);
}

void DrillProbe::read(bool stops, const Probe& probe, const Respond<ProbeCounts>& respond) {
  if (!run_ || probe.id != id_ || probe_clock_ms() >= run_->end_ms)
    return respond.fail(404, msg::drill::probe_missing());
  run_->end_ms = stops ? 0 : probe_clock_ms() + unread_probe_limit_ms;
  respond({run_->successes, run_->gap_ms});
}

}  // namespace relevo::cli::hostd

// Each host keeps its records in the entry `api-requests/HOST-KEY` of the shared data. No other host writes that entry,
// so a merge loses no record, and an expired record can be deleted without a trace.
#include "cli/hostd/api/idempotency.hpp"

#include <sodium.h>

#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/protocol/reply.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

constexpr const char* records_entry = "api-requests/";
constexpr std::size_t max_key_length = 255, max_recorded_body = 8U << 10, max_records_size = 128U << 10,
                      max_recorded_message = 2U << 10;
/// A claim must outlast the slowest request, which waits 30 minutes for a resource to stop.
constexpr std::int64_t result_seconds = 600, claim_seconds = 2400;
constexpr Duration claim_sync_timeout = 2s, result_wait = 10s, result_poll_interval = 100ms;
constexpr std::uint32_t max_backoff_ms = 200;

/// Returns whether the response is a temporary refusal that changed nothing. The client may then retry with its key.
bool allows_retry(unsigned status, const json& body) {
  const auto id = resmgr::text_of(object_of(body, "error"), "id");
  return status == 403 || id == "not_running" || id == "no_quorum" || id == "try_again";
}

/// Removes the lists and the details from a response that is too large to record.
json truncated(json body) {
  auto& part = body.contains("error") ? body["error"] : body;
  for (auto& value : part) {
    if (value.is_structured()) value.clear();
    if (value.is_string()) value = value.get<std::string>().substr(0, max_recorded_message);
  }
  body["truncated"] = true;
  return body;
}

io::HttpResponse replayed_response(const json& record) {
  const auto body = parse_json(resmgr::text_of(record, "body"));
  auto response = json_response(body, static_cast<unsigned>(resmgr::number_of(record, "status")));
  if (const auto etag = resmgr::text_of(body, "etag"); !etag.empty()) response.headers.emplace_back("ETag", etag);
  response.headers.emplace_back("Idempotency-Replayed", "true");
  return response;
}

}  // namespace

void IdempotentRequests::run(const std::string& owner, const io::HttpRequest& request, const ResponseChannel& channel,
                             Execute execute) {
  const std::string key(request.header("idempotency-key"));
  if (key.size() > max_key_length)
    return channel.answer(error_response(400, "invalid", msg::http_api::key_invalid(max_key_length)));
  resolve(std::make_shared<const Attempt>(
      Attempt{keyed_digest(key, owner), keyed_digest(key, request.method + " " + request.target + "\n" + request.body),
              services_.loop.now() + result_wait, channel, std::move(execute)}));
}

void IdempotentRequests::resolve(const SharedAttempt& attempt) {
  const auto& channel = attempt->channel;
  const auto record = find(attempt->key, true);
  if (!record.is_null() && resmgr::text_of(record, "request") != attempt->fingerprint)
    return channel.answer(error_response(422, "key_reused", msg::http_api::key_reused()));
  if (record.contains("status")) return channel.answer(replayed_response(record));
  if (services_.loop.now() >= attempt->deadline)
    return channel.answer(error_response(409, "in_progress", msg::http_api::key_in_progress()));
  if (record.is_null()) return claim(attempt);
  call_after(result_poll_interval, [this, attempt] { resolve(attempt); });
}

void IdempotentRequests::claim(const SharedAttempt& attempt) {
  // Deleting a record early would allow a second execution, so a full store refuses new keys.
  if (resmgr::write_json(own_records()).size() > max_records_size)
    return attempt->channel.answer(error_response(429, "too_many", msg::http_api::key_storage_full()));
  store(attempt->key, {{"request", attempt->fingerprint}, {"until", services_.loop.wall().seconds + claim_seconds}});
  const auto proceed = [this, attempt, was_called = std::make_shared<bool>(false), alive = std::weak_ptr(alive_)] {
    if (!alive.expired() && !std::exchange(*was_called, true)) execute_if_unique(attempt);
  };
  call_after(claim_sync_timeout, proceed);
  services_.synchronize(proceed);
}

void IdempotentRequests::execute_if_unique(const SharedAttempt& attempt) {
  // Each host writes its claim before it reads the others. Of two hosts with the same key, at least one therefore sees
  // the other's claim and withdraws its own. If both withdraw, the random delay separates their next attempts.
  if (!find(attempt->key, false).is_null()) {
    store(attempt->key, nullptr);
    return call_after(std::chrono::milliseconds(randombytes_uniform(max_backoff_ms)),
                      [this, attempt] { resolve(attempt); });
  }
  auto recording = attempt->channel;
  recording.answer = [this, attempt, alive = std::weak_ptr(alive_)](io::HttpResponse response) {
    if (alive.expired()) return;
    const auto body = parse_json(response.body);
    // The body is stored as text, so that its depth does not count against the limit of the shared data's parser.
    const json record{{"request", attempt->fingerprint},
                      {"until", services_.loop.wall().seconds + result_seconds},
                      {"status", response.status},
                      {"body", resmgr::write_json(response.body.size() > max_recorded_body ? truncated(body) : body)}};
    store(attempt->key, allows_retry(response.status, body) ? json() : record);
    attempt->channel.answer(std::move(response));
  };
  attempt->execute(recording);
}

json IdempotentRequests::find(const std::string& key, bool includes_own) const {
  json found;
  const auto& shared = services_.shared_store();
  for (const auto& host : shared.names(records_entry)) {
    if (!includes_own && host == services_.host_key) continue;
    auto record = object_of(shared.get(records_entry + host), key.c_str());
    if (resmgr::signed_of(record, "until") > services_.loop.wall().seconds && !found.contains("status"))
      found = std::move(record);
  }
  return found;
}

json IdempotentRequests::own_records() const {
  auto records = json::object();
  for (const auto& [key, record] : services_.shared_store().get(records_entry + services_.host_key).items())
    if (resmgr::signed_of(record, "until") > services_.loop.wall().seconds) records[key] = record;
  return records;
}

void IdempotentRequests::store(const std::string& key, json record) {
  auto records = own_records();
  if (record.is_null())
    records.erase(key);
  else
    records[key] = std::move(record);
  services_.write(records_entry + services_.host_key, std::move(records));
}

void IdempotentRequests::call_after(Duration delay, std::function<void()> callback) {
  const auto timer = timers_.emplace(timers_.end(), services_.loop);
  timer->after(delay, [this, timer, callback = std::move(callback)] {
    callback();
    timers_.erase(timer);
  });
}

}  // namespace relevo::cli::hostd::api

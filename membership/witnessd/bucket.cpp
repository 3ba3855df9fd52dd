// docs/internals/witness-store.md describes the protocols.
#include "membership/witnessd/bucket.hpp"

#include <ctime>
#include <utility>

#include "common/base/assert.hpp"
#include "common/config/witness_stores.hpp"
#include "common/io/blocking_wait.hpp"
#include "common/io/spawn.hpp"
#include "common/message/codes/witness_store.hpp"
#include "membership/witnessd/reply.hpp"
#include "membership/witnessd/signature.hpp"

namespace relevo::witness {
namespace {

using Clock = std::chrono::steady_clock;

/// A firewall may silently drop a connection that has been idle for longer.
constexpr auto longest_idle_time = 15s;
constexpr int most_attempts = 6;

/// Adds what the protocol of the store needs, and the proof of the credentials.
Status authenticate(http::Request& request, const Job& job, const std::string& credentials, WallTime now) {
  switch (job.store.config.type) {
    case config::StoreId::s3:
      return parse_access_key(credentials).map([&](const AccessKey& key) {
        sign(request, key, job.store.config.region, now);
      });
    case config::StoreId::azure:
      return parse_sas_token(credentials).map([&](const SasToken& token) {
        request.url += "?" + token.query;
        request.headers["x-ms-version"] = "2021-08-06";
        if (job.request.kind == Request::Kind::create) request.headers["x-ms-blob-type"] = "BlockBlob";
      });
    case config::StoreId::directory:
      break;
  }
  RELEVO_ASSERT(false, "only a store with a URL gets HTTP requests");
  return {};
}

Result<http::Request> http_request(const Job& job, const std::string& credentials, WallTime now) {
  const auto& config = job.store.config;
  const bool creates = job.request.kind == Request::Kind::create;
  http::Request request;
  request.method = creates ? "PUT" : job.request.kind == Request::Kind::read ? "GET" : "DELETE";
  request.url = object_url(config.location, job.request.name);
  request.body = job.request.body;
  request.reply_limit = 1U << 20;
  request.allow_plain_http = true;
  if (creates) {
    request.headers["content-type"] = "text/plain";
    // The condition is signed too, so a proxy that removes it causes a refusal.
    request.headers.insert(is_google(request.url) ? std::pair("x-goog-if-generation-match", "0")
                                                  : std::pair("if-none-match", "*"));
  }
  if (auto done = authenticate(request, job, credentials, now); !done) return pass(done.error());
  request.headers["cache-control"] = "no-cache";
  return request;
}

bool has_expired(const std::string& credentials, const http::Reply& reply) {
  const auto expires = parse_sas_token(credentials).value_or(SasToken{}).expires;
  return expires && *expires < date_of(reply).value_or(WallTime{std::time(nullptr)});
}

}  // namespace

Buckets::Buckets(const io::Root& root) {
  for (const std::string name : {credentials_file, ca_file})
    for (const auto& file : {name, name + previous_suffix}) files_.try_emplace(file, root.config_dir() + "/" + file);
}

Result<Answer> Buckets::perform(const Job& job) {
  const auto read = [this](const std::string& name) { return files_.at(name).read(); };
  const auto files =
      job.store.files ? Result<StoreFiles>(*job.store.files) : select_files(job.store.config.location, read);
  if (!files) return pass(files.error());
  auto connection = take_connection(job.store, files->ca);
  if (!connection) return pass(connection.error());
  auto answer = exchange(job, files->credentials, *connection);
  connection->used = Clock::now();
  const std::lock_guard lock(mutex_);
  idle_.push_back(std::move(*connection));
  return answer;
}

Result<Buckets::Connection> Buckets::take_connection(const Store& store, const std::string& ca) {
  Connection connection{ca};
  const std::lock_guard lock(mutex_);
  std::erase_if(idle_, [&](const Connection& idle) {
    return idle.ca != connection.ca || Clock::now() - idle.used > longest_idle_time;
  });
  if (!idle_.empty() && !store.new_connection) {
    connection = std::move(idle_.back());
    idle_.pop_back();
  } else if (!connection.ca.empty()) {
    auto copy = io::input_file(connection.ca);
    if (!copy) return pass(copy.error());
    connection.ca_copy = std::move(*copy);
  }
  return connection;
}

Result<Answer> Buckets::exchange(const Job& job, const std::string& credentials, Connection& connection) {
  const auto ends = Clock::now() + 7s;
  for (int attempt = 1;; ++attempt) {
    auto request = http_request(job, credentials, WallTime{std::time(nullptr) + clock_offset_});
    if (!request) return pass(request.error());
    request->timeout = std::chrono::duration_cast<std::chrono::milliseconds>(ends - Clock::now());
    request->label = job.store.config.location;
    if (connection.ca_copy.valid()) request->ca_file = fmt::format("/proc/self/fd/{}", connection.ca_copy.get());
    const auto reply = http::send(*request, connection.session);
    if (!reply) return pass(reply.error());
    auto answer = interpret(job, *reply);
    if (answer.kind != Answer::Kind::failed || attempt == most_attempts) return answer;
    if (reply->status == 403 && has_expired(credentials, *reply)) return fail(msg::witness_store::sas_expired());
    // Setup reports a wrong clock. A running cluster must not lose its witness to one.
    if (const auto date = date_of(*reply);
        date && answer.error.is(msg::witness_store::wrong_clock) && !job.store.is_candidate)
      clock_offset_ = date->seconds - std::time(nullptr);
    else if (reply->status == 409 || reply->status == 429)  // another request for this name is in progress
      io::blocking_wait(attempt * attempt * 25ms);
    else
      return answer;
  }
}

}  // namespace relevo::witness

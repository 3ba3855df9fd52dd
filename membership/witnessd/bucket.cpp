// docs/internals/witness-store.md describes the protocols.
#include "membership/witnessd/bucket.hpp"

#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <utility>

#include "common/base/assert.hpp"
#include "common/base/url.hpp"
#include "common/config/witness_stores.hpp"
#include "common/io/blocking_wait.hpp"
#include "common/io/spawn.hpp"
#include "common/message/codes/http_client.hpp"
#include "common/message/codes/witness_store.hpp"
#include "membership/witnessd/reply.hpp"
#include "membership/witnessd/signature.hpp"

namespace relevo::witness {
namespace {

using Clock = std::chrono::steady_clock;

/// A firewall may silently drop a connection that has been idle for longer. A busy one is replaced too, so that it does
/// not stay with an address that the store has given up.
constexpr auto connection_lifetime = 15s;
/// The client waits for 8 s, and its own error names no cause.
constexpr auto longest_job = 7s;
constexpr int most_attempts = 8;
/// With less time than this, another attempt would only replace the real error with a timeout.
constexpr auto shortest_attempt = 500ms;

/// The pauses add up to 2 s. The first ones are short, because a claim may have only 1 s.
std::chrono::milliseconds pause_after(int attempt) { return std::min(attempt * attempt * 25ms, 400ms); }

/// A rejected certificate counts, because the next attempt goes to another address.
bool is_connection_error(const Error& error) {
  return error.kind == ErrorKind::not_connected ||
         (error.kind != ErrorKind::invalid && error.reason.is(msg::http_client::request_failed));
}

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

Buckets::Buckets(const io::Root& root)
    : environment_file_(root.config_dir() + "/" + environment_file),
      proxy_settings_(environment_file_.read().value_or(""), [](const char* name) { return std::getenv(name); }) {
  for (const std::string name : {credentials_file, ca_file})
    for (const auto& file : {name, name + previous_suffix}) files_.try_emplace(file, root.config_dir() + "/" + file);
}

Result<Answer> Buckets::perform(const Job& job, Learned& learned) {
  const auto read = [this](const std::string& name) { return files_.at(name).read(); };
  const auto files =
      job.store.files ? Result<StoreFiles>(*job.store.files) : select_files(job.store.config.location, read);
  if (!files) return pass(files.error());
  auto connection = take_connection(job.store, files->ca);
  if (!connection) return pass(connection.error());
  const auto& location = job.store.config.location;
  const auto proxy = proxy_settings_.select(location, environment_file_.read().value_or(""));
  for (const auto& [host, addresses] : job.learned.addresses) addresses_.restore(host, addresses);
  auto answer = exchange(job, files->credentials, proxy, *connection, learned);
  for (const auto& host : {std::string(split_url(location).host), proxy.host()})
    if (auto addresses = addresses_.known(host); !addresses.empty()) {
      std::ranges::sort(addresses);
      learned.addresses[host] = std::move(addresses);
    }
  if (!answer || answer->kind == Answer::Kind::failed) return answer;
  addresses_.on_success(connection->host, connection->address);
  const std::lock_guard lock(mutex_);
  idle_.push_back(std::move(*connection));
  return answer;
}

Result<Buckets::Connection> Buckets::take_connection(const Store& store, const std::string& ca) {
  Connection connection{ca};
  const std::lock_guard lock(mutex_);
  std::erase_if(idle_, [&](const Connection& idle) {
    return idle.ca != connection.ca || Clock::now() - idle.opened > connection_lifetime;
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

Result<http::Reply> Buckets::send(http::Request request, Connection& connection, AddressBook::Deadline deadline) {
  const auto connect = [&](const std::string& host, std::uint16_t port) -> Result<int> {
    auto connected = addresses_.connect(host, port, deadline);
    if (!connected) return pass(connected.error());
    connection.host = host;
    connection.address = connected->address;
    addresses_.on_request(host, connection.address);
    return connected->socket.release();
  };
  const auto resolve = [&](const std::string& host) {
    return addresses_.resolve(host, deadline).map([](const Addresses& all) {
      // SOCKS4 takes only IPv4.
      const auto ipv4 = std::ranges::find_if(all, [](const std::string& one) { return one.find(':') == one.npos; });
      return ipv4 == all.end() ? all.front() : *ipv4;
    });
  };
  request.connector = http::Connector{connect, resolve};
  request.timeout = std::chrono::duration_cast<std::chrono::milliseconds>(deadline - Clock::now());
  if (connection.ca_copy.valid()) request.ca_file = fmt::format("/proc/self/fd/{}", connection.ca_copy.get());
  if (connection.session)
    addresses_.on_request(connection.host, connection.address);
  else
    connection.opened = Clock::now();
  return http::send(request, connection.session);
}

/// An attempt that has failed may have taken effect, so a repeated creation can be refused because of its own object.
/// The answer is then `exists`. Only the caller can tell whose object that is, by reading it.
Result<Answer> Buckets::exchange(const Job& job, const std::string& credentials, const http::Proxy& proxy,
                                 Connection& connection, Learned& learned) {
  const auto deadline = Clock::now() + longest_job;
  for (int attempt = 1;; ++attempt) {
    auto request = http_request(job, credentials, WallTime{std::time(nullptr) + clock_offset_});
    if (!request) return pass(request.error());
    request->label = job.store.config.location;
    request->proxy = proxy;
    const auto reply = send(std::move(*request), connection, deadline);
    if (reply && names_missing_object(*reply)) learned.names_missing_objects = true;
    auto answer = reply ? interpret(job, *reply) : Answer{.error = reply.error().reason};
    const auto pause = pause_after(attempt);
    const bool is_last = attempt == most_attempts || Clock::now() + pause + shortest_attempt > deadline;
    if (answer.kind != Answer::Kind::failed || is_last) return answer;
    if (reply && reply->status == 403 && has_expired(credentials, *reply))
      return fail(msg::witness_store::sas_expired());
    // Setup reports a wrong clock. A running cluster must not lose its witness to one.
    if (const auto date = reply ? date_of(*reply) : std::nullopt;
        date && answer.error.is(msg::witness_store::wrong_clock) && !job.store.is_candidate) {
      clock_offset_ = date->seconds - std::time(nullptr);
      continue;
    }
    const bool is_contended = reply && (reply->status == 409 || reply->status == 429);
    if (!is_contended && !(reply ? is_temporary(job, *reply) : is_connection_error(reply.error()))) return answer;
    // The failure may be that of one server, so the next attempt connects again, and prefers another address.
    if (!is_contended) connection.session.reset();
    io::blocking_wait(pause);
  }
}

}  // namespace relevo::witness

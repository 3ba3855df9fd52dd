// The text of an error is the same for every request, because it becomes a node attribute and an alert.
#include "membership/witnessd/reply.hpp"

#include <algorithm>
#include <cctype>
#include <ctime>

#include "common/config/witness_stores.hpp"
#include "common/message/codes/witness_store.hpp"

namespace relevo::witness {
namespace {

/// Returns a word from a header, or else from an element of the XML body.
std::string word_in(const http::Reply& reply, const std::string& header, const std::string& tag) {
  std::string word;
  if (reply.headers.contains(header)) {
    word = reply.headers.at(header);
  } else if (const auto at = reply.body.find(tag); at != std::string::npos) {
    word = reply.body.substr(at + tag.size(), 80);
    word = word.substr(0, word.find('<'));
  }
  const bool is_word = std::ranges::all_of(word, [](unsigned char c) { return std::isalnum(c) != 0 || c == '-'; });
  return is_word && word.size() < 64 ? word : std::string();
}

std::string code_of(const http::Reply& reply) { return word_in(reply, "x-ms-error-code", "<Code>"); }

/// A reverse proxy answers so while it has no route to the store.
bool is_foreign_404(const Job& job, const http::Reply& reply) {
  return reply.status == 404 && job.learned.names_missing_objects && code_of(reply).empty();
}

UserMessage cause_of(const Job& job, const http::Reply& reply, const std::string& code) {
  namespace text = msg::witness_store;
  const auto& store = job.store.config;
  const auto status = std::to_string(reply.status) + (code.empty() ? "" : " " + code);
  const auto region = word_in(reply, "x-amz-bucket-region", "<Region>");
  if (code == "RequestTimeTooSkewed") return text::wrong_clock();
  const auto& type = config::store_type(store);
  if (type.needs_region && !region.empty() && region != store.region) return text::other_region(region, store.region);
  if (code == "AuthorizationHeaderMalformed" || code == "InvalidRegion") return text::wrong_region(store.region);
  if (code == "InvalidAccessKeyId") return text::unknown_key();
  if (code == "SignatureDoesNotMatch") return text::wrong_secret();
  if (code == "ExpiredToken" || code == "InvalidToken") return text::session_expired();
  if (is_foreign_404(job, reply)) return text::foreign_404(store.location);
  if (is_temporary(job, reply)) return text::keeps_failing(store.location, status);
  if (reply.status == 404 || code == "InvalidBucketName") return text::no_bucket(store.location);
  if (reply.status / 100 == 3) return text::redirected(store.location);
  if (reply.status == 401 || reply.status == 403)
    return type.credentials == config::CredentialFormat::sas_token ? text::sas_denied(status)
                                                                   : text::key_denied(status);
  if (reply.status == 405 || reply.status == 501) return text::condition_unsupported(status);
  return text::unexpected_status(store.location, status);
}

}  // namespace

Answer interpret(const Job& job, const http::Reply& reply) {
  const auto verb = job.request.kind;
  if (reply.status / 100 == 2)
    return {.kind = Answer::Kind::done,
            .body = verb == Request::Kind::read ? reply.body.substr(0, longest_object) : ""};
  const auto code = code_of(reply);
  if (verb == Request::Kind::create && (reply.status == 412 || code == "BlobAlreadyExists"))
    return {.kind = Answer::Kind::exists};
  // A missing bucket is a failure. The nodes would otherwise take it for a damaged log.
  const bool is_absent =
      names_missing_object(reply) || (reply.status == 404 && code.empty() && !is_foreign_404(job, reply));
  if (is_absent && verb != Request::Kind::create)
    return {.kind = verb == Request::Kind::read ? Answer::Kind::missing : Answer::Kind::done};
  return {.error = cause_of(job, reply, code)};
}

bool names_missing_object(const http::Reply& reply) {
  return reply.status == 404 && (code_of(reply) == "NoSuchKey" || code_of(reply) == "BlobNotFound");
}

bool is_temporary(const Job& job, const http::Reply& reply) {
  const int status = reply.status;
  return status == 408 || status == 429 || (status / 100 == 5 && status != 501 && status != 505) ||
         (status == 400 && code_of(reply) == "RequestTimeout") || is_foreign_404(job, reply);
}

std::optional<WallTime> date_of(const http::Reply& reply) {
  std::tm time{};
  const auto date = reply.headers.find("date");
  if (date == reply.headers.end() || ::strptime(date->second.c_str(), "%a, %d %b %Y %T", &time) == nullptr)
    return std::nullopt;
  return WallTime{::timegm(&time)};
}

}  // namespace relevo::witness

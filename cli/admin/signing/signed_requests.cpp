// An envelope has the JSON text of its content, and the signature of that text.
#include "cli/admin/signing/signed_requests.hpp"

#include "cli/hostd/client/client.hpp"
#include "cli/hostd/core/identity.hpp"
#include "cli/supervisor/preflight.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/update.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::signing {
namespace {

Result<nlohmann::json> sign(const std::string& purpose, const nlohmann::json& content) {
  const auto text = resmgr::write_json(content);
  const auto signature = signature_of(purpose, text);
  if (!signature) return pass(signature.error());
  return nlohmann::json{{"content", text}, {"signature", *signature}};
}

Result<nlohmann::json> verify(const std::string& purpose, const nlohmann::json& envelope) {
  const auto text = resmgr::text_of(envelope, "content");
  const auto expected = signature_of(purpose, text);
  if (!expected) return pass(expected.error());
  // With digests under a random key, the time of the comparison reveals nothing about the expected signature.
  const auto key = hostd::new_secret();
  if (hostd::keyed_digest(key, *expected) != hostd::keyed_digest(key, resmgr::text_of(envelope, "signature")))
    return fail(ErrorKind::permission, msg::update::signature_invalid());
  return resmgr::read_json(text);
}

bool is_unknown_request(const Error& error) {
  return error.kind == ErrorKind::not_found &&
         (error.reason.code().empty() || error.reason.is(msg::hostd::unknown_request));
}

std::string request_purpose(const SignedOperation& operation) { return fmt::format("{} request", operation.wire.name); }

std::string answer_purpose(const SignedOperation& operation, const nlohmann::json& request) {
  return fmt::format("{} answer {}", operation.wire.name, resmgr::text_of(request, "challenge"));
}

}  // namespace

Result<std::string> signature_of(const std::string& purpose, const std::string& text) {
  const auto config = supervisor::check_config({});
  if (!config) return pass(config.error());
  if (const auto is_private = supervisor::check_key({}, *config); !is_private) return pass(is_private.error());
  const auto key = io::read_file(supervisor::key_path({}, *config));
  if (!key) return pass(key.error());
  return hostd::keyed_digest(*key, fmt::format("relevo {}\n{}", purpose, text));
}

hostd::ByHost<Result<nlohmann::json>> send(const SignedOperation& operation, hostd::ByHost<nlohmann::json> requests) {
  hostd::ByHost<Result<nlohmann::json>> results;
  hostd::ByHost<nlohmann::json> envelopes;
  for (auto& [node, request] : requests) {
    request["challenge"] = hostd::new_secret();
    if (auto envelope = sign(request_purpose(operation), request))
      envelopes[node] = std::move(*envelope);
    else
      results.emplace(node, pass(envelope.error()));
  }
  if (envelopes.empty()) return results;
  const auto answers = hostd::client::request_each({}, operation, envelopes);
  for (const auto& [node, envelope] : envelopes) {
    auto result = answers ? answers->at(node) : pass(answers.error());
    if (!result && is_unknown_request(result.error())) result = fail(ErrorKind::unsupported, result.error().reason);
    results.emplace(node, result.and_then(std::bind_front(verify, answer_purpose(operation, requests.at(node)))));
  }
  return results;
}

Result<nlohmann::json> answer(const SignedOperation& operation, const nlohmann::json& envelope,
                              const std::function<Result<nlohmann::json>(const nlohmann::json&)>& perform) {
  const auto request = verify(request_purpose(operation), envelope);
  const auto content = request.and_then(perform);
  return content ? sign(answer_purpose(operation, *request), *content) : pass(content.error());
}

}  // namespace relevo::cli::signing

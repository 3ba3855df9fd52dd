// Requests from root on one node to root on another. relevo-hostd only transports them. Requests and answers are signed
// with the cluster key, and the signature of an answer covers a random challenge in its request.
#pragma once

#include <functional>

#include "cli/hostd/protocol/operations.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::signing {

/// A host operation whose arguments and answer are signed.
using SignedOperation = hostd::Operation<nlohmann::json, nlohmann::json>;

/// Returns the digest of a text under the cluster key. `purpose` keeps it from being valid for any other use.
Result<std::string> signature_of(const std::string& purpose, const std::string& text);

/// Sends each node its request in parallel, and returns the verified answers.
/// Errors: unsupported, for a node whose release lacks the operation.
[[nodiscard]] hostd::ByHost<Result<nlohmann::json>> send(const SignedOperation& operation,
                                                         hostd::ByHost<nlohmann::json> requests);
/// Verifies a request, passes it to `perform`, and returns the signed answer.
Result<nlohmann::json> answer(const SignedOperation& operation, const nlohmann::json& envelope,
                              const std::function<Result<nlohmann::json>(const nlohmann::json&)>& perform);

}  // namespace relevo::cli::signing

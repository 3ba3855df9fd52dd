// Interprets the replies of S3 and Azure Blob Storage.
#pragma once

#include <optional>

#include "common/http/client.hpp"
#include "common/witness/protocol.hpp"

namespace relevo::witness {

/// Returns the answer that a reply means. An error repeats only short words of the reply, which can echo a credential.
[[nodiscard]] Answer interpret(const Job& job, const http::Reply& reply);
/// Returns whether the reply says with an error code that the object is missing.
[[nodiscard]] bool names_missing_object(const http::Reply& reply);
/// Returns whether the reply is a failure of a server or a proxy that may be over at the next attempt.
[[nodiscard]] bool is_temporary(const Job& job, const http::Reply& reply);
/// Returns the server's time, if the reply has it.
[[nodiscard]] std::optional<WallTime> date_of(const http::Reply& reply);

}  // namespace relevo::witness

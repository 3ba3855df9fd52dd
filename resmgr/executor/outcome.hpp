// What the end of an agent's run means: exit code, status and reason. Not what anyone does about it.
#pragma once

#include <string>
#include <string_view>

#include "resmgr/executor/core.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {

/// The line an agent begins with this explains its failure.
constexpr std::string_view exit_reason_prefix = "ocf-exit-reason:";
/// A built-in agent repeats its exit reason as an encoded message, on a later line that starts with this prefix.
constexpr std::string_view encoded_reason_prefix = "relevo-encoded-reason:";

struct Outcome {
  int rc = model::ocf_unknown;
  model::OpStatus status = model::OpStatus::error;
  UserMessage reason;
};

/// Classifies the end of a run of `operation`.
[[nodiscard]] Outcome outcome_of(const ChildDone& done, const Operation& operation);
/// A text made fit for a document: no control characters, valid UTF-8, bounded.
[[nodiscard]] std::string fit_for_document(std::string_view text);
/// The last `ocf-exit-reason:` line of an agent's standard error, made fit for a document: what an agent says last is
/// why it gave up.
/// The result is verbatim text, unless an encoded reason follows that line and decode_exit_reason() accepts it.
[[nodiscard]] UserMessage exit_reason_in(std::string_view text);
/// Returns the encoded message if its English text is exactly `text`. Otherwise returns `text` verbatim, so the text
/// that reaches the CIB never depends on the catalogue of the reader.
[[nodiscard]] UserMessage decode_exit_reason(std::string_view encoded, std::string_view text);

}  // namespace relevo::executor

// What the end of an agent's run means: exit code, status and reason. Not what anyone does about it.
#pragma once

#include <string>
#include <string_view>

#include "resmgr/executor/core.hpp"
#include "resmgr/executor/operation.hpp"

namespace relevo::executor {

// OCF exit codes. Source: OCF resource agent API 1.1; 193 is Pacemaker's for an agent that gave none.
constexpr int ocf_ok = 0, ocf_error = 1, ocf_unimplemented = 3, ocf_no_permission = 4, ocf_not_installed = 5,
              ocf_not_configured = 6, ocf_not_running = 7, ocf_promoted = 8, ocf_failed_promoted = 9,
              ocf_degraded = 190, ocf_degraded_promoted = 191, ocf_unknown = 193;

/// The line an agent begins with this explains its failure.
constexpr std::string_view exit_reason_prefix = "ocf-exit-reason:";
/// A built-in agent repeats its exit reason as an encoded message, on a later line that starts with this prefix.
constexpr std::string_view encoded_reason_prefix = "relevo-encoded-reason:";

struct Outcome {
  int rc = ocf_unknown;
  OpStatus status = OpStatus::error;
  UserMessage reason;
};

/// Classifies the end of a run of `operation`.
[[nodiscard]] Outcome outcome_of(const ChildDone& done, const Operation& operation);
/// 0, 8, 190, 191: the resource runs.
[[nodiscard]] bool means_running(int rc);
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

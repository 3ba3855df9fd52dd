// See outcome.hpp.
#include "resmgr/executor/outcome.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/executor.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {
namespace {

constexpr std::size_t longest_reason = 512;

std::string duration_text(milliseconds d) {
  return d.count() % 1000 == 0 ? fmt::format("{}s", d.count() / 1000) : fmt::format("{}ms", d.count());
}

/// Bytes of the UTF-8 character at the head of `text`, or 0 when it is not one.
std::size_t utf8_length(std::string_view text) {
  const auto lead = static_cast<unsigned char>(text[0]);
  const std::size_t n = lead < 0x80 ? 1 : (lead >> 5) == 6 ? 2 : (lead >> 4) == 14 ? 3 : (lead >> 3) == 30 ? 4 : 0;
  if (n == 0 || n > text.size()) return 0;
  std::uint32_t code = n == 1 ? lead : lead & (0xffU >> (n + 1));
  for (std::size_t i = 1; i < n; ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if ((byte >> 6) != 2) return 0;
    code = (code << 6) | (byte & 0x3fU);
  }
  constexpr std::uint32_t smallest[] = {0, 0, 0x80, 0x800, 0x10000};
  const bool surrogate = code >= 0xd800 && code <= 0xdfff;
  const bool non_character = code == 0xfffe || code == 0xffff;
  return code < smallest[n] || code > 0x10ffff || surrogate || non_character ? 0 : n;
}

std::string agent_name(const Operation& op) {
  return op.provider.empty() ? op.klass + ":" + op.type : op.klass + ":" + op.provider + ":" + op.type;
}

bool is_defined(int rc) {
  return (rc >= model::ocf_ok && rc <= model::ocf_failed_promoted) || rc == model::ocf_degraded ||
         rc == model::ocf_degraded_promoted;
}

/// Returns `message` if its English text is `text`, and otherwise `text` verbatim.
UserMessage message_or_text(const UserMessage& message, std::string_view text) {
  return message.text() == text ? message : verbatim(text);
}

/// Returns why the agent could not be executed, in a form that is safe to store in the CIB.
UserMessage exec_error_of(const ChildDone& done) {
  return message_or_text(done.error, fit_for_document(done.error.text()));
}

/// Returns the exit reason of a run. The executor's own reason has the same limits as an agent's.
UserMessage exit_reason_of(const ChildDone& done) {
  if (done.exit_reason.empty()) return exit_reason_in(done.err);
  const auto text = done.exit_reason.text();
  return message_or_text(done.exit_reason, fit_for_document(trim(std::string_view(text).substr(0, text.find('\n')))));
}

}  // namespace

std::string fit_for_document(std::string_view text) {
  std::string out;
  while (!text.empty() && out.size() < longest_reason) {
    const auto n = utf8_length(text);
    const bool control = static_cast<unsigned char>(text[0]) < 0x20 || text[0] == 0x7f;
    if (n == 0 || control) {
      out += '?';
      text.remove_prefix(1);
      continue;
    }
    out += text.substr(0, n);
    text.remove_prefix(n);
  }
  return out;
}

UserMessage decode_exit_reason(std::string_view encoded, std::string_view text) {
  return encoded.empty() ? verbatim(text) : message_or_text(decode_message(encoded, text), text);
}

UserMessage exit_reason_in(std::string_view text) {
  std::string_view reason, encoded;
  while (!text.empty()) {
    const auto end = text.find('\n');
    const auto line = text.substr(0, end);
    if (line.starts_with(exit_reason_prefix)) {
      reason = trim(line.substr(exit_reason_prefix.size()));
      encoded = {};
    } else if (line.starts_with(encoded_reason_prefix)) {
      encoded = line.substr(encoded_reason_prefix.size());
    }
    if (end == std::string_view::npos) break;
    text.remove_prefix(end + 1);
  }
  return decode_exit_reason(encoded, fit_for_document(reason));
}

Outcome outcome_of(const ChildDone& done, const Operation& operation) {
  if (!done.found) {
    // Also one that is there and cannot run on this host: it is as good as none.
    return {model::ocf_not_installed, model::OpStatus::not_installed,
            done.error.empty() ? msg::executor::agent_not_installed(agent_name(operation))
                               : msg::executor::agent_cannot_run(agent_name(operation), exec_error_of(done))};
  }
  if (!done.started) {
    const auto reason = msg::executor::agent_not_started(agent_name(operation), exec_error_of(done));
    return {done.permitted ? model::ocf_error : model::ocf_no_permission, model::OpStatus::error, reason};
  }
  auto reason = exit_reason_of(done);
  if (done.timed_out) {
    if (reason.empty()) {
      reason = msg::executor::agent_timed_out(duration_text(operation.timeout));
    }
    return {model::ocf_error, model::OpStatus::timeout, std::move(reason)};
  }
  if (done.signal != 0) return {model::ocf_error, model::OpStatus::error, msg::executor::agent_killed(done.signal)};
  if (reason.empty() && !is_defined(done.exit_code)) {
    reason = msg::executor::invalid_exit_code(done.exit_code);
  }
  if (done.exit_code == model::ocf_ok) reason = {};
  return {done.exit_code, model::OpStatus::done, std::move(reason)};
}

}  // namespace relevo::executor

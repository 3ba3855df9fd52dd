// A blocking client for the local socket of relevo-hostd.
#include "cli/hostd/client/client.hpp"

#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/stored_message.hpp"
#include "cli/hostd/protocol/wire.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/firewall.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/hostd_client.hpp"
#include "resmgr/client/line.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::client {
namespace {

constexpr std::chrono::seconds send_timeout{5};
/// The daemon enforces the timeout of an operation, so the client gives up only if the daemon hangs.
constexpr std::chrono::minutes reply_margin{1};

ErrorKind kind_of(std::uint64_t status) {
  switch (status) {
    case 400:
      return ErrorKind::invalid;
    case 401:
    case 403:
      return ErrorKind::permission;
    case 404:
      return ErrorKind::not_found;
    case 409:
      return ErrorKind::exists;
    default:
      return ErrorKind::failed;
  }
}

}  // namespace

Result<nlohmann::json> send(const io::Root& root, const OperationRow& operation, const nlohmann::json& args,
                            Progress progress) {
  const bool print_progress = progress == Progress::printed;
  auto line = resmgr::Line::connect(root.hostd_socket());
  if (!line && line.error().kind == ErrorKind::not_connected) {
    if (!io::file_exists(io::installation().daemons + "/relevo-hostd"))
      return fail(ErrorKind::not_connected, msg::hostd_client::not_installed());
    // An invalid hostd.conf prevents the daemon from starting, so report that as the cause.
    if (const auto settings = read_settings(root); !settings)
      return fail(ErrorKind::not_connected, msg::hostd_client::not_running_because(settings.error().reason));
    return fail(ErrorKind::not_connected, msg::hostd_client::not_running());
  }
  if (!line && line.error().kind == ErrorKind::permission)
    return fail(ErrorKind::permission, msg::hostd_client::root_required());
  if (!line) return pass(line.error());
  if (auto sent = line->send(protocol::frame_request,
                             resmgr::write_json({{"what", operation.local_name}, {"words", args}}), send_timeout);
      !sent)
    return pass(sent.error());
  if (print_progress &&
      (operation.wire.name == std::string_view(ops.stop_hosts.wire.name) || operation.index == ops.set_up.index))
    print_on_interrupt(msg::hostd_client::request_continues());
  while (true) {
    const auto frame = line->receive(std::chrono::ceil<std::chrono::seconds>(operation.timeout) + reply_margin);
    if (!frame) return in_context(frame.error(), msg::hostd_client::no_reply());
    const auto message = resmgr::read_json(frame->payload);
    if (!message || !message->is_object()) return fail(msg::hostd_client::reply_unreadable());
    if (frame->type == protocol::frame_progress) {
      const auto host_error = protocol::stored_message(*message, "trouble");
      if (print_progress && host_error.empty()) print_line(resmgr::text_of(*message, "line"));
      if (print_progress && !host_error.empty()) (void)print_errors({host_error, ErrorKind::failed});
      continue;
    }
    auto answer = message->value("answer", nlohmann::json::object());
    const auto status = resmgr::number_of(*message, "status", 500);
    if (status == 200) return answer;
    if (print_progress && resmgr::flag_of(answer, "told")) return fail(kind_of(status), UserMessage());
    const auto error = answer.is_object() ? answer.value("error", nlohmann::json::object()) : nlohmann::json::object();
    return fail(kind_of(status), protocol::stored_message(error, "message", msg::hostd_client::request_refused()));
  }
}

Result<ByHost<Result<nlohmann::json>>> send_to_each(const io::Root& root, const OperationRow& operation,
                                                    const nlohmann::json& requests) {
  const auto replies = send(root, operation, {{"requests", requests}});
  if (!replies) return pass(replies.error());
  ByHost<Result<nlohmann::json>> answers;
  for (const auto& [host, request] : requests.items()) {
    const auto reply = object_of(*replies, host.c_str());
    const auto result = decode<HostResult<nlohmann::json>>(reply);
    if (result.status != 200)
      answers.emplace(host, fail(kind_of(result.status),
                                 result.message.empty() ? msg::hostd_client::reply_unreadable() : result.message));
    else if (operation.process == Process::child)
      answers.emplace(host, resmgr::read_json(decode<Text>(reply).text));
    else
      answers.emplace(host, result.answer);
  }
  return answers;
}

int run_on_hosts(const io::Root& root, const Operation<ClusterCommand, Nothing>& operation,
                 const ClusterCommand& command) {
  const auto done = request(root, operation, command);
  return done ? exit_ok : print_errors(done.error());
}

int print_errors(const Error& error) {
  for (const auto& line : split(error.message, '\n'))
    if (!line.empty()) (void)print_error({verbatim(line), error.kind});
  if (const auto hint = firewall_hint(error.reason); !hint.empty()) fmt::print(stderr, "Hint: {}\n", hint);
  return exit_code_of(error.kind);
}

}  // namespace relevo::cli::hostd::client

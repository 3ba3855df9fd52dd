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
/// A stop may take as long as the slowest resource of the slowest host.
constexpr std::chrono::minutes reply_timeout{32};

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

Result<nlohmann::json> request_hostd(const io::Root& root, const std::string& operation, const nlohmann::json& args,
                                     bool print_progress) {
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
  if (auto sent =
          line->send(protocol::frame_request, resmgr::write_json({{"what", operation}, {"words", args}}), send_timeout);
      !sent)
    return pass(sent.error());
  if (print_progress && (operation == "all" || operation == "setup"))
    print_on_interrupt(msg::hostd_client::request_continues());
  while (true) {
    const auto frame = line->receive(reply_timeout);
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

int run_on_hosts(const io::Root& root, const std::string& verb, const std::vector<std::string>& names, unsigned wait,
                 bool force) {
  const auto done = request_hostd(root, "all", {{"verb", verb}, {"hosts", names}, {"wait", wait}, {"force", force}});
  return done ? exit_ok : print_errors(done.error());
}

int print_errors(const Error& error) {
  for (const auto& line : split(error.message, '\n'))
    if (!line.empty()) (void)print_error({verbatim(line), error.kind});
  if (const auto hint = firewall_hint(error.reason); !hint.empty()) fmt::print(stderr, "Hint: {}\n", hint);
  return exit_code_of(error.kind);
}

}  // namespace relevo::cli::hostd::client

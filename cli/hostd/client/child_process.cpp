// Reads the request of a child process, and prints its reply.
#include "cli/hostd/client/child_process.hpp"

#include <unistd.h>

#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/prompt.hpp"
#include "common/message/codes/hostd_client.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::client {
namespace {

/// Calls the handler, which must respond before it returns. Prints the answer or the error, and returns the exit code.
/// An answer of the type Text is printed as it is, and any other answer as JSON.
int perform(const Handlers& handlers, std::string_view name, const nlohmann::json& args) {
  if (::geteuid() != 0) return print_error({msg::hostd_client::child_needs_root(), ErrorKind::permission});
  int code = exit_failed;
  const Responder print{{}, [&code](const Reply& reply) {
                          code = reply.ok() ? exit_ok : print_error(Error(reply.reason()));
                          const bool is_text = reply.body.size() == 1 && reply.body.contains("text");
                          if (reply.ok())
                            print_line(is_text ? decode<Text>(reply.body).text : resmgr::write_json(reply.body));
                        }};
  const auto* operation = find_operation(Channel::helper_socket, name, args);
  if (operation == nullptr || !handlers.run(*operation, args, print))
    return print_error(Error(msg::hostd_client::child_operation_unknown(name)));
  return code;
}

}  // namespace

int perform_from_input(const Handlers& handlers, std::string_view name) {
  handlers.assert_complete(Process::child);
  const auto request = resmgr::read_json(prompt_line("", false));
  return request ? perform(handlers, name, *request) : print_error(request.error());
}

}  // namespace relevo::cli::hostd::client

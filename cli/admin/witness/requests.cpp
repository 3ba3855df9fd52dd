// Both ends of the requests.
#include "cli/admin/witness/requests.hpp"

#include <sodium.h>

#include "cli/admin/witness/files.hpp"
#include "cli/admin/witness/placement.hpp"
#include "cli/admin/witness/store_test.hpp"
#include "cli/hostd/client/client.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/witness_command.hpp"

namespace relevo::cli::witness_admin {

Answers ask_nodes(const io::Root& root, const hostd::Strings& nodes,
                  const hostd::Operations::WitnessOperation& operation, NodeRequest request) {
  if (nodes.empty()) return {};
  hostd::ByHost<NodeRequest> requests;
  for (request.index = 0; request.index < nodes.size(); ++request.index) {
    request.peer_index = nodes.size() - 1 - request.index;
    requests[nodes[request.index]] = request;
  }
  const auto replies = hostd::client::request_each(root, operation, requests);
  Answers answers;
  for (const auto& node : nodes) {
    const auto reply = replies ? replies->at(node) : pass(replies.error());
    auto& answer = answers[node] = reply ? *reply : NodeAnswer{.problem = reply.error().reason};
    if (!reply && reply.error().kind == ErrorKind::not_found &&
        (answer.problem.code().empty() || answer.problem.is(msg::hostd::unknown_request)))
      answer.problem = msg::witness_command::release_too_old();
  }
  return answers;
}

Status check_answers(const Answers& answers) {
  std::vector<UserMessage> problems;
  for (const auto& [node, answer] : answers)
    if (!answer.problem.empty()) problems.push_back(msg::general::context(node, answer.problem));
  return problems.empty() ? Status() : fail(join_messages(problems, "\n"));
}

std::string random_id() { return fmt::format("{:08x}{:08x}", randombytes_random(), randombytes_random()); }

void add_handlers(hostd::Handlers& handlers) {
  using Respond = hostd::Respond<NodeAnswer>;
  const auto root = io::find_root("");
  handlers.add(hostd::ops.inspect_witness,
               [](const NodeRequest& request, const Respond& respond) { respond(find_server(request)); });
  handlers.add(hostd::ops.test_witness,
               [root](const NodeRequest& request, const Respond& respond) { respond(run_test_step(root, request)); });
  handlers.add(hostd::ops.change_witness_files, [root](const NodeRequest& request, const Respond& respond) {
    respond.with(change_local_files(root, request));
  });
}

}  // namespace relevo::cli::witness_admin

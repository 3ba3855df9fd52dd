// Adds name resolution results, the membership report and the upgrade state to the reply to a `node` request.
#include "cli/hostd/helper/node_info.hpp"

#include <unistd.h>

#include <memory>

#include "cli/supervisor/ring.hpp"
#include "cli/support/replaced_program.hpp"
#include "cli/support/resolve.hpp"

namespace relevo::cli::hostd {

void add_node_info(io::Loop& loop, const io::Root& root, const NodeQuery& query, NodeState state,
                   const Respond<NodeState>& respond) {
  state.outdated = runs_replaced_program(::getpid());
  if (query.resolve.empty() && !query.ring) return respond(state);
  const auto shared = std::make_shared<NodeState>(std::move(state));
  const auto collect_info = [shared, query, root] {
    for (const auto& name : query.resolve) shared->resolved[name] = resolve_name(name);
    if (query.ring) shared->ring = supervisor::ask_ring(root, 2s).value_or(nlohmann::json());
  };
  loop.offload(collect_info, [shared, respond] { respond(*shared); }, io::Loop::Helping::names);
}

void report_membership(io::Loop& loop, const io::Root& root, const Responder& responder) {
  const auto reply = std::make_shared<Reply>();
  loop.offload([reply, root] { reply->body = supervisor::ask_ring(root, 500ms).value_or(nlohmann::json::object()); },
               [reply, responder] { responder.end(std::move(*reply)); }, io::Loop::Helping::names);
}

}  // namespace relevo::cli::hostd

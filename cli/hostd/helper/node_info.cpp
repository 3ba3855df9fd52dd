// Adds name resolution results, the membership report and the upgrade state to the reply to a `node` request.
#include "cli/hostd/helper/node_info.hpp"

#include <unistd.h>

#include <memory>

#include <nlohmann/json.hpp>

#include "cli/supervisor/ring.hpp"
#include "cli/support/replaced_program.hpp"
#include "cli/support/resolve.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {

void add_node_info(io::Loop& loop, const io::Root& root, const nlohmann::json& request, Reply reply,
                   const Responder& responder) {
  reply.body["outdated"] = runs_replaced_program(::getpid());
  const auto names = texts_of(request.value("resolve", nlohmann::json()));
  const bool wants_ring = resmgr::flag_of(request, "ring");
  if (names.empty() && !wants_ring) return responder.end(std::move(reply));
  const auto shared = std::make_shared<Reply>(std::move(reply));
  const auto collect_info = [shared, names, wants_ring, root] {
    for (const auto& name : names) shared->body["resolved"][name] = resolve_name(name);
    if (!wants_ring) return;
    if (auto report = supervisor::ask_ring(root, std::chrono::seconds(2))) shared->body["ring"] = std::move(*report);
  };
  loop.offload(collect_info, [shared, responder] { responder.end(std::move(*shared)); }, io::Loop::Helping::names);
}

void report_membership(io::Loop& loop, const io::Root& root, const Responder& responder) {
  const auto reply = std::make_shared<Reply>();
  loop.offload([reply, root] { reply->body = supervisor::ask_ring(root, 500ms).value_or(nlohmann::json::object()); },
               [reply, responder] { responder.end(std::move(*reply)); }, io::Loop::Helping::names);
}

}  // namespace relevo::cli::hostd

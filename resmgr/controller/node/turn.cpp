// Adds replies and multicasts to the output of a step.
#include "resmgr/controller/node/turn.hpp"

#include "resmgr/controller/sync/packets.hpp"

namespace relevo::controller {

void Turn::reply(std::vector<Reply> replies) {
  for (auto& one : replies) out.replies.push_back(std::move(one));
}

void Turn::send(const Message& message, groups::Guarantee guarantee) {
  for (auto& piece : to_pieces(encode(message), is_optional(message)))
    out.multicasts.push_back({guarantee, std::move(piece)});
}

}  // namespace relevo::controller

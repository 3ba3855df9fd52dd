// A request that the helper passes to a child process (Process::child).
#pragma once

#include "cli/hostd/protocol/operations.hpp"

namespace relevo::cli::hostd {

/// An operation with its encoded arguments.
struct ChildRequest {
  OperationRow operation;
  nlohmann::json args;
  std::size_t max_answer = max_child_answer;
};
/// Starts the child process. The reply has the encoded answer in `text`.
using RunChild = std::function<void(const ChildRequest&, Responder)>;

}  // namespace relevo::cli::hostd

// Starts the resources of a trial, and judges them.
#pragma once

#include "cli/diagnosis/trial/plan/order.hpp"

namespace relevo::cli::trial {

/// Warning: call this only inside the sandbox. It starts units and adds addresses.
[[nodiscard]] Outcome start_resources(const Order& order);
/// Runs the action `start` of an OCF agent, and returns why it has failed, or an empty message.
[[nodiscard]] UserMessage start_agent(const Step& step);

}  // namespace relevo::cli::trial

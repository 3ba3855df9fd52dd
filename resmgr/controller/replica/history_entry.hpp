// Converts the result of an operation into a history entry. history.cpp decides which entries exist.
#pragma once

#include <string_view>

#include "resmgr/controller/replica/history.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/history/entry.hpp"

namespace relevo::controller {

/// Writes the result into a new entry.
void write_entry(op_history::Entry entry, std::string_view node, const executor::OperationResult& result);

}  // namespace relevo::controller

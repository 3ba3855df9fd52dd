// Builds and recognizes the IDs of history entries.
#include "resmgr/history/entry_id.hpp"

#include <fmt/format.h>

namespace relevo::op_history {
namespace {

constexpr std::string_view last_failure_suffix = "_last_failure_0";
constexpr std::string_view last_parameters_suffix = "_last_parameters_0";

}  // namespace

std::string operation_name(std::string_view task, std::chrono::milliseconds interval) {
  return fmt::format("{}_{}", task, interval.count());
}

std::string operation_key(std::string_view resource, std::string_view task, std::chrono::milliseconds interval) {
  return fmt::format("{}_{}_{}", resource, task, interval.count());
}

std::string last_id(std::string_view resource) { return fmt::format("{}_last_0", resource); }

std::string last_failure_id(std::string_view resource) { return fmt::format("{}{}", resource, last_failure_suffix); }

std::string last_parameters_id(std::string_view resource) {
  return fmt::format("{}{}", resource, last_parameters_suffix);
}

bool is_last_parameters_id(std::string_view id) { return id.ends_with(last_parameters_suffix); }

bool is_last_failure_id(std::string_view id) { return id.ends_with(last_failure_suffix); }

bool contains_last_failure(std::string_view id) { return id.find("_last_failure_") != std::string_view::npos; }

bool is_migration_step(std::string_view task) { return task == "migrate_to" || task == "migrate_from"; }

}  // namespace relevo::op_history

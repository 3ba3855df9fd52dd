// Converts between the attributes of an `lrm_rsc_op` element and typed values.
#include "resmgr/history/entry.hpp"

#include <algorithm>
#include <limits>
#include <string>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/history/entry_id.hpp"

namespace relevo::op_history {
namespace {

/// Clamps instead of truncating, so that a very large number never becomes a known code.
int clamp_to_int(std::int64_t value) {
  return static_cast<int>(
      std::clamp<std::int64_t>(value, std::numeric_limits<int>::min(), std::numeric_limits<int>::max()));
}

}  // namespace

std::optional<std::int64_t> Entry::number(const char* name) const { return parse_int(text(name)); }

std::optional<std::chrono::milliseconds> Entry::duration(const char* name) const {
  const auto value = number(name);
  if (!value) return std::nullopt;
  return std::chrono::milliseconds(*value);
}

std::optional<model::OpStatus> Entry::status() const {
  const auto value = number("op-status");
  if (!value) return std::nullopt;
  return static_cast<model::OpStatus>(clamp_to_int(*value));
}

std::optional<int> Entry::rc() const {
  const auto value = number("rc-code");
  if (!value) return std::nullopt;
  return clamp_to_int(*value);
}

std::optional<WallTime> Entry::changed_at() const {
  const auto value = number("last-rc-change");
  if (!value) return std::nullopt;
  return WallTime{*value};
}

bool Entry::is_recurring() const { return xml::attribute_or(element_, "interval", "0") != "0"; }

bool Entry::is_operation(std::string_view task, std::chrono::milliseconds interval) const {
  return this->task() == task && text("interval") == std::to_string(interval.count());
}

bool Entry::has_rc(int rc) const { return text("rc-code") == std::to_string(rc); }

bool Entry::is_last_failure() const { return is_last_failure_id(id()); }

bool Entry::is_unexpected_result() const {
  if (is_last_failure()) return true;
  if (is_pending()) return false;
  // The third field of the key is the expected exit code. Without a valid one, success is expected.
  const auto key = split(transition_key().text(), ':');
  return key.size() > 2 && parse_int(key[2]) ? text("rc-code") != key[2] : !has_rc(model::ocf_ok);
}

void Entry::write(const EntryValues& values) {
  // A new entry has only its ID, so its attributes need not be searched. A sync writes thousands of new entries.
  const bool is_new = element_.first_attribute() == element_.last_attribute() && element_.attribute("id");
  const auto set = [this, is_new](const char* name, std::string_view value) {
    if (is_new)
      element_.append_attribute(name).set_value(std::string(value).c_str());
    else
      xml::set_attribute(element_, name, value);
  };
  const auto set_number = [&set](const char* name, std::int64_t value) { set(name, std::to_string(value)); };
  const auto status_number = static_cast<int>(values.status);
  set("operation_key", operation_key(values.resource, values.task, values.interval));
  set("operation", values.task);
  set("crm-debug-origin", values.origin);
  set("crm_feature_set", values.feature_set);
  set("transition-key", values.transition_key);
  set("transition-magic", fmt::format("{}:{};{}", status_number, values.rc, values.transition_key));
  set("exit-reason", values.exit_reason);
  if (values.node) set("on_node", *values.node);
  set_number("call-id", values.call_id);
  set_number("rc-code", values.rc);
  set_number("op-status", status_number);
  set_number("interval", values.interval.count());
  set_number("last-rc-change", values.changed_at.seconds);
  set_number("exec-time", values.exec_time.count());
  set_number("queue-time", values.queue_time.count());
  if (values.migrate_source) set("migrate_source", *values.migrate_source);
  if (values.migrate_target) set("migrate_target", *values.migrate_target);
  for (const auto* name : {"op-force-restart", "op-restart-digest", "op-secure-params", "op-secure-digest"})
    if (!is_new) element_.remove_attribute(name);
  if (values.digest) set("op-digest", *values.digest);
  if (values.restart_parameters) set("op-force-restart", *values.restart_parameters);
  if (values.restart_digest) set("op-restart-digest", *values.restart_digest);
  if (values.ignores_failures) set("ignores-failures", *values.ignores_failures ? "true" : "false");
  if (values.is_stop_only) set("stop-only", "true");
}

}  // namespace relevo::op_history

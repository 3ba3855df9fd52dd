// Writes the node attributes of the tracker with attrd_updater.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "common/io/child.hpp"
#include "common/io/loop.hpp"

namespace relevo::agents::tracker {

/// Runs one attrd_updater at a time, so that an older value cannot overwrite a newer one. That process writes all
/// attributes that have changed meanwhile. A failed update is repeated.
class AttributeWriter {
 public:
  /// `program` is the path of attrd_updater.
  AttributeWriter(io::Loop& loop, std::string program) : loop_(loop), program_(std::move(program)) {}

  /// Sets a node attribute of this node on a later turn of the loop, or deletes it if `value` is empty.
  void set(const std::string& name, std::optional<std::string> value);

 private:
  void schedule_write();
  void write_pending();
  [[nodiscard]] io::ChildSpec process_for(const std::set<std::string>& names) const;

  io::Loop& loop_;
  std::string program_;
  std::map<std::string, std::optional<std::string>> values_;  ///< the newest value of each attribute
  std::set<std::string> pending_, failed_;                    ///< the names that wait for each of the two timers
  io::Timer write_timer_{loop_}, retry_timer_{loop_};
  std::unique_ptr<io::Child> child_;
  bool can_batch_ = true;  ///< false after a downgrade to release 0.4.0, whose attrd_updater lacks --from-stdin
  bool is_busy_ = false;   ///< `write_timer_` is set, or `child_` is running
};

}  // namespace relevo::agents::tracker

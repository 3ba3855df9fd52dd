// Which events people's scripts are told of, and in which order: BACKUP, MASTER, FAULT, STOP, as keepalived calls them,
// each once.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "agents/tracker/rules.hpp"

namespace relevo::agents::tracker {

/// How many of an instance's addresses are on this server.
enum class Held : std::uint8_t { none, some, all };

class Teller {
 public:
  /// `told`: the last event of each instance, from a tracker that was here before.
  explicit Teller(std::map<std::string, std::string> told) : told_(std::move(told)) {}

  /// What the scripts are to hear now, the oldest first. `has_come`: since the last look.
  std::vector<std::string> look(const std::string& instance, bool may_have, Held held, bool has_come = false);
  /// The cluster is stopped here.
  std::vector<std::string> stop(const std::string& instance);
  [[nodiscard]] const std::map<std::string, std::string>& told() const { return told_; }

 private:
  std::map<std::string, std::string> told_;
};

struct Command {
  std::string text, user;
  std::vector<std::string> more{};  ///< arguments behind those that it has
  bool operator==(const Command&) const = default;
};
/// The commands for an event: each listener's own script first, then its one for all. Source: keepalived.conf(5),
/// "notify".
[[nodiscard]] std::vector<Command> commands_for(const Instance& instance, const std::string& event,
                                                std::int64_t priority);
/// The same for programs that read a pipe: `INSTANCE "VI_1" MASTER 150`.
[[nodiscard]] std::vector<std::string> lines_for(const Instance& instance, const std::string& event,
                                                 std::int64_t priority);

}  // namespace relevo::agents::tracker

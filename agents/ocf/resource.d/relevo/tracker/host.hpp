// What the tracker asks of its host without another program: addresses, processes, files, cables, users.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "agents/tracker/question.hpp"
#include "agents/tracker/rules.hpp"
#include "common/io/child.hpp"

namespace relevo::agents::tracker {

/// When something came here: another number after it was gone, however shortly.
using Birthday = std::uint64_t;
/// IP addresses that this host has now. If one of the instances has an `ADDRESS%INTERFACE`, also in that form.
[[nodiscard]] std::map<std::string, Birthday> own_addresses(const std::vector<Instance>& instances);
/// Returns `fe80::1` for `fe80::1%eth0`.
[[nodiscard]] inline std::string without_interface(const std::string& address) {
  return address.substr(0, address.find('%'));
}
/// What a check asks, when it takes no program. A host without systemd may have a systemctl of its own.
[[nodiscard]] std::optional<Question> question_for(const std::string& script);
/// Of what nobody else has to answer. `known`: a process that was found before; while it lives, no other is looked for.
[[nodiscard]] bool answer(const Question& question, std::string* known = nullptr);

/// Returns the arguments of a process, which is given as `/proc/PID`.
[[nodiscard]] std::vector<std::string> command_line(const std::string& process);

/// What a keepalived does here: hold addresses, perhaps among other things, or balance load alone.
enum class Duty { addresses, balancing };
/// Not those in containers. `file`: only such as read this configuration.
[[nodiscard]] std::vector<pid_t> keepalived_processes(Duty duty, const std::string& file = "");

constexpr std::chrono::milliseconds a_tenth{100};
void sleep_for(std::chrono::milliseconds span);

/// Who runs a script: the user that is named, else keepalived_script where there is one, else root.
[[nodiscard]] std::string user_for(const std::string& named);
/// A shell that runs it as that user, with more arguments for the command's end. The user may be `USER:GROUP`. The
/// output is discarded.
[[nodiscard]] io::ChildSpec shell_for(const std::string& command, const std::string& user,
                                      const std::vector<std::string>& more = {});

}  // namespace relevo::agents::tracker

// Scripts that ask what the tracker finds out itself: whether a process runs, a file is there, a cable is in, a port
// answers, a unit is active. These cost no process, and small systems lack the programs that people name here.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"

namespace relevo::agents::tracker {

struct Question {
  enum class Kind { carrier, process, file, connection, unit };
  Kind kind = Kind::process;
  std::string name;         ///< of the interface, process, host or unit; the path of the file
  bool is_negated = false;  ///< the file must not be there
  bool is_plain = false;    ///< a folder or a device is no answer
  std::uint16_t port = 0;   ///< of a connection
  Duration patience{0};     ///< that the text itself names; 0: none

  /// How a process is known: by its name, or by its command line: the whole, its first words, or its beginning.
  /// The last three compare only the name that the kernel keeps: `kernel_name` as killall does, `pattern` as pgrep
  /// does, and `whole_pattern` as `pgrep -x` does.
  enum class Match { name, exact, partial, initial, kernel_name, pattern, whole_pattern };
  Match match = Match::name;
  std::uint64_t least = 1, most = UINT64_MAX;  ///< so many of them
};

/// `killall -0 haproxy`, `pkill -0 X`, `pidof nginx`, `pgrep [-x] X`, `test [!] -e|-f FILE`, `</dev/tcp/HOST/PORT`, `nc
/// -z HOST PORT`, `systemctl is-active X`, each also inside of `timeout N` and `bash -c`, and with its output thrown
/// away; and words of our own: `carrier eth0`, `processes 2 5 partial haproxy -f /etc/x` (least, most, match). Nothing:
/// the text asks something else.
[[nodiscard]] std::optional<Question> read_question(const std::string& script);

/// Whether somebody else has to answer, who may take his time.
[[nodiscard]] inline bool asks_others(const Question& question) {
  return question.kind == Question::Kind::connection || question.kind == Question::Kind::unit;
}

/// Returns the number at the start of a tracked file, or 0 if there is none. Text after the number is ignored.
[[nodiscard]] std::int64_t tracked_number(std::string_view text);

/// Whether a process is meant: the name that the kernel keeps, and its command line.
[[nodiscard]] bool is_meant(const Question& question, const std::string& comm, const std::vector<std::string>& line);

/// What is looked at so often is seen by all servers as good as at once.
constexpr Duration glance = std::chrono::milliseconds(500);

}  // namespace relevo::agents::tracker

// The process relevo-watchdog, which keeps the watchdog open independently of the daemon.
//
// The kernel feeds a watchdog when it is opened, and when its last descriptor is closed. Without this process, each
// crash and each restart of the daemon would be a feed without proof.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include "common/base/result.hpp"
#include "common/io/fd.hpp"

namespace relevo::watchdog {

/// The daemon's executable runs keeper_main() if it is started under this name.
inline constexpr const char* keeper_name = "relevo-watchdog";
int keeper_main(std::string_view task);

/// The daemon's connection to that process. Closing the connection does not end the process.
class Keeper {
 public:
  enum class Task {
    hold,
    feed,  ///< also feed the watchdog, because it is not needed and cannot be stopped
  };
  static Result<Keeper> start(const std::string& socket_path, int device, Task task);
  /// Returns nothing if no process listens on the socket.
  static std::optional<Keeper> connect(const std::string& socket_path);

  /// Returns a descriptor of the watchdog, which is invalid if the process does not answer.
  [[nodiscard]] io::Fd device();
  [[nodiscard]] bool is_running() const;
  /// Ends the process, and returns whether it has closed the watchdog.
  bool stop();

 private:
  explicit Keeper(io::Fd connection) : connection_(std::move(connection)) {}

  io::Fd connection_;
};

}  // namespace relevo::watchdog

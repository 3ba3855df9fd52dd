// The settings in /etc/relevo/hostd.conf: the listening address, the session lifetimes and the pcsd-compatible API.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "cli/hostd/protocol/wire.hpp"
#include "common/base/address.hpp"
#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

struct Settings {
  std::uint16_t port = protocol::default_port;
  std::optional<Address> bind;  ///< if not set, all addresses of this host, including those added later
  bool compat_pcsd = false;     ///< enables the API for the original pcs client
  /// How long a session may make changes after the last password entry or user activity, and its total lifetime.
  std::int64_t change_seconds = 900, session_seconds = 43'200;
};

/// Errors: invalid. The message names `file`, the line, the option and the accepted values.
Result<Settings> parse_settings(std::string_view text, std::string_view file);
[[nodiscard]] std::string settings_file(const io::Root& root);
/// Reads hostd.conf. Returns the defaults if the file does not exist.
Result<Settings> read_settings(const io::Root& root);

/// Rereads hostd.conf on each use, so that a change needs no restart.
class LiveSettings {
 public:
  explicit LiveSettings(io::Root root) : root_(std::move(root)) {}
  /// Returns the current settings. While the file is invalid or unreadable, returns the last valid settings. Each new
  /// error is logged once.
  const Settings& current();

 private:
  io::Root root_;
  Settings settings_;
  UserMessage last_error_;  ///< the last error, so that it is not logged again
};

}  // namespace relevo::cli::hostd

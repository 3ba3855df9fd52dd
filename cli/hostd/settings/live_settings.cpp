// Rereads hostd.conf in the running daemon. This is a separate file so that commands, which read the settings only
// once, do not need the logging code.
#include "cli/hostd/settings/settings.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd_client.hpp"

namespace relevo::cli::hostd {

const Settings& LiveSettings::current() {
  const auto read = read_settings(root_);
  const auto error = read ? UserMessage() : read.error().reason;
  if (read) settings_ = *read;
  if (!error.empty() && error != last_error_)
    log::write(Level::error, msg::hostd_client::previous_settings_kept(error));
  last_error_ = error;
  return settings_;
}

}  // namespace relevo::cli::hostd

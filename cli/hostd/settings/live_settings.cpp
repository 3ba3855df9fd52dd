// Rereads hostd.conf in the running daemon. This is a separate file so that commands, which read the settings only
// once, do not need the logging code.
#include "cli/hostd/settings/settings.hpp"
#include "common/log/log.hpp"

namespace relevo::cli::hostd {

const Settings& LiveSettings::now() {
  const auto read = read_settings(root_);
  const auto complaint = read ? std::string() : read.error().message;
  if (read) settings_ = *read;
  if (!complaint.empty() && complaint != complaint_)
    log::write(Level::error, "{}; until that is mended, what it said before counts", complaint);
  complaint_ = complaint;
  return settings_;
}

}  // namespace relevo::cli::hostd

// Connects the incident tracker and the journal fields to the log.
#include "resmgr/daemon/event_logger.hpp"

#include "common/config/log_format.hpp"
#include "common/io/file.hpp"
#include "common/log/fields.hpp"
#include "common/message/codes/journal.hpp"
#include "resmgr/events/log/journal_fields.hpp"

namespace relevo::resmgr {

void EventLogger::log_event(Level level, const events::Entry& event, std::uint64_t change_number) {
  if (std::exchange(change_number_, change_number) != change_number) incidents_.add_change();
  const auto& item = event.description.front();
  log::write(level, item, events::journal_fields(event, cluster_, incidents_.add_event(event, item)));
}

void EventLogger::log_change(const events::Entry& change) const {
  log::write(Level::info,
             change.user.empty()
                 ? msg::journal::configuration_updated(change.version)
                 : msg::journal::configuration_changed(change.user, change.version, change.client, change.origin),
             events::journal_fields(change, cluster_));
}

bool is_json_log_configured(const io::Root& root) {
  const auto path = io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf();
  // The membership daemon reports a missing or invalid file.
  const auto parsed = config::parse_cluster_config(io::read_file(path, config::max_config_size).value_or(""), path);
  return parsed && config::logs_as_json(*parsed);
}

}  // namespace relevo::resmgr

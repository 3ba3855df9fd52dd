// Writes and reads the value `UPDATED NODES DEADLINE`.
#include "resmgr/status/update_progress.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/update.hpp"

namespace relevo::status {

std::string encode_update_progress(std::size_t updated, std::size_t nodes, WallTime deadline) {
  return fmt::format("{} {} {}", updated, nodes, deadline.seconds);
}

UserMessage update_warning(const resmgr::Snapshot& snapshot, WallTime now) {
  for (const auto& attribute : snapshot.private_attributes) {
    if (attribute.name != update_attribute) continue;
    const auto fields = words(attribute.value);
    if (fields.size() < 3) continue;
    const bool is_running = parse_int(fields[2]).value_or(0) >= now.seconds;
    return (is_running ? msg::update::notice_running : msg::update::notice_stopped)(fields[0], fields[1]);
  }
  return {};
}

}  // namespace relevo::status

// Writes and reads the value `UPDATED NODES DEADLINE [COORDINATOR]`.
#include "resmgr/status/update_progress.hpp"

#include "common/base/text.hpp"

namespace relevo::status {

std::string encode_update_progress(const UpdateProgress& progress) {
  return std::string(trim(
      fmt::format("{} {} {} {}", progress.updated, progress.nodes, progress.deadline.seconds, progress.coordinator)));
}

std::optional<UpdateProgress> read_update_progress(const resmgr::Snapshot& snapshot) {
  for (const auto& attribute : snapshot.private_attributes) {
    if (attribute.name != update_attribute) continue;
    const auto fields = words(attribute.value);
    if (fields.size() < 3) continue;
    return UpdateProgress{parse_uint(fields[0]).value_or(0),
                          parse_uint(fields[1]).value_or(0),
                          {parse_int(fields[2]).value_or(0)},
                          std::string(fields.size() > 3 ? fields[3] : "")};
  }
  return std::nullopt;
}

}  // namespace relevo::status

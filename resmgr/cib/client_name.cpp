// Reads and writes the suffixes of a client name.
#include "resmgr/cib/client_name.hpp"

namespace relevo::cib {
namespace {

constexpr std::string_view continues_marker = "/after:", reverts_marker = "/reverts:";

}  // namespace

ClientName parse_client_name(std::string_view text) {
  if (const auto at = text.rfind(continues_marker); at != std::string_view::npos)
    return {std::string(text.substr(0, at)), std::string(text.substr(at + continues_marker.size()))};
  if (const auto at = text.rfind(reverts_marker); at != std::string_view::npos)
    return {std::string(text.substr(0, at)), "", std::string(text.substr(at + reverts_marker.size()))};
  return {std::string(text)};
}

std::string to_string(const ClientName& name) {
  if (!name.reverts.empty()) return fmt::format("{}{}{}", name.tool, reverts_marker, name.reverts);
  return name.continues.empty() ? name.tool : fmt::format("{}{}{}", name.tool, continues_marker, name.continues);
}

std::string configuration_version(const Version& version) {
  return fmt::format("{}.{}", version.admin_epoch, version.epoch);
}

void CommandSteps::record(const Version& read, const Version& result) {
  // After a step that changed nothing, the current version belongs to an earlier command.
  if (configuration_version(read) != configuration_version(result)) last_step_ = configuration_version(result);
}

}  // namespace relevo::cib

// Names the attributes and the unit of the files that `relevo service sync` copies.
#pragma once

namespace relevo::model {

/// The meta attribute of a service's units that lists the declared paths, separated by commas. Only root may change it.
inline constexpr const char* files_attribute = "relevo-files";
/// The revisions that a node has. resmgr/file_sync/reports.hpp has the format.
inline constexpr const char* revisions_attribute = "#file-revisions";
/// Set after a renewed certificate could not be deployed. Its value is a text for alert agents.
inline constexpr const char* renewal_alert_attribute = "relevo-renewal";
/// The start of the name of the unit that completes an interrupted installation of a service's files.
inline constexpr const char* files_unit_prefix = "relevo-files@";

}  // namespace relevo::model

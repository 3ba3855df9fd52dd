// Converts the forms that Pacemaker still reads, but that are not in Relevo's schema table.
#pragma once

#include <pugixml.hpp>

namespace relevo::cib {

/// Rewrites the forms of the schemas 1.0 to 2.10 to their current equivalents, and removes unknown elements from the
/// status section. A valid document is not changed.
///
/// This applies when a whole document is read. It is not part of apply(), which must give the same result as on nodes
/// of earlier releases.
void convert_legacy_forms(pugi::xml_node root);

}  // namespace relevo::cib

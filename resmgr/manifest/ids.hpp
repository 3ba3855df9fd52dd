// Gives IDs to the nested elements of an object, which a manifest usually leaves without one.
#pragma once

#include "resmgr/manifest/state/objects.hpp"

namespace relevo::manifest {

/// Copies the IDs of the corresponding elements of `old`, because ACLs and `id-ref` may refer to them.
/// Elements that have an ID keep it. The IDs in `reserved` are not copied.
void inherit_ids(pugi::xml_node element, const pugi::xml_node& old, const IdSet& reserved);
/// Generates the missing IDs in the style of pcs, and adds them to `taken`.
void generate_ids(const Object& object, IdSet& taken);

}  // namespace relevo::manifest

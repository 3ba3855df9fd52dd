// Checks the configuration that a manifest produces. Only new and changed objects are checked, so a manifest that
// matches the cluster always passes.
#pragma once

#include "resmgr/manifest/manifest.hpp"
#include "resmgr/manifest/reader.hpp"

namespace relevo::manifest {

/// The configuration before and after an apply.
struct Comparison {
  const cib::Document& old_document;
  const Objects& old_objects;
  const cib::Document& new_document;
  const Objects& new_objects;
  const std::map<Key, pugi::xml_node>& new_elements;  ///< in `new_document`
  bool is_origin_known = false;  ///< an export list or the ownership record shows what the manifest used to list
};

/// Reports broken references, schema violations, and what the equivalent pcs commands would refuse.
void check_result(const Comparison& comparison, const Manifest& manifest, const ApplyOptions& options,
                  Problems& problems);

}  // namespace relevo::manifest

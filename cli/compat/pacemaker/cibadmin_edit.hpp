// Converts the commands of cibadmin that change elements to CIB operations.
#pragma once

#include <string>

#include "resmgr/cib/guarded_change.hpp"

namespace relevo::cli::pacemaker {

/// A --create, --modify, --replace, --delete or --delete-all command.
struct XmlChange {
  cib::Verb verb;
  std::string target;    ///< a section, an XPath expression, or an empty string
  pugi::xml_node input;  ///< null only for a deletion by XPath
  bool allow_create = false;
  bool all_matches = false;  ///< delete every match of the XPath expression instead of the first
  bool score = false;        ///< see `needs_value` of cib_admin::incremented()
};

/// Returns the edit for a command. Errors: invalid, for a bad XPath expression.
Result<cib::Edit> xml_edit(const cib::Document& document, XmlChange change);

}  // namespace relevo::cli::pacemaker

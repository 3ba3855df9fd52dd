// The options that apply to every configuration change of pcs and crm.
#pragma once

#include "cli/session/session.hpp"

namespace relevo::cli::cib_admin {

/// Selects the CIB, and how a change is checked, committed and reported.
struct EditOptions : session::CibSource, session::CommitOptions {
  bool force = false;  ///< turn the errors that can be overridden into warnings
  bool json = false;   ///< a program reads the output, so no summary is printed
};

}  // namespace relevo::cli::cib_admin

// Creates, compares, commits and deletes shadow CIBs, for crm_shadow and `crm cib`.
// The functions that return an int print in the format of crm_shadow, and return its exit code.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::cib_admin {

/// A shadow CIB and the cluster that it belongs to.
struct Shadow {
  std::string name{};
  std::string root{};  ///< the value of --root
};

/// The options of create_shadow().
struct CreateShadowOptions {
  bool reset = false;      ///< replace a shadow CIB, which must already exist
  bool overwrite = false;  ///< replace the shadow CIB if it exists
  bool empty = false;      ///< start from an empty CIB instead of a copy of the live one
  std::string schema{};    ///< the `validate-with` of an empty CIB, unless it is empty
};

/// Fails if the name is empty or contains a slash. The name becomes part of a file name.
Status check_shadow_name(const std::string& name);
/// Prints the shell command that activates the shadow CIB. No subshell is started.
int print_shadow_hint(const std::string& name);
/// Writes the file of a shadow CIB, and prints how to activate it.
int create_shadow(const Shadow& shadow, const CreateShadowOptions& options);
/// Replaces the live configuration by that of the shadow CIB. With `all`, a CIB file is replaced completely.
int commit_shadow(const Shadow& shadow, bool all = false);
/// Prints the difference between the live configuration and the shadow CIB. Returns 1 if there is a difference.
/// With `all`, a CIB file is compared completely, including its version and its status section.
int show_shadow_difference(const Shadow& shadow, bool all = false);
/// Deletes the file of a shadow CIB.
int delete_shadow(const std::string& name);

}  // namespace relevo::cli::cib_admin

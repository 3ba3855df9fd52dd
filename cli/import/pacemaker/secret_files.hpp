// Converts between the files of Pacemaker's cibsecret and the encrypted values in Relevo's CIB.
#pragma once

#include "cli/import/pacemaker/checks.hpp"
#include "common/io/root.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::migrate {

/// Reports the secrets that import_secrets() cannot convert.
[[nodiscard]] Findings check_secret_import(const io::Root& root, const cib::Document& document);
/// Reports the secrets that export_secrets() cannot convert.
[[nodiscard]] Findings check_secret_export(const io::Root& root, const cib::Document& document);

/// Returns the CIB with the encrypted value of each secret parameter. Its version and Pacemaker's files do not change.
Result<cib::Document> import_secrets(const io::Root& root, const cib::Document& document);
/// Writes Pacemaker's files for each secret parameter, and returns the CIB without the encrypted values.
Result<cib::Document> export_secrets(const io::Root& root, const cib::Document& document);

}  // namespace relevo::cli::migrate

// Checks a CIB for errors and unsafe settings, for crm_verify and `crm verify`.
#pragma once

#include <set>
#include <string>

#include "common/base/note.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::cib_admin {

/// The result of a check.
struct Verdict {
  int code = 0;                    ///< the exit code of crm_verify
  std::string complaint{};         ///< the summary for standard error, in Pacemaker's wording, which scripts match
  Notes notes{};                   ///< the findings
  std::set<UserMessage> unsafe{};  ///< the messages of the notes that are shown at every verbosity
};

/// Returns the text of the live CIB, or of the file that CIB_file names. The error is the verdict to print.
[[nodiscard]] tl::expected<std::string, Verdict> read_cib_to_verify(const std::string& root);
/// Checks the text of a CIB.
[[nodiscard]] Verdict verify_text(const std::string& text);
/// Checks the result of read_cib_to_verify(). For a running cluster, also checks the settings of cluster.conf.
[[nodiscard]] Verdict verify_live_text(const std::string& text, const std::string& root);
/// Prints a verdict on standard error. Errors are shown from verbosity 1, and warnings from verbosity 2.
void print_verdict(const Verdict& verdict, int verbosity);

}  // namespace relevo::cli::cib_admin

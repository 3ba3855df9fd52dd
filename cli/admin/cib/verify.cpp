// Converts the findings of resmgr/explain to the messages and exit codes of crm_verify.
#include "cli/admin/cib/verify.hpp"

#include "cli/session/file_access.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "resmgr/cib/offline/file_change.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/status/membership_settings.hpp"

namespace relevo::cli::cib_admin {
namespace {

Verdict verdict_of(const std::vector<relevo::explain::Finding>& found) {
  Verdict verdict{relevo::explain::exit_code(found)};
  for (const auto& finding : found) {
    verdict.notes.push_back({finding.level, finding.message});
    if (finding.code == relevo::explain::FindingCode::unsafe) verdict.unsafe.insert(finding.message);
  }
  if (verdict.code != pacemaker::exit_ok)
    verdict.complaint = found.front().level == Level::error ? "Errors found during check: config not valid"
                                                            : "Warnings found during check: config may not be valid";
  return verdict;
}

}  // namespace

tl::expected<std::string, Verdict> read_cib_to_verify(const std::string& root) {
  const auto session = session::Session::open_for_tool(root);
  // The session has converted old syntax, which would make a file invalid for its own schema.
  if (session && !session->live() && !session::file_policy(session->snapshot().cib)) return session->snapshot().cib;
  if (session) return session->document().text();
  return tl::unexpected(Verdict{pacemaker::exit_no_input, "CIB query failed: " + session.error().message});
}

Verdict verify_text(const std::string& text) {
  auto findings = relevo::explain::verify(text, io::local_now());
  if (relevo::explain::exit_code(findings) == pacemaker::exit_ok)
    if (const auto valid = cib::offline::check_file_schema(text); !valid)
      findings.insert(findings.begin(), relevo::explain::Finding{Level::error, relevo::explain::FindingCode::not_valid,
                                                                 "", valid.error().reason});
  return verdict_of(findings);
}

Verdict verify_live_text(const std::string& text, const std::string& root) {
  if (!session::selected_file().empty()) return verify_text(text);
  const auto membership = status::read_membership_settings(io::find_root(root));
  return verdict_of(relevo::explain::verify(text, io::local_now(), membership));
}

void print_verdict(const Verdict& verdict, int verbosity) {
  int unseen = 0;
  for (const auto& note : verdict.notes) {
    const bool is_error = note.level == Level::error;
    if (verbosity >= (is_error ? 1 : 2) || verdict.unsafe.contains(note.message))
      fmt::print(stderr, "{}: {}\n", is_error ? "error" : "warning", note.message);
    else if (!is_error)
      ++unseen;
  }
  if (unseen > 0 && verbosity > 0)
    fmt::print(stderr, "{}\n",
               unseen == 1 ? msg::pacemaker_tool::one_warning_hidden() : msg::pacemaker_tool::warnings_hidden(unseen));
  if (!verdict.complaint.empty()) fmt::print(stderr, "crm_verify: {}\n", verdict.complaint);
  if (verdict.code != pacemaker::exit_ok && !verdict.notes.empty() && verbosity == 0)
    fmt::print(stderr, "-V may provide more details\n");
}

}  // namespace relevo::cli::cib_admin

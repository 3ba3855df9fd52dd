// Validates each edit, and derives the operations of a commit from the difference between two CIBs.
#include "cli/compat/crmsh/pending.hpp"

#include <fmt/format.h>

#include <chrono>
#include <functional>

#include "cli/compat/crmsh/checks.hpp"
#include "cli/compat/crmsh/language/show.hpp"
#include "cli/compat/crmsh/preferences.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/session/node_removal.hpp"
#include "common/message/codes/cib.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Returns the keys of the objects that were added, changed or deleted.
IdSet changed_keys(const cib::Document& before, const cib::Document& after) {
  IdSet keys;
  for (const auto& objects : {select_objects(before, after, {"changed"}), select_objects(after, before, {"changed"})})
    for (const auto object : *objects) keys.insert(key_of(object));
  return keys;
}

/// Fails if the change deletes a node that may be running resources. --force does not override this.
Status check_deleted_nodes(const session::Session& session, const cib::Document& before, const cib::Document& after) {
  for (const auto node : before.section("nodes").children("node"))
    if (const std::string name(xml::attribute_or(node, "uname"));
        !after.section("nodes").find_child_by_attribute("node", "uname", name.c_str()))
      if (auto safe = session::check_node_can_be_removed(session, name); !safe) return safe;
  return {};
}

}  // namespace

Status wait_for_idle_cluster() {
  auto session = session::Session::open({});
  const auto idle = session ? session->client().wait_idle(std::chrono::hours(1)) : Status(pass(session.error()));
  if (idle) return {};
  return fail(msg::crm::wait_failed(idle.error().reason));
}

Status PendingCib::open() {
  const auto file = session::selected_file();
  if (changed_ && file == file_) return {};
  auto opened = session::Session::open({file, ""});
  if (!opened) return pass(opened.error());
  if (changed_ && !changed_keys(committed_, opened->document()).empty()) return fail(msg::crm::changes_for_other_cib());
  session_.emplace(std::move(*opened));
  file_ = file;
  committed_ = session_->document().clone();
  if (!changed_) document_ = committed_.clone();
  return {};
}

Status PendingCib::change(const std::function<Status(edit::Draft&, edit::EditResult&)>& edit) {
  edit::Draft draft(document_);
  edit::EditResult result;
  if (auto done = edit(draft, result); !done) return done;
  if (auto valid = cib::validate(draft.document());
      !valid && valid.error().reason.find(msg::cib::reference_not_found).empty())
    return valid;
  // A value from the command line may contain bytes that XML does not allow.
  if (auto valid = xml::parse(xml::print(draft.document().configuration(), xml::Style::compact)); !valid)
    return pass(valid.error());
  prepare_new_resources(document_, draft, session_->live(), result);
  if (auto accepted = report_notices(result); !accepted) return accepted;
  document_ = draft.document().clone();
  changed_ = true;
  return {};
}

std::vector<cib::Operation> PendingCib::operations() const {
  edit::Draft draft(committed_);
  auto root = draft.document().root();
  const auto old = draft.document().configuration();
  root.insert_copy_after(document_.configuration(), old);
  root.remove_child(old);
  auto operations = draft.operations();
  if (const auto schema = attr(document_.root(), "validate-with"); schema != attr(root, "validate-with"))
    operations.push_back({cib::Verb::modify, "cib", fmt::format("<cib validate-with=\"{}\"/>", schema)});
  return operations;
}

Status PendingCib::check_concurrent_changes() const {
  const auto theirs = changed_keys(committed_, session_->document());
  if (theirs.empty()) return {};
  for (const auto& key : changed_keys(committed_, document_))
    if (theirs.contains(key)) return fail(ErrorKind::try_again, msg::crm::concurrent_change(key));
  return {};
}

Status PendingCib::commit(bool force) {
  if (!changed_) return {};
  if (auto opened = open(); !opened) return opened;
  if (auto valid = cib::validate(document_); !valid) return valid;
  edit::EditResult findings;
  if (!force && preference("check_frequency") == "always")
    check_changes(committed_, document_, session_->live(), findings);
  if (auto accepted = report_notices(findings); !accepted) return accepted;
  // The cluster detects a conflict itself, but only for the first attempt. A file has no such guard.
  if (force || !session_->live())
    if (auto read = session_->refresh(); !read) return read;
  if (auto unchanged = check_concurrent_changes(); !unchanged && !force) return unchanged;
  if (auto safe = check_deleted_nodes(*session_, committed_, document_); !safe) return safe;
  session::CommitOptions options;
  options.client = "crm";
  if (auto done = session_->commit(operations(), options); !done) return done;
  changed_ = false;
  return is_enabled("wait") && session_->live() ? wait_for_idle_cluster() : Status();
}

Status PendingCib::preview() {
  if (auto valid = cib::validate(document_); !valid) return valid;
  session::CommitOptions options;
  options.plan = true;
  return session_->commit(operations(), options);
}

}  // namespace relevo::cli::crmsh

// Sends the operations as they are, followed by those that put the present state back. The cluster thus still checks
// the version and the content of a file, and reports the same errors.
#include "cli/admin/cib/old_configuration.hpp"

#include "cli/support/output.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::cib_admin {
namespace {

Result<cib::Edit> edit_for(const session::Session& session, const OldConfiguration& old, const std::string& client,
                           std::vector<UserMessage>& warnings) {
  warnings.clear();
  auto operations = old.operations();
  if (!operations) return pass(operations.error());
  cib::Edit edit{std::move(*operations), cib::Guard::configuration};
  if (!reaches_cluster(session) || (old.input && manifest::is_edit_of(session.document(), old.input))) return edit;
  // The commit reports why the operations fail.
  const auto applied = session.preview(edit.operations, client);
  if (!applied) return edit;
  const edit::Draft draft(applied->document);
  warnings = manifest::keep_present_state(session.document(), draft.document(), old.origin, old.base);
  for (auto& operation : draft.operations()) edit.operations.push_back(std::move(operation));
  return edit;
}

}  // namespace

bool reaches_cluster(const session::Session& session) { return session.live() || !session::selected_shadow().empty(); }

Status commit_old_configuration(session::Session& session, const OldConfiguration& old,
                                const session::CommitOptions& options) {
  std::vector<UserMessage> warnings;
  const auto build = [&] { return edit_for(session, old, options.client, warnings); };
  // Neither a preview nor a change of a file can meet a concurrent change.
  const bool is_single_attempt = options.plan || !session.live();
  const auto commit = [&](cib::Edit edit) { return session.commit(std::move(edit.operations), options); };
  if (auto done = is_single_attempt ? build().and_then(commit) : session.update(options.client, build); !done)
    return done;
  for (const auto& warning : warnings) print_warning(warning);
  if (is_single_attempt || !options.wait) return {};
  fmt::print(stderr, "Waiting for the cluster to apply configuration changes (timeout: {} seconds)...\n",
             to_ms(*options.wait) / 1000);
  return session.client().wait_idle(*options.wait);
}

Status commit_file(session::Session& session, const cib::Operation& operation, const session::CommitOptions& options) {
  const auto parsed = xml::parse(operation.xml);
  const auto operations = [&] { return std::vector{operation}; };
  return commit_old_configuration(
      session, {.operations = operations, .input = parsed ? (*parsed)->document_element() : pugi::xml_node()}, options);
}

}  // namespace relevo::cli::cib_admin

// Reads and changes the CIB for one command, through the resource manager's socket or in a file.
#include "cli/session/session.hpp"

#include <algorithm>
#include <cstdlib>
#include <ctime>

#include <fmt/format.h>

#include "cli/session/cib_input.hpp"
#include "cli/session/conflict_retry.hpp"
#include "cli/session/file_access.hpp"
#include "cli/session/partial_view.hpp"
#include "cli/session/plan_footer.hpp"
#include "cli/session/stranding_check.hpp"
#include "cli/session/user_file.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/session.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/offline/file_change.hpp"
#include "resmgr/explain/fencing_exemptions.hpp"
#include "resmgr/explain/offline_nodes.hpp"
#include "resmgr/forecast/mirror_check.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/status/plan_text.hpp"

namespace relevo::cli::session {
namespace {

/// A change can wait for the detection of a lost node and for its fence. The resource manager limits that time itself.
constexpr auto longest_fence_wait = std::chrono::minutes(10);

WallTime wall_now() { return WallTime{std::time(nullptr)}; }

/// Restores the time and author of the last change, which Pacemaker does not update in a file. Playbooks rebuild a
/// copy of the CIB, and expect `crm_diff --no-version` to find no difference on the second run.
void keep_last_change(const cib::Document& before, const cib::Document& after) {
  for (const auto* name : {"cib-last-written", "update-origin", "update-client", "update-user"}) {
    if (const auto value = xml::attribute(before.root(), name))
      xml::set_attribute(after.root(), name, *value);
    else
      after.root().remove_attribute(name);
  }
}

/// Warns if the change, which the cluster has accepted, takes the protection of fencing from a resource.
void warn_about_exemptions(const cib::Document& before, std::string_view text_before, const cib::Change& change) {
  // Most clusters have no requires=nothing, and their changes are not applied a second time.
  const auto has_value = [](std::string_view xml) { return xml.find("nothing") != std::string_view::npos; };
  if (!has_value(text_before) && std::ranges::none_of(change.operations, has_value, &cib::Operation::xml)) return;
  if (const auto after = cib::apply(before, change))
    for (const auto& warning : relevo::explain::new_exemption_warnings(before, after->document)) print_warning(warning);
}

/// Warns if the change, which the cluster has accepted, is a hazard for a node that is offline.
void warn_about_offline_nodes(const cib::Document& before, const cib::Change& change) {
  // In safe mode, evaluating the configuration could crash this command too.
  if (!relevo::explain::has_offline_node(before) || cib::has_notice(before, cib::safe_mode_notice)) return;
  if (const auto after = cib::apply(before, change))
    for (const auto& warning : relevo::explain::offline_node_warnings(before, after->document, io::local_now()))
      print_warning(warning);
}

Status write_cib_file(const std::string& file, const std::string& text) {
  if (file == "-" || is_compressed(io::read_file(file).value_or("")))
    return fail(ErrorKind::invalid, msg::session::source_read_only(file));
  return write_user_file(file, text, 0600);
}

}  // namespace

Result<Session> Session::open(const CibSource& source) { return open(source, FileConvention::pcs); }

Result<Session> Session::open_for_tool(const std::string& root, const std::string& file,
                                       std::optional<Duration> timeout) {
  return open({file, root, timeout}, FileConvention::pacemaker);
}

Result<Session> Session::open(const CibSource& source, FileConvention convention) {
  Session session;
  session.file_ = source.file;
  session.root_ = source.root;
  session.convention_ = convention;
  session.has_timeout_ = source.timeout.has_value();
  if (session.file_.empty()) {
    auto client = connect_to_cluster(source.root, source.timeout);
    if (!client) return pass(client.error());
    session.client_.emplace(std::move(*client));
  }
  if (auto ok = session.refresh(); !ok) return pass(ok.error());
  return session;
}

Status Session::refresh() {
  if (auto read = client_ ? read_cluster() : read_file(); !read) return read;
  auto document = convention_ == FileConvention::pacemaker ? cib::offline::parse_for_display(snapshot_.cib)
                                                           : cib::Document::parse(snapshot_.cib);
  if (!document) return in_context(document.error(), file_.empty() ? msg::session::live_cib() : verbatim(file_));
  document_ = std::move(*document);
  const auto policy = client_ ? std::nullopt : file_policy(snapshot_.cib);
  return policy ? policy->remove_unreadable(document_.root()) : Status{};
}

Status Session::read_cluster() {
  auto snapshot = client_->snapshot();
  if (!snapshot) return pass(snapshot.error());
  snapshot_ = std::move(*snapshot);
  return {};
}

Status Session::read_file() {
  auto text = read_input(file_);
  if (!text && convention_ == FileConvention::pcs) return in_context(text.error(), msg::session::reading_cib());
  if (!text) return pass(text.error());
  snapshot_.cib = std::move(*text);
  return {};
}

Status Session::commit(std::vector<cib::Operation> operations, const CommitOptions& options) {
  if (options.plan && client_) warn_about_partial_view(*client_);
  if (options.plan) return show_plan(std::move(operations), options.client);
  if (options.wait && !client_) return fail(ErrorKind::invalid, msg::session::file_with_wait());
  const auto change = prepare({std::move(operations), cib::Guard::rewrites}, options.client);
  auto done = write(change.change());
  if (!done && is_conflict(change, done.error())) return fail(ErrorKind::try_again, msg::session::concurrent_change());
  if (!done || !options.wait) return done;
  fmt::print(stderr, "Waiting for the cluster to apply configuration changes (timeout: {} seconds)...\n",
             to_ms(*options.wait) / 1000);
  return client_->wait_idle(*options.wait);
}

Status Session::update(const std::string& client, const EditBuilder& build) {
  for (ConflictRetry retry;;) {
    auto edit = build();
    if (!edit) return pass(edit.error());
    if (edit->operations.empty()) return {};
    const auto change = prepare(std::move(*edit), client);
    const auto done = write(change.change());
    if (done) return {};
    // Only a conflict is retried. After a timeout, for example, the change may have been applied.
    if (!is_conflict(change, done.error())) return pass(change.error_without_guard(document_, done.error()));
    if (auto prepared = retry.prepare_next_attempt(*this); !prepared) return prepared;
  }
}

Status Session::apply(std::vector<cib::Operation> operations, const std::string& client) {
  return write(prepare({std::move(operations), cib::Guard::none}, client).change());
}

Result<cib::Applied> Session::preview(std::vector<cib::Operation> operations, const std::string& client) const {
  return cib::apply_within_limits(document_, prepare({std::move(operations), cib::Guard::none}, client).change());
}

cib::GuardedChange Session::prepare(cib::Edit edit, const std::string& client) const {
  // A change to a file is applied to document_ itself, so a guard could never fail.
  if (!client_) edit.guard = cib::Guard::none;
  return {document_, std::move(edit), {snapshot_.local_node, steps_.client_name(client), calling_user()}, wall_now()};
}

Status Session::write(const cib::Change& change) {
  if (!client_) return write_file(change);
  // DRBD's handlers know its state better than the CIB does, and writes can be blocked until they return.
  if (forecast::has_service_mirror(document_) && std::getenv("DRBD_RESOURCE") == nullptr &&
      !cib::has_notice(document_, cib::safe_mode_notice))
    if (auto allowed = forecast::check_mirrors_after(document_, conditions(), change.operations); !allowed)
      return allowed;
  warn_about_stranding(*this, change.operations);
  const auto version = client_->apply(change, has_timeout_ ? std::chrono::minutes(0) : longest_fence_wait);
  if (!version) return pass(version.error());
  steps_.record(document_.version(), *version);
  warn_about_exemptions(document_, snapshot_.cib, change);
  warn_about_offline_nodes(document_, change);
  return {};
}

Status Session::write_file(const cib::Change& change) {
  // With ACLs, document_ lacks the unreadable elements, so the change must be applied to the text of the file.
  if (const auto policy = file_policy(snapshot_.cib); policy || convention_ == FileConvention::pacemaker) {
    const auto text = cib::offline::change_file_text(snapshot_.cib, change, policy);
    if (!text) return pass(text.error());
    if (!*text) return {};
    if (auto written = write_cib_file(file_, **text); !written) return written;
    return refresh();
  }
  auto applied = cib::apply_within_limits(document_, change);
  if (!applied) return pass(applied.error());
  keep_last_change(document_, applied->document);
  document_ = std::move(applied->document);
  if (!applied->changed) return {};
  return write_cib_file(file_, document_.text());
}

bool Session::is_conflict(const cib::GuardedChange& change, const Error& refusal) {
  return change.may_be_conflict(refusal) && refresh() && change.conflicts_with(document_);
}

forecast::Conditions Session::conditions() const {
  const auto now = io::local_now();
  return live() ? status::conditions_of(snapshot_, io::find_root(root_), now) : forecast::Conditions::of_file(now);
}

Status Session::show_plan(std::vector<cib::Operation> operations, const std::string& client) const {
  const auto applied = preview(std::move(operations), client);
  if (!applied) return pass(applied.error());
  auto text = status::plan_difference(document_, applied->document, conditions());
  if (!text) return pass(text.error());
  fmt::print("{}", *text);
  print_plan_footer();
  return {};
}

Status Session::set_transient(const std::string& node, const std::string& name, const std::optional<std::string>& value,
                              std::chrono::milliseconds delay, bool is_private) {
  if (!client_ && is_private) return fail(ErrorKind::unsupported, msg::pacemaker_tool::private_attribute_in_file());
  if (!client_) return set_transient_in_file(node, name, value);
  if (name == "standby" && parse_bool(value.value_or("")).value_or(false)) {
    if (auto allowed = forecast::check_mirrors_without(document_, io::local_now(), {node}); !allowed) return allowed;
    warn_about_stranding(*this, {}, {{forecast::EventKind::standby, node}});
  }
  return client_->update_attribute({node, name, value, delay, is_private});
}

Status Session::set_transient_in_file(const std::string& node, const std::string& name,
                                      const std::optional<std::string>& value) {
  const auto state = document_.section("status").find_child_by_attribute("node_state", "uname", node.c_str());
  if (!state) return fail(ErrorKind::not_found, msg::pacemaker_tool::node_not_in_cluster(node));
  const std::string id(xml::attribute_or(state, "id"));
  auto changed = document_.clone();
  if (!(value ? attributes::set_transient(changed, id, name, *value) : attributes::remove_transient(changed, id, name)))
    return {};
  const auto text = xml::print(attributes::node_state(changed, id), xml::Style::compact);
  return apply({{cib::Verb::replace, "status", text}}, "crm_attribute");
}

}  // namespace relevo::cli::session

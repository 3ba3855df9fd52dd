// Reads and changes the CIB for one command, through the resource manager's socket or in a file.
#include "cli/session/session.hpp"

#include <ctime>
#include <filesystem>
#include <tuple>

#include <fmt/format.h>

#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/session.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/status/plan_text.hpp"

namespace relevo::cli::session {
namespace {

WallTime wall_now() { return WallTime{std::time(nullptr)}; }

}  // namespace

Result<Session> Session::open(const CibSource& source) {
  Session session;
  session.file_ = source.file;
  if (session.file_.empty()) {
    auto client = resmgr::Client::connect(io::find_root(source.root).resmgr_socket());
    if (!client) return pass(client.error());
    session.client_.emplace(std::move(*client));
  }
  if (auto ok = session.refresh(); !ok) return pass(ok.error());
  return session;
}

Status Session::refresh() {
  if (client_) {
    auto snapshot = client_->snapshot();
    if (!snapshot) return pass(snapshot.error());
    snapshot_ = std::move(*snapshot);
  } else {
    auto text = io::read_file(file_);
    if (!text) return in_context(text.error(), msg::session::reading_cib());
    snapshot_.cib = std::move(*text);
  }
  auto document = cib::Document::parse(snapshot_.cib);
  if (!document) return in_context(document.error(), file_.empty() ? msg::session::live_cib() : verbatim(file_));
  document_ = std::move(*document);
  return {};
}

Status Session::commit(std::vector<cib::Operation> operations, const CommitOptions& options) {
  cib::Change change{std::move(operations), snapshot_.local_node, options.client, "root", wall_now()};
  if (options.plan) return show_plan(change);
  if (client_) {
    const auto read = document_.version();
    // Some operations rewrite whole elements, and would overwrite a concurrent change. The guard makes them fail with
    // not_found if the configuration version has changed since it was read.
    const bool is_guarded = cib::add_version_guard(document_, change.operations);
    change.client = steps_.client_name(options.client);
    auto version = client_->apply(change);
    if (!version && is_guarded && version.error().kind == ErrorKind::not_found && refresh() && has_changed(read))
      return fail(ErrorKind::try_again, msg::session::concurrent_change());
    if (!version) return pass(version.error());
    steps_.record(read, *version);
    if (!options.wait) return {};
    fmt::print(stderr, "Waiting for the cluster to apply configuration changes (timeout: {} seconds)...\n",
               to_ms(*options.wait) / 1000);
    return client_->wait_idle(*options.wait);
  }
  if (options.wait) return fail(ErrorKind::invalid, msg::session::file_with_wait());
  auto applied = cib::apply_within_limits(document_, change);
  if (!applied) return pass(applied.error());
  document_ = std::move(applied->document);
  std::error_code error;
  // The file belongs to the user. Keep its permissions, and write to the target of a symbolic link instead of replacing
  // the link.
  const auto file = std::filesystem::canonical(file_, error);
  const auto mode = std::filesystem::status(file, error).permissions() & std::filesystem::perms::all;
  if (error) return fail(msg::general::context(file_, error.message()));
  return io::write_file_durably(file, document_.text(), static_cast<mode_t>(mode));
}

bool Session::has_changed(const cib::Version& since) const {
  const auto now = document_.version();
  return std::tie(now.admin_epoch, now.epoch) != std::tie(since.admin_epoch, since.epoch);
}

Status Session::show_plan(const cib::Change& change) {
  auto applied = cib::apply_within_limits(document_, change);
  if (!applied) return pass(applied.error());
  auto text = status::plan_difference(document_, applied->document, wall_now());
  if (!text) return pass(text.error());
  fmt::print("{}Nothing was changed.\n", *text);
  return {};
}

Status need_live(const CibSource& source) {
  if (source.file.empty()) return {};
  return fail(ErrorKind::invalid, msg::session::file_unsupported());
}

}  // namespace relevo::cli::session

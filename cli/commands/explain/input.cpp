// Reads the CIB for `relevo explain` and `relevo simulate` from a file or from the running cluster.
#include "cli/commands/explain/input.hpp"

#include "cli/session/cib_source.hpp"
#include "cli/session/partial_view.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/command.hpp"
#include "common/message/codes/session.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/status/conditions.hpp"

namespace relevo::cli::explain {

Result<Input> read_input(const Arguments& args) {
  const auto file = args.value("file"), root = args.value("root"), time = args.value("at");
  auto now = io::local_now();
  if (!time.empty()) {
    const auto at = rules::parse_date(time);
    if (!at) return fail(ErrorKind::invalid, msg::command::invalid_date(time));
    now = io::local_time(*at);
  }
  auto snapshot = session::read_snapshot({file, root});
  if (!snapshot) return pass(snapshot.error());
  if (file.empty())
    if (auto client = session::connect_to_cluster(root)) session::warn_about_partial_view(*client);
  auto document = cib::Document::parse(snapshot->cib);
  if (!document) return in_context(document.error(), file.empty() ? msg::session::live_cib() : verbatim(file));
  auto conditions =
      file.empty() ? status::conditions_of(*snapshot, io::find_root(root), now) : forecast::Conditions::of_file(now);
  conditions.is_saved = !file.empty();
  return Input{std::move(*document), now, std::move(*snapshot), std::move(conditions)};
}

}  // namespace relevo::cli::explain

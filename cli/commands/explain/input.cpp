// Reads the CIB for `relevo explain` and `relevo simulate` from a file or from the running cluster.
#include "cli/commands/explain/input.hpp"

#include "cli/session/cib_input.hpp"
#include "common/io/local_time.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/command.hpp"
#include "common/message/codes/session.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/rules/date.hpp"

namespace relevo::cli::explain {
namespace {

Result<std::string> fetch_live_cib(const std::string& root) {
  auto client = resmgr::Client::connect(io::find_root(root).resmgr_socket());
  if (!client) return pass(client.error());
  auto snapshot = client->snapshot();
  if (!snapshot) return pass(snapshot.error());
  return std::move(snapshot->cib);
}

}  // namespace

Result<Input> read_input(const InputOptions& options) {
  auto now = io::local_now();
  if (!options.at.empty()) {
    const auto at = rules::parse_date(options.at);
    if (!at) return fail(ErrorKind::invalid, msg::command::invalid_date(options.at));
    now = io::local_time(*at);
  }
  const auto text = options.file.empty() ? fetch_live_cib(options.root) : session::read_input(options.file);
  if (!text) return pass(text.error());
  auto document = cib::Document::parse(*text);
  if (!document)
    return in_context(document.error(), options.file.empty() ? msg::session::live_cib() : verbatim(options.file));
  return Input{std::move(*document), now, !options.file.empty()};
}

}  // namespace relevo::cli::explain

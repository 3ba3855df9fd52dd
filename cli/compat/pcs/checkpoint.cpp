// Reconstructs an earlier configuration by applying the undo patches from this node's history, newest first.
#include <algorithm>
#include <array>
#include <ctime>

#include <fmt/format.h>

#include "cli/admin/cib/old_configuration.hpp"
#include "cli/compat/pcs/cluster_cib.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/config.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/session/secrets.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/inverse_patch.hpp"
#include "resmgr/events/log/undo.hpp"
#include "resmgr/metadata/resource_agents.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns the checkpoint number of a change, which is the epoch in `admin_epoch.epoch`.
std::string number_of(const events::Entry& change) { return change.version.substr(change.version.find('.') + 1); }

Result<std::vector<events::Entry>> read_history(const Arguments& arguments) {
  const auto path = fmt::format("{}/{}", io::find_root(arguments.root).state_dir(), events::file_name);
  if (!io::file_exists(path)) return std::vector<events::Entry>{};
  const auto text = io::read_file(path);
  if (!text) return pass(text.error());
  return events::decode(*text);
}

/// Returns the CIB as it was after the change `number`, by reverting all later changes. `live` is the current CIB.
Result<cib::Document> configuration_at(const cib::Document& live, const std::vector<events::Entry>& history,
                                       const std::string& number) {
  const auto changes = events::changes_in_effect(history);
  auto document = live.clone();
  if (number == "live") return document;
  const auto checkpoint =
      std::find_if(changes.rbegin(), changes.rend(), [&](const auto& change) { return number_of(change) == number; });
  if (checkpoint == changes.rend()) return fail(ErrorKind::not_found, msg::pcs::checkpoint_missing(number));
  // The undo patches start from the newest recorded configuration, so the history must include the current one.
  const auto current = events::fingerprint(live);
  if (std::none_of(history.begin(), history.end(),
                   [&](const auto& entry) { return entry.fingerprint_after == current; }))
    return fail(ErrorKind::try_again, msg::pcs::history_not_current());
  for (const auto* change : events::changes_since(history, checkpoint->version)) {
    // An entry that covers several changes, made while this node was offline, has no undo patch.
    if (change->undo.empty() && !change->client.empty())
      return fail(ErrorKind::unsupported, msg::pcs::checkpoint_not_revertible(number_of(*change), change->origin));
    if (auto done = events::rewind(document, *change); !done) return pass(done.error());
  }
  return document;
}

void list_changes(const std::vector<events::Entry>& changes, const model::IsSecret& is_secret) {
  if (changes.empty()) fmt::print("No checkpoints yet. Each configuration change creates one.\n");
  for (const auto& change : changes) {
    const std::time_t seconds = change.at.seconds;
    std::tm parts{};
    std::array<char, 32> at{};
    ::localtime_r(&seconds, &parts);
    std::strftime(at.data(), at.size(), "%Y-%m-%d %H:%M:%S", &parts);
    fmt::print("{:>6}  {}  {}\n", number_of(change), at.data(),
               join_messages(events::without_secrets(change, is_secret).description, ", "));
  }
}

Status checkpoint_command(const Arguments& arguments) {
  const auto& verb = arguments.verb();
  const auto history = read_history(arguments);
  if (!history) return pass(history.error());
  const auto stored = session::read_stored_cib(io::find_root(arguments.root));
  const auto is_secret = session::secrets_in(session::with_metadata_cache(metadata::ask_agent), &stored, *history);
  if (verb == "checkpoint" && (arguments.empty() || arguments.words.front().empty())) {
    list_changes(events::changes_in_effect(*history), is_secret);
    return {};
  }
  const std::size_t wanted = verb == "diff" ? 2 : 1;
  if (verb == "checkpoint" || arguments.words.size() != wanted) return usage_error("config checkpoint");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto first = configuration_at(session->document(), *history, arguments.words.front());
  if (!first) return pass(first.error());
  if (verb == "view") {
    model::hide_secrets(first->root(), is_secret);
    print_config(*first, arguments);
    return {};
  }
  if (verb == "diff") {
    const auto second = configuration_at(session->document(), *history, arguments.words.back());
    if (!second) return pass(second.error());
    const auto differences = events::describe(*first, *second);
    for (const auto& difference : differences) fmt::print("{}\n", events::without_secrets(difference, is_secret));
    if (differences.empty()) fmt::print("No differences\n");
    return {};
  }
  const auto operations = [&] { return patch_between(session->document(), *first, session->document()); };
  return cib_admin::commit_old_configuration(*session, {operations, manifest::Origin::backup}, arguments);
}

}  // namespace

CommandTable checkpoint_table() {
  return {
      {"config checkpoint", "", "", checkpoint_command,
       "List the checkpoints. A checkpoint is a snapshot of the configuration, taken after each change.\n"
       "Run 'relevo history' to see the effects of each change.",
       read_only},
      {"config checkpoint view", "NUMBER", "", checkpoint_command, "Show the configuration saved in a checkpoint.",
       read_only},
      {"config checkpoint diff", "NUMBER NUMBER|live", "", checkpoint_command,
       "Compare a checkpoint with another checkpoint, or with the current configuration (live).", read_only},
      {"config checkpoint restore", "NUMBER", "--plan", checkpoint_command,
       "Restore the configuration from a checkpoint. --plan previews the change without applying it."},
  };
}

}  // namespace relevo::cli::pcs

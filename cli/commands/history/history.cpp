// `relevo history` and `relevo undo`. Both read the event history file that this node's resource manager writes.
#include "cli/commands/history/history.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <ctime>
#include <nlohmann/json.hpp>

#include "cli/session/plan_footer.hpp"
#include "cli/session/secrets.hpp"
#include "cli/session/session.hpp"
#include "cli/session/undo_answer.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/history.hpp"
#include "common/message/codes/journal.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/file/file.hpp"
#include "resmgr/events/log/incidents.hpp"
#include "resmgr/events/log/undo.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/status/plan_text.hpp"

namespace relevo::cli::history {
namespace {

constexpr std::size_t undo_search_bytes = 3U << 20;  // undo searches this many bytes at the end of the history

std::string format_local_time(WallTime at) {
  const std::time_t seconds = at.seconds;
  std::tm parts{};
  std::array<char, 32> text{};
  ::localtime_r(&seconds, &parts);
  std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M:%S", &parts);
  return text.data();
}

using Entries = std::vector<events::Entry>;

/// Removes all entries except configuration changes.
void keep_changes(Entries& entries) {
  std::erase_if(entries, [](const events::Entry& entry) { return entry.version.empty(); });
}

std::string history_path(const io::Root& root) { return fmt::format("{}/{}", root.state_dir(), events::file_name); }

/// Only root can read the history file. Other users ask the resource manager, which applies their ACLs.
bool needs_resource_manager(const io::Root& root) {
  const char* user = std::getenv("CIB_user");
  return (user != nullptr && *user != '\0') || (::access(history_path(root).c_str(), R_OK) != 0 && errno == EACCES);
}

Result<Entries> request_history(const io::Root& root) {
  auto client = resmgr::Client::connect(root.resmgr_socket());
  if (!client) return fail(ErrorKind::permission, msg::history::needs_root());
  const auto text = client->history();
  if (!text) return pass(text.error());
  return events::decode(*text);
}

Result<events::Undo> request_undo(session::Session& session) {
  return session.client().plan_undo().and_then(session::undo_from);
}

/// Returns the CIB whose agents tell which parameters are private. Only root can read the stored one.
cib::Document current_cib(const std::string& prefix) {
  if (needs_resource_manager(io::find_root(prefix)))
    if (const auto live = session::Session::open({"", prefix})) return live->document().clone();
  return session::read_stored_cib(io::find_root(prefix));
}

/// Reads this node's event history backward from its end, until `is_enough` accepts the text read so far.
Result<Entries> read_history(const io::Root& root, const std::function<bool(std::string_view)>& is_enough) {
  if (needs_resource_manager(root)) return request_history(root);
  const auto path = history_path(root);
  const auto text = events::read_backwards(path, events::no_time_limit, is_enough);
  if (!text && text.error().kind == ErrorKind::not_found)
    return fail(ErrorKind::not_found, msg::history::file_missing(path));
  if (!text && text.error().kind == ErrorKind::permission)
    return fail(ErrorKind::permission, msg::history::needs_root());
  if (!text) return pass(text.error());
  return events::decode(*text);
}

std::string author_of(const events::Entry& entry) {
  if (entry.user.empty() && entry.client.empty()) return "the cluster";
  return fmt::format("{}@{} via {}", entry.user, entry.origin, entry.client);
}

/// A line break in a value must not look like the start of another entry.
std::string on_one_line(const UserMessage& sentence) {
  std::string line;
  for (const char c : sentence.text()) line += c == '\n' ? "\\n" : c == '\r' ? "\\r" : std::string(1, c);
  return line;
}

void print(const events::Entry& entry) {
  const bool is_change = !entry.version.empty();
  if (is_change) say("{}  {}", format_local_time(entry.at), author_of(entry));
  for (const auto& sentence : entry.description)
    say("{}  {}{}", is_change ? std::string(19, ' ') : format_local_time(entry.at),
        is_change                            ? "  "
        : events::is_node_local_event(entry) ? entry.origin + ": "
                                             : "",
        on_one_line(sentence));
}

nlohmann::json to_json(const events::Entry& entry) {
  auto json = parse_json(events::encode(entry));
  json.erase(events::codes_member);
  return json;
}

/// Prints the last `limit` incidents, each with its first event.
void print_incidents(const Entries& entries, std::size_t limit, const model::IsSecret& is_private, bool as_json) {
  const auto incidents = events::analyze_history(entries).incidents;
  auto list = nlohmann::json::array();
  for (auto i = incidents.size() - std::min(limit, incidents.size()); i < incidents.size(); ++i) {
    const auto& one = incidents[i];
    const auto first =
        events::without_secrets(events::event_entry({one.began_ms / 1000}, {one.cause_message}), is_private);
    const auto text = on_one_line(first.description.front());
    if (!as_json) say("{}  {}  {}", format_local_time(first.at), one.id, text);
    list.push_back({{"id", one.id},
                    {"cause", to_string(one.cause)},
                    {"node", one.node},
                    {"resource", one.resource},
                    {"began_ms", one.began_ms},
                    {"ended_ms", one.ended_ms},
                    {"text", text}});
  }
  if (as_json) print_json(list);
}

/// A change is acknowledged before it is written to the history, so this waits briefly for the newest entry.
Result<events::Undo> plan_undo(session::Session& session, const io::Root& root, Entries& history) {
  constexpr int attempts = 50;
  for (int attempt = 1;; ++attempt) {
    auto entries = read_history(root, [](std::string_view text) { return text.size() >= undo_search_bytes; });
    if (!entries) return pass(entries.error());
    history = std::move(*entries);
    auto undo = needs_resource_manager(root) ? request_undo(session) : events::plan_undo(session.document(), history);
    if (undo || undo.error().kind != ErrorKind::try_again || attempt == attempts) return undo;
    pause_for(std::chrono::milliseconds(100));
    if (auto read = session.refresh(); !read) return pass(read.error());
  }
}

/// In safe mode the scheduler crashes on this configuration. It would crash this command too.
Status print_consequences(const cib::Document& before, const cib::Document& after,
                          const forecast::Conditions& conditions) {
  if (cib::has_notice(before, cib::safe_mode_notice)) {
    say("The effect on resources is not shown, because a resource manager is in safe mode.");
    return {};
  }
  const auto difference = status::plan_difference(before, after, conditions);
  if (!difference) return pass(difference.error());
  fmt::print("{}", *difference);
  return {};
}

int show(const Arguments& args) {
  const auto max_entries = args.number("lines", 20);
  const bool only_changes = args.has("changes");
  const bool only_incidents = args.has("incidents");
  const bool as_json = args.has("json");
  if (only_changes && only_incidents) return print_usage_error(msg::journal::filters_conflict());
  auto entries = read_history(io::find_root(args.value("root")), [&](std::string_view text) {
    auto part = events::decode(text);
    // The oldest incident of a part may lack its first event, which has the ID.
    if (only_incidents) return events::analyze_history(part).incidents.size() > max_entries;
    if (only_changes) keep_changes(part);
    return part.size() >= max_entries;
  });
  if (!entries) return print_error(entries.error());
  if (only_changes) keep_changes(*entries);
  const auto first = entries->size() > max_entries ? entries->size() - max_entries : 0;
  auto list = nlohmann::json::array();
  const auto stored = current_cib(args.value("root"));
  const auto is_private = session::secrets_in(session::with_metadata_cache(metadata::ask_agent), &stored, *entries);
  if (only_incidents) {
    print_incidents(*entries, max_entries, is_private, as_json);
    return exit_ok;
  }
  for (std::size_t i = first; i < entries->size(); ++i) {
    const auto entry = events::without_secrets((*entries)[i], is_private);
    if (as_json)
      list.push_back(to_json(entry));
    else
      print(entry);
  }
  if (as_json) print_json(list);
  return exit_ok;
}

int undo(const Arguments& args) {
  session::CibSource source;
  source.root = args.value("root");

  auto session = session::Session::open(source);
  if (!session) return print_error(session.error(), start_hint(session.error()));
  Entries history;
  const auto undo = plan_undo(*session, io::find_root(source.root), history);
  if (!undo) return print_error(undo.error());
  const auto client = to_string(cib::ClientName{"undo", "", undo->change.version});
  const auto applied = session->preview(undo->operations, client);
  if (!applied) return print_error(applied.error());
  const auto is_private =
      session::secrets_in(session::with_metadata_cache(metadata::ask_agent), &session->document(), history);
  const auto last = events::without_secrets(undo->change, is_private);
  say("Change to revert, made by {} at {}:", author_of(last), format_local_time(last.at));
  for (const auto& sentence : last.description) say("  {}", on_one_line(sentence));
  for (const auto& object : undo->deletes) say("Warning: this deletes {}.", object);
  for (const auto& warning : undo->warnings) say("Warning: {}.", warning);
  if (undo->changes_nothing)
    say("{} The next undo reverts the change before it.", undo->warnings.empty()
                                                              ? "That command did not change the configuration."
                                                              : "This undo does not change the configuration.");
  if (const auto shown = print_consequences(session->document(), applied->document, session->conditions()); !shown)
    return print_error(shown.error());
  if (args.has("plan") ||
      (!args.has("yes") && ::isatty(STDIN_FILENO) == 1 && !says_yes("Revert this change? [y/N] "))) {
    session::print_plan_footer();
    return exit_ok;
  }
  // The operations start with their own version guard. There is no retry, because the user confirmed this undo only.
  const auto done = session->apply(undo->operations, client);
  if (!done && done.error().kind == ErrorKind::not_found)
    return print_error({msg::history::configuration_changed(), ErrorKind::try_again});
  return done ? exit_ok : print_error(done.error());
}

}  // namespace

Command history_command() {
  return Command(
      "history", "List configuration changes and cluster events", show,
      Usage("[-n NUMBER] [--changes | --incidents] [--json]", 0, 0,
            "List configuration changes and cluster events, oldest first.\n"
            "If relevo-hostd is running, the list includes events that occurred while this node was offline.\n\n"
            "Examples:\n"
            "  relevo history -n 50\n"
            "  relevo history --changes",
            {number_option("-n, --lines N", "Show only the last N entries (default: 20)", 1, 100000),
             {"--changes", "Show only configuration changes"},
             {"--incidents", "Show only the faults, with their IDs for 'relevo report --incident'"},
             {"--json", "Print the entries as JSON"},
             root_option}));
}

Command undo_command() {
  return Command("undo", "Revert the last configuration change", undo,
                 Usage("[--plan] [--force]", 0, 0,
                       "Revert the last configuration change. Run the command again to revert the change before that.\n"
                       "The nodes of the cluster, and the values that agents write, stay as they are.\n\n"
                       "Examples:\n"
                       "  relevo undo --plan\n"
                       "  relevo undo --yes",
                       {{"--plan", "Preview the change without applying it"},
                        {"-y, --yes, --force", "Do not ask for confirmation"},
                        root_option}));
}

}  // namespace relevo::cli::history

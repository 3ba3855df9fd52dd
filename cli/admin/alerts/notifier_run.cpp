// One run of the notifier: loads the newest state, and on the DC decides, stores the state and delivers one message.
#include "cli/admin/alerts/notifier_run.hpp"

#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <nlohmann/json.hpp>

#include "cli/admin/alerts/delivery.hpp"
#include "cli/session/session.hpp"
#include "cli/support/output.hpp"
#include "common/config/detection_time.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/notifier.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/client/access.hpp"
#include "resmgr/events/log/file/file.hpp"
#include "resmgr/notifier/notifier.hpp"
#include "resmgr/status/update_progress.hpp"

namespace relevo::cli::alert_admin {
namespace {

/// This part of the history has about 2,000 events.
constexpr std::size_t history_window_bytes = 512U << 10;

struct RunResult {
  Duration next = 5min;
  std::string error{}, sent{};
};

class NotifierRun {
 public:
  NotifierRun(session::Session& session, io::Root root, const std::string& alert)
      : session_(session),
        snapshot_(session.snapshot()),
        root_(std::move(root)),
        alert_(alert),
        attribute_(alerts::state_attribute(alert)),
        directory_(root_.state_dir() + "/notifier"),
        file_(fmt::format("{}/{}", directory_, alert)) {}

  Result<RunResult> run() {
    // In safe mode, the configuration could crash this process too.
    if (!snapshot_.synced || cib::has_notice(session_.document(), cib::safe_mode_notice)) return RunResult{15s};
    const auto receiver = alerts::find_receiver(alert_, session_.document(), io::local_now());
    if (!receiver) return forget();
    load();
    if (snapshot_.dc == snapshot_.local_node) return decide_and_deliver(*receiver);
    // After a restart of all nodes, the DC may not be the one with the newest file.
    if (is_only_on_disk_)
      if (auto published = publish(snapshot_.local_node, notifier::encode_state(stored_)); !published)
        return pass(published.error());
    if (stored_.created_ms != 0) write_file(notifier::encode_state(stored_));
    return RunResult{};
  }

 private:
  /// Returns the state that a node has published, or an empty text.
  [[nodiscard]] std::string_view published_by(std::string_view node) const {
    for (const auto& one : snapshot_.private_attributes)
      if (one.name == attribute_ && one.node == node) return one.value;
    return {};
  }

  Status publish(const std::string& node, const std::optional<std::string>& text) {
    return session_.set_transient(node, attribute_, text, {}, /*is_private=*/true);
  }

  Result<RunResult> forget() {
    ::unlink(file_.c_str());
    if (!published_by(snapshot_.local_node).empty())
      if (auto removed = publish(snapshot_.local_node, std::nullopt); !removed) return pass(removed.error());
    return RunResult{};
  }

  /// Returns whether the text has a newer state than any before.
  bool adopt(std::string_view text) {
    auto state = notifier::decode_state(text);
    if (!state || !notifier::is_newer(*state, stored_)) return false;
    stored_ = std::move(*state);
    return true;
  }

  void load() {
    for (const auto& one : snapshot_.private_attributes)
      if (one.name == attribute_) adopt(one.value);
    file_text_ = io::read_file(file_).value_or("");
    is_only_on_disk_ = adopt(file_text_);
  }

  /// A failure is ignored: a full disk must stop no message, and the file matters only after all nodes have restarted.
  void write_file(const std::string& text) {
    if (text != file_text_ && io::make_directories(directory_, 0700) && io::write_file_durably(file_, text, 0600))
      file_text_ = text;
  }

  /// Gives every member a copy, because the attributes of a node are deleted when it leaves.
  Status store(notifier::State& state) {
    if (state != stored_) {
      ++state.revision;
      if (snapshot_.quorate) ++state.quorate_revision;
    }
    stored_ = state;
    const auto text = notifier::encode_state(state);
    for (const auto member : session_.document().section("status").children("node_state")) {
      const std::string node(xml::attribute_or(member, "uname"));
      if (!cib::read_membership(member).has_controller || published_by(node) == text) continue;
      // Another node can have left since the snapshot.
      if (auto published = publish(node, text); !published && node == snapshot_.local_node) return published;
    }
    write_file(text);
    return {};
  }

  Duration decide(notifier::State& state) const {
    const auto conditions = session_.conditions();
    auto seen = notifier::observe(session_.document(), conditions);
    seen.now_ms = wall_clock_ms();
    seen.local_node = snapshot_.local_node;
    seen.has_quorum = snapshot_.quorate;
    seen.is_idle = snapshot_.idle;
    const auto update = status::read_update_progress(snapshot_);
    seen.is_updating = update && update->is_running(conditions.now.at);
    // A stopped update leaves a node in standby. That is not planned work, so it must be reported without a long delay.
    if (update && !seen.is_updating) seen.has_planned_work = false;
    // Without the history, an outage and a lost readiness are still reported.
    const auto history =
        events::read_range(fmt::format("{}/{}", root_.state_dir(), events::file_name), history_window_bytes);
    return notifier::decide(state, seen, events::decode(history ? history->text : ""),
                            conditions.config ? config::detection_time(conditions.config->totem) : Duration());
  }

  Result<RunResult> decide_and_deliver(const alerts::Receiver& receiver) {
    auto state = stored_.created_ms == 0 ? notifier::initial_state(wall_clock_ms()) : stored_;
    RunResult result{decide(state)};
    // A message is stored before it is sent, so that the next DC sends it if this node fails.
    if (auto saved = store(state); !saved) return pass(saved.error());
    if (!state.outbox.empty() && notifier::delivery_delay(state, wall_clock_ms()) == Duration()) {
      const auto sent = deliver(receiver, state.outbox.front(), snapshot_.local_node, root_);
      if (sent) result.sent = state.outbox.front().subject;
      notifier::record_delivery(state, sent ? "" : sent.error().message, wall_clock_ms());
      if (auto saved = store(state); !saved) return pass(saved.error());
      // The delivery may have taken longer than the time to the next decision.
      result.next = {};
    }
    if (!state.outbox.empty()) result.next = std::min(result.next, notifier::delivery_delay(state, wall_clock_ms()));
    const auto usable = check_receiver(receiver, root_);
    result.error = usable ? state.delivery_error : usable.error().message;
    return result;
  }

  session::Session& session_;
  const resmgr::Snapshot& snapshot_;
  io::Root root_;
  std::string alert_, attribute_, directory_, file_, file_text_;
  notifier::State stored_;  ///< the newest state that any node has
  bool is_only_on_disk_ = false;
};

int run_notifier(const Arguments& args) {
  // A restarted resource manager starts its own notifier, and two of them would send a message twice.
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::setpriority(PRIO_PROCESS, 0, 10);
  const auto root = io::find_root("");
  if (auto allowed = resmgr::require_right(root, resmgr::Right::exempt); !allowed) return print_error(allowed.error());
  if (::geteuid() != 0) return print_error({msg::notifier::run_needs_root(), ErrorKind::permission});
  // The ID becomes a file name.
  const auto& alert = args.words().front();
  if (!xml::is_ncname(alert)) return print_usage_error(msg::edit::alert_missing(alert));
  auto session = session::Session::open({});
  if (!session) return print_error(session.error());
  const auto result = NotifierRun(*session, root, alert).run();
  if (!result) return print_error(result.error());
  const nlohmann::json output{{"next_ms", to_ms(result->next)}, {"error", result->error}, {"sent", result->sent}};
  print_line(output.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  return exit_ok;
}

}  // namespace

Command notifier_command() {
  return Command(
      alerts::notifier_command, "", run_notifier,
      Usage("ALERT", 1, 1, "Send the messages of a built-in alert that are due. The cluster runs this command."));
}

}  // namespace relevo::cli::alert_admin

// The daemon's way through a change of the configuration: from the operator's word to the file on disk.
#include "membership/daemon/reload.hpp"

#include "common/base/text.hpp"
#include "common/config/edit/config_version.hpp"
#include "common/config/edit/node_list.hpp"
#include "common/config/link_numbers.hpp"
#include "common/config/normalize_text.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"
#include "common/message/codes/reload.hpp"
#include "membership/daemon/config_file.hpp"
#include "membership/daemon/daemon.hpp"
#include "membership/reload/in_force.hpp"
#include "membership/watchdog/host/service.hpp"

namespace relevo::membership {

namespace {
Error being_written() { return {msg::reload::file_being_written(), ErrorKind::try_again}; }
}  // namespace

stack::SettingsPtr Daemon::settings() const {
  return std::make_shared<stack::Settings>(stack::Settings{setup_.config, setup_.addresses});
}

Reply Daemon::remembered(Reply reply) {
  return [this, reply = std::move(reply)](Result<std::string> words) {
    last_reload_ = words ? UserMessage{} : words.error().reason;
    reply(std::move(words));
  };
}

Result<Daemon::Candidate> Daemon::compared(std::string written) const {
  // As it travels: others edit its lines, and nodes of an older release read nothing else.
  auto plain = config::normalize_text(written, setup_.config_path);
  if (!plain) return pass(plain.error());
  auto& text = *plain;
  auto config = config::parse_cluster_config(text, setup_.config_path);
  if (!config) return pass(config.error());
  auto difference = reload::compare(setup_.config, *config, setup_.self);
  if (!difference) return pass(difference.error());
  return Candidate{std::move(text), std::move(*config), std::move(difference->changed)};
}

void Daemon::reload(Reply reply) {
  reply = remembered(std::move(reply));
  if (!aside_.empty()) return refuse({msg::membership::restart_needed(aside_), ErrorKind::not_connected}, reply);
  read_config_file(reply, [this, reply](Result<std::string> text) {
    // The file is outdated because a write failed. Proposing its text would revert the later changes on all nodes.
    if (text && !file_trouble_.empty() && *text == left_in_file_) return mend_file(reply);
    auto wanted = text ? compared(std::move(*text)) : Result<Candidate>(pass(text.error()));
    if (!wanted) return refuse(wanted.error(), reply);
    if (!wanted->changed.empty()) return propose(std::move(*wanted), reply);
    look_for_moved_hosts(std::move(*wanted), reply);
  });
}

void Daemon::read_config_file(const Reply& reply, std::function<void(Result<std::string>)> next) {
  if (writing_ != 0) return refuse(being_written(), reply);
  const auto text = std::make_shared<Result<std::string>>();
  loop_.offload([text, path = setup_.config_path] { *text = io::read_file(path, config::max_config_size); },
                [this, text, reply, next = std::move(next)] {
                  if (!aside_.empty()) return refuse({msg::membership::restart_needed(aside_), ErrorKind::not_connected}, reply);
                  // A change has come into force during the read, and the old text would take it back.
                  if (writing_ != 0) return refuse(being_written(), reply);
                  next(std::move(*text));
                });
}

/// The same names may stand for other addresses by now. Every node looks them up when it is asked for its vote.
void Daemon::look_for_moved_hosts(Candidate same, Reply reply) {
  auto found = std::make_shared<NodeAddresses>();
  auto look_up = [found, config = same.config] { *found = resolve_nodes(config).value_or(NodeAddresses{}); };
  const auto version = setup_.config.totem.config_version;
  loop_.offload(std::move(look_up),
                [this, found, version, same = std::move(same), reply = std::move(reply)]() mutable {
                  // What came into force meanwhile would be taken back by the old text.
                  if (writing_ != 0 || setup_.config.totem.config_version != version) return refuse(being_written(), reply);
                  same.changed = moved_hosts(setup_.addresses, *found);
                  if (same.changed.empty()) return nothing_to_change(reply);
                  propose(std::move(same), std::move(reply));
                },
                io::Loop::Helping::names);
}

void Daemon::nothing_to_change(const Reply& reply) {
  watchdog_->reconfigure(setup_.config);
  log_with("");
  file_trouble_ = {};  // The file matches the active configuration again.
  const auto words = msg::reload::file_matches(setup_.config_path);
  log::write(Level::notice, msg::reload::log_entry(words));
  // Each node has its own uidgid.d directories.
  load_access([reply, words] { reply(msg::reload::nothing_to_change(words).text()); });
}

/// What an operator has written into the file and not asked for yet must not come into force beside the votes.
void Daemon::change_votes(NodeId node, std::uint32_t votes, Reply reply) {
  reply = remembered(std::move(reply));
  read_config_file(reply, [this, node, votes, reply](Result<std::string> text) {
    auto now = text ? compared(std::move(*text)) : Result<Candidate>(pass(text.error()));
    if (!now) return refuse(now.error(), reply);
    if (!now->changed.empty() && !file_trouble_.empty())
      return refuse(Error(msg::reload::rewrite_file_first(file_trouble_)), reply);
    if (!now->changed.empty())
      return refuse(Error(msg::reload::unapplied_changes(setup_.config_path, now->changed.front())), reply);
    auto edited = config::set_node_votes(now->text, node, votes);
    auto wanted = edited ? compared(std::move(*edited)) : Result<Candidate>(pass(edited.error()));
    if (!wanted) return refuse(wanted.error(), reply);
    if (wanted->changed.empty()) return reply(msg::reload::votes_unchanged(node, votes).text());
    propose(std::move(*wanted), reply);
  });
}

/// `node-votes ID VOTES`. Whether the command was this one.
bool Daemon::control_votes(const std::string& command, const Reply& reply) {
  const auto parts = words(command);
  if (parts.size() != 3 || parts[0] != "node-votes") return false;
  const auto id = parse_uint(parts[1]), votes = parse_uint(parts[2]);
  if (!id || *id == 0 || *id > UINT32_MAX || !votes || *votes > 65535)
    reply(fail(ErrorKind::invalid, msg::reload::invalid_node_votes()));
  else
    change_votes(NodeId(static_cast<std::uint32_t>(*id)), static_cast<std::uint32_t>(*votes), reply);
  return true;
}

void Daemon::refuse(const Error& error, const Reply& reply) {
  log::write(Level::error, msg::reload::log_refused(error.reason));
  reply(pass(error));
}

void Daemon::load_access(std::function<void()> done) {
  auto named = setup_.config.access;
  named.users.insert(named.users.end(), admitted_.users.begin(), admitted_.users.end());
  named.groups.insert(named.groups.end(), admitted_.groups.begin(), admitted_.groups.end());
  const auto access = std::make_shared<Access>();
  loop_.offload(
      [access, named = std::move(named), root = setup_.root] {
        Notes notes;
        *access = Access::load(named, root, notes);
        log::write(notes);
      },
      [this, access, done = std::move(done)] {
        sessions_->set_access(std::move(*access));
        done();
      });
}

/// A change has a version of its own, so that a node that was away knows which file is the newer one.
void Daemon::propose(Candidate wanted, Reply reply) {
  if (failed_ || stopping_) return reply(fail(ErrorKind::not_connected, msg::reload::daemon_stopping()));
  const auto in_force = stack_->status().configuration.in_force;
  if (wanted.config.totem.config_version <= in_force.version) {
    auto text = config::set_config_version(wanted.text, in_force.version + 1);
    auto newer = text ? compared(std::move(*text)) : Result<Candidate>(pass(text.error()));
    if (!newer) return refuse(newer.error(), reply);
    wanted = std::move(*newer);
  }
  for (const auto& line : wanted.changed) log::write(Level::notice, msg::reload::log_entry(line));
  // After the loss of a member, the sync waits until that node can have noticed it too.
  submit(wanted, reply, loop_.now() + setup_.config.totem.token + 1s);
}

void Daemon::submit(const Candidate& wanted, const Reply& reply, Instant deadline) {
  const auto now = loop_.now();
  auto output = stack_->step(stack::Propose{reload::in_force_of(wanted.config), wanted.text}, now);
  if (output.proposed) replies_[*output.proposed] = reply;
  const auto refused = output.refused;
  perform_step(std::move(output), now);
  arm_timer(next_tick());
  if (!refused) return;
  if (refused->reason.find(msg::reload::membership_changing).empty() || is_proposal_waiting_ || loop_.now() >= deadline)
    return refuse(*refused, reply);
  is_proposal_waiting_ = true;
  sync_wait_.after(100ms, [this, wanted, reply, deadline, text = setup_.config_text] {
    is_proposal_waiting_ = false;
    if (failed_ || stopping_) return reply(fail(ErrorKind::not_connected, msg::reload::daemon_stopping()));
    // The proposal would take back a change that has come into force meanwhile.
    if (writing_ != 0 || setup_.config_text != text || !aside_.empty()) return refuse(being_written(), reply);
    submit(wanted, reply, deadline);
  });
}

void Daemon::on_reload_event(const stack::ReloadEvent& event) {
  if (const auto* check = std::get_if<reload::Check>(&event)) return on_check(*check);
  if (const auto* newer = std::get_if<reload::TakeOver>(&event)) return on_take_over(*newer);
  if (const auto* applied = std::get_if<stack::Applied>(&event)) return on_applied(*applied);
  if (const auto* aborted = std::get_if<reload::Aborted>(&event)) {
    // A second attempt that is turned away while the first one is under way takes nothing from that one.
    if (opened_for_ == aborted->id) opened_.clear();
    if (kept_for_ == aborted->id) loop_.offload([path = setup_.config_path] { forget_config(path); }, [] {});
    answer(aborted->id, fail(ErrorKind::failed, msg::reload::aborted(aborted->words)));
    return;
  }
  const auto& leave = std::get<stack::MustLeave>(event);
  // Removed: with the old file it could decide something after a restart, together with others that were removed.
  if (!leave.text.empty()) {
    setup_.config_text = leave.text;
    is_removal_unsaved_ = true;
    write_file([this] { is_removal_unsaved_ = !file_trouble_.empty(); });
  }
  // Not now: a step is being performed.
  loop_.post([this, words = leave.words] { stand_aside(words); });
}

/// Looks on a helper thread, has what this node will say yes to written, opens sockets on the loop, then answers with what `make`
/// makes of it.
void Daemon::look(const std::string& text, std::optional<reload::Id> attempt, std::function<stack::Input(const Looked&)> make) {
  auto looked = std::make_shared<Looked>();
  const auto steps = attempt ? reload::Steps::one : reload::Steps::several;
  auto answer = [this, looked, attempt, make = std::move(make)] { answer_look(*looked, attempt, make); };
  loop_.offload([looked, text, path = setup_.config_path, now = settings(), self = setup_.self, steps] { *looked = look_at(text, path, now, self, steps); },
                [this, looked, text, attempt, answer = std::move(answer)]() mutable {
                  // What is taken over from a ring need not survive: the ring has it.
                  if (!attempt || !looked->words.empty()) return answer();
                  loop_.offload(
                      [looked, text, path = setup_.config_path, root = setup_.root] {
                        if (const auto usable = watchdog::read_settings(root, looked->settings->config); !usable)
                          looked->words = usable.error().reason;
                        else if (auto kept = keep_config(path, text); !kept)
                          looked->words = msg::reload::write_failed(kept.error().reason);
                      },
                      std::move(answer));
                },
                io::Loop::Helping::configuration);
}

void Daemon::answer_look(Looked& looked, std::optional<reload::Id> attempt, const std::function<stack::Input(const Looked&)>& make) {
  opened_.clear();
  opened_for_ = attempt;
  if (looked.words.empty() && !stopping_ && aside_.empty()) {
    auto opened = open_new_sockets(loop_, *settings(), *looked.settings, setup_.self);
    if (opened) {
      opened_ = std::move(*opened);
    } else {
      looked.words = opened.error().reason;
      looked.may_pass = true;
    }
  }
  restart_ = looked.restart;
  step(make(looked));
  after_steps();
}

void Daemon::on_check(const reload::Check& check) {
  log::write(Level::info, msg::reload::checking(check.id.asker, reload::describe(check.target)));
  kept_for_ = check.id;
  look(check.text, check.id, [id = check.id](const Looked& it) { return stack::ProposalChecked{id, it.words, it.settings}; });
}

void Daemon::on_take_over(const reload::TakeOver& newer) {
  const bool is_news = stack_->status().configuration.obstacle.empty();
  log::write(is_news ? Level::notice : Level::debug, msg::reload::received(reload::describe(newer.target), newer.from));
  look(newer.text, std::nullopt, [target = newer.target](const Looked& it) { return stack::TakenOver{target, it.words, it.settings, it.may_pass}; });
}

void Daemon::on_applied(const stack::Applied& applied) {
  for (auto& [link, socket] : opened_) sockets_[link] = listen_on(link, std::move(socket));
  opened_.clear();
  setup_.config = applied.settings->config;
  arbiter_.configure(setup_.config.quorum.device);
  setup_.addresses = applied.settings->addresses;
  setup_.config_text = applied.text;
  setup_.remembered.clear();
  keep_names();
  const auto is_removed = [&](const auto& it) { return !config::has_link(setup_.config, it.first.value); };
  std::erase_if(sockets_, is_removed);
  std::erase_if(echoes_, is_removed);
  log_with("");
  log::write(setup_.config.notes);
  sessions_->set_nodes(welcome());
  on_grace_period_(setup_.config.totem.failure_grace.total);
  watchdog_->reconfigure(setup_.config);
  load_access([] {});
  if (!restart_.empty()) restart_needed_ = true;
  const auto words =
      restart_.empty() ? msg::reload::applied() : msg::reload::applied_restart_needed(join(restart_, ", "));
  write_file([this, words, id = applied.id] {
    if (id) answer(*id, file_trouble_.empty() ? words : msg::reload::applied_with_problem(words, file_trouble_));
  });
}

/// Puts what is in force into its file, then calls `done`; `file_trouble_` says whether it stands there.
void Daemon::write_file(std::function<void()> done) {
  ++writing_;
  struct Written {
    Status status;
    std::string left;
  };
  auto written = std::make_shared<Written>();
  loop_.offload(
      [written, path = setup_.config_path, text = setup_.config_text] {
        written->status = write_config(path, text);
        if (!written->status) written->left = io::read_file(path, config::max_config_size).value_or("");
      },
      [this, written, done = std::move(done)] {
        --writing_;
        left_in_file_ = written->left;
        file_trouble_ = written->status ? UserMessage{} : msg::reload::file_outdated(written->status.error().reason);
        if (!file_trouble_.empty()) log::write(Level::error, file_trouble_);
        done();
      });
}

void Daemon::mend_file(const Reply& reply) {
  write_file([this, reply] {
    if (!file_trouble_.empty()) return refuse(Error(file_trouble_), reply);
    const auto words = msg::reload::file_restored(setup_.config_path);
    log::write(Level::notice, msg::reload::log_entry(words));
    reply(words.text());
  });
}

void Daemon::answer(const reload::Id& id, const Result<UserMessage>& words) {
  const auto found = replies_.find(id);
  if (found == replies_.end()) return;
  const auto reply = std::move(found->second);
  replies_.erase(found);
  log::write(words ? Level::notice : Level::error, msg::reload::log_entry(words ? *words : words.error().reason));
  reply(reply_text(words));
}

/// Out of the ring, but there to be asked why: a new start would only end here again.
void Daemon::stand_aside(const UserMessage& words) {
  if (stopping_ || !aside_.empty()) return;
  aside_ = words;
  log::write(Level::error, msg::membership::leaving(words));
  step(stack::Leave{});
  for (const auto& [id, reply] : std::exchange(replies_, {}))
    reply(fail(ErrorKind::failed, msg::membership::left(words)));
  outbox_.flush(sockets_);  // the others hear of it
  sockets_.clear();
  opened_.clear();
  alarm_.clear();
  armed_.reset();
  sessions_->disconnect_all(words);
}

}  // namespace relevo::membership

// The agreement on a change: who may still say no, and the one place where nobody may any more. See agreement.hpp.
#include "membership/reload/agreement.hpp"

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/reload.hpp"

namespace relevo::reload {

Agreement::Agreement(NodeId self, InForce in_force, std::string text)
    : self_(self), in_force_(in_force), text_(std::move(text)) {}

Status Agreement::propose(std::uint64_t number, InForce target, std::string text, Instant now, Output& out) {
  if (under_way_ || asked_)
    return fail(ErrorKind::try_again, msg::reload::change_running(under_way_ ? under_way_->proposal.id.asker : self_));
  if (transitional_) return fail(ErrorKind::try_again, msg::reload::membership_changing());
  if (!obstacle_.empty()) return fail(ErrorKind::failed, msg::reload::use_other_node(obstacle_));
  if (taking_over_) return fail(ErrorKind::try_again, msg::reload::adopting_try_again());
  if (!clash_.empty()) return fail(ErrorKind::not_connected, msg::reload::not_in_cluster(clash_));
  if (target.version <= in_force_.version)
    return fail(ErrorKind::invalid, msg::reload::version_too_low(target.version, in_force_.version));
  if (text.size() > max_text) return fail(ErrorKind::invalid, msg::reload::file_too_long(max_text));
  asked_ = Id{self_, number};
  give_up_ = now + check_timeout;
  out.sends.emplace_back(Prepare{*asked_, in_force_, target, std::move(text)});
  return {};
}

Output Agreement::checked(const Id& id, const UserMessage& words) {
  Output out;
  if (under_way_ && under_way_->proposal.id == id && under_way_->waiting_for.contains(self_))
    out.sends.emplace_back(Vote{id, words.empty(), words.text().substr(0, max_words)});
  return out;
}

Output Agreement::taken_over(const InForce& target, const UserMessage& words, std::optional<Instant> again) {
  Output out;
  if (!taking_over_ || taking_over_->target != target) return out;
  if (!words.empty() && again && !newer_) {
    look_again_ = again;
    auto obstacle = msg::reload::cannot_adopt_yet(describe(target), words);
    if (obstacle != obstacle_) out.notes.push_back({Level::error, obstacle});
    obstacle_ = std::move(obstacle);
    return out;
  }
  obstacle_ = {};
  const auto taken = *std::exchange(taking_over_, std::nullopt);
  const auto newer = std::exchange(newer_, std::nullopt);
  if (words.empty()) {
    in_force_ = target;
    text_ = taken.text;
    last_ = msg::reload::adopted(describe(target));
  }
  // What could not be taken over does not matter any more where the ring has gone on.
  if (newer) take_over(*newer, out);
  if (words.empty() || newer) return out;
  clash_ = msg::reload::cannot_adopt(describe(target), words);
  out.events.emplace_back(Clash{clash_});
  return out;
}

Output Agreement::on_transitional() {
  transitional_ = true;
  return {};
}

Output Agreement::on_regular(const std::vector<NodeId>& members) {
  Output out;
  transitional_ = false;
  members_ = {members.begin(), members.end()};
  // Who was in the old ring with us may have seen all votes, or may not: settle() finds out when we meet.
  const UserMessage words = msg::reload::membership_changed();
  if (under_way_) end(under_way_->proposal.id, words, out);
  if (asked_) {
    const auto id = *asked_;
    withdrawn_.insert(id);
    end(id, words, out);
  }
  return out;
}

Output Agreement::on_synced(const std::map<NodeId, Standpoint>& members) {
  Output out;
  if (members.empty()) return out;
  const auto ring = settle(members);
  if (in_force_ == ring.in_force) {
    if (ring.stale && ring.teller == self_) out.sends.emplace_back(Adopt{in_force_, text_});
    if (ring.clash)
      out.notes.push_back({Level::error, msg::reload::peer_content_differs(*ring.clash, in_force_.version)});
    return out;
  }
  if (in_force_.version < ring.in_force.version) {
    out.notes.push_back({Level::notice, msg::reload::will_adopt(describe(in_force_), describe(ring.in_force))});
    return out;
  }
  clash_ = msg::reload::content_differs(in_force_.version, ring.teller);
  out.events.emplace_back(Clash{clash_});
  return out;
}

Output Agreement::on_delivered(NodeId from, const Message& message) {
  Output out;
  std::visit([&](const auto& m) { on(from, m, out); }, message);
  return out;
}

void Agreement::on(NodeId from, const Prepare& m, Output& out) {
  if (m.id.asker != from) return;
  // In a transitional configuration nobody knows who else has seen it.
  if (transitional_) return end(m.id, msg::reload::membership_changed(), out);
  if (under_way_) return end(m.id, msg::reload::other_change_running(under_way_->proposal.id.asker), out);
  under_way_ = UnderWay{m, members_};
  if (const auto words = why_not(m); !words.empty()) {
    out.sends.emplace_back(Vote{m.id, false, words.text()});
  } else {
    out.events.emplace_back(Check{m.id, m.target, m.text});
  }
}

UserMessage Agreement::why_not(const Prepare& proposal) const {
  // What was given up before it was delivered must not come true: the asker's own vote is enough for that.
  if (withdrawn_.contains(proposal.id)) return msg::reload::withdrawn();
  if (taking_over_ && !look_again_) return msg::reload::node_adopting();
  // Whoever cannot run by the last one may be able to run by this one: it may be the remedy.
  const auto& base = look_again_ ? taking_over_->target : in_force_;
  if (proposal.base != base) return msg::reload::base_differs(describe(base), describe(proposal.base));
  if (proposal.target.version <= base.version) return msg::reload::version_not_new(proposal.target.version);
  return {};
}

void Agreement::on(NodeId from, const Vote& m, Output& out) {
  if (!under_way_ || under_way_->proposal.id != m.id) return;
  if (!m.yes) return end(m.id, msg::reload::node_refused(from, m.words), out);
  under_way_->waiting_for.erase(from);
  if (under_way_->waiting_for.empty()) commit(out);
}

void Agreement::on(NodeId from, const Abort& m, Output& out) {
  if (m.id.asker != from || !under_way_ || under_way_->proposal.id != m.id) return;
  std::vector<std::string> silent;
  for (const auto node : under_way_->waiting_for) silent.push_back(fmt::format("{}", node));
  end(m.id,
      msg::reload::vote_timeout(std::chrono::duration_cast<std::chrono::seconds>(check_timeout).count(),
                                join(silent, ", ")),
      out);
}

void Agreement::on(NodeId from, const Adopt& m, Output& out) {
  if (m.target.version <= in_force_.version) return;
  TakeOver newer{m.target, m.text, from};
  if (!taking_over_) return take_over(std::move(newer), out);
  if (newer.target.version <= (newer_ ? *newer_ : *taking_over_).target.version) return;
  if (look_again_) return take_over(std::move(newer), out);
  newer_ = std::move(newer);
}

void Agreement::take_over(TakeOver newer, Output& out) {
  taking_over_ = newer;
  look_again_.reset();
  out.events.emplace_back(std::move(newer));
}

void Agreement::commit(Output& out) {
  auto proposal = std::move(under_way_->proposal);
  under_way_.reset();
  if (asked_ == proposal.id) {
    asked_.reset();
    give_up_.reset();
  }
  taking_over_.reset();
  look_again_.reset();
  obstacle_ = {};
  in_force_ = proposal.target;
  text_ = proposal.text;
  last_ = msg::reload::committed(describe(in_force_), proposal.id.asker);
  out.notes.push_back({Level::notice, msg::reload::log_committed(last_)});
  out.events.emplace_back(Commit{proposal.id, in_force_, std::move(proposal.text)});
}

void Agreement::end(const Id& id, UserMessage words, Output& out) {
  if (under_way_ && under_way_->proposal.id == id) under_way_.reset();
  const bool mine = asked_ == id;
  if (mine) {
    asked_.reset();
    give_up_.reset();
  }
  if (!mine) withdrawn_.erase(id);  // it has been delivered by now
  last_ = msg::reload::aborted_for_node(id.asker, words);
  out.notes.push_back({Level::warning, msg::reload::log_aborted(last_)});
  out.events.emplace_back(Aborted{id, std::move(words)});
}

Output Agreement::tick(Instant now) {
  Output out;
  if (const auto due = look_again_at(); due && now >= *due) take_over(*taking_over_, out);
  if (!give_up_ || now < *give_up_) return out;
  give_up_.reset();
  if (asked_) out.sends.emplace_back(Abort{*asked_});
  return out;
}

/// Not while a proposal is under way: a host looks at one text at a time.
std::optional<Instant> Agreement::look_again_at() const { return under_way_ ? std::nullopt : look_again_; }

std::optional<Instant> Agreement::next_deadline() const {
  const auto look = look_again_at();
  return look && give_up_ ? std::min(*look, *give_up_) : look ? look : give_up_;
}

View Agreement::view() const {
  View out;
  out.in_force = in_force_;
  if (under_way_) {
    out.under_way = under_way_->proposal.id;
    out.waiting_for = under_way_->waiting_for;
  }
  out.last = last_;
  out.clash = clash_;
  out.obstacle = obstacle_;
  return out;
}

}  // namespace relevo::reload

// The operator's requests: what is refused at once, and the answer at the end. And what reports show.
#include <algorithm>

#include "common/message/codes/keys.hpp"
#include "membership/keys/rotation.hpp"

namespace relevo::keys {

void Rotation::answer_request(Result<UserMessage> result) {
  out_.answers.push_back({wanted_->request, std::move(result)});
  wanted_.reset();
}

std::string Rotation::absent() const {
  std::string out;
  for (const auto node : options_.configured)
    if (!run_ || run_->members.count(node) == 0) out += fmt::format("{}{}", out.empty() ? "" : ", ", node);
  return out;
}

Output Rotation::rotate(const RotateRequest& request) {
  const auto refuse = [&](tl::unexpected<Error> error) {
    out_.answers.push_back({request.request, std::move(error)});
    return finish();
  };
  const auto used = std::count_if(ring_.entries.begin(), ring_.entries.end(), [](const auto& e) { return e.state != KeyState::retire; });
  if (wanted_) return refuse(fail(ErrorKind::try_again, msg::keys::rotation_running()));
  if (!run_ || (run_->phase != Phase::settled && run_->phase != Phase::failed))
    return refuse(fail(ErrorKind::try_again, msg::keys::still_comparing()));
  if (!quorate_) return refuse(fail(ErrorKind::no_quorum, msg::keys::rotation_needs_quorum()));
  if (!is_complete() && !request.force)
    return refuse(fail(ErrorKind::invalid, msg::keys::rotation_nodes_offline(absent())));
  if (static_cast<std::size_t>(used) >= seal::max_keys)
    return refuse(fail(ErrorKind::invalid, msg::keys::too_many_in_use(used)));
  wanted_ = Wanted{request.request, request.wall, std::nullopt};
  send(Begin{run_->round});
  return finish();
}

Output Rotation::retire(const RetireRequest& request) {
  const auto refuse = [&](tl::unexpected<Error> error) {
    out_.answers.push_back({request.request, std::move(error)});
    return finish();
  };
  // Of two with one id the one that can be retired, the older first.
  const auto old = std::find_if(ring_.entries.begin(), ring_.entries.end(),
                                [&](const auto& e) { return e.id == request.id && e.state == KeyState::accept; });
  const auto* key = old != ring_.entries.end() ? &*old : ring_.find(request.id);
  if (key == nullptr) return refuse(fail(ErrorKind::not_found, msg::keys::key_missing(request.id)));
  if (key->state == KeyState::retire) return refuse(fail(ErrorKind::exists, msg::keys::already_retired(request.id)));
  if (key->state == KeyState::active) return refuse(fail(ErrorKind::invalid, msg::keys::retire_active_key(request.id)));
  if (retire_request_ != 0) return refuse(fail(ErrorKind::try_again, msg::keys::retirement_running()));
  if (run_ && run_->phase == Phase::failed)
    return refuse(fail(ErrorKind::invalid, msg::keys::retire_keys_differ(run_->problem)));
  if (!run_ || run_->phase != Phase::settled) return refuse(fail(ErrorKind::try_again, msg::keys::keys_changing()));
  if (!quorate_) return refuse(fail(ErrorKind::no_quorum, msg::keys::retire_needs_quorum()));
  if (!is_complete() && !request.force)
    return refuse(fail(ErrorKind::invalid, msg::keys::retire_nodes_offline(absent(), request.id)));
  retire_request_ = request.request;
  send(Retire{run_->round, {key->fingerprint}, true});
  return finish();
}

Status Rotation::status() const {
  Status s;
  constexpr const char* names[] = {"comparing", "giving", "settling", "settled", "failed"};
  s.state = run_ ? names[static_cast<std::size_t>(run_->phase)] : "alone";
  for (const auto& meta : metas_of(ring_)) {
    KeyStatus k{meta, {}};
    if (meta.state != KeyState::retire) {
      k.holders.insert(options_.self);
      if (run_)
        if (const auto it = run_->all.holders.find(meta.fingerprint); it != run_->all.holders.end()) k.holders.insert(it->second.begin(), it->second.end());
    }
    s.keys.push_back(std::move(k));
  }
  if (run_) s.problem = run_->problem;
  if (run_) s.asked_by = run_->asked_by;
  return s;
}

}  // namespace relevo::keys

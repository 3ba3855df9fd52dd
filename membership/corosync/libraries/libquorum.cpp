// libquorum.so.5: quorum and the list of nodes. Source: quorum_overview(3).
#include <corosync/quorum.h>

#include <variant>

#include "membership/corosync/libraries/handles.hpp"
#include "membership/corosync/quorum_translator.hpp"

namespace relevo::corosync {
namespace {

/// The callbacks of both models. Those of the other model are null.
struct QuorumCallbacks {
  quorum_notification_fn_t quorum_v0 = nullptr;
  quorum_v1_quorum_notification_fn_t quorum_v1 = nullptr;
  quorum_v1_nodelist_notification_fn_t node_list = nullptr;
};

std::uint32_t size_of(const std::vector<std::uint32_t>& list) { return static_cast<std::uint32_t>(list.size()); }

class Quorum : public Connection {
 public:
  static constexpr std::uint32_t handle_tag = 0x71756f00;

  explicit Quorum(const QuorumCallbacks& callbacks) : callbacks_(callbacks) {}

  CsResult<int> is_quorate() {
    return current_state().map([&](const Lock&) { return events_.is_quorate() ? 1 : 0; });
  }

  cs_error_t start_tracking(unsigned flags) {
    constexpr unsigned changes = CS_TRACK_CHANGES | CS_TRACK_CHANGES_ONLY,
                       current = CS_TRACK_CURRENT | CS_TRACK_CHANGES;
    if ((flags & ~(changes | current)) != 0) return CS_ERR_BAD_FLAGS;
    const auto state = current_state();
    if (!state) return state.error();
    if (events_.is_tracking()) return CS_ERR_EXIST;
    events_.set_tracking((flags & changes) != 0);
    if ((flags & current) != 0) events_.report_current();
    if (has_callback()) wake_dispatch();
    return CS_OK;
  }

  cs_error_t stop_tracking() {
    const auto state = current_state();
    if (!state) return state.error();
    events_.set_tracking(false);
    return CS_OK;
  }

 private:
  void on_configuration(const Configuration& configuration) override { events_.on_configuration(configuration); }
  void on_quorum(const QuorumView& view) override { events_.on_quorum(view); }
  [[nodiscard]] bool has_callback() const override { return events_.has_event(); }

  void run_callback(Lock& state) override {
    auto event = events_.pop();
    // Without that callback, one dispatch must still reach the quorum state that follows.
    if (event && std::holds_alternative<NodeList>(*event) && callbacks_.node_list == nullptr) event = events_.pop();
    unlock_for_callback(state);
    if (event) std::visit([this](const auto& value) { this->call(value); }, *event);
  }

  void call(const NodeList& list) const {
    const auto members = numbers_of(list.members), joined = numbers_of(list.joined), left = numbers_of(list.left);
    callbacks_.node_list(handle, {list.ring.rep.value, list.ring.seq}, size_of(members), members.data(),
                         size_of(joined), joined.data(), size_of(left), left.data());
  }

  void call(const QuorumState& state) const {
    auto members = numbers_of(state.members);
    const std::uint32_t quorate = state.is_quorate ? 1 : 0;
    if (callbacks_.quorum_v0 != nullptr)
      callbacks_.quorum_v0(handle, quorate, state.ring.seq, size_of(members), members.data());
    if (callbacks_.quorum_v1 != nullptr)
      callbacks_.quorum_v1(handle, quorate, {state.ring.rep.value, state.ring.seq}, size_of(members), members.data());
  }

  const QuorumCallbacks callbacks_;
  QuorumTranslator events_;
};

cs_error_t open_quorum(quorum_handle_t* handle, const QuorumCallbacks& callbacks, std::uint32_t* type,
                       const void* context) {
  if (type == nullptr) return CS_ERR_INVALID_PARAM;
  *type = QUORUM_SET;
  return initialize<Quorum>(handle, context, callbacks);
}

}  // namespace
}  // namespace relevo::corosync

using namespace relevo::corosync;

cs_error_t quorum_initialize(quorum_handle_t* handle, quorum_callbacks_t* callbacks, std::uint32_t* quorum_type) {
  return open_quorum(handle, {callbacks != nullptr ? callbacks->quorum_notify_fn : nullptr}, quorum_type, nullptr);
}

cs_error_t quorum_model_initialize(quorum_handle_t* handle, quorum_model_t model, quorum_model_data_t* model_data,
                                   std::uint32_t* quorum_type, void* context) {
  if (value_of(model) != QUORUM_MODEL_V0 && value_of(model) != QUORUM_MODEL_V1) return CS_ERR_INVALID_PARAM;
  QuorumCallbacks callbacks;
  if (model_data != nullptr && value_of(model) == QUORUM_MODEL_V0) {
    callbacks.quorum_v0 = reinterpret_cast<const quorum_model_v0_data_t*>(model_data)->quorum_notify_fn;
  } else if (model_data != nullptr) {
    const auto* data = reinterpret_cast<const quorum_model_v1_data_t*>(model_data);
    callbacks = {nullptr, data->quorum_notify_fn, data->nodelist_notify_fn};
  }
  return open_quorum(handle, callbacks, quorum_type, context);
}

cs_error_t quorum_finalize(quorum_handle_t handle) { return finalize<Quorum>(handle); }
cs_error_t quorum_fd_get(quorum_handle_t handle, int* fd) { return get_descriptor<Quorum>(handle, fd); }
cs_error_t quorum_dispatch(quorum_handle_t handle, cs_dispatch_flags_t dispatch_types) {
  return dispatch<Quorum>(handle, dispatch_types);
}
cs_error_t quorum_context_get(quorum_handle_t handle, const void** context) {
  return get_context<Quorum>(handle, context);
}
cs_error_t quorum_context_set(quorum_handle_t handle, const void* context) {
  return set_context<Quorum>(handle, context);
}

cs_error_t quorum_getquorate(quorum_handle_t handle, int* quorate) {
  return with<Quorum>(handle, [&](Quorum& quorum) { return give(quorum.is_quorate(), quorate); }, quorate);
}

cs_error_t quorum_trackstart(quorum_handle_t handle, unsigned flags) {
  return with<Quorum>(handle, [&](Quorum& quorum) { return quorum.start_tracking(flags); });
}

cs_error_t quorum_trackstop(quorum_handle_t handle) {
  return with<Quorum>(handle, [](Quorum& quorum) { return quorum.stop_tracking(); });
}

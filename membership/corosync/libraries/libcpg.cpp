// libcpg.so.4: closed process groups. Source: cpg_overview(3).
#include <corosync/cpg.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <deque>
#include <map>
#include <span>
#include <utility>

#include "membership/corosync/fragments.hpp"
#include "membership/corosync/group_translator.hpp"
#include "membership/corosync/libraries/handles.hpp"

namespace relevo::corosync {
namespace {

using Type = ipc::MembershipFrame;

/// A handle that never dispatches can send until this much waits for it.
constexpr std::size_t max_read_ahead = std::size_t{512} << 20U;

/// The groups that the handles of a process have joined. Two handles in one group would look like one member.
class JoinedGroups {
 public:
  static bool add(const std::string& group, const Connection& member) {
    const std::scoped_lock lock(instance().mutex_);
    auto& current = instance().groups_[{::getpid(), group}];
    // A membership ends with its connection, even if the program never finalizes that handle.
    if (current != nullptr && !current->is_disconnected()) return false;
    current = &member;
    return true;
  }
  /// Must be called before `member` is destroyed.
  static void remove(const std::string& group, const Connection& member) {
    const std::scoped_lock lock(instance().mutex_);
    std::erase_if(instance().groups_,
                  [&](const auto& entry) { return entry.first.second == group && entry.second == &member; });
  }

 private:
  static JoinedGroups& instance() {
    static auto* const groups = new JoinedGroups;
    return *groups;
  }

  std::mutex mutex_;
  /// The key includes the process ID, because a child of fork() is another member.
  std::map<std::pair<pid_t, std::string>, const Connection*> groups_;
};

bool is_reserved(std::string_view group) { return group == "resmgr" || group.starts_with("relevo-"); }

CsResult<std::string> text_of(const cpg_name& name) {
  if (name.length > CPG_MAX_NAME_LENGTH) return tl::unexpected(CS_ERR_NAME_TOO_LONG);
  return std::string(name.value, name.length);
}

cpg_name name_of(const std::string& group) {
  cpg_name name{};
  name.length = static_cast<std::uint32_t>(group.copy(name.value, CPG_MAX_NAME_LENGTH));
  return name;
}

cpg_reason_t reason_of(groups::Reason reason) {
  switch (reason) {
    case groups::Reason::join:
      return CPG_REASON_JOIN;
    case groups::Reason::leave:
      return CPG_REASON_LEAVE;
    case groups::Reason::node_up:
      return CPG_REASON_NODEUP;
    case groups::Reason::node_down:
      return CPG_REASON_NODEDOWN;
    case groups::Reason::process_down:
      break;
  }
  return CPG_REASON_PROCDOWN;
}

cpg_address address_of(const Process& process) { return {process.node.value, process.pid, CPG_REASON_UNDEFINED}; }
cpg_address address_of(const Change& change) {
  return {change.process.node.value, change.process.pid, reason_of(change.reason)};
}

/// Converts members for a callback. `data()` of the result is never null, because C callers may pass it to memcpy().
template <class Member>
std::vector<cpg_address> addresses_of(const std::vector<Member>& members) {
  std::vector<cpg_address> addresses;
  addresses.reserve(members.size() + 1);
  for (const auto& member : members) addresses.push_back(address_of(member));
  return addresses;
}

class Cpg : public Connection {
 public:
  static constexpr std::uint32_t handle_tag = 0x63706700;

  explicit Cpg(const cpg_model_v1_data_t& model) : model_(model) {}

  cs_error_t join(const std::string& group) {
    if (group.empty()) return CS_ERR_INVALID_PARAM;
    if (is_reserved(group)) return CS_ERR_ACCESS;
    const auto requests = lock_requests();
    if (!group_.empty() || !JoinedGroups::add(group, *this)) return CS_ERR_EXIST;
    // All nodes switch to the long timers before they see this member.
    auto error = request(Type::join, groups::libcpg_group);
    if (error == CS_OK) {
      error = request(Type::join, group);
      if (error != CS_OK) request(Type::leave, groups::libcpg_group);
    }
    if (error == CS_OK)
      group_ = group;
    else
      JoinedGroups::remove(group, *this);
    return error;
  }

  cs_error_t leave(const std::string& group) {
    const auto requests = lock_requests();
    if (group_.empty() || group != group_) return CS_ERR_NOT_EXIST;
    const auto error = request(Type::leave, group);
    JoinedGroups::remove(std::exchange(group_, {}), *this);
    return error == CS_OK ? request(Type::leave, groups::libcpg_group) : error;
  }

  cs_error_t multicast(bool is_safe, std::span<const iovec> parts) {
    std::size_t size = 0;
    for (const auto& part : parts) {
      if (part.iov_base == nullptr && part.iov_len != 0) return CS_ERR_INVALID_PARAM;
      if (part.iov_len > max_message - size) return CS_ERR_TOO_BIG;
      size += part.iov_len;
    }
    Bytes joined;
    const auto view = [](const iovec& part) {
      return BytesView(static_cast<const std::uint8_t*>(part.iov_base), part.iov_len);
    };
    if (parts.size() > 1)
      for (const auto& part : parts) joined.insert(joined.end(), view(part).begin(), view(part).end());
    const auto message = parts.size() == 1 ? view(parts.front()) : BytesView(joined);
    const auto requests = lock_requests();
    if (group_.empty()) return CS_ERR_NOT_EXIST;
    for (std::size_t offset = 0; offset == 0 || offset < size; offset += max_fragment) {
      const auto frame = ipc::encode(ipc::MulticastRequest{group_, is_safe, 1, fragment_at(message, offset)});
      if (const auto error = send(Type::multicast, frame, offset == 0); error != CS_OK) return error;
    }
    return CS_OK;
  }

  /// Called after close().
  void forget_group() {
    const auto requests = lock_requests();
    JoinedGroups::remove(std::exchange(group_, {}), *this);
  }

 private:
  cs_error_t request(Type type, const std::string& group) {
    return send_confirmed(type, ipc::encode(ipc::GroupRequest{group}));
  }

  void on_welcome(const ipc::Welcome& welcome) override {
    // The welcome is repeated after each reload.
    if (std::exchange(was_welcomed_, true)) return;
    events_ = {{welcome.local, welcome.client}, (model_.flags & CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF) != 0};
  }
  void on_configuration(const Configuration& configuration) override { events_.on_configuration(configuration); }
  void on_quorum(const QuorumView& view) override { events_.on_quorum(view); }
  bool on_event(Type type, BytesView payload) override {
    if (type == Type::group_view)
      return ipc::decode_group_view(payload).map([&](const auto& view) { events_.on_view(view); }).has_value();
    if (type == Type::group_message)
      return ipc::decode_group_message(payload)
          .map([&](const auto& message) { events_.on_message(message); })
          .has_value();
    return true;
  }
  [[nodiscard]] bool has_callback() const override { return events_.has_event(); }
  [[nodiscard]] bool is_full() const override { return events_.queued_bytes() > max_read_ahead; }

  void run_callback(Lock& state) override {
    auto event = events_.pop();
    unlock_for_callback(state);
    if (event) std::visit([this](auto& value) { this->call(value); }, *event);
  }

  void call(Message& message) const {
    if (model_.cpg_deliver_fn == nullptr) return;
    const auto name = name_of(message.group);
    message.data.reserve(1);  // The callback gets a valid pointer even for an empty message.
    model_.cpg_deliver_fn(handle, &name, message.from.node.value, message.from.pid, message.data.data(),
                          message.data.size());
  }

  void call(const GroupChange& change) const {
    if (model_.cpg_confchg_fn == nullptr) return;
    const auto name = name_of(change.group);
    const auto members = addresses_of(change.members), left = addresses_of(change.left),
               joined = addresses_of(change.joined);
    model_.cpg_confchg_fn(handle, &name, members.data(), members.size(), left.data(), left.size(), joined.data(),
                          joined.size());
  }

  void call(const RingChange& change) const {
    if (model_.cpg_totem_confchg_fn == nullptr) return;
    const auto members = numbers_of(change.members);
    model_.cpg_totem_confchg_fn(handle, {change.ring.rep.value, change.ring.seq},
                                static_cast<std::uint32_t>(members.size()), members.data());
  }

  const cpg_model_v1_data_t model_;
  GroupTranslator events_{{}, false};
  bool was_welcomed_ = false;
  std::string group_;  ///< guarded by the lock of the requests
};

/// The processes that an iteration has still to return.
struct Iteration {
  static constexpr std::uint32_t handle_tag = 0x63706701;
  std::mutex mutex;
  std::deque<ipc::GroupProcess> rest;
};

/// Returns the members of one group, or of all groups that programs can join.
CsResult<std::deque<ipc::GroupProcess>> processes_in(Cpg& cpg, const cpg_name* group) {
  const auto name = group != nullptr ? text_of(*group) : std::string();
  if (!name) return tl::unexpected(name.error());
  return cpg.library_report().map([&](const ipc::LibraryReport& report) {
    std::deque<ipc::GroupProcess> processes;
    for (const auto& process : report.processes)
      if (group != nullptr ? process.group == *name : !is_reserved(process.group)) processes.push_back(process);
    return processes;
  });
}

cs_error_t list_members(Cpg& cpg, const cpg_name& group, cpg_address* members, int& count) {
  const auto processes = processes_in(cpg, &group);
  if (!processes) return processes.error();
  // Callers pass an array of CPG_MEMBERS_MAX entries, and not all of them initialize the count.
  if (processes->size() > CPG_MEMBERS_MAX) return CS_ERR_TOO_BIG;
  std::ranges::transform(*processes, members,
                         [](const auto& process) { return address_of(Process{process.node, process.pid}); });
  count = static_cast<int>(processes->size());
  return CS_OK;
}

cs_error_t begin_iteration(Cpg& cpg, unsigned type, const cpg_name* group, cpg_iteration_handle_t& handle) {
  const bool is_known = type == CPG_ITERATION_NAME_ONLY || type == CPG_ITERATION_ONE_GROUP || type == CPG_ITERATION_ALL;
  if (!is_known || (type == CPG_ITERATION_ONE_GROUP) != (group != nullptr)) return CS_ERR_INVALID_PARAM;
  auto processes = processes_in(cpg, group);
  if (!processes) return processes.error();
  const auto iteration = std::make_shared<Iteration>();
  for (auto& process : *processes)
    if (type != CPG_ITERATION_NAME_ONLY)
      iteration->rest.push_back(std::move(process));
    else if (iteration->rest.empty() || iteration->rest.back().group != process.group)
      iteration->rest.push_back({std::move(process.group), {}, 0});
  handle = Handles<Iteration>::add(iteration);
  return CS_OK;
}

cs_error_t next_of(Iteration& iteration, cpg_iteration_description_t& description) {
  const std::scoped_lock lock(iteration.mutex);
  if (iteration.rest.empty()) return CS_ERR_NO_SECTIONS;
  const auto& process = iteration.rest.front();
  description = {name_of(process.group), process.node.value, process.pid};
  iteration.rest.pop_front();
  return CS_OK;
}

}  // namespace
}  // namespace relevo::corosync

using namespace relevo::corosync;

cs_error_t cpg_initialize(cpg_handle_t* handle, cpg_callbacks_t* callbacks) {
  const auto given = callbacks != nullptr ? *callbacks : cpg_callbacks_t{};
  return initialize<Cpg>(handle, nullptr,
                         cpg_model_v1_data_t{CPG_MODEL_V1, given.cpg_deliver_fn, given.cpg_confchg_fn, nullptr, 0});
}

cs_error_t cpg_model_initialize(cpg_handle_t* handle, cpg_model_t model, cpg_model_data_t* model_data, void* context) {
  const auto given = value_of(model) == CPG_MODEL_V1 && model_data != nullptr
                         ? *reinterpret_cast<cpg_model_v1_data_t*>(model_data)
                         : cpg_model_v1_data_t{CPG_MODEL_V1, nullptr, nullptr, nullptr, 0};
  if (value_of(model) != CPG_MODEL_V1 || given.flags > CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF)
    return CS_ERR_INVALID_PARAM;
  return initialize<Cpg>(handle, context, given);
}

cs_error_t cpg_finalize(cpg_handle_t handle) {
  return with<Cpg>(handle, [&](Cpg& cpg) {
    const auto error = finalize<Cpg>(handle);
    if (error == CS_OK) cpg.forget_group();
    return error;
  });
}

cs_error_t cpg_fd_get(cpg_handle_t handle, int* fd) { return get_descriptor<Cpg>(handle, fd); }
cs_error_t cpg_dispatch(cpg_handle_t handle, cs_dispatch_flags_t dispatch_types) {
  return dispatch<Cpg>(handle, dispatch_types);
}
cs_error_t cpg_context_get(cpg_handle_t handle, void** context) {
  return get_context<Cpg>(handle, const_cast<const void**>(context));
}
cs_error_t cpg_context_set(cpg_handle_t handle, void* context) { return set_context<Cpg>(handle, context); }
cs_error_t cpg_local_get(cpg_handle_t handle, unsigned* local_nodeid) {
  return get_local_node<Cpg>(handle, local_nodeid);
}

cs_error_t cpg_join(cpg_handle_t handle, const cpg_name* group) {
  const auto join = [&](Cpg& cpg) {
    const auto name = text_of(*group);
    return name ? cpg.join(*name) : name.error();
  };
  return with<Cpg>(handle, join, group);
}

cs_error_t cpg_leave(cpg_handle_t handle, const cpg_name* group) {
  const auto leave = [&](Cpg& cpg) {
    const auto name = text_of(*group);
    return name ? cpg.leave(*name) : name.error();
  };
  return with<Cpg>(handle, leave, group);
}

cs_error_t cpg_mcast_joined(cpg_handle_t handle, cpg_guarantee_t guarantee, const iovec* iovec, unsigned iov_len) {
  return with<Cpg>(handle, [&](Cpg& cpg) {
    if (iovec == nullptr && iov_len != 0) return CS_ERR_INVALID_PARAM;
    // Agreed delivery also keeps the weaker guarantees.
    return cpg.multicast(value_of(guarantee) == CPG_TYPE_SAFE, {iovec, iov_len});
  });
}

cs_error_t cpg_max_atomic_msgsize_get(cpg_handle_t handle, std::uint32_t* size) {
  return with<Cpg>(handle, [&](Cpg&) { return give(CsResult<std::uint32_t>(max_fragment), size); }, size);
}

/// Flow control shows only in CS_ERR_TRY_AGAIN.
cs_error_t cpg_flow_control_state_get(cpg_handle_t handle, cpg_flow_control_state_t* flow_control_enabled) {
  const CsResult<cpg_flow_control_state_t> state = CPG_FLOW_CONTROL_DISABLED;
  return with<Cpg>(handle, [&](Cpg&) { return give(state, flow_control_enabled); }, flow_control_enabled);
}

cs_error_t cpg_membership_get(cpg_handle_t handle, cpg_name* groupName, cpg_address* member_list,
                              int* member_list_entries) {
  const auto list = [&](Cpg& cpg) { return list_members(cpg, *groupName, member_list, *member_list_entries); };
  return with<Cpg>(handle, list, groupName, member_list, member_list_entries);
}

cs_error_t cpg_iteration_initialize(cpg_handle_t handle, cpg_iteration_type_t iteration_type, const cpg_name* group,
                                    cpg_iteration_handle_t* cpg_iteration_handle) {
  const auto begin = [&](Cpg& cpg) {
    return begin_iteration(cpg, value_of(iteration_type), group, *cpg_iteration_handle);
  };
  return with<Cpg>(handle, begin, cpg_iteration_handle);
}

cs_error_t cpg_iteration_next(cpg_iteration_handle_t handle, cpg_iteration_description_t* description) {
  return with<Iteration>(handle, [&](Iteration& iteration) { return next_of(iteration, *description); }, description);
}

cs_error_t cpg_iteration_finalize(cpg_iteration_handle_t handle) {
  return Handles<Iteration>::remove(handle) ? CS_OK : CS_ERR_BAD_HANDLE;
}

cs_error_t cpg_zcb_alloc(cpg_handle_t handle, std::size_t, void**) { return not_supported<Cpg>(handle); }
cs_error_t cpg_zcb_free(cpg_handle_t handle, void*) { return not_supported<Cpg>(handle); }
cs_error_t cpg_zcb_mcast_joined(cpg_handle_t handle, cpg_guarantee_t, void*, std::size_t) {
  return not_supported<Cpg>(handle);
}

// The handles of a library, and the C functions that all four libraries have.
#pragma once

#include <corosync/corotypes.h>

#include <cstdint>
#include <cstring>
#include <map>
#include <memory>
#include <mutex>
#include <new>
#include <utility>
#include <vector>

#include "membership/corosync/libraries/connection.hpp"

namespace relevo::corosync {

/// Maps handles to objects. A handle is never reused, so a stale one gives an error.
///
/// `Object::handle_tag` is the high half of each handle. A handle of another kind or library is thus an error too.
template <class Object>
class Handles {
 public:
  static std::uint64_t add(std::shared_ptr<Object> object) {
    const std::scoped_lock lock(table().mutex);
    const auto handle = (std::uint64_t{Object::handle_tag} << 32U) + ++table().count;
    table().objects.emplace(handle, std::move(object));
    return handle;
  }

  /// Returns null for a bad handle. The object outlives a finalize in another thread or in a callback.
  static std::shared_ptr<Object> find(std::uint64_t handle) {
    const std::scoped_lock lock(table().mutex);
    const auto found = table().objects.find(handle);
    return found == table().objects.end() ? nullptr : found->second;
  }

  static std::shared_ptr<Object> remove(std::uint64_t handle) {
    const std::scoped_lock lock(table().mutex);
    auto entry = table().objects.extract(handle);
    return entry.empty() ? nullptr : std::move(entry.mapped());
  }

 private:
  struct Table {
    std::mutex mutex;
    std::map<std::uint64_t, std::shared_ptr<Object>> objects;
    std::uint64_t count = 0;
  };

  /// The table is never destroyed, because other threads may use it while the process exits.
  static Table& table() {
    static auto* const instance = new Table;
    return *instance;
  }
};

/// Runs the body of a C function. A failed allocation must not unwind into the caller.
template <class Body>
cs_error_t guarded(Body body) {
  try {
    return body();
  } catch (const std::bad_alloc&) {
    return CS_ERR_NO_MEMORY;
  }
}

/// Calls `body` with the object of a handle, unless the handle is bad or one of the `required` pointers is null.
template <class Object, class Body, class... Pointers>
cs_error_t with(std::uint64_t handle, Body body, Pointers... required) {
  const auto object = Handles<Object>::find(handle);
  if (!object) return CS_ERR_BAD_HANDLE;
  if ((... || (required == nullptr))) return CS_ERR_INVALID_PARAM;
  return guarded([&]() -> cs_error_t { return body(*object); });
}

/// Returns the value of an enumeration argument. A C caller can pass any number, which C++ must not read as that type.
template <class Enumeration>
unsigned value_of(const Enumeration& argument) {
  unsigned value = 0;
  static_assert(sizeof value == sizeof argument);
  std::memcpy(&value, &argument, sizeof value);
  return value;
}

/// Stores a result for the caller.
template <class Value, class Target>
cs_error_t give(const CsResult<Value>& result, Target* target) {
  if (result) *target = *result;
  return result ? CS_OK : result.error();
}

template <class Object, class... Arguments>
cs_error_t initialize(std::uint64_t* handle, const void* context, const Arguments&... arguments) {
  if (handle == nullptr) return CS_ERR_INVALID_PARAM;
  return guarded([&] {
    const auto object = std::make_shared<Object>(arguments...);
    if (const auto error = object->open(); error != CS_OK) return error;
    object->context = context;
    *handle = object->handle = Handles<Object>::add(object);
    return CS_OK;
  });
}

template <class Object>
cs_error_t finalize(std::uint64_t handle) {
  const auto object = Handles<Object>::remove(handle);
  if (!object) return CS_ERR_BAD_HANDLE;
  return guarded([&] {
    object->close();
    return CS_OK;
  });
}

template <class Object>
cs_error_t get_descriptor(std::uint64_t handle, int* descriptor) {
  return with<Object>(
      handle, [&](Object& object) { return give(CsResult<int>(object.descriptor()), descriptor); }, descriptor);
}

template <class Object>
cs_error_t dispatch(std::uint64_t handle, const cs_dispatch_flags_t& mode) {
  return with<Object>(handle, [&](Object& object) { return object.dispatch(value_of(mode)); });
}

template <class Object>
cs_error_t get_context(std::uint64_t handle, const void** context) {
  return with<Object>(
      handle, [&](Object& object) { return give(CsResult<const void*>(object.context.load()), context); }, context);
}

template <class Object>
cs_error_t set_context(std::uint64_t handle, const void* context) {
  return with<Object>(handle, [&](Object& object) {
    object.context = context;
    return CS_OK;
  });
}

template <class Object>
cs_error_t get_local_node(std::uint64_t handle, unsigned* node) {
  const auto local_node = [](const ipc::Welcome& welcome) { return welcome.local.value; };
  return with<Object>(handle, [&](Object& object) { return give(object.welcome().map(local_node), node); }, node);
}

/// The body of a function that Relevo leaves out.
template <class Object>
cs_error_t not_supported(std::uint64_t handle) {
  return with<Object>(handle, [](Object&) { return CS_ERR_NOT_SUPPORTED; });
}

/// Converts node IDs for a callback. `data()` of the result is never null, because C callers may pass it to memcpy().
inline std::vector<std::uint32_t> numbers_of(const std::vector<NodeId>& nodes) {
  std::vector<std::uint32_t> numbers;
  numbers.reserve(nodes.size() + 1);
  for (const auto node : nodes) numbers.push_back(node.value);
  return numbers;
}

}  // namespace relevo::corosync

// Defines the functions that the static C++ runtime and the lab take from glibc 2.35 and 2.36.
// The portable programs contain these definitions, so that they run on glibc 2.34.
#include <dlfcn.h>
#include <link.h>
#include <sys/mount.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <span>

namespace {

struct ObjectSearch {
  std::uintptr_t address;
  dl_find_object* result;
};

int check_object(dl_phdr_info* object, std::size_t /*size*/, void* data) {
  const auto& search = *static_cast<ObjectSearch*>(data);
  dl_find_object found{};
  bool contains_address = false;
  for (const auto& segment : std::span(object->dlpi_phdr, object->dlpi_phnum)) {
    const std::uintptr_t start = object->dlpi_addr + segment.p_vaddr;
    if (segment.p_type == PT_LOAD && search.address - start < segment.p_memsz) contains_address = true;
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the address comes from the loader.
    if (segment.p_type == PT_GNU_EH_FRAME) found.dlfo_eh_frame = reinterpret_cast<void*>(start);
  }
  if (contains_address) *search.result = found;
  return contains_address ? 1 : 0;
}

template <class... Arguments>
int system_call(long number, Arguments... arguments) {
  return static_cast<int>(::syscall(number, arguments...));
}

}  // namespace

/// The unwinder calls this function for each frame when a library throws an exception. It reads only `dlfo_eh_frame`.
// NOLINTNEXTLINE(bugprone-reserved-identifier): this is glibc's name.
extern "C" int _dl_find_object(void* address, dl_find_object* result) noexcept {
  ObjectSearch search{reinterpret_cast<std::uintptr_t>(address), result};
  return ::dl_iterate_phdr(check_object, &search) == 1 ? 0 : -1;
}

/// The random number source of the C++ library refers to this function.
extern "C" std::uint32_t arc4random() noexcept {
  std::uint32_t value = 0;
  while (::getrandom(&value, sizeof value, 0) < 0)
    if (errno != EINTR) std::abort();
  return value;
}

extern "C" int fsopen(const char* type, unsigned flags) noexcept { return system_call(SYS_fsopen, type, flags); }

extern "C" int fsconfig(int context, unsigned command, const char* key, const void* value, int extra) noexcept {
  return system_call(SYS_fsconfig, context, command, key, value, extra);
}

extern "C" int fsmount(int context, unsigned flags, unsigned attributes) noexcept {
  return system_call(SYS_fsmount, context, flags, attributes);
}

extern "C" int open_tree(int directory, const char* path, unsigned flags) noexcept {
  return system_call(SYS_open_tree, directory, path, flags);
}

extern "C" int move_mount(int from_directory, const char* from, int to_directory, const char* to,
                          unsigned flags) noexcept {
  return system_call(SYS_move_mount, from_directory, from, to_directory, to, flags);
}

extern "C" int mount_setattr(int directory, const char* path, unsigned flags, mount_attr* attributes,
                             std::size_t size) noexcept {
  return system_call(SYS_mount_setattr, directory, path, flags, attributes, size);
}

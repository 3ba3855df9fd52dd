// mlockall(2) and mlock(2).
#include "common/io/memory_lock.hpp"

#include <link.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cerrno>
#include <span>

namespace relevo::io {

bool may_lock_all_memory() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_MEMLOCK, &limit) != 0) return false;
  if (limit.rlim_cur == RLIM_INFINITY) return true;
  // Root is subject to the limit in a container, so ask the kernel. An inaccessible mapping uses no memory.
  const auto size = limit.rlim_cur + static_cast<rlim_t>(::getpagesize());
  void* const probe = ::mmap(nullptr, size, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_LOCKED, -1, 0);
  if (probe == MAP_FAILED) return false;
  ::munmap(probe, size);
  return true;
}

int lock_memory() { return ::mlockall(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT) == 0 ? 0 : errno; }

int lock_program_code() {
  int error = 0;
  const auto lock_first_object = [](dl_phdr_info* object, std::size_t, void* result) {
    for (const auto& segment : std::span(object->dlpi_phdr, object->dlpi_phnum)) {
      if (segment.p_type != PT_LOAD || (segment.p_flags & PF_W) != 0) continue;
      // NOLINTNEXTLINE(performance-no-int-to-ptr)
      if (::mlock(reinterpret_cast<const void*>(object->dlpi_addr + segment.p_vaddr), segment.p_memsz) != 0)
        *static_cast<int*>(result) = errno;
    }
    return 1;  // The first object is the program, and the others are libraries.
  };
  ::dl_iterate_phdr(lock_first_object, &error);
  return error;
}

}  // namespace relevo::io

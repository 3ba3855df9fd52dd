// See large_pages.hpp.
#include "common/io/large_pages.hpp"

#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>

namespace relevo::io {

void expect_much_memory() {
  constexpr int room = 256 << 20, largest_block = 32 << 20;  // the C library takes no more
  constexpr std::uintptr_t page = 2U << 20, some = 256U << 10;
  const auto end_of_heap = [] { return reinterpret_cast<std::uintptr_t>(::sbrk(0)); };
  ::mallopt(M_MMAP_THRESHOLD, largest_block);
  ::mallopt(M_TRIM_THRESHOLD, room);
  ::mallopt(M_TOP_PAD, room);
  // What is left before the first large page would be fetched in small ones, and so would every large page in which one
  // byte was written too early. So a block that nobody uses makes the heap grow, and ends where the first large page
  // begins.
  const auto before = end_of_heap();
  const auto begin = (before + some + page - 1) / page * page;
  static void* volatile const unused = std::malloc(begin - before);
  (void)unused;
  // Only a wish: whatever the answer is, the memory is there
  if (const auto end = end_of_heap(); end > begin)
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the address comes from the kernel.
    (void)::madvise(reinterpret_cast<void*>(begin), end - begin, MADV_HUGEPAGE);
}

}  // namespace relevo::io

// Tunes glibc's allocator and requests transparent huge pages for the heap.
#include "common/io/huge_pages.hpp"

#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>

namespace relevo::io {

void use_huge_pages() {
  constexpr int heap_padding = 256 << 20, largest_block = 32 << 20;  // glibc accepts no larger mmap threshold
  constexpr std::uintptr_t page = 2U << 20, margin = 256U << 10;
  const auto end_of_heap = [] { return reinterpret_cast<std::uintptr_t>(::sbrk(0)); };
  ::mallopt(M_MMAP_THRESHOLD, largest_block);
  ::mallopt(M_TRIM_THRESHOLD, heap_padding);
  ::mallopt(M_TOP_PAD, heap_padding);
  // The rest of the heap before the first huge page boundary would use small pages. So would any huge page that is
  // written to before madvise(). An unused block therefore makes the heap grow, and fills it up to that boundary.
  const auto before = end_of_heap();
  const auto begin = (before + margin + page - 1) / page * page;
  static void* volatile const unused = std::malloc(begin - before);
  (void)unused;
  // This is only a hint. The memory is usable even if the call fails.
  if (const auto end = end_of_heap(); end > begin)
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the address comes from the kernel.
    (void)::madvise(reinterpret_cast<void*>(begin), end - begin, MADV_HUGEPAGE);
}

}  // namespace relevo::io

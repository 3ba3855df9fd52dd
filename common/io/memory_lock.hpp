// Keeps a daemon in memory, so that it never waits for a disk to get its own pages back.
#pragma once

namespace relevo::io {

/// Returns whether this process may lock any amount of memory. Under a limit, an allocation after lock_memory() could
/// fail, which is worse than a page fault.
[[nodiscard]] bool may_lock_all_memory();

/// Locks each page from its first use on, so the process does not grow. Child processes do not inherit the lock.
/// Returns 0 or an errno value.
[[nodiscard]] int lock_memory();

/// Reads in and locks the program's own code. Otherwise code that only runs during a failure would come from the disk
/// at that moment. Returns 0 or an errno value.
[[nodiscard]] int lock_program_code();

}  // namespace relevo::io

// Speeds up memory allocation in short-lived programs that process one large input.
#pragma once

namespace relevo::io {

/// Makes the heap grow in large steps, with huge pages if the system has them. Otherwise page faults take most of the
/// time for a large CIB. Call it at the start of the program. Memory that is never used costs nothing.
void use_huge_pages();

}  // namespace relevo::io

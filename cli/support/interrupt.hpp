// Prints a message at Ctrl-C, for commands whose work continues in the background after they exit.
#pragma once

namespace relevo::cli {

/// Makes Ctrl-C print `text` to standard error before it terminates the process. `text` must stay valid until exit.
void print_on_interrupt(const char* text);

}  // namespace relevo::cli

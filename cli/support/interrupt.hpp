// Prints a message at Ctrl-C, for commands whose work continues in the background after they exit.
#pragma once

#include "common/message/message.hpp"

namespace relevo::cli {

/// Makes Ctrl-C print `message` to standard error, on a line of its own, before it terminates the process.
void print_on_interrupt(const UserMessage& message);

/// Sets the message that print_interrupt_notice() prints. It can be empty.
void set_interrupt_notice(const UserMessage& message);
/// Prints that message. A signal handler may call this function.
void print_interrupt_notice();

}  // namespace relevo::cli

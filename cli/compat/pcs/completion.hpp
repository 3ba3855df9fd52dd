// Shell completion for `relevo` and `pcs`, including the current names of resources and nodes.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::pcs {

/// Prints the completion candidates, one per line, for the shell's `complete -C`.
///
/// `args` are the program, the word at the cursor and the preceding word. COMP_LINE and COMP_POINT hold the line and
/// the cursor position. If `args` starts with --space, a space follows each complete word.
/// `others` lists the top-level commands that the pcs table does not contain.
int complete(const std::vector<std::string>& args, const std::vector<std::string>& others);
/// Runs `relevo completion bash|zsh|fish`, which prints the lines for that shell's startup file.
int print_completion(const std::vector<std::string>& args);

}  // namespace relevo::cli::pcs

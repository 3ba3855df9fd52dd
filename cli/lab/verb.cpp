// The common frame of the lab's verbs.
#include "cli/lab/verb.hpp"

#include <unistd.h>

#include "cli/lab/store.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {

Status check_rights() {
  if (::geteuid() == 0) return {};
  return fail(ErrorKind::permission, msg::lab::root_required());
}

Options lab_options(const VerbText& text, std::string& name) {
  Options options(text.usage, text.about);
  options.value("--name", "LAB", "Specify the lab name (default: lab)", name);
  return options;
}

int run_verb(const VerbText& text, std::size_t least, std::size_t most, const std::vector<std::string>& args,
             const std::function<Status(const Lab& lab, const std::vector<std::string>& words)>& work) {
  std::string name = "lab";
  auto options = lab_options(text, name);
  std::vector<std::string> words;
  if (const auto ended = options.words(least, most).parse_or_end(args, words)) return *ended;
  if (auto rights = check_rights(); !rights) return print_error(rights.error());
  const auto lab = load(name);
  if (!lab) return print_error(lab.error());
  if (auto done = work(*lab, words); !done) return print_error(done.error());
  return exit_ok;
}

}  // namespace relevo::cli::lab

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

Command lab_command(const char* name, const char* summary, Usage usage,
                    const std::function<Status(const Lab& lab, const std::vector<std::string>& words)>& work) {
  usage.options.push_back(name_option);
  const auto run = [work](const Arguments& args) {
    const auto lab = check_rights().and_then([&] { return load(lab_name(args)); });
    const auto done = lab ? work(*lab, args.words()) : pass(lab.error());
    return done ? exit_ok : print_error(done.error());
  };
  return {name, summary, run, std::move(usage)};
}

}  // namespace relevo::cli::lab

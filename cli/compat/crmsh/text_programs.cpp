// Runs a shell command on a private temporary file.
#include "cli/compat/crmsh/text_programs.hpp"

#include <unistd.h>

#include <cstdlib>

#include "cli/compat/crmsh/preferences.hpp"
#include "common/io/file.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/crm.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Runs `script` with the command as $1 and the path of a file with the text as $2. The script changes that file.
Status change_text(const char* script, const std::string& command, const std::string& text, const ApplyText& apply,
                   bool keeps_rejected) {
  std::string path = "/tmp/relevo-crm-XXXXXX";
  const int file = ::mkstemp(path.data());
  if (file < 0) return fail(msg::crm::temporary_file_failed());
  ::close(file);
  const auto changed = [&]() -> Result<std::string> {
    if (auto written = io::write_file_durably(path, text, 0600); !written) return pass(written.error());
    const auto code =
        io::run_interactive({.path = "sh", .search_path = true, .arguments = {"-c", script, "sh", command, path}});
    if (!code) return pass(code.error());
    if (*code != 0) return fail(msg::crm::program_failed(command, *code));
    return io::read_file(path, max_script_bytes);
  }();
  auto done = changed.and_then([&](const std::string& result) { return result == text ? Status() : apply(result); });
  if (changed && !done && keeps_rejected)
    return fail(ErrorKind::invalid, msg::crm::edit_saved(done.error().reason, path));
  ::unlink(path.c_str());
  return done;
}

}  // namespace

Status edit_text(const std::string& text, const ApplyText& apply) {
  auto editor = preference("editor");
  const char* const variable = std::getenv("EDITOR");
  if (editor.empty() || editor == "$EDITOR") editor = variable == nullptr || *variable == '\0' ? "vi" : variable;
  // The editor may have arguments, as in `vim -u NONE`.
  return change_text(R"(eval "exec $1 \"\$2\"")", editor, text, apply, true);
}

Status filter_text(const std::string& command, const std::string& text, const ApplyText& apply) {
  return change_text(R"(output=$(sh -c "$1" < "$2") && printf '%s\n' "$output" > "$2")", command, text, apply, false);
}

}  // namespace relevo::cli::crmsh

// Converts the input as keepalived.conf to the file of `relevo run`. The text from the first `#!` on is also the
// content of every script. A translated check must be valid, and quoting must not change the arguments of a command.
#include <algorithm>
#include <cstdint>

#include "cli/import/keepalived/commands/translation.hpp"
#include "cli/import/keepalived/run_file_export.hpp"
#include "common/base/assert.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  using namespace relevo::cli::keepalived;
  const std::string text(data, data + size);
  const auto script_start = std::min(text.find("#!"), text.size());
  const ReadScript read_script = [&](const std::string&) { return text.substr(script_start); };
  const Include none = [](const std::string&, const std::string&) { return Result<std::vector<SourceFile>>(); };
  std::vector<NodeFile> files;
  for (const auto* name : {"n1", "n2"})
    files.push_back({name, read_configuration(name, parse_config({name, text.substr(0, script_start)}, name, none))});
  (void)to_run_file(make_plan(std::move(files), true), {"n1=10.0.0.1", "n2=10.0.0.2"}, {{read_script, read_script}});

  for (const auto& command : {text, std::string("/check")}) {
    (void)closest_check(command, {"10.0.0.9"}, read_script);
    for (const auto& probe : translate_check(command, {"10.0.0.9"}, read_script).probes) {
      const auto check = health::check_text(probe.check, health::loopback_address);
      RELEVO_ASSERT(health::parse_check(check, health::loopback_address).has_value(), "invalid check: {}", check);
    }
  }
  // Without a backslash, keepalived and a shell split quoted words in the same way.
  if (const auto command = to_shell_command(text); command && command->find('\\') == std::string::npos)
    RELEVO_ASSERT(split_quoted(*command) == split_quoted(text), "the arguments change: {}", *command);
  return 0;
}

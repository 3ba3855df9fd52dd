// Reads --output-format.
#include "cli/compat/pcs/output_format.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"

namespace relevo::cli::pcs {

Result<OutputFormat> output_format(const Arguments& arguments) {
  if (!arguments.options.contains("--output-format")) return arguments.json ? OutputFormat::json : OutputFormat::text;
  const auto name = arguments.option("--output-format");
  if (name == "text") return OutputFormat::text;
  if (name == "cmd") return OutputFormat::cmd;
  if (name == "json") return OutputFormat::json;
  return fail(ErrorKind::invalid, msg::pcs::invalid_output_format(name));
}

std::string command_list_text(const std::vector<std::string>& commands) {
  return commands.empty() ? std::string() : join(commands, ";\n") + "\n";
}

}  // namespace relevo::cli::pcs

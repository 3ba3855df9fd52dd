// Reads RELEVO_PCS_VERSION.
#include "cli/compat/pcs/emulated_version.hpp"

#include <cstdlib>
#include <string>

#include "common/message/codes/pcs_options.hpp"

namespace relevo::cli::pcs {
namespace {

std::string setting() {
  const char* value = std::getenv("RELEVO_PCS_VERSION");
  return value == nullptr ? "" : value;
}

bool selects(const std::string& series) { return (setting() + ".").starts_with(series + "."); }

}  // namespace

bool emulates_pcs_0_12() { return selects("0.12"); }

std::string_view emulated_version() { return emulates_pcs_0_12() ? "0.12.0" : "0.11.5"; }

Status check_emulated_version() {
  if (setting().empty() || selects("0.11") || selects("0.12")) return {};
  return fail(ErrorKind::invalid, msg::pcs_options::unknown_version(setting()));
}

}  // namespace relevo::cli::pcs

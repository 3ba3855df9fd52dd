// The common steps of the pcs commands that show a section of the configuration.
#pragma once

#include <functional>

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// The output of a listing in each format.
enum class ListingFormat {
  text,
  cmd,
  pcs_json,    ///< --output-format=json
  relevo_json  ///< --json, which has its own keys in some commands
};

/// Checks the format, reads the CIB and prints the result of `render`. `is_filtered` says that the arguments select a
/// part that only the text and Relevo's JSON can show.
Status show_section(const Arguments& arguments, bool is_filtered,
                    const std::function<Result<std::string>(const cib::Document&, ListingFormat)>& render);

}  // namespace relevo::cli::pcs

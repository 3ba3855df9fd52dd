// Selects the format of a listing and reads the CIB for it.
#include "cli/compat/pcs/config_listing.hpp"

#include <fmt/format.h>

#include "cli/compat/pcs/output_format.hpp"
#include "common/message/codes/pcs_config.hpp"

namespace relevo::cli::pcs {

Status show_section(const Arguments& arguments, bool is_filtered,
                    const std::function<Result<std::string>(const cib::Document&, ListingFormat)>& render) {
  const auto requested = output_format(arguments);
  if (!requested) return pass(requested.error());
  const auto json =
      arguments.options.contains("--output-format") ? ListingFormat::pcs_json : ListingFormat::relevo_json;
  const auto format = *requested == OutputFormat::text  ? ListingFormat::text
                      : *requested == OutputFormat::cmd ? ListingFormat::cmd
                                                        : json;
  if (is_filtered && (format == ListingFormat::cmd || format == ListingFormat::pcs_json))
    return fail(ErrorKind::invalid, msg::pcs_config::filter_needs_text());
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto text = render(session->document(), format);
  if (!text) return pass(text.error());
  fmt::print("{}", *text);
  return {};
}

}  // namespace relevo::cli::pcs

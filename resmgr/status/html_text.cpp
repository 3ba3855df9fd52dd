// Converts crm_mon's text output to an HTML page. render_html() is declared in text.hpp.
#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/status/text.hpp"

namespace relevo::status {
namespace {

/// Returns the CSS class attribute that colors a line as on a terminal. It depends on the wording of the line.
const char* class_of(std::string_view line) {
  const auto has = [&](std::string_view word) { return line.find(word) != std::string_view::npos; };
  if (has("FAILED") || has("UNCLEAN") || has("WITHOUT quorum") || has("OFFLINE") || has(" returned '") ||
      has(" failed"))
    return " class=\"bad\"";
  if (has("standby") || has("maintenance") || has("blocked") || has("unmanaged") || has("Warning:"))
    return " class=\"odd\"";
  return has("Online:") || has(" successful ") || has("Started") || has("Promoted") ? " class=\"good\"" : "";
}

/// Returns the nesting depth of a list item, at two spaces for each level. Returns 0 if the line is not a list item.
std::size_t depth_of(std::string_view line) {
  const auto star = line.find("* ");
  return star == std::string_view::npos || line.find_first_not_of(' ') != star ? 0 : star / 2;
}

}  // namespace

std::string render_html(const ClusterView& cluster, const TextOptions& options, std::int64_t refresh_s) {
  std::string out =
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<title>Cluster Status</title>\n<meta charset=\"utf-8\">\n" +
      (refresh_s > 0 ? fmt::format("<meta http-equiv=\"refresh\" content=\"{}\">\n", refresh_s) : std::string{}) +
      "<style>body { font-family: sans-serif } .good { color: green } .bad { color: #c00 } .odd { color: #a60 "
      "}</style>\n"
      "</head>\n<body>\n";
  std::size_t depth = 0;
  for (const auto& line : split(render(cluster, options), '\n')) {
    const auto next = depth_of(line);
    for (; depth > next; --depth) out += "</ul>\n";
    for (; depth < next; ++depth) out += "<ul>\n";
    if (next > 0)
      out += fmt::format("<li{}>{}</li>\n", class_of(line), xml::escape(line.substr(2 * next + 2)));
    else if (line.ends_with(':'))
      out += fmt::format("<h2>{}</h2>\n", xml::escape(line.substr(0, line.size() - 1)));
    else if (!line.empty())
      out += fmt::format("<p{}>{}</p>\n", class_of(line), xml::escape(trim(line)));
  }
  for (; depth > 0; --depth) out += "</ul>\n";
  return out + "</body>\n</html>\n";
}

}  // namespace relevo::status

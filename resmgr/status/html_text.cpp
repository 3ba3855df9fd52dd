// Prints the lines of crm_mon's output as an HTML page. render_html() is declared in text.hpp.
#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/status/text_parts.hpp"

namespace relevo::status {
namespace {

/// Returns the CSS class attribute that colors a line.
const char* class_of(const StatusLine& line) {
  switch (line.style) {
    case LineStyle::good:
      return " class=\"good\"";
    case LineStyle::warning:
      return " class=\"odd\"";
    case LineStyle::bad:
      return " class=\"bad\"";
    case LineStyle::plain:
      break;
  }
  return "";
}

StatusLines cluster_option_items(const ClusterView& cluster) {
  return {
      list_item(1, cluster.fencing_enabled ? "STONITH of failed nodes enabled" : "STONITH of failed nodes disabled"),
      list_item(1, cluster.symmetric ? "Cluster is symmetric" : "Cluster is asymmetric"),
      list_item(1, "No quorum policy: " + cluster.no_quorum_policy)};
}

}  // namespace

std::string render_html(const ClusterView& cluster, const TextOptions& options, std::int64_t refresh_s,
                        const HtmlHead& head) {
  std::string out =
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<title>" + xml::escape(head.title) +
      "</title>\n<meta charset=\"utf-8\">\n" +
      (refresh_s > 0 ? fmt::format("<meta http-equiv=\"refresh\" content=\"{}\">\n", refresh_s) : std::string{}) +
      "<style>body { font-family: sans-serif } .good { color: green } .bad { color: #c00 } .odd { color: #a60 "
      "}</style>\n" +
      (head.stylesheet.empty() ? ""
                               : fmt::format("<link rel=\"stylesheet\" href=\"{}\">\n", xml::escape(head.stylesheet))) +
      "</head>\n<body>\n";
  std::size_t depth = 0;
  auto lines = status_lines(cluster, options);
  if (options.cluster_options) add_section(lines, "Config Options", cluster_option_items(cluster));
  for (const auto& line : lines) {
    for (; depth > line.depth; --depth) out += "</ul>\n";
    for (; depth < line.depth; ++depth) out += "<ul>\n";
    if (line.depth > 0)
      out += fmt::format("<li{}>{}</li>\n", class_of(line), xml::escape(content_of(line)));
    else if (line.kind == LineKind::title)
      out += fmt::format("<h2>{}</h2>\n", xml::escape(line.text));
    else if (!line.text.empty())
      out += fmt::format("<p{}>{}</p>\n", class_of(line), xml::escape(trim(line.text)));
  }
  for (; depth > 0; --depth) out += "</ul>\n";
  return out + "</body>\n</html>\n";
}

}  // namespace relevo::status

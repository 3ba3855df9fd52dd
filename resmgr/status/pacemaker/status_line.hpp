// One line of the status text, with the facts that filters and the HTML output need. They never search its text.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::status {

/// The role of a line in the layout. The last three are list items that head the lines of their members.
enum class LineKind { paragraph, title, item, group, clone, bundle };

/// The color of a line in the HTML output, in ascending order of severity.
enum class LineStyle { plain, good, warning, bad };

struct StatusLine {
  LineKind kind = LineKind::paragraph;
  std::size_t depth = 0;  ///< the nesting level of a list item, from 1; otherwise 0
  std::string text{};     ///< without the bullet, the node list, and the colon of a title
  LineStyle style = LineStyle::plain;
  std::vector<std::string> nodes{};      ///< the nodes that the line is about
  bool lists_nodes = false;              ///< `nodes` is printed after the text, as `[ n1 n2 ]`
  std::vector<std::string> resources{};  ///< the resources that the line names; a heading has its own ID first

  bool operator==(const StatusLine&) const = default;
};
using StatusLines = std::vector<StatusLine>;

/// Compares names in natural order, ignoring case: `n2` sorts before `n10`.
[[nodiscard]] bool natural_less(std::string_view a, std::string_view b);

/// Returns a list item.
[[nodiscard]] StatusLine list_item(std::size_t depth, std::string text, LineStyle style = LineStyle::plain);
/// Returns a list item that ends with the nodes in natural order, such as `Online: [ n1 n2 n10 ]`.
[[nodiscard]] StatusLine node_list_item(std::size_t depth, std::string text, std::vector<std::string> nodes,
                                        LineStyle style = LineStyle::plain);
/// Appends an empty line, a title and the items. Appends nothing if there are no items.
void add_section(StatusLines& out, std::string title, const StatusLines& items);
/// Appends an empty line and a title.
void add_title(StatusLines& out, std::string title);

/// Returns the text of the line with its node list.
[[nodiscard]] std::string content_of(const StatusLine& line);
/// Returns the line as plain text, without a newline.
[[nodiscard]] std::string plain_text(const StatusLine& line);
/// Returns the lines as plain text. Each line ends with a newline.
[[nodiscard]] std::string plain_text(const StatusLines& lines);

}  // namespace relevo::status

// Writes XML with headings, terminal colors or namespace prefixes for the access rights.
#include "resmgr/cib/acl/access_text.hpp"

#include "common/xml/tree.hpp"

namespace relevo::cib::acl {
namespace {

struct AccessMark {
  const char *name, *heading, *color;
};
/// In the order of Access.
constexpr AccessMark access_marks[] = {
    {"readable", "READABLE", "\033[34m"}, {"writable", "WRITABLE", "\033[32m"}, {"denied", "~DENIED~", "\033[31m"}};

std::string attribute_text(const pugi::xml_node& element, bool declares_namespaces) {
  std::string text;
  for (const auto& attribute : element.attributes())
    text += fmt::format(" {}=\"{}\"", attribute.name(), xml::escape(attribute.value()));
  if (declares_namespaces)
    for (const auto& mark : access_marks)
      text += fmt::format(" xmlns:pcmk-access-{0}=\"http://clusterlabs.org/ns/pacemaker/access/{0}\"", mark.name);
  return text;
}

void append_marked(std::string& text, const pugi::xml_node& element, const AccessMap& selected, Notation notation,
                   const std::string& indent) {
  const auto& mark = access_marks[static_cast<std::size_t>(access_to(selected, element))];
  const bool is_top = indent.empty(), is_marked = is_top || selected.contains(element);
  std::string name = element.name();
  if (is_marked && notation == Notation::xml_namespace) name = fmt::format("pcmk-access-{}:{}", mark.name, name);
  if (is_marked && notation == Notation::text)
    text += fmt::format("{0}{1}{0}vvv---[ {2} ]---vvv\n", indent, is_top ? "" : "\n", mark.heading);
  const auto* const color = notation == Notation::color ? mark.color : "";
  const auto* const reset = notation == Notation::color ? "\033[0m" : "";
  text += fmt::format("{}{}<{}{}", indent, color, name,
                      attribute_text(element, is_top && notation == Notation::xml_namespace));
  if (!element.first_child()) {
    text += fmt::format("/>{}\n", reset);
    return;
  }
  text += ">\n";
  for (const auto& child : element.children()) append_marked(text, child, selected, notation, indent + "  ");
  text += fmt::format("{}{}</{}>{}\n", indent, color, name, reset);
}

}  // namespace

std::string access_text(const pugi::xml_node& element, const AccessMap& selected, Notation notation) {
  std::string text;
  append_marked(text, element, selected, notation, "");
  return text;
}

}  // namespace relevo::cib::acl

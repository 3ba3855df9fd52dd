// Computes a digest of the canonical XML of a configuration. Unlike the fingerprint, it covers IDs and element order.
#include "resmgr/model/digest.hpp"

#include <algorithm>

#include "common/xml/tree.hpp"
#include "resmgr/events/log/event_log.hpp"

namespace relevo::events {
namespace {

/// Writes an element with its attributes sorted by name. XML text cannot contain the separator, a NUL.
void append_canonical(std::string& text, const pugi::xml_node& element) {
  std::vector<std::pair<std::string_view, std::string_view>> attributes;
  for (const auto& attribute : element.attributes()) attributes.emplace_back(attribute.name(), attribute.value());
  std::sort(attributes.begin(), attributes.end());
  text.append("<").append(element.name()).push_back('\0');
  for (const auto& [name, value] : attributes) text.append(name).append("=").append(value).push_back('\0');
  for (auto child = xml::first_element(element); child; child = xml::next_element(child)) append_canonical(text, child);
  text += '>';
}

}  // namespace

std::string configuration_digest(const cib::Document& document) {
  std::vector<pugi::xml_node> sections;
  for (auto one = xml::first_element(document.configuration()); one; one = xml::next_element(one))
    sections.push_back(one);
  std::sort(sections.begin(), sections.end(),
            [](const auto& a, const auto& b) { return std::string_view(a.name()) < b.name(); });
  std::string text(xml::attribute_or(document.root(), "validate-with"));
  for (const auto& section : sections) append_canonical(text, section);
  return model::md5_hex(text);
}

}  // namespace relevo::events

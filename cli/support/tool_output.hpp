// The output of the Pacemaker tools, as --output-as and --output-to select it.
//
// A command produces both its text and its XML. Only the selected format is written. Outside with_output(), text goes
// to standard output, so `crm` and `pcs` can call the same functions as the tools.
#pragma once

#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <pugixml.hpp>

namespace relevo::cli::pacemaker {

/// The parameters of with_output().
struct OutputRequest {
  std::string program;
  std::string arguments;    ///< the command line after the name of the program
  std::string format;       ///< text, xml or none
  std::string destination;  ///< a file, or `-` for standard output
};

/// Runs a command, writes its output, and returns its exit code.
/// The command does not run if the format is unknown or the destination cannot be opened.
int with_output(const OutputRequest& request, const std::function<int()>& command);

/// Writes text if the format is text.
void write_text(std::string_view text);
/// Formats and writes one line if the format is text.
template <class... Args>
void write_line(fmt::format_string<Args...> format, Args&&... args) {
  write_text(fmt::format(format, std::forward<Args>(args)...) + "\n");
}
/// Writes text that has no XML form of its own. In XML, it becomes the output of a `command` element.
void write_document(std::string_view text);
/// Writes an error line to standard error, or to the `status` element if the format is XML.
void write_error(std::string_view line);

/// Returns the `pacemaker-result` element. If the format is not XML, returns a null node, which discards all children.
[[nodiscard]] pugi::xml_node xml_result();
/// Appends an element with these attributes, and returns it.
pugi::xml_node add_element(pugi::xml_node parent, const char* name,
                           std::initializer_list<std::pair<const char*, std::string_view>> attributes = {});
/// Appends an element that contains text, and returns it.
pugi::xml_node add_text_element(pugi::xml_node parent, const char* name, std::string_view text);
/// Adds an attribute unless its value is empty.
void add_optional_attribute(pugi::xml_node element, const char* name, std::string_view value);

}  // namespace relevo::cli::pacemaker

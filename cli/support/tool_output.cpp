// Redirects the output of a Pacemaker tool, and wraps its XML in a `pacemaker-result` element.
#include "cli/support/tool_output.hpp"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <vector>

#include "cli/support/pacemaker_exit.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/session.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pacemaker {
namespace {

struct OutputChannels {
  std::FILE* text = stdout;  ///< null unless the format is text
  pugi::xml_node result{};
  std::vector<std::string> errors{};
};

OutputChannels channels;  // Like the standard streams that they replace, these belong to the process.

/// Arguments and the output of agents can contain bytes that XML does not allow.
std::string valid_xml_text(std::string_view text) {
  std::string valid;
  for (auto bad = xml::first_bad_character(text); bad != std::string_view::npos; bad = xml::first_bad_character(text)) {
    valid.append(text.substr(0, bad)).append("?");
    text.remove_prefix(bad + 1);
  }
  return valid.append(text);
}

/// Formats an element. Text with line breaks becomes a CDATA section, so that scripts can search it line by line.
std::string format_element(const pugi::xml_node& element, const std::string& indent) {
  auto text = fmt::format("{}<{}", indent, element.name());
  for (const auto& attribute : element.attributes())
    text += fmt::format(" {}=\"{}\"", attribute.name(), xml::escape(attribute.value()));
  if (!element.first_child()) return text + "/>\n";
  text += '>';
  if (element.text()) {
    const std::string_view value = element.text().get();
    const auto has = [value](std::string_view part) { return value.find(part) != std::string_view::npos; };
    text += has("\n") && !has("]]>") && !has("\r") ? fmt::format("<![CDATA[{}]]>", value) : xml::escape(value);
  } else {
    text += '\n';
    for (const auto& child : element.children())
      if (child.type() == pugi::node_element) text += format_element(child, indent + "  ");
    text += indent;
  }
  return fmt::format("{}</{}>\n", text, element.name());
}

void write_xml_result(std::FILE* file, int code) {
  auto status = add_element(channels.result, "status", {{"code", std::to_string(code)}, {"message", exit_text(code)}});
  const auto errors = channels.errors.empty() ? pugi::xml_node() : status.append_child("errors");
  for (const auto& line : channels.errors) add_text_element(errors, "error", line);
  std::fputs(format_element(channels.result, "").c_str(), file);
}

int report_write_error(const OutputRequest& request) {
  return report(request.program.c_str(), Error(msg::session::write_failed(request.destination, std::strerror(errno))));
}

}  // namespace

int with_output(const OutputRequest& request, const std::function<int()>& command) {
  if (request.format != "text" && request.format != "xml" && request.format != "none")
    return report(request.program.c_str(), Error(msg::pacemaker_tool::unknown_output_format(request.format)));
  auto* const file = request.destination == "-" ? stdout : std::fopen(request.destination.c_str(), "we");
  if (file == nullptr) return report_write_error(request);
  pugi::xml_document document;
  auto outer = std::exchange(channels, {.text = request.format == "text" ? file : nullptr});
  if (request.format == "xml")
    channels.result = add_element(document.root(), "pacemaker-result",
                                  {{"api-version", "2.25"}, {"request", request.program + " " + request.arguments}});
  const int code = command();
  if (channels.result) write_xml_result(file, code);
  channels = std::move(outer);
  const bool has_failed = std::ferror(file) != 0;
  const bool is_flushed = (file == stdout ? std::fflush(file) : std::fclose(file)) == 0;
  return code == exit_ok && (has_failed || !is_flushed) ? report_write_error(request) : code;
}

void write_text(std::string_view text) {
  if (channels.text != nullptr && !text.empty()) std::fwrite(text.data(), 1, text.size(), channels.text);
}

void write_document(std::string_view text) {
  write_text(text);
  if (!channels.result) return;
  const auto command = add_element(channels.result, "command", {{"code", "0"}});
  add_optional_attribute(add_text_element(command, "output", text), "source", "stdout");
}

void write_error(std::string_view line) {
  if (channels.result)
    channels.errors.emplace_back(line);
  else
    fmt::print(stderr, "{}\n", line);
}

pugi::xml_node xml_result() { return channels.result; }

pugi::xml_node add_element(pugi::xml_node parent, const char* name,
                           std::initializer_list<std::pair<const char*, std::string_view>> attributes) {
  auto element = parent.append_child(name);
  for (const auto& [key, value] : attributes) element.append_attribute(key).set_value(valid_xml_text(value).c_str());
  return element;
}

pugi::xml_node add_text_element(pugi::xml_node parent, const char* name, std::string_view text) {
  auto element = parent.append_child(name);
  element.text().set(valid_xml_text(text).c_str());
  return element;
}

void add_optional_attribute(pugi::xml_node element, const char* name, std::string_view value) {
  if (!value.empty()) element.append_attribute(name).set_value(valid_xml_text(value).c_str());
}

}  // namespace relevo::cli::pacemaker

// Edits the `device` section, and the quorum options that conflict with it.
#include "common/config/edit/quorum_device.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/config/edit/editor.hpp"
#include "common/config/witness_stores.hpp"
#include "common/message/codes/quorum_command.hpp"

namespace relevo::config {
namespace {

/// These options also decide which partition keeps quorum, so they cannot be combined with a device.
/// Source: votequorum(5), "two_node", "qdevice".
bool conflicts_with_device(std::string_view key) {
  constexpr std::array<std::string_view, 6> keys{
      "two_node",         "last_man_standing",     "last_man_standing_window",
      "auto_tie_breaker", "auto_tie_breaker_node", "allow_downscale"};
  return std::ranges::find(keys, key) != keys.end();
}

/// Returns the indentation of the first option in a quorum section, or an empty string. An option that is commented
/// out counts too. The options of subsections do not count.
std::string quorum_indent(const Editor& editor) {
  for (const auto* quorum : find_sections(editor.root(), "quorum"))
    for (auto number = quorum->line + 1; number < quorum->closing_line; ++number) {
      const bool is_nested = std::ranges::any_of(quorum->sections, [number](const Section& inner) {
        return inner.line <= number && number <= inner.closing_line;
      });
      if (!is_nested && editor.line(number).find(':') != std::string::npos) return editor.indent(number);
    }
  return {};
}

/// Returns the lines of the section. `indent` is the indentation of one level.
std::vector<std::string> device_lines(const DeviceOptions& options, const std::string& indent) {
  const auto inner = indent + indent;
  std::vector<std::string> out = {indent + "device {", inner + "model: " + options.model};
  for (const auto& [name, value] : options.device) out.push_back(fmt::format("{}{}: {}", inner, name, value));
  if (!options.net.empty()) out.push_back(inner + options.model + " {");
  for (const auto& [name, value] : options.net) out.push_back(fmt::format("{}{}{}: {}", inner, indent, name, value));
  if (!options.net.empty()) out.push_back(inner + "}");
  out.push_back(indent + "}");
  return out;
}

}  // namespace

Result<AddedDevice> add_device(std::string_view text, std::string_view file, const DeviceOptions& options) {
  auto editor = Editor::parse(text, file);
  if (!editor) return pass(editor.error());
  if (!sections_at(editor->root(), "quorum.device").empty())
    return fail(ErrorKind::exists, msg::quorum_command::device_exists());
  const auto quorum_sections = find_sections(editor->root(), "quorum");
  if (quorum_sections.empty()) return fail(ErrorKind::not_found, msg::quorum_command::section_missing());
  AddedDevice out;
  for (const auto* quorum : quorum_sections)
    for (const auto& entry : quorum->entries) {
      if (!conflicts_with_device(entry.key)) continue;
      out.removed.emplace_back(trim(editor->line(entry.line)));
      editor->erase(entry.line);
    }
  const auto indent = quorum_indent(*editor);
  editor->append(*quorum_sections.front(), device_lines(options, indent.empty() ? "    " : indent));
  out.text = editor->text();
  return out;
}

Result<AddedDevice> set_witness(std::string_view text, std::string_view file, const WitnessConfig& witness) {
  NamedValues values{{"type", std::string(store_type(witness).name)},
                     {"location", witness.location},
                     {"region", witness.region},
                     {"id", witness.id},
                     {"late_claim", witness.late_claim ? "" : "no"}};
  const auto root = parse_sections(text, file);
  if (root && options_at(*root, "quorum.device")["model"] == "witness")
    return set_options(text, "quorum.device.witness", values).map([](const std::string& changed) {
      return AddedDevice{changed, {}};
    });
  std::erase_if(values, [](const auto& value) { return value.second.empty(); });
  return add_device(text, file, {.device = {}, .net = values, .model = "witness"});
}

Result<std::string> update_device(std::string_view text, const DeviceOptions& options) {
  auto generic = options.device;
  for (const auto& [name, value] : options.net)
    if (name == "algorithm" && options.model == "net") generic.emplace_back("votes", value == "ffsplit" ? "1" : "");
  auto out = set_options(text, "quorum.device", generic);
  if (out) out = set_options(*out, "quorum.device." + options.model, options.net);
  return out ? set_options(*out, "quorum.device.heuristics", options.heuristics) : out;
}

Result<std::string> remove_device(std::string_view text, std::string_view file) {
  auto editor = Editor::parse(text, file);
  if (!editor) return pass(editor.error());
  const auto devices = sections_at(editor->root(), "quorum.device");
  if (devices.empty()) return fail(ErrorKind::not_found, msg::quorum_command::device_not_defined());
  for (const auto* device : devices) editor->erase(*device);
  return editor->text();
}

}  // namespace relevo::config

// Searches the files of a resource for the names of tools and attributes.
#include "cli/session/attribute_writers.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <vector>

#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/metadata/agent_files.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::cli::session {
namespace {

/// The text of everything that a resource runs, as far as this host shows it.
class ResourcePrograms {
 public:
  explicit ResourcePrograms(const pugi::xml_node& primitive) {
    const cib::ResourceView view(primitive);
    const auto& kind = model::agent_class(view.agent_class());
    if (kind.is_fence_agent) return;
    const bool is_found = (kind.follows_ocf_api && add_agent(metadata::find_ocf_agent(view.provider(), view.type()))) ||
                          (kind.uses_systemd && add_units(view)) ||
                          (kind.uses_init_script && add_agent(fmt::format("/etc/init.d/{}", view.type())));
    is_complete_ = is_complete_ && is_found;
    rules::AttributeReader reader(primitive);
    for (auto owner = primitive; owner.attribute("id"); owner = owner.parent())
      for (const auto& parameter :
           reader.settings({owner, cib::ResourceView(owner).template_element()}, "instance_attributes"))
        add_definition(std::string(parameter.value));
  }

  [[nodiscard]] bool is_complete() const { return is_complete_; }
  [[nodiscard]] bool names(std::string_view word) const { return text_.find(word) != std::string::npos; }
  [[nodiscard]] bool names_tool() const {
    return std::ranges::any_of(
        std::initializer_list<std::string_view>{"attrd_updater", "ATTRD_UPDATER", "crm_attribute", "crm_master",
                                                "ocf_promotion_score", "node attribute"},
        [&](std::string_view tool) { return names(tool); });
  }

 private:
  bool add_agent(const std::optional<std::string>& path) {
    auto text = path ? io::read_file(*path).value_or("") : "";
    // The paths in a compiled agent are mostly those of its libraries and state files.
    if (text.starts_with("#!"))
      add_definition(text);
    else
      text_ += text;
    return !text.empty();
  }

  bool add_units(const cib::ResourceView& view) {
    auto arguments = model::unit_members(view.type(), view.own_meta(model::units_attribute));
    arguments.insert(arguments.begin(), {"cat", "--"});
    const auto units = run_tool("systemctl", arguments);
    if (units) add_definition(*units);
    return units.has_value();
  }

  /// Adds a text, and the programs that it names by their absolute paths.
  void add_definition(std::string text) {
    text_ += text + "\n";
    std::ranges::replace_if(
        text, [](char c) { return std::string_view("=\"'`;()").find(c) != std::string_view::npos; }, ' ');
    // systemd allows these prefixes before a program.
    for (const auto& word : words(text))
      if (const auto start = word.find_first_not_of("-+!@:"); start != std::string::npos && word[start] == '/')
        add_program(word.substr(start));
  }

  void add_program(const std::string& path) {
    namespace fs = std::filesystem;
    std::error_code ignored;
    // Other directories can be on storage that hangs. The library of the OCF agents names all tools.
    constexpr std::array directories{"/bin/", "/sbin/", "/lib/", "/usr/", "/opt/", "/etc/", "/root/"};
    if (std::ranges::none_of(directories, [&](const char* one) { return path.starts_with(one); }) ||
        path.ends_with("ocf-shellfuncs") || !programs_.insert(path).second)
      return;
    const auto status = fs::status(path, ignored);
    if (!fs::is_regular_file(status) || (status.permissions() & fs::perms::owner_exec) == fs::perms::none) return;
    const auto text = io::read_file(path);
    is_complete_ = is_complete_ && text.has_value();
    text_ += text.value_or("");
  }

  std::string text_;
  std::set<std::string> programs_;
  bool is_complete_ = true;
};

std::set<std::string_view> transient_attribute_names(const cib::Document& document) {
  std::set<std::string_view> names;
  for (const auto& found : document.section("status").select_nodes("node_state/transient_attributes/*/nvpair"))
    names.insert(xml::attribute_or(found.node(), "name"));
  return names;
}

}  // namespace

std::set<std::string> attributes_written_by(const cib::Document& document, const std::set<std::string>& primitives,
                                            const std::set<std::string>& attributes) {
  const auto transient = transient_attribute_names(document);
  std::set<std::string> written;
  for (const auto& id : primitives) {
    const ResourcePrograms programs(xml::find(document.section("resources"), "primitive", id));
    const bool names_tool = programs.names_tool();
    for (const auto& name : attributes) {
      // Database agents build these names from the ID of the resource, and can store the values permanently.
      const bool is_set = transient.contains(name) || name == "master-" + id || name.starts_with(id + "-");
      if (is_set ? names_tool || !programs.is_complete() : names_tool && programs.names(name)) written.insert(name);
    }
  }
  return written;
}

}  // namespace relevo::cli::session

// Reads unit files and init scripts from disk, without contacting systemd.
#include "resmgr/metadata/services.hpp"

#include <unistd.h>

#include <filesystem>
#include <vector>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/metadata.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::metadata {
namespace {

namespace fs = std::filesystem;

/// systemd's unit search path, in order of precedence.
constexpr const char* unit_search_path[] = {
    "/run/systemd/transient",  "/run/systemd/generator.early", "/etc/systemd/system",
    "/run/systemd/system",     "/run/systemd/generator",       "/usr/local/lib/systemd/system",
    "/usr/lib/systemd/system", "/lib/systemd/system",          "/run/systemd/generator.late"};

/// Returns `worker@.service` for `worker@a.service`, and any other name as it is.
std::string template_of(const std::string& unit) {
  const auto at = unit.find('@');
  return at == std::string::npos ? unit : unit.substr(0, at + 1) + unit.substr(unit.rfind('.'));
}

/// Returns the file that defines a unit, with links resolved. The path is empty if there is none.
fs::path unit_file(const std::string& unit) {
  for (const auto& name : {unit, template_of(unit)})
    for (const auto* dir : unit_search_path)
      if (std::error_code error; fs::exists(fs::path(dir) / name, error))
        return fs::canonical(fs::path(dir) / name, error);
  return {};
}

/// Returns the unit that an alias stands for, and any other name as it is.
std::string primary_name(const std::string& unit) {
  const auto file = unit_file(unit).filename().string();
  if (!file.ends_with(unit.substr(unit.rfind('.')))) return unit;
  const auto at = unit.find('@'), template_at = file.find("@.");
  return at == std::string::npos || template_at == std::string::npos ? file
                                                                     : file.substr(0, template_at) + unit.substr(at);
}

/// Returns whether `systemctl enable` has made another unit start this one.
bool is_enabled(const std::string& unit) {
  std::error_code error;
  for (const auto& entry : fs::directory_iterator("/etc/systemd/system", error)) {
    const auto kind = entry.path().extension();
    if ((kind == ".wants" || kind == ".requires" || kind == ".upholds") && fs::is_symlink(entry.path() / unit, error))
      return true;
  }
  return false;
}

bool is_enabled_script(const std::string& script) {
  std::error_code error;
  for (const auto* runlevel : {"/etc/rc2.d", "/etc/rc3.d", "/etc/rc5.d"})
    for (const auto& entry : fs::directory_iterator(runlevel, error))
      if (const auto name = entry.path().filename().string();
          name.size() > 3 && name[0] == 'S' && name.substr(3) == script)
        return true;
  return false;
}

/// The defaults that the generated metadata suggests, in seconds.
struct ServiceTimes {
  const char* timeout;     ///< the timeout of start, stop, status and monitor
  const char* interval;    ///< the monitor interval
  bool is_script = false;  ///< an init script also has the actions restart and force-reload
};

std::string service_xml(const std::string& name, const std::string& summary, const std::string& description,
                        const ServiceTimes& times) {
  pugi::xml_document document;
  auto agent = document.append_child("resource-agent");
  xml::set_attribute(agent, "name", name);
  xml::set_attribute(agent, "version", "0.1");
  agent.append_child("version").text().set("1.1");
  for (const auto& [kind, text] : {std::pair{"longdesc", description}, std::pair{"shortdesc", summary}}) {
    auto node = agent.append_child(kind);
    xml::set_attribute(node, "lang", "en");
    node.text().set(text.c_str());
  }
  agent.append_child("parameters");
  auto actions = agent.append_child("actions");
  for (const auto* action : {"start", "stop", "status", "restart", "force-reload", "monitor", "meta-data"}) {
    const std::string_view task = action;
    if (!times.is_script && (task == "restart" || task == "force-reload")) continue;
    auto node = actions.append_child("action");
    xml::set_attribute(node, "name", task);
    xml::set_attribute(node, "timeout", task == "meta-data" ? "5" : times.timeout);
    if (task == "monitor") xml::set_attribute(node, "interval", times.interval);
  }
  return "<?xml version=\"1.0\"?>\n" + xml::print(agent);
}

/// Returns the value of `keyword` in the script's INIT INFO block. A value may continue on indented lines.
std::string init_info_value(const std::string& script, std::string_view keyword) {
  std::string text;
  bool inside = false, found = false;
  for (const auto& line : split(script, '\n')) {
    if (line.starts_with("### BEGIN INIT INFO")) inside = true;
    if (line.starts_with("### END INIT INFO")) break;
    if (!inside || !line.starts_with('#')) continue;
    const auto content = std::string_view(line).substr(1);
    if (trim(content).starts_with(keyword)) {
      text = trim(trim(content).substr(keyword.size()));
      found = true;
    } else if (found) {
      const bool is_continuation = content.starts_with("  ") || content.starts_with("\t");
      if (!is_continuation) break;
      text += (text.empty() ? "" : " ") + std::string(trim(content));
    }
  }
  return text;
}

}  // namespace

std::set<std::string> systemd_units() {
  constexpr std::string_view suffix = ".service";
  std::set<std::string> units;
  std::error_code error;
  if (!fs::is_directory("/run/systemd/system", error)) return units;
  for (const auto* dir : unit_search_path)
    for (const auto& entry : fs::directory_iterator(dir, error)) {
      const auto name = entry.path().filename().string();
      if (name.ends_with(suffix)) units.insert(name.substr(0, name.size() - suffix.size()));
    }
  return units;
}

Result<std::string> unit_metadata(const std::string& unit) {
  const auto name = model::full_unit_name(unit);
  const auto text = io::read_file(unit_file(name).string(), 1U << 20);
  if (!text) return fail(ErrorKind::not_found, msg::metadata::unit_missing(template_of(name)));
  std::string description;
  for (const auto& line : split(*text, '\n'))
    if (line.starts_with("Description=")) description = trim(std::string_view(line).substr(12));
  return service_xml(unit, "systemd unit " + template_of(name), description.empty() ? unit : description,
                     {"100", "60"});
}

UserMessage enabled_service_warning(const std::string& standard, const std::string& type) {
  if (!model::agent_class(standard).is_system_service) return {};
  const auto unit = primary_name(model::full_unit_name(type));
  const auto file = unit_file(unit);
  // A unit that was generated from an init script is enabled by the script's links.
  const bool is_script = file.empty() || file.parent_path() == "/run/systemd/generator.late";
  if (is_script ? !is_enabled_script(type) : !is_enabled(unit)) return {};
  return msg::metadata::service_enabled(is_script ? type : unit,
                                        is_script ? "update-rc.d " + type + " disable" : "systemctl disable " + unit);
}

Result<std::string> script_metadata(const std::string& script) {
  const auto path = "/etc/init.d/" + script;
  const auto text = io::read_file(path, 1U << 20);
  if (!text || ::access(path.c_str(), X_OK) != 0)
    return fail(ErrorKind::not_found, msg::metadata::program_missing("/etc/init.d", script));
  const auto summary = init_info_value(*text, "Short-Description:"),
             description = init_info_value(*text, "Description:");
  return service_xml(script, summary.empty() ? "init script " + path : summary,
                     description.empty() ? script : description, {"15", "15", true});
}

}  // namespace relevo::metadata

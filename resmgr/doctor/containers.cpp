// Parses the command line of a container. Source: podman-run(1) and docker-run(1).
#include "resmgr/doctor/containers.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/container.hpp"
#include "resmgr/doctor/unit_properties.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::doctor {
namespace {

bool is_container_engine(const std::string& program) {
  const auto name = program.substr(program.rfind('/') + 1);
  return name == "podman" || name == "docker";
}

/// Returns whether the next word is the value of this option of `run`.
bool takes_next_word(const std::string& option) {
  constexpr std::string_view switches =
      " detach disable-content-trust env-host http-proxy init interactive no-healthcheck no-hostname no-hosts"
      " oom-kill-disable passwd privileged publish-all quiet read-only read-only-tmpfs replace rm rmi rootfs sig-proxy"
      " tls-verify tty unsetenv-all use-api-socket ";
  if (option == "--" || option.find('=') != std::string::npos) return false;
  if (option.starts_with("--")) return switches.find(" " + option.substr(2) + " ") == std::string_view::npos;
  return option.find_first_not_of("ditPq", 1) == option.size() - 1;
}

/// Returns the words of the last ExecStart= in a unit's files, with %i replaced.
/// `systemctl show` omits the quotes, so the second word of an option's value would look like the image.
std::vector<std::string> start_command_in(const std::string& files, const std::string& unit) {
  std::string joined;
  for (const auto& raw : split(files, '\n'))
    if (const std::string line(trim(raw)); !line.starts_with('#') && !line.starts_with(';'))
      joined += line.ends_with('\\') ? line.substr(0, line.size() - 1) + " " : line + "\n";
  const auto lines = UnitProperties(joined).lines("ExecStart");
  if (lines.empty()) return {};
  auto line = lines.back();
  line.erase(0, line.find_first_not_of("-:+! "));
  const auto instance = unit.substr(0, unit.rfind('.')).substr(unit.find('@') + 1);
  for (auto at = line.find("%i"); at != std::string::npos; at = line.find("%i", at + instance.size()))
    line.replace(at, 2, instance);
  return UnitProperties("ExecStart=" + line).list("ExecStart");
}

std::string image_id(const ServiceHost& host, const ResourceCheck& check, const Container& container,
                     const Launch& launch) {
  constexpr std::size_t id_length = 64;
  auto command = container.engine;
  command.insert(command.end(), {"image", "inspect", "--format", "{{.Id}}", "--", container.image});
  const auto text = join(command, " ");
  const bool is_rootless = !launch.identity.empty() && command[0].ends_with("podman");
  // Skip the query if it would read the wrong image store, or create one below a mount point of the cluster.
  if (is_rootless || text.find('%') != std::string::npos ||
      mentions_any(text + " /var/lib/containers/storage /var/lib/docker", check.later_mount_points))
    return unknown_image_id;
  const auto result = run_like(host, launch, command);
  if (!result) return unknown_image_id;
  if (result->exit_code != 0)
    return mentions_any(to_lower(result->output), {"no such image", "image not known"}) ? "" : unknown_image_id;
  auto id = result->output.substr(0, result->output.find('\n'));
  id.erase(0, id.find(':') + 1);
  return id.size() == id_length ? id : unknown_image_id;
}

}  // namespace

std::optional<Container> find_container(const ServiceHost& host, const ResourceCheck& check,
                                        const std::map<std::string, std::string>& environment) {
  const auto unit = model::full_unit_name(check.type);
  const auto files = host.run({"systemctl", "cat", "--", unit}, "");
  const auto command = expand_arguments(start_command_in(files ? files->output : "", unit), environment);
  auto word = std::ranges::find(command, "run");
  if (word == command.end() || !is_container_engine(command[0])) return std::nullopt;
  Container container{{command.begin(), word}};
  if (container.engine.back() == "container") container.engine.pop_back();
  if (std::ranges::count(container.engine, "compose") != 0) return std::nullopt;
  bool has_image = true;
  for (++word; word != command.end() && word->starts_with('-'); ++word) {
    auto option = *word;
    if (takes_next_word(option) && word + 1 != command.end()) option += "=" + *++word;
    container.uses_host_network |= option == "--network=host" || option == "--net=host";
    has_image &= option != "--rootfs";
  }
  if (has_image && word != command.end()) container.image = *word;
  return container;
}

Images inspect_images(const ServiceHost& host, const ResourceCheck& check, const Launch& launch) {
  if (launch.command.empty() || !is_container_engine(launch.command[0])) return {};
  const auto container = find_container(host, check, launch.environment);
  if (!container || container->image.empty()) return {};
  return {{container->image, image_id(host, check, *container, launch)}};
}

std::vector<UserMessage> image_differences(const std::map<std::string, Images>& by_node) {
  constexpr std::size_t shown_length = 12;
  std::vector<UserMessage> differences;
  std::map<std::string, std::pair<std::string, std::string>> first_seen;
  for (const auto& [node, images] : by_node)
    for (const auto& [image, id] : images) {
      if (id.empty() || id == unknown_image_id) continue;
      const auto& [other, other_id] = first_seen.try_emplace(image, node, id).first->second;
      if (id != other_id)
        differences.push_back(msg::container::image_differs(image, other_id.substr(0, shown_length), other,
                                                            id.substr(0, shown_length), node));
    }
  return differences;
}

std::vector<UserMessage> image_problems(const std::map<std::string, Images>& by_node) {
  auto problems = image_differences(by_node);
  for (auto& one : problems) one = join_messages({one, msg::container::fix_image()}, ". ");
  return problems;
}

}  // namespace relevo::doctor

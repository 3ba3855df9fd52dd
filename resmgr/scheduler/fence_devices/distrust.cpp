// Reads and writes the list of distrusted fence devices. Its entries are `DIGEST DEVICE NODE`, separated by semicolons.
#include "resmgr/scheduler/fence_devices/distrust.hpp"

#include <fmt/format.h>

#include <set>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::fencer {
namespace {

constexpr const char* distrust_attribute = "relevo-distrusted-devices";

/// IDs and the order of the parameters are left out, so that rewriting a device unchanged does not end its distrust.
void collect_settings(const pugi::xml_node& element, std::set<std::string>& settings) {
  if (const auto type = xml::attribute(element, "type")) settings.emplace(*type);
  for (const auto& set : element.children("instance_attributes"))
    for (const auto& pair : set.children("nvpair"))
      settings.insert(fmt::format("{}={}", xml::attribute_or(pair, "name", xml::attribute_or(pair, "id-ref")),
                                  xml::attribute_or(pair, "value")));
}

}  // namespace

std::string device_digest(const cib::Document& document, std::string_view device) {
  const auto resources = document.section("resources");
  const auto primitive = xml::find(resources, "primitive", device);
  if (!primitive) return {};
  std::set<std::string> settings;
  // A device inherits parameters from its group or clone, and from its template.
  for (auto element = primitive; element != resources; element = element.parent()) collect_settings(element, settings);
  if (const auto name = xml::attribute(primitive, "template"))
    collect_settings(xml::child(resources, "template", name), settings);
  return model::md5_hex(fmt::format("{}", fmt::join(settings, "\n")));
}

std::vector<DeviceUse> distrusted_devices(const cib::Document& document) {
  std::vector<DeviceUse> devices;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto& entry : split(xml::attribute_or(state, distrust_attribute), ';'))
      if (const auto fields = words(entry); fields.size() == 3 && fields[0] == device_digest(document, fields[1]))
        devices.push_back({fields[1], fields[2], fields[0]});
  return devices;
}

bool publish_distrust(cib::Document& document, std::string_view dc_uuid, const std::vector<DeviceUse>& devices) {
  std::vector<std::string> entries;
  entries.reserve(devices.size());
  for (const auto& [device, target, digest] : devices)
    entries.push_back(fmt::format("{} {} {}", digest, device, target));
  bool changed = false;
  auto status = document.section("status");
  // An administrator can delete the state of a member.
  if (!entries.empty() && !xml::child(status, "node_state", dc_uuid))
    xml::set_attribute(status.append_child("node_state"), "id", dc_uuid);
  for (auto state : status.children("node_state")) {
    const bool holds_list = !entries.empty() && xml::attribute_or(state, "id") == dc_uuid;
    changed |= holds_list ? xml::set_attribute(state, distrust_attribute, join(entries, ";"))
                          : state.remove_attribute(distrust_attribute);
  }
  return changed;
}

}  // namespace relevo::fencer

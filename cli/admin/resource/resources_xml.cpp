// Takes the resource elements from the XML status that crm_simulate prints.
#include "cli/admin/resource/resources_xml.hpp"

#include <utility>

#include "resmgr/status/pacemaker/status_xml.hpp"

namespace relevo::cli::resource_admin {

void add_resource_status(pugi::xml_node parent, const scheduler::ClusterState& cluster,
                         std::optional<scheduler::ResourceIndex> only) {
  if (!parent) return;
  auto shown = status::read_basic_status(cluster);
  if (only) {
    auto selected = status::read_resource_status(cluster, *only);
    shown.resources = std::move(selected.resources);
    shown.collections = std::move(selected.collections);
  }
  xml::Writer writer;
  writer.open("status");
  status::pacemaker::write_status_xml(writer, shown, {.format = status::OutputFormat::crm_simulate});
  writer.close();
  pugi::xml_document document;
  document.load_string(writer.take().c_str());
  for (const auto& element : document.first_child().child("resources").children()) {
    parent.append_copy(element);
    if (only) break;  // A cloned resource has one element for each instance.
  }
}

}  // namespace relevo::cli::resource_admin

// Uses any bytes as the content of every file and the output of every tool that the storage and SELinux checks read.
#include <cstdlib>

#include "resmgr/doctor/selinux.hpp"
#include "resmgr/doctor/storage.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::doctor;
  using Kind = StorageResource::Kind;
  const std::string text(reinterpret_cast<const char*>(data), size);
  const HostView host{[&](const auto&) { return std::optional(text); },
                      [](const std::string& pattern) { return std::vector{pattern}; },
                      // All included files are one file, because each of them would otherwise include the others.
                      [](const std::string& path) { return path.starts_with("/dev/") ? path : "/file"; },
                      [](const std::string& path) { return path.size() % 2 == 0; },
                      [&](const auto&, const auto&) { return std::optional(text); }, "/compat"};
  for (const auto kind : {Kind::drbd, Kind::file_system, Kind::volume_group, Kind::unit}) {
    const StorageResource resource{kind, "id", "type", {{"drbd_resource", "r0"}, {"vgname", "vg"}, {"device", text}}};
    for (const auto& problem : check_storage(host, resource))
      if (!checks_of(resource).contains(problem.check) || problem.remedy.empty()) std::abort();
  }
  if (read_denials(host, {}).count > size) std::abort();
  return 0;
}

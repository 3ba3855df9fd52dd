// Lists the DLM lockspaces in sysfs.
#include "common/io/dlm.hpp"

#include <algorithm>
#include <filesystem>

namespace relevo::io {

std::vector<std::string> dlm_lockspaces() {
  std::vector<std::string> names;
  // The directory is missing until the kernel module is loaded.
  std::error_code error;
  for (std::filesystem::directory_iterator entry("/sys/kernel/dlm", error), end; !error && entry != end;
       entry.increment(error))
    names.push_back(entry->path().filename().string());
  std::ranges::sort(names);
  return names;
}

}  // namespace relevo::io

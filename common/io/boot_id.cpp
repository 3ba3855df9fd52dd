// Reads the identity of this boot from /proc.
#include "common/io/boot_id.hpp"

#include "common/base/text.hpp"
#include "common/io/file.hpp"

namespace relevo::io {

std::string boot_id() {
  // Containers share the kernel's boot id, so the start time of their init process is part of the result.
  const auto kernel = read_file("/proc/sys/kernel/random/boot_id");
  const auto init = read_file("/proc/1/stat");
  if (!kernel || !init) return {};
  // proc(5): the command name is field 2 and may contain spaces; the start time is field 22.
  constexpr std::size_t start_time_after_name = 19;
  const auto fields = words(std::string_view(*init).substr(init->rfind(')') + 1));
  if (fields.size() <= start_time_after_name) return {};
  return std::string(trim(*kernel)) + "/" + fields[start_time_after_name];
}

}  // namespace relevo::io

// The static files of the web UI, which are embedded in the program at build time. They are served from memory, so the
// web UI and the daemon always belong to the same release.
#pragma once

#include <string_view>

namespace relevo::cli::hostd::web {

struct File {
  std::string_view path;   ///< the URL path
  std::string_view type;   ///< the value of the Content-Type header
  std::string_view plain;  ///< the uncompressed content, for clients that do not accept gzip
  std::string_view gzip;
};

/// Returns the file with this URL path, or null if there is none.
[[nodiscard]] const File* find_file(std::string_view path);

}  // namespace relevo::cli::hostd::web

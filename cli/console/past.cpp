// Reads and decodes the end of the history file.
#include "cli/console/past.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "common/io/fd.hpp"

namespace relevo::cli::console {

const std::vector<journal::Entry>& Past::entries() {
  constexpr std::int64_t looked_at = 64 << 10;
  const io::Fd file(::open(path_.c_str(), O_RDONLY | O_CLOEXEC));
  struct stat about{};
  if (!file.valid() || ::fstat(file.get(), &about) != 0 || about.st_size == size_) return entries_;
  size_ = about.st_size;
  std::string text(static_cast<std::size_t>(std::min<std::int64_t>(size_, looked_at)), '\0');
  const auto got = ::pread(file.get(), text.data(), text.size(), size_ - static_cast<std::int64_t>(text.size()));
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
  // The first line may be incomplete. decode() skips lines that it cannot parse.
  entries_ = journal::decode(text);
  return entries_;
}

}  // namespace relevo::cli::console

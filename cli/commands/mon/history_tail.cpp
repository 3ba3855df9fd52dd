// Reads and decodes the end of the history file.
#include "cli/commands/mon/history_tail.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "common/io/fd.hpp"

namespace relevo::cli::mon {

const std::vector<events::Entry>& HistoryTail::entries() {
  constexpr std::int64_t tail_size = 64 << 10;
  const io::Fd file(::open(path_.c_str(), O_RDONLY | O_CLOEXEC));
  struct stat info{};
  if (!file.valid() || ::fstat(file.get(), &info) != 0 || info.st_size == size_) return entries_;
  size_ = info.st_size;
  std::string text(static_cast<std::size_t>(std::min<std::int64_t>(size_, tail_size)), '\0');
  const auto got = ::pread(file.get(), text.data(), text.size(), size_ - static_cast<std::int64_t>(text.size()));
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
  // The first line may be incomplete. decode() skips lines that it cannot parse.
  entries_ = events::decode(text);
  return entries_;
}

}  // namespace relevo::cli::mon

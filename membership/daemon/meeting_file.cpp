// Reads and writes the file `last-meeting`, which has the boot ID and the number.
#include "membership/daemon/meeting_file.hpp"

#include <fmt/format.h>
#include <sodium.h>
#include <unistd.h>

#include "common/base/text.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"

namespace relevo::membership {
namespace {

/// A renewal that has failed before its stop must not turn a much later stop into one.
constexpr auto longest_renewal = std::chrono::minutes(2);

}  // namespace

MeetingFile::MeetingFile(const std::string& run_directory) : path_(run_directory + "/last-meeting") {
  // With --root, the run directory can outlast a reboot.
  const auto fields = words(io::read_file(path_, 256).value_or(""));
  if (fields.size() == 2 && fields[0] == io::boot_id()) number_ = parse_uint(fields[1]).value_or(0);
}

void MeetingFile::on_configuration(const Configuration& configuration) {
  if (configuration.kind != Configuration::Kind::regular) return;
  if (configuration.members.size() > 1) return remove();
  if (number_ != 0) return;
  ::randombytes_buf(&number_, sizeof number_);
  // Without the file, the next process only waits for the other node.
  if (const auto written = io::write_file_durably(path_, fmt::format("{} {}\n", io::boot_id(), number_), 0600);
      !written)
    log::write(Level::warning, written.error().reason);
}

void MeetingFile::expect_renewal(Instant now) { renewal_ends_ = now + longest_renewal; }

void MeetingFile::on_stop(Instant now) {
  if (!is_renewing(now)) remove();
}

void MeetingFile::remove() {
  number_ = 0;
  ::unlink(path_.c_str());
}

}  // namespace relevo::membership

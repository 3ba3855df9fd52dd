// Tests which lines of the journal the report of a failed trial shows.
#include <catch2/catch.hpp>

#include "cli/diagnosis/trial/plan/journal_lines.hpp"
#include "common/base/text.hpp"

TEST_CASE("trial: only the messages of and about journald are hidden, whatever a service logs") {
  const std::vector<std::string> of_service{
      "Jan 04 10:00:01 app[30]: cannot open /var/lib/x/db-journal",
      "Jan 04 10:00:01 app[30]: systemd-journald[1]: is only quoted",
      "Jan 04 10:00:02 systemd[1]: journal-shipper.service: Failed with result 'exit-code'."};
  const auto output =
      "Jan 04 10:00:00 systemd-journald[20]: Runtime Journal (/run/log/journal/1) is 8.0M.\n"
      "Jan 04 10:00:00 systemd[1]: Started systemd-journald.service - Journal Service.\n" +
      relevo::join(of_service, "\n") + "\n";
  CHECK(relevo::cli::trial::shown_journal_lines(output) == of_service);
}

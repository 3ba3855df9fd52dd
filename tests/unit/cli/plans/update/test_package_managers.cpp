// Tests the meaning of the exit statuses of package managers, and the search for processes with replaced code.
#include <catch2/catch.hpp>

#include "cli/plans/update/exit_status.hpp"
#include "cli/plans/update/replaced_code.hpp"
#include "common/base/text.hpp"

namespace {

/// Judges the calls as if `&&` joined them.
relevo::cli::update::CommandOutcome outcome_of(const std::vector<std::string>& lines, int status, int runs = 1) {
  std::vector<relevo::cli::update::ProgramCall> calls;
  calls.reserve(lines.size());
  for (const auto& line : lines) calls.push_back({relevo::words(line), !calls.empty()});
  return relevo::cli::update::judge_exit_status(calls, status, runs);
}

}  // namespace

TEST_CASE("update: status 102 of zypper is a success that needs a reboot", "[update]") {
  for (const auto& outcome :
       {outcome_of({"zypper -n refresh", "zypper -n update"}, 102), outcome_of({"env A=1 /usr/bin/zypper patch"}, 102)})
    CHECK((outcome.error.empty() && outcome.needs_reboot && !outcome.must_repeat));
}

TEST_CASE("update: the command runs again if zypper has updated itself or has ended the command early", "[update]") {
  const auto restarted = outcome_of({"zypper -n patch"}, 103);
  CHECK((restarted.error.empty() && restarted.must_repeat && !restarted.needs_reboot));
  for (const auto* next : {"touch /etc/patched", "zypper -n update"}) {
    const auto early = outcome_of({"zypper -n patch", next}, 102);
    CHECK((early.error.empty() && early.must_repeat && early.needs_reboot));
  }
  CHECK_THAT(outcome_of({"zypper -n patch"}, 103, 4).error.text(), Catch::Contains("after 4 runs"));
}

TEST_CASE("update: other statuses fail, with their meaning if the command names the package manager", "[update]") {
  const auto [line, status, text] = GENERATE(table<std::string, int, std::string>({
      {"/root/patch.sh", 102, "status 102. Run 'journalctl"},
      {"/root/patch.sh", 103, "status 103. Run 'journalctl"},
      {"apt-get -y upgrade", 100, "status 100. Run 'journalctl"},
      {"dnf -y upgrade", 1, "status 1. Run 'journalctl"},
      {"dnf check-update", 100, "'dnf check-update' reports available updates"},
      {"dnf -y upgrade", 200, "lock of dnf"},
      {"zypper -n update", 7, "lock of zypper"},
      {"zypper patch-check", 101, "'zypper patch-check' reports available updates"},
      {"zypper -n update", 106, "could not refresh a repository"},
      {"zypper -n update", 107, "installation script"},
  }));
  CHECK_THAT(outcome_of({line}, status).error.text(), Catch::Contains(text));
  CHECK(outcome_of({line}, 0).error.empty());
}

TEST_CASE("update: only deleted code from an installed file counts as replaced", "[update]") {
  using relevo::cli::update::maps_replaced_code;
  const auto map = [](const char* permissions, const char* path) {
    return fmt::format("55-56 r-xp 0 fe:01 1 /usr/bin/a\n7f10-7f20 {} 00026000 fe:01 12    {}\n", permissions, path);
  };
  CHECK(maps_replaced_code(map("r-xp", "/usr/lib/libcrypto.so.3 (deleted)")));
  CHECK(maps_replaced_code(map("r-xp", "/opt/my app/lib.so;65a1 (deleted)")));
  CHECK_FALSE(maps_replaced_code(map("r-xp", "/usr/lib/libcrypto.so.3")));
  CHECK_FALSE(maps_replaced_code(map("r--p", "/usr/lib/locale/locale-archive (deleted)")));
  CHECK_FALSE(maps_replaced_code(map("r-xs", "/memfd:jit (deleted)")));
  CHECK_FALSE(maps_replaced_code(map("r-xp", "/tmp/libjni123.so (deleted)")));
}

TEST_CASE("update: Relevo's daemons are restarted, and other system services are named", "[update]") {
  using relevo::cli::update::service_of_process;
  relevo::cli::update::OutdatedServices outdated;
  for (const auto* cgroups :
       {"0::/init.scope\n", "3:cpu:/\n1:name=systemd:/system.slice/ssh.service\n0::/\n",
        "0::/system.slice/relevo-arbiter.service\n", "0::/system.slice/relevo-update-job.service\n",
        "0::/user.slice/user-0.slice/user@0.service/init.scope\n", "0::/machine.slice/libpod-1.scope/init.scope\n"})
    outdated.add(service_of_process(cgroups));
  CHECK(outdated.others == std::set<std::string>{"relevo-arbiter.service", "ssh.service", "systemd"});
  CHECK_FALSE(outdated.has_relevo_daemon);
  outdated.add(service_of_process("0::/system.slice/system-relevo\\x2dwitness.slice/relevo-witness@1.service\n"));
  CHECK(outdated.has_relevo_daemon);
}

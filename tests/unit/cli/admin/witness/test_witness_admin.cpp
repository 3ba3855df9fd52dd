// Tests for what the setup of a witness reads from the table of mounts.
#include <catch2/catch.hpp>

#include "cli/admin/witness/placement.hpp"

namespace relevo::cli::witness_admin {
namespace {

constexpr auto witness_mounts = R"(20 1 8:1 / / rw - ext4 /dev/sda1 rw
30 20 0:40 / /mnt/a rw - nfs4 nas:/a rw,vers=4.2,clientaddr=192.0.2.11,addr=192.0.2.1
31 20 0:41 / /mnt/a\040b rw - autofs systemd-1 rw
32 31 0:42 / /mnt/a\040b rw - cifs //nas/b rw,addr=192.0.2.2
33 30 0:43 / /mnt/a/local rw - tmpfs tmpfs rw
)";

TEST_CASE("witness setup: the innermost mount of a directory names its server") {
  CHECK(describe_mount("/mnt/a/witness", witness_mounts, "").server == "192.0.2.1");
  CHECK(describe_mount("/mnt/a b", witness_mounts, "").server == "192.0.2.2");
  CHECK(describe_mount("/mnt/a/local/witness", witness_mounts, "").server.empty());
}

TEST_CASE("witness setup: a share is mounted at boot by fstab or by an automount") {
  CHECK(describe_mount("/mnt/a/witness", witness_mounts, "nas:/a /mnt/a/ nfs defaults").is_mounted_at_boot);
  CHECK(describe_mount("/mnt/a b", witness_mounts, "").is_mounted_at_boot);
  for (const auto* fstab : {"/dev/sda1 / ext4 rw", "#nas:/a /mnt/a nfs rw", "nas:/a /mnt/a nfs rw,noauto"})
    CHECK_FALSE(describe_mount("/mnt/a/witness", witness_mounts, fstab).is_mounted_at_boot);
}

}  // namespace
}  // namespace relevo::cli::witness_admin

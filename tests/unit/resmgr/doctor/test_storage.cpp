// Tests for the storage checks of `relevo doctor`, on a host that consists of a table of files.
#include <catch2/catch.hpp>

#include "common/message/codes/doctor.hpp"
#include "resmgr/doctor/storage.hpp"

namespace relevo::doctor {
namespace {

struct TableHost {
  std::map<std::string, std::string> files{{"/usr/lib/drbd/crm-fence-peer.sh", "#!/bin/bash"},
                                           {"/usr/lib/drbd/crm-unfence-peer.sh", "#!/bin/bash"},
                                           {"/compat/cibadmin", ""},
                                           {"/usr/sbin/cibadmin", ""}};
  std::map<std::string, std::string> links{{"/compat/cibadmin", "/usr/bin/relevo"},
                                           {"/usr/sbin/cibadmin", "/usr/bin/relevo"}};
  std::map<std::string, std::string> outputs;  ///< by the tool's name or, for lvmconfig, by its argument

  [[nodiscard]] HostView view() const {
    const auto in = [](const auto& table, const std::string& key) {
      return table.contains(key) ? std::optional(table.at(key)) : std::nullopt;
    };
    return {[=, this](const auto& path) { return in(files, path); },
            [](const std::string& pattern) { return std::vector{pattern}; },
            [=, this](const auto& path) { return in(links, path).value_or(path); },
            [this](const auto& path) { return files.contains(path); },
            [=, this](const auto& tool, const auto& arguments) {
              return in(outputs, tool == "lvmconfig" ? arguments[0] : tool);
            },
            "/compat"};
  }
  /// Returns the code of each problem, with a `!` after a failure.
  [[nodiscard]] std::string check(const StorageResource& resource) const {
    std::string codes;
    for (const auto& one : check_storage(view(), resource))
      codes += fmt::format("{}{} ", one.evidence.code(), one.is_failure ? "!" : "");
    return codes;
  }
  [[nodiscard]] std::string check_drbd(const std::string& text) {
    files["/etc/drbd.conf"] = text;
    return check(drbd);
  }
  StorageResource drbd{StorageResource::Kind::drbd, "data", "drbd", {{"drbd_resource", "r0"}}};
};

std::string drbd_handlers(const std::string& prefix = "") {
  return fmt::format(
      R"(handlers {{ fence-peer "{0}/usr/lib/drbd/crm-fence-peer.sh --timeout 100000000 --dc-timeout 100000000"; )"
      R"(unfence-peer "{0}/usr/lib/drbd/crm-unfence-peer.sh"; }})",
      prefix);
}

std::string fenced_resource(const std::string& prefix = "") {
  return "resource r0 { disk { fencing resource-only; } " + drbd_handlers(prefix) + " }";
}

TEST_CASE("dlm_controld must be installed, and must find Relevo's libraries") {
  TableHost host;
  const StorageResource unit{StorageResource::Kind::dlm_daemon, "dlm", "dlm", {}};
  CHECK(host.check(unit) == "doctor.dlm_daemon_missing! ");
  host.files["/usr/sbin/dlm_controld"] = "";
  const std::string original = "\tlibcpg.so.4 (libc6,x86-64) => /lib/x86_64-linux-gnu/libcpg.so.4\n";
  host.outputs["ldconfig"] = original;
  CHECK(host.check(unit) == "doctor.dlm_wrong_library! ");
  CHECK(host.check({StorageResource::Kind::dlm_daemon, "dlm", "controld", {}, "pacemaker"}).empty());
  host.outputs["ldconfig"] = "\tlibcpg.so.4 (libc6,x86-64) => /usr/lib/relevo-compat/corosync/libcpg.so.4\n" + original;
  CHECK(host.check(unit).empty());
}

TEST_CASE("the lock table of a GFS2 file system must name the cluster") {
  TableHost host;
  StorageResource resource{StorageResource::Kind::gfs2, "fs", "Filesystem", {{"device", "/dev/sdb"}}, "", "web"};
  CHECK(host.check(resource).empty());
  host.outputs["blkid"] = "web:data\n";
  CHECK(host.check(resource).empty());
  host.outputs["blkid"] = "web2:data\n";
  CHECK(host.check(resource) == "doctor.lock_table_differs! ");
  resource.parameters["options"] = "locktable=web:data";
  CHECK(host.check(resource).empty());
}

TEST_CASE("a shared volume group does not count as activated at boot") {
  TableHost host;
  host.outputs["vgs"] = "vg||1\n";
  StorageResource group{StorageResource::Kind::volume_group, "lv", "LVM-activate", {{"vgname", "vg"}}};
  CHECK(host.check(group) == "doctor.group_autoactivated ");
  group.parameters["vg_access_mode"] = "lvmlockd";
  CHECK(host.check(group).empty());
}

TEST_CASE("a DRBD handler must find Relevo's tools on the kernel's PATH") {
  const std::string both = "doctor.handler_lacks_tool! doctor.handler_lacks_tool! ";
  const std::string conditional = "systemctl -q is-active relevo-membershipd && PATH=/compat:$PATH; ";
  TableHost host;
  CHECK(host.check_drbd(fenced_resource()).empty());
  host.links.erase("/usr/sbin/cibadmin");
  CHECK(host.check_drbd(fenced_resource()) == both);
  CHECK(host.check_drbd(fenced_resource("PATH=$PATH:/compat ")) == both);
  for (const auto& prefix :
       {std::string("PATH=/compat:$PATH "), std::string("env PATH=/compat:/usr/bin "), conditional}) {
    CHECK(host.check_drbd(fenced_resource(prefix)).empty());
    CHECK(check_handlers_under_pacemaker(host.view(), host.drbd).empty() == (prefix == conditional));
  }
  host.files.erase("/usr/sbin/cibadmin");
  host.files["/usr/local/sbin/cibadmin"] = "";
  host.links["/usr/local/sbin/cibadmin"] = "/usr/local/bin/relevo";
  CHECK(host.check_drbd(fenced_resource()) == both);

  const std::string wrapped =
      R"(resource r0 { net { fencing resource-only; } handlers { fence-peer /opt/fence; unfence-peer /bin/true; } })";
  host.files["/opt/fence"] = "#!/bin/sh\n# PATH=/compat\nexec /usr/lib/drbd/crm-fence-peer.sh\n";
  host.files["/bin/true"] = "";
  CHECK(host.check_drbd(wrapped) == "doctor.handler_lacks_tool! ");
  host.files["/opt/fence"] = "#!/bin/sh\nexport PATH=\"/compat:$PATH\"\nexec /usr/lib/drbd/crm-fence-peer.sh\n";
  CHECK(host.check_drbd(wrapped).empty());
}

TEST_CASE("a DRBD resource needs a fencing policy and its handlers") {
  TableHost host;
  host.files["/etc/drbd.d/common.conf"] = "common { net { fencing resource-and-stonith; } " + drbd_handlers() + " }";
  const std::string common = "include \"drbd.d/common.conf\"; include \"drbd.conf\";\n";
  CHECK(host.check_drbd(common + "resource \"r0\" { }").empty());
  CHECK(host.check_drbd("resource r0 { template-file \"drbd.d/common.conf\"; }").empty());
  CHECK(host.check_drbd(common + "resource r0 { handlers { fence-peer /usr/lib/drbd/crm-fence-peer.sh; } }") ==
        "mirror.handler_gives_up ");
  CHECK(host.check_drbd("resource r0 { options { quorum majority; } }").empty());
  CHECK(host.check_drbd(common + "resource r0 { net { fencing dont-care; } }") == "doctor.drbd_no_fencing ");
  CHECK(host.check_drbd("resource r0 { # fencing resource-only;\n} skip { " + fenced_resource() +
                        " } resource r1 { disk { fencing resource-only; } }") == "doctor.drbd_no_fencing ");
  CHECK(host.check_drbd("resource r0 { disk { fencing resource-only; } }") == "doctor.drbd_no_fence_handler! ");
  const std::string start =
      "resource r0 { disk { fencing resource-only; } handlers { fence-peer /usr/lib/drbd/crm-fence-peer.sh; ";
  CHECK(host.check_drbd(start + "} }") == "doctor.drbd_no_unfence_handler ");
  CHECK(host.check_drbd(start + "after-resync-target /usr/lib/drbd/crm-unfence-peer.sh; } }").empty());
  CHECK(host.check_drbd(start + "unfence-peer /opt/missing; } }") == "doctor.handler_missing! ");
  CHECK(host.check_drbd("") == "doctor.drbd_not_defined ");
  host.outputs["drbdadm"] = fenced_resource();
  CHECK(host.check_drbd("").empty());
}

TEST_CASE("a file system of the cluster must not be mounted by fstab") {
  TableHost host;
  host.links = {
      {"/dev/disk/by-uuid/1-2", "/dev/sdb"}, {"/dev/disk/by-label/my\\x20data", "/dev/sdb"}, {"/data", "/srv/my data"}};
  const auto is_reported = [&](const std::string& line, const std::string& device = "/dev/sdb") {
    host.files["/etc/fstab"] = "/dev/sda / ext4 defaults 0 1\n" + line;
    return !host.check({StorageResource::Kind::file_system,
                        "fs",
                        "Filesystem",
                        {{"device", device}, {"directory", "/srv/my data/"}}})
                .empty();
  };
  for (const auto* line :
       {"/dev/sdc /srv/my\\040data xfs defaults", "/dev/sdc /data xfs", "UUID=\"1-2\"\t/mnt xfs nofail",
        "LABEL=my\\040data /mnt xfs rw", "/dev/sdb /mnt xfs noauto,x-systemd.automount"})
    CHECK(is_reported(line));
  for (const auto* line :
       {"", " # /dev/sdb /data xfs defaults", "/dev/sdb /data xfs rw,noauto", "/dev/sdb1 /srv xfs defaults"})
    CHECK_FALSE(is_reported(line));
  CHECK(is_reported("UUID=7 /mnt xfs defaults", "-U 7"));
  CHECK(is_reported("/dev/mapper/my--vg-lv /mnt xfs defaults", "/dev/my-vg/lv"));
  CHECK_FALSE(is_reported("tmpfs /tmp tmpfs defaults", "tmpfs"));
}

TEST_CASE("a volume group of the cluster must not be activated at boot") {
  const auto is_reported = [](std::map<std::string, std::string> outputs) {
    TableHost host;
    outputs.insert({{"vgs", "  vg|ha|1\n"}, {"lvs", "  lv||0|1\n"}});
    host.outputs = std::move(outputs);
    return !host.check({StorageResource::Kind::volume_group, "vg", "LVM-activate", {{"vgname", "vg"}}}).empty();
  };
  CHECK(is_reported({}));
  CHECK_FALSE(is_reported({{"vgs", ""}}));
  CHECK_FALSE(is_reported({{"vgs", "  vg||0\n"}}));
  CHECK_FALSE(is_reported({{"lvs", "  lv||0|0\n  snapshot||1|1\n"}}));
  for (const std::string list : {"volume_list", "auto_activation_volume_list"}) {
    for (const auto* entries : {"[]", R"(["root","vg2","vg/other"])"})
      CHECK_FALSE(is_reported({{"activation/" + list, list + "=" + entries}}));
    for (const auto* entries : {R"(["root","vg"])", R"("vg/lv")", R"(["@ha"])"})
      CHECK(is_reported({{"activation/" + list, list + "=" + entries}}));
  }
}

TEST_CASE("a unit that calls a cluster tool must find Relevo's") {
  TableHost host;
  const StorageResource unit{StorageResource::Kind::unit, "app", "app", {}};
  host.files["/etc/systemd/system/app.service"] = "[Service]\nExecStartPost=-/bin/sh -c 'crm_attribute -n a -v 1'\n";
  CHECK(host.check(unit) == "doctor.unit_lacks_tool ");
  host.files["/etc/systemd/system/app.service"] = "[Service]\nDescription=pcs\nExecStart=/usr/sbin/cibadmin -Q\n";
  CHECK(host.check(unit).empty());
}

}  // namespace
}  // namespace relevo::doctor

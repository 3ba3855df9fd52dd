"""Builds a Vagrant box for libvirt from the system of the guests. Like Debian's own box, it does not have Relevo."""
import json
from pathlib import Path

from guest import KERNEL_OPTIONS
from image import MASKED_UNITS, Contents, Image, output_of, run_in

BOX_CONTENTS = Contents("guests/vagrant", "button evdev", "udev ifupdown isc-dhcp-client openssh-server sudo python3")


class BoxImage(Image):
    def install(self, tree: Path) -> None:
        """A lab reaches no mirror, so the box gets an archive with the Debian packages that the playbook installs."""
        keys = next(Path("/usr/share/rubygems-integration").glob("*/gems/vagrant-[0-9]*/keys"))
        run_in(tree, f"""apt-get clean; apt-get update
            apt-get install -y --download-only --no-install-recommends /srv/packages/relevo{{,-hostd}}_*.deb dnsmasq
            rm /srv/packages/*; mv /var/cache/apt/archives/*.deb /srv/packages
            echo 'deb [trusted=yes] file:/srv/packages ./' > /etc/apt/sources.list
            rm -rf /var/lib/apt/lists/* /etc/apt/apt.conf.d/proxy /etc/init.d/*
            useradd --create-home --shell /bin/bash vagrant
            install -d -o vagrant -m 700 ~vagrant/.ssh
            install -o vagrant -m 600 /srv/keys/vagrant.pub ~vagrant/.ssh/authorized_keys
            echo 'vagrant ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/vagrant
            printf 'auto lo\\niface lo inet loopback\\nallow-hotplug eth0\\niface eth0 inet dhcp\\n' > /etc/network/interfaces
            echo bookworm > /etc/hostname; printf '127.0.0.1 localhost\\n127.0.1.1 bookworm\\n' > /etc/hosts
            : > /etc/resolv.conf; : > /etc/machine-id; rm -f /var/lib/dbus/machine-id
            systemctl mask {' '.join(MASKED_UNITS)}""", f"{keys}:/srv/keys:ro")
        (tree / "srv/packages/Packages").write_text(output_of("apt-ftparchive", "packages", ".", cwd=tree / "srv/packages"), encoding="utf-8")

    def pack(self, directory: Path) -> Path:
        """Returns the box file. Its own Vagrantfile selects the emulator, so that the shipped one runs unchanged."""
        output_of("qemu-img", "convert", "-f", "raw", "-O", "qcow2", self.disk, directory / "box.img")
        (directory / "metadata.json").write_text(json.dumps({"provider": "libvirt", "format": "qcow2", "virtual_size": 2}), encoding="ascii")
        (directory / "Vagrantfile").write_text(f"""
            Vagrant.configure("2") do |config|
              config.vm.provider "libvirt" do |machine|
                machine.driver, machine.cpu_mode, machine.cpu_model = "qemu", "custom", "qemu64"
                machine.kernel, machine.initrd = "{self.kernel}", "{self.initramfs}"
                machine.cmd_line = "{KERNEL_OPTIONS} {self.contents.kernel_options}"
                machine.random model: "random"
              end
            end""", encoding="utf-8")
        output_of("tar", "--create", "--remove-files", "--file", "debian.box", "metadata.json", "Vagrantfile", "box.img", cwd=directory)
        return directory / "debian.box"

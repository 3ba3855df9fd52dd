"""The shell commands that let libvirt run on a lab host."""

# Lab hosts share the hardware UUID of this machine, and have no devices or control groups of their own.
CONFIGURE_LIBVIRT = """
    echo "host_uuid = \\"$(cat /proc/sys/kernel/random/uuid)\\"" >> /etc/libvirt/libvirtd.conf
    printf '%s\\n' 'user = "root"' 'group = "root"' 'security_driver = "none"' 'namespaces = []' 'cgroup_controllers = []' \\
      'remember_owner = 0' 'dynamic_ownership = 0' >> /etc/libvirt/qemu.conf"""

"""Runs containerd and a standalone kubelet on a lab host. Neither contacts a registry."""
import json
import os
import shutil
from pathlib import Path

from containers import PREFIX
from labkit import Lab
from systemd_lab import shell, write_file

INSTALLED = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "relevo-tests/kubelet"
KUBELET = shutil.which("kubelet", path=f"{INSTALLED}/bin:{os.environ.get('PATH', os.defpath)}")
# The /var of a lab host is an overlay, so it cannot hold another one. Its cgroups have no controllers.
ENVIRONMENT = f"export PATH={PREFIX}/bin:$PATH CONTAINERD_SNAPSHOTTER=native"
PAUSE_IMAGE = "localhost/pause:1"
CONTAINERD_SETTINGS = f"""version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{PAUSE_IMAGE}"
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
containerd.snapshotter = "native"
cni.bin_dir = "/var/lib/cni/bin"
[plugins."io.containerd.internal.v1.opt"]
path = "/var/lib/containerd/opt"
"""
# A lab host lacks CAP_MKNOD, which the pause container requests and does not need.
RUNC_WRAPPER = f"""#!/bin/sh
for word; do [ ! -e "$word/config.json" ] || sed -i 's/"CAP_MKNOD",//g' "$word/config.json"; done
exec {PREFIX}/sbin/runc "$@"
"""
KUBELET_SETTINGS = {
    "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", "staticPodPath": "/etc/kubernetes/manifests",
    "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock", "cgroupDriver": "cgroupfs", "cgroupsPerQOS": False,
    "failSwapOn": False, "protectKernelDefaults": True, "enforceNodeAllocatable": ["none"], "localStorageCapacityIsolation": False,
    "evictionHard": dict.fromkeys(("memory.available", "nodefs.available", "imagefs.available", "nodefs.inodesFree"), "0%"),
    "imageGCHighThresholdPercent": 100, "makeIPTablesUtilChains": False, "volumePluginDir": "/var/lib/kubelet/volume-plugins",
    "authentication": {"webhook": {"enabled": False}}, "authorization": {"mode": "AlwaysAllow"},
    "address": "127.0.0.1", "enableServer": False, "readOnlyPort": 10255}
# The kubelet requires these values, which apply to the whole machine. On a lab host, files with them cover the real ones.
SYSCTLS = {"vm/overcommit_memory": 1, "vm/panic_on_oom": 0, "kernel/panic": 10, "kernel/panic_on_oops": 1,
           "kernel/keys/root_maxkeys": 1000000, "kernel/keys/root_maxbytes": 25000000}


def ctr(lab: Lab, node: str, arguments: str) -> str:
    return str(shell(lab, node, f"{ENVIRONMENT}; ctr -n k8s.io {arguments}"))


def start_containerd(lab: Lab, node: str) -> None:
    write_file(lab, node, "/etc/containerd/config.toml", CONTAINERD_SETTINGS)
    write_file(lab, node, "/etc/containerd/bin/runc", RUNC_WRAPPER, "755")
    shell(lab, node, f"systemd-run --unit engine -p Delegate=yes -p KillMode=process -p Type=notify "
                     f"-E PATH=/etc/containerd/bin:{PREFIX}/bin:/usr/sbin:/usr/bin {PREFIX}/bin/containerd")


def import_pause_image(lab: Lab, node: str) -> None:
    config = {"architecture": "amd64", "os": "linux", "config": {"Cmd": ["/busybox", "sleep", "999999"]},
              "rootfs": {"type": "layers", "diff_ids": ["sha256:DIGEST"]}}
    write_file(lab, node, "/var/pause/config.json", json.dumps(config))
    write_file(lab, node, "/var/pause/manifest.json", json.dumps([{"Config": "config.json", "RepoTags": [PAUSE_IMAGE], "Layers": ["layer.tar"]}]))
    shell(lab, node, """cd /var/pause; tar cf layer.tar -C /bin busybox
        sed -i "s/DIGEST/$(sha256sum < layer.tar | cut -c1-64)/" config.json; tar cf ../pause.tar *""")
    ctr(lab, node, "images import /var/pause.tar")


def start_kubelet(lab: Lab, node: str) -> None:
    import_pause_image(lab, node)
    for name, value in SYSCTLS.items():
        cover = f"/run/sysctl/{Path(name).name}"
        shell(lab, node, f"mkdir -p /run/sysctl; echo {value} > {cover}; mount --bind {cover} /proc/sys/{name}")
    write_file(lab, node, "/etc/kubernetes/kubelet.json", json.dumps(KUBELET_SETTINGS))
    shell(lab, node, f"ln -s null /dev/kmsg; systemd-run --unit kubelet {KUBELET} --config /etc/kubernetes/kubelet.json --node-ip 172.31.0.1{node[-1]}")


def running_container(lab: Lab, node: str, name: str) -> tuple[str, str]:
    """Returns the ID of a pod's running container, and the pid of its first process."""
    containers = ctr(lab, node, f"""containers list --quiet 'labels."io.kubernetes.container.name"=={name}'""").split()
    tasks = (line.split() for line in ctr(lab, node, "tasks list").splitlines())
    return next((task[0], task[1]) for task in tasks if task[0] in containers and task[2] == "RUNNING")

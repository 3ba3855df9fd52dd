#!/bin/bash
# Runs a system test on a Debian kernel of its own, in an emulator: this machine's may lack ip_vs, and then no keepalived balances load.
#   tests/system/keepalived/debian_kernel.sh build/release tests/system/keepalived/balancing.py
# The guest sees this machine's files and changes none. Needs root and the packages qemu-system-x86, kmod and busybox-static. Not part of `make test`: it takes minutes.
# KERNEL_FLAVOR selects another Debian kernel, GUEST_MODULES lists the modules to load, and QEMU_DEVICE adds an emulated device.
set -eu
build=$(realpath "$1") test=$(realpath "$2") source=$(realpath "$(dirname "$0")/../../..")
flavor=${KERNEL_FLAVOR:-cloud-amd64}
kernel=$build/debian-kernel${KERNEL_FLAVOR:+-$flavor}
if [ ! -d "$kernel/lib" ]; then
  mkdir -p "$kernel"
  name=$(apt-cache search --names-only "^linux-image-[0-9.-]*-$flavor-unsigned\$" | cut -d' ' -f1 | sort -V | tail -n 1)
  (cd "$kernel" && apt-get download "$name" && dpkg-deb -x ./*.deb .)
fi
version=$(ls "$kernel/lib/modules") modules=$kernel/lib/modules/$version/kernel work=$(mktemp -d)
trap 'kill $files 2> /dev/null || true; rm -rf "$work"' EXIT
# The modprobe of kmod needs the binary index, which the depmod of BusyBox does not write.
[ -f "$modules/../modules.dep.bin" ] || depmod -b "$kernel" "$version"
mkdir -p "$work/ram/bin" "$work/ram/dev" "$work/root"
cp "$(command -v busybox)" "$work/ram/bin/busybox"
first="virtio_ring virtio virtio_pci_modern_dev virtio_pci_legacy_dev virtio_pci fuse virtiofs overlay"
for module in $first; do find "$modules" -name "$module.ko" -exec cp {} "$work/ram/" \;; done

cat > "$work/ram/init" << INIT
#!/bin/busybox sh
alias mount='busybox mount' mkdir='busybox mkdir -p'
mkdir /proc /host /own /root
mount -t proc proc /proc
mount -t devtmpfs dev /dev
for module in $first; do busybox insmod /\$module.ko; done
mount -t virtiofs -o ro host /host
mount -t tmpfs own /own
mkdir /own/new /own/work
mount -t overlay -o lowerdir=/host,upperdir=/own/new,workdir=/own/work overlay /root
mount -t proc proc /root/proc
mount -t sysfs sys /root/sys
mount -t cgroup2 cgroup /root/sys/fs/cgroup
mount -t devtmpfs dev /root/dev
mkdir /root/dev/pts /root/dev/shm /root/lib/modules
mount -t devpts pts /root/dev/pts
for place in dev/shm run tmp; do mount -t tmpfs own /root/\$place; done
mkdir /root/run/lock
busybox cat > /root/run/main << 'MAIN'
export PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root PYTHONDONTWRITEBYTECODE=1 RELEVO_BIN=$build/bin PYTHONPATH=$source/tests/support
ln -sfn $kernel/lib/modules/$version /lib/modules/$version
for module in ${GUEST_MODULES:-ip_vs ip_vs_rr ip_vs_wrr bridge veth nf_tables nft_ct nft_limit nft_reject_inet nft_log}; do busybox modprobe \$module; done
ip link set lo up
cd $source && python3 $test
echo "ended with \$?"
busybox poweroff -f
MAIN
exec busybox switch_root /root /bin/sh /run/main < /dev/ttyS0 > /dev/ttyS0 2>&1
INIT
chmod 755 "$work/ram/init"
(cd "$work/ram" && find . | cpio -o -H newc --quiet) > "$work/ram.img"

# shellcheck disable=SC2016
unshare -m sh -c 'mount --bind / "$1/root" && mount -o remount,bind,ro "$1/root" &&
  exec /usr/lib/qemu/virtiofsd --socket-path="$1/files" -o source="$1/root" -o sandbox=chroot -o cache=always' sh "$work" > "$work/log" 2>&1 &
files=$!
until [ -S "$work/files" ]; do kill -0 $files || { cat "$work/log"; exit 1; }; sleep 0.1; done
qemu-system-x86_64 -nodefaults -no-reboot -nographic -serial stdio -machine q35 -cpu max -smp 2 -m 3G \
  -object memory-backend-memfd,id=memory,size=3G,share=on -numa node,memdev=memory \
  -chardev socket,id=files,path="$work/files" -device vhost-user-fs-pci,chardev=files,tag=host \
  ${QEMU_DEVICE:+-device "$QEMU_DEVICE"} -kernel "$kernel/boot/vmlinuz-$version" -initrd "$work/ram.img" \
  -append "relevo.test_guest quiet console=ttyS0 no_timer_check tsc=reliable mitigations=off random.trust_cpu=on" | tee "$work/said"
grep -q '^ended with 0' "$work/said"

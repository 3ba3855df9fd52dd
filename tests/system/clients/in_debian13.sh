#!/bin/sh
# Runs a command in a disposable copy of a Debian 13 tree, in which Relevo's tools replace those of Pacemaker and Corosync.
# Run it on a lab host. The tree itself does not change.
#
# usage: in_debian13.sh TREE RELEVO_BIN COMMAND...
set -eu
if [ "$1" != --inside ]; then
  # This process stays outside, so that the tools can enter the root of the lab host, where their libraries are.
  unshare --mount --propagation private "$0" --inside "/proc/$$/root" "$@"
  exit
fi
host=$2 tree=$3 programs=$4
shift 4
mkdir -p /run/debian13 /run/home
mount -t tmpfs tmpfs /run/debian13
cd /run/debian13
mkdir upper work root
mount -t overlay -o "lowerdir=$tree,upperdir=upper,workdir=work" overlay root
for shared in /proc /run /tmp /var/tmp; do mount --bind "$shared" "root$shared"; done
mount -t tmpfs tmpfs root/dev
cp -a /dev/null /dev/urandom /dev/fd /dev/stdin /dev/stdout /dev/stderr root/dev
cp /etc/relevo/cluster.conf root/etc/corosync/corosync.conf
cp /etc/hosts root/etc/hosts

for program in "$programs"/compat/*; do
  name=${program##*/}
  case $name in
    pcs | crm) continue ;;
    pacemaker-*) wrapper=root/usr/lib/pacemaker/$name ;;
    *) wrapper=root/usr/sbin/$name ;;
  esac
  printf '#!/bin/sh\nexec /usr/sbin/chroot "%s" "%s" "$@"\n' "$host" "$program" > "$wrapper"
  chmod 755 "$wrapper"
done

# A lab host has no systemd. The clients ask it whether the cluster is running.
cat > root/usr/bin/systemctl <<'END'
#!/bin/sh
case "$*" in
  *is-active*corosync* | *is-active*pacemaker*) /usr/sbin/crm_node --name > /dev/null && echo active ;;
  *) exit 3 ;;
esac
END
chmod 755 root/usr/bin/systemctl
exec chroot root env -i PATH=/usr/sbin:/usr/bin HOME=/run/home USER=root LANG=C.UTF-8 TERM=dumb "$@"

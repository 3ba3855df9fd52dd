#!/bin/sh
# Installs a build below ROOT, with the files that both the deb and the RPM packages have in addition.
# The files of relevo-compat go below COMPAT_ROOT, and its units into the directory COMPAT_UNITS.
#
# usage: stage_packages.sh BUILD ROOT COMPAT_ROOT COMPAT_UNITS
set -eu
build=$1 root=$2 compat=$3 units=$4
packaging=$(dirname "$0")
DESTDIR=$root cmake --install "$build" --prefix /usr
install -D -m 644 "$packaging/haclient.uidgid" "$root/etc/relevo/uidgid.d/haclient"
install -D -m 644 "$packaging/relevo.logrotate" "$root/etc/logrotate.d/relevo"
install -D -m 644 -t "$root/usr/lib/firewalld/services" "$packaging"/firewall/*.xml

mkdir -p "$compat/usr/sbin" "$units"
set --
for link in "$root"/usr/lib/relevo/compat/*; do
  [ "${link##*/}" != crm ] || continue  # crm belongs to the crmsh package
  ln -s ../bin/relevo "$compat/usr/sbin/${link##*/}"
  set -- "$@" "$link"
done
RELEVO_EMULATOR=$(cat "$build/emulator.txt") python3 "$packaging/manual_page.py" "$compat/usr/share/man" 8 "$@"
cp -r "$packaging/systemd/compat/." "$units"

# The loader takes a library from the first directory that has it. dpkg keeps the file in /etc after it has removed the
# package, so the file names a link that is removed with the package.
mkdir -p "$compat/usr/lib/relevo-compat" "$compat/etc/ld.so.conf.d"
ln -s ../relevo/corosync "$compat/usr/lib/relevo-compat/corosync"
cat > "$compat/etc/ld.so.conf.d/00-relevo-compat.conf" <<'END'
# Relevo's versions of Corosync's libraries. This line has no effect unless the package relevo-compat is installed.
/usr/lib/relevo-compat/corosync
END

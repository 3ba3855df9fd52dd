#!/bin/sh
# Lists, checks or installs the packages in dependencies.txt. Supports Debian, Ubuntu and Fedora.
#
# usage: dependencies.sh list GROUP...            print the package names for this distribution
#        dependencies.sh check TARGET GROUP...    fail if a package is missing
#        dependencies.sh install TARGET GROUP...  install the missing packages, without starting or enabling a service
#
# TARGET is the make target that installs these groups. Error messages tell the user to run it.
# RELEVO_OS_RELEASE names a file to read instead of /etc/os-release.
set -eu
PATH=$PATH:/usr/sbin:/sbin
table=$(dirname "$0")/dependencies.txt
policy=/usr/sbin/policy-rc.d

os_release() {
  sed -n "s/^$1=//p" "${RELEVO_OS_RELEASE:-/etc/os-release}" 2>/dev/null | tr -d "\"'"
}

case " $(os_release ID) $(os_release ID_LIKE) " in
  *" debian "* | *" ubuntu "*) family=debian ;;
  " fedora "*) family=fedora ;;
  *) family=unknown ;;
esac

packages() {
  awk -v groups=" $* " -v family="$family" -v release="$(os_release VERSION_ID)" '
    /^[a-z]/ && index(groups, " " $1 " ") {
      if (split(family == "fedora" ? $3 : $2, part, "@") == 2) {
        negated = sub(/^!/, "", part[2])
        if ((part[2] == release) == negated) next
      }
      if (part[1] != "-") print part[1]
    }' "$table"
}

is_installed() {
  if [ "$family" = fedora ]; then
    rpm --quiet -q --whatprovides "$1"
  else
    dpkg-query -W -f='${Status}\n' "$1" 2>/dev/null | grep -q 'ok installed'
  fi
}

# Prints the links that make systemd or SysV init start a service at boot.
boot_links() {
  find /etc/systemd/system/*.wants /etc/systemd/system/*.requires /etc/rc[2-5S].d -type l ! -name 'K*' 2>/dev/null || true
}

# Debian packages enable their services. Disable those that this installation added.
disable_new_services() {
  boot_links | grep -vxF "${links_before:-none}" | while read -r link; do
    case $link in
      /etc/rc*) mv "$link" "${link%/*}/K${link##*/S}" ;;
      *) rm "$link" ;;
    esac
  done
}

finish_apt() {
  [ -z "$policy_is_ours" ] || rm -f "$policy"
  disable_new_services
}

install_with_apt() {
  links_before=$(boot_links)
  policy_is_ours=
  trap finish_apt EXIT
  trap 'exit 1' HUP INT TERM
  # Package scripts ask policy-rc.d before they start a service. This policy denies only our own installation.
  if [ ! -e "$policy" ] && [ ! -L "$policy" ]; then
    policy_is_ours=yes
    cat > "$policy" <<'END'
#!/bin/sh
[ -z "$RELEVO_INSTALLS_PACKAGES" ] || exit 101
END
    chmod 755 "$policy"
  fi
  # One unreachable repository must not stop the installation. apt-get install fails if it lacks a package.
  apt-get update || true
  # The administrator's own policy stays in place, so SYSTEMD_OFFLINE and RUNLEVEL also block the init system.
  RELEVO_INSTALLS_PACKAGES=1 SYSTEMD_OFFLINE=1 RUNLEVEL=1 NEEDRESTART_SUSPEND=1 DEBIAN_FRONTEND=noninteractive \
    apt-get install -y --no-install-recommends "$@"
}

action=${1:-}
case $action in
  list) shift; packages "$@"; exit 0 ;;
  check | install) target=$2; shift 2 ;;
  *) sed -n '4,6s/^# //p' "$0" >&2; exit 2 ;;
esac

if [ "$family" = unknown ]; then
  [ "$action" = check ] ||
    echo "Relevo does not know the package names of this distribution. Install the equivalents of these groups in $table: $*" >&2
  exit 0
fi

missing=
for package in $(packages "$@"); do
  is_installed "$package" || missing="$missing $package"
done
[ -n "$missing" ] || exit 0

if [ "$action" = check ] || [ "$(id -u)" != 0 ]; then
  if [ "$(id -u)" = 0 ]; then
    command="make $target"
  elif command -v sudo >/dev/null; then
    command="sudo make $target"
  else
    command="su -c 'make $target'"
  fi
  printf 'These packages are missing:%s\nInstall them with this command, then try again:\n\n    %s\n\n' "$missing" "$command" >&2
  exit 1
fi

echo "Installing:$missing"
# shellcheck disable=SC2086  # One argument for each package.
set -- $missing
if [ "$family" = fedora ]; then
  dnf install -y --setopt=install_weak_deps=False "$@"
else
  install_with_apt "$@"
fi

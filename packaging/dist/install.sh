#!/bin/sh
# Adds the Relevo repository and its key to this host, and installs Relevo. It starts no service.
#
# usage: install.sh [PACKAGE...]    default: relevo relevo-hostd
set -eu
url=@URL@

# write_key FILE
write_key() {
  mkdir -p "${1%/*}"
  cat > "$1" <<'END'
@KEY@
END
}

# write_rpm_repository DIRECTORY
write_rpm_repository() {
  key=/etc/pki/rpm-gpg/RPM-GPG-KEY-relevo
  write_key $key
  rpm --import $key
  mkdir -p "$1"
  printf '[relevo]\nname=Relevo\nbaseurl=%s/rpm\nenabled=1\nautorefresh=1\ngpgcheck=1\nrepo_gpgcheck=1\ngpgkey=file://%s\n' "$url" $key > "$1/relevo.repo"
}

# Nothing runs until the last line has arrived, so an interrupted download changes nothing.
main() {
  [ "$(id -u)" = 0 ] || { echo "Error: this script must be run as root." >&2; exit 1; }
  [ $# -gt 0 ] || set -- relevo relevo-hostd
  umask 022
  case " $(sed -n 's/^ID\(_LIKE\)\?=//p' /etc/os-release | tr -d "\"'" | tr '\n' ' ')" in
    *" debian "* | *" ubuntu "*)
      key=/etc/apt/keyrings/relevo.asc
      write_key $key
      echo "deb [signed-by=$key] $url/deb stable main" > /etc/apt/sources.list.d/relevo.list
      apt-get update
      apt-get install -y "$@" ;;
    *" suse "* | *" sles "*)
      write_rpm_repository /etc/zypp/repos.d
      zypper --non-interactive install "$@" ;;
    *" fedora "* | *" rhel "*)
      write_rpm_repository /etc/yum.repos.d
      dnf install -y "$@" ;;
    *)
      echo "Error: there are no packages for this distribution. Install Relevo from the .tar.gz archive instead." >&2
      exit 1 ;;
  esac
}

main "$@" </dev/null

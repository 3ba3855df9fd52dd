#!/bin/sh
# Adds the packages of `make dist` to an apt repository and a dnf repository, and signs both. `make repo` runs it.
#
# usage: make_repository.sh PACKAGE_DIRECTORY REPOSITORY_DIRECTORY URL KEY
#
# URL is where a web server will publish the directory. KEY selects a secret key of GnuPG.
# Earlier versions stay in the repository, so that a host can roll back. A published package is never replaced.
set -eu
umask 022
packages=$1 repository=$2 url=${3%/} key=$4

fail() {
  echo "Error: $1" >&2
  exit 1
}

case $url in
  '' | *[!A-Za-z0-9:/._~%-]*) url= ;;
  https://?* | http://?* | file:///?*) ;;
  *) url= ;;
esac
[ -n "$url" ] || fail "URL must be the address at which the repository will be published, such as URL=https://example.org/relevo"
[ -n "$key" ] || fail "KEY must name the signing key. Run 'gpg --list-secret-keys' to list your keys"
keys=$(gpg --batch --with-colons --list-secret-keys -- "$key" 2>/dev/null) ||
  fail "GnuPG has no secret key '$key'. Run 'gpg --list-secret-keys' to list your keys"
[ "$(echo "$keys" | grep -c '^sec:')" = 1 ] || fail "'$key' matches several keys. Set KEY to a fingerprint"
[ "$(echo "$keys" | awk -F: '/^sec:/ { print $4 }')" = 1 ] ||
  fail "RHEL 9 and SLES 15 need an RSA key. Run 'gpg --quick-generate-key NAME rsa4096 sign never' to create one"
fingerprint=$(echo "$keys" | awk -F: '/^fpr:/ { print $10; exit }')
(cd "$packages" && sha256sum --check --quiet SHA256SUMS) || fail "the packages in $packages are missing or damaged. Run 'make dist'"
if [ -e "$repository/relevo.asc" ] && ! gpg --with-colons --show-keys "$repository/relevo.asc" | grep -q ":$fingerprint:"; then
  fail "$repository is signed with another key, which its users trust. Use that key, or a new directory"
fi

sign() {
  gpg --yes --local-user "$fingerprint" --digest-algo SHA256 --armor "$@"
}

# is_new FILE DIRECTORY
is_new() {
  [ -e "$2/${1##*/}" ] || return 0
  echo "${1##*/} is already in the repository, and stays as it is."
  return 1
}

update_apt() (
  cd "$1"
  for architecture in amd64 arm64; do
    mkdir -p dists/stable/main/binary-$architecture
    apt-ftparchive --arch $architecture packages pool > dists/stable/main/binary-$architecture/Packages
  done
  cd dists/stable
  rm -f Release InRelease
  release=$(apt-ftparchive -o APT::FTPArchive::Release::Origin=Relevo -o APT::FTPArchive::Release::Suite=stable \
    -o APT::FTPArchive::Release::Components=main -o APT::FTPArchive::Release::Architectures="amd64 arm64" release .)
  echo "$release" > Release
  sign --clearsign --output InRelease Release
)

# The repository changes only after everything is signed.
mkdir -p "$repository"
work=$(mktemp -d "${repository%/}.XXXXXX")
trap 'rm -rf "$work"' EXIT
cp -a "$repository/." "$work"
mkdir -p "$work/deb/pool" "$work/rpm"
for file in "$packages"/*.deb; do
  ! is_new "$file" "$work/deb/pool" || cp "$file" "$work/deb/pool"
done
for file in "$packages"/*.rpm; do
  is_new "$file" "$work/rpm" || continue
  cp "$file" "$work/rpm"
  rpmsign --addsign --define "_gpg_name $fingerprint" --define "__gpg $(command -v gpg)" --define "_gpg_digest_algo sha256" \
    "$work/rpm/${file##*/}" >/dev/null
done
update_apt "$work/deb"
createrepo_c --quiet --no-database "$work/rpm"
sign --detach-sign --output "$work/rpm/repodata/repomd.xml.asc" "$work/rpm/repodata/repomd.xml"
gpg --armor --export "$fingerprint" > "$work/relevo.asc"
sed -e "s|@URL@|$url|" -e "/^@KEY@\$/{r $work/relevo.asc" -e 'd}' "$(dirname "$0")/install.sh" > "$work/install.sh"
cp -a "$work/." "$repository"
echo "Publish $repository at $url. Users install Relevo with: curl -fsSL $url/install.sh | sh"

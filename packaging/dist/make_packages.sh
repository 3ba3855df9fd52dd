#!/bin/sh
# Wraps the portable programs of one architecture as an archive, a container image, deb packages and RPM packages. `make dist` runs it.
#
# usage: make_packages.sh amd64|arm64 OUTPUT_DIRECTORY
set -eu
umask 022
architecture=$1
mkdir -p "$2"
output=$(realpath "$2")
cd "$(dirname "$0")/../.."
source=$PWD build=$PWD/build/portable-$architecture
work=$build/packages
if [ "$architecture" = arm64 ]; then processor=aarch64; else processor=x86_64; fi
version=$(dpkg-parsechangelog --file packaging/debian/changelog --show-field Version)
SOURCE_DATE_EPOCH=$(dpkg-parsechangelog --file packaging/debian/changelog --show-field Timestamp)
export SOURCE_DATE_EPOCH

# Shows the output of a command only if it fails.
quietly() {
  "$@" > "$work/log" 2>&1 || { tail -n 20 "$work/log" >&2; echo "The whole output is in $work/log." >&2; exit 1; }
}

make_archive() {
  name=relevo-$version-linux-$architecture
  quietly env DESTDIR="$work/root" cmake --install "$build" --prefix /usr/local --strip
  cp LICENSE "$work/root/usr/local/share/doc/relevo"
  cp "$build/install_manifest.txt" "$work/root/usr/local/lib/relevo"
  mv "$work/root/usr/local" "$work/$name"
  packaging/dist/baseline.py "$work/$name" > "$work/required-libraries.txt"
  tar --create --gzip --sort=name --owner=0 --group=0 --numeric-owner --file "$work/$name.tar.gz" --directory "$work" "$name"
}

make_image() {
  if [ "$architecture" = arm64 ]; then system=$source/build/sysroot-arm64; else system=/; fi
  python3 -B packaging/dist/make_image.py "$work/relevo-$version-linux-$architecture" "$system" "$version" "$work/relevo-$version-image-$architecture.tgz"
}

make_debs() (
  mkdir "$work/deb"
  cp -r packaging/debian "$work/deb"
  cd "$work/deb"
  quietly env RELEVO_BUILD="$build" RELEVO_SOURCE="$source" DEB_BUILD_OPTIONS=noautodbgsym dpkg-buildpackage --build=binary \
    --no-sign --no-check-builddeps --host-arch "$architecture" --build-profiles=pkg.relevo.portable
)

# The zypper of SLES 15 and the dnf of RHEL 9 both read xz and SHA-256.
make_rpms() {
  quietly rpmbuild -bb --build-in-place --nodeps --target "$processor-linux" --define "portable_build build/portable-$architecture" \
    --define "_topdir $work/rpm" --define "_buildhost relevo" --define "_binary_payload w3.xzdio" --define "_binary_filedigest_algorithm 8" \
    --define "debug_package %{nil}" --define "_build_id_links none" \
    --define "__os_install_post find %{buildroot} -type f -perm -100 -size +100k -exec $processor-linux-gnu-strip {} +" \
    packaging/rpm/relevo.spec
}

rm -rf "$work"
mkdir "$work"
make_archive
make_image
make_debs
make_rpms
cp "$work"/*.tar.gz "$work"/*.tgz "$work"/*.deb "$work"/rpm/RPMS/*/*.rpm "$build/third-party.txt" "$output"
cp "$work/required-libraries.txt" "$output/required-libraries-$architecture.txt"
cd "$output"
sha256sum -- *.tar.gz *.tgz *.deb *.rpm *.txt > SHA256SUMS

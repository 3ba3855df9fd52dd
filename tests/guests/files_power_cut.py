"""Cuts the power of a guest while it installs a certificate and its key. After the boot, a client must get a matching pair.

The guest is a cluster of one node. `relevo service sync --revert` installs the previous revision there.
"""
import sys
import tempfile
from pathlib import Path

from guest import Guest, Identity
from image import TRIAL_STARTS, Image, need_guest_tools
from labkit import BIN, VIP, Lab, expect, main, wait_until
from skips import need_program

sys.path.append(str(Path(__file__).resolve().parents[1] / "system/files"))

from key_pairs import CERTIFICATE, KEY, KeyPair, make_key_pair, served_certificate, site_files

LIMIT = 600  # seconds, on an emulated processor
REVERT = "relevo service sync nginx --revert --yes"
RENAMES = "rename,renameat,renameat2"
# strace pauses after each rename in the directory of the key. Stopping strace then holds the installation at that point.
INTERRUPT = f"""md5sum {CERTIFICATE} {KEY} > /run/before
systemd-run --unit tracer strace -f -o /run/trace -P {Path(KEY).parent} -e trace={RENAMES} -e inject={RENAMES}:delay_exit=10s \\
    -p $(systemctl show --value -p MainPID relevo-hostd-helper) $(which relevo) {REVERT.removeprefix("relevo ")}
while md5sum --status --check /run/before; do systemctl --quiet is-active tracer; sleep 0.5; done
systemctl kill --kill-who=main --signal=STOP tracer
test $(md5sum --check /run/before 2>&1 | grep -c ': OK') = 1"""
# Flushing any new file commits the journal of ext4, with the rename. It does not write the content of other files.
COMMIT_JOURNAL = "mktemp -p /var/tmp | xargs sync"


def write_site(guest: Guest, release: int) -> KeyPair:
    keys = make_key_pair()
    for path, text, mode in site_files(release, keys):
        guest.write_file(path, text, mode)
    return keys


def set_up(guest: Guest) -> KeyPair:
    keys = write_site(guest, 1)
    guest.sh(f"""rm /etc/nginx/sites-enabled/default; echo 172.31.0.12 $(hostname) >> /etc/hosts
        echo hacluster:secret | chpasswd; systemctl enable --now relevo-hostd; relevo host auth -u hacluster -p secret $(hostname)
        relevo cluster setup test $(hostname) totem token=10000 --start --enable --wait=120; relevo property set stonith-enabled=false
        relevo service add nginx --vip {VIP} --start-timeout 300s --files /etc/nginx""", LIMIT)
    return keys


def cut_power(guest: Guest, lab: Lab, script: str, expected: KeyPair, when: str) -> None:
    """Deploys a new pair, begins to revert it with `script`, and cuts the power as soon as the script has ended."""
    write_site(guest, 2)
    # With auto_da_alloc, ext4 would flush a file that the installation has renamed without flushing it.
    guest.sh("relevo service sync nginx --yes; sync; mount -o remount,noauto_da_alloc /", LIMIT)
    guest.sh(script, LIMIT)
    guest.power_off()
    guest.power_on()
    guest.wait_for_boot()
    certificate = wait_until("the client completes a TLS handshake", lambda: served_certificate(lab), LIMIT, 2)
    expect(certificate == expected.certificate, f"after a power cut {when}, the client gets the certificate that was being installed")
    expect("fail-count-" not in guest.sh("crm_resource --wait; cibadmin -Q -o status"), "the first start has succeeded")
    # The files of an interrupted revert are local edits, which the next sync records.
    guest.sh("relevo service sync nginx --yes", LIMIT)


def test() -> None:
    need_guest_tools()
    need_program("openssl", "openssl")
    image = Image(Path(BIN).parent, TRIAL_STARTS)
    with (Lab(nodes=1, bare=True) as lab, tempfile.TemporaryDirectory() as work,
          Guest(image, lab, Identity(2, "nodo2.example.com", ["172.31.0.12/16"]), Path(work), []) as guest):
        guest.wait_for_boot()
        keys = set_up(guest)
        cut_power(guest, lab, f"{INTERRUPT}\n{COMMIT_JOURNAL}", keys, "between the renames of the certificate and the key")
        cut_power(guest, lab, REVERT, keys, "directly after the installation")


if __name__ == "__main__":
    main(test)

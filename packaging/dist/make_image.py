#!/usr/bin/env python3
"""Writes a container image with `relevo run`, which `docker load` and `podman load` accept. `ctr images import` needs it decompressed.

usage: make_image.py PREFIX SYSTEM VERSION OUTPUT

PREFIX is an installation of Relevo. SYSTEM is the root of a Debian system that has the libraries for the same processor.
"""
import gzip
import hashlib
import io
import json
import os
import sys
import tarfile
from pathlib import Path

from baseline import needs_of, readelf

AGENTS = "lib/relevo/ocf/resource.d"
PROGRAMS = ("bin/relevo", "sbin/relevo-membershipd", "sbin/relevo-resmgrd", "sbin/relevo-metrics",
            f"{AGENTS}/heartbeat/IPaddr2", f"{AGENTS}/relevo/healthcheck", f"{AGENTS}/relevo/tracker")
LOADED_AT_RUN_TIME = ("libssl.so.3",)  # by healthcheck, for HTTPS
STATE = "/var/lib/relevo-run"
# The architecture of the image, the directory of Debian's libraries, and the loader.
PROCESSORS = {"X86-64": ("amd64", "x86_64-linux-gnu", "lib64/ld-linux-x86-64.so.2"),
              "AArch64": ("arm64", "aarch64-linux-gnu", "lib/ld-linux-aarch64.so.1")}
# The package that has the license of each library. Its name is otherwise that of the file, as in libzstd.so.1 and libzstd1.
PACKAGES = {"libc.so.6": "libc6", "libm.so.6": "libc6", "libcrypto.so.3": "libssl3", "libbz2.so.1.0": "libbz2-1.0", "liblz4.so.1": "liblz4-1",
            "libncursesw.so.6": "libtinfo6", "libyaml-0.so.2": "libyaml-0-2"}

Content = bytes | str | None  # of a file, a symbolic link or a directory


def tar_of(files: dict[str, Content]) -> bytes:
    """The same files give the same bytes."""
    directories: dict[str, Content] = {str(parent): None for name in files for parent in Path(name).parents[:-1]}
    output = io.BytesIO()
    with tarfile.open(fileobj=output, mode="w") as archive:
        for name, content in sorted({**directories, **files}.items()):
            entry = tarfile.TarInfo(name)
            entry.mtime, entry.mode = int(os.environ.get("SOURCE_DATE_EPOCH", 0)), 0o755
            if isinstance(content, bytes):
                entry.size, entry.mode = len(content), 0o755 if content.startswith(b"\x7fELF") else 0o644
            else:
                entry.type, entry.linkname = (tarfile.SYMTYPE, content) if content else (tarfile.DIRTYPE, "")
            archive.addfile(entry, io.BytesIO(content) if isinstance(content, bytes) else None)
    return output.getvalue()


def find_file(system: Path, name: str) -> Path:
    for path in (system / name, system / "usr" / name):
        if path.exists():
            return path
    sys.exit(f"Error: {system} has no file {name}. Run 'make deps-dist', and try again.")


def root_files(prefix: Path, system: Path, triplet: str, loader: str) -> dict[str, Content]:
    programs = {f"usr/{name}": prefix / name for name in PROGRAMS} | {"bin/sh": find_file(system, "bin/dash")}
    libraries = {name: find_file(system, f"lib/{triplet}/{name}") for name in LOADED_AT_RUN_TIME}
    pending = [*programs.values(), *libraries.values()]
    while pending:
        for name in needs_of(pending.pop()).keys() - libraries.keys() - {Path(loader).name}:
            libraries[name] = find_file(system, f"lib/{triplet}/{name}")
            pending.append(libraries[name])
    sources = programs | {f"lib/{triplet}/{name}": path for name, path in libraries.items()}
    sources[loader] = find_file(system, f"lib/{triplet}/{Path(loader).name}")
    for package in {"dash", *(PACKAGES.get(name, name.replace(".so.", "")) for name in libraries)}:
        sources[f"usr/share/doc/{package}/copyright"] = find_file(system, f"share/doc/{package}/copyright")
    for name in ("LICENSE", "third-party.txt"):
        if (path := prefix / "share/doc/relevo" / name).exists():  # only the portable programs contain other libraries
            sources[f"usr/share/doc/relevo/{name}"] = path
    return {**{name: path.read_bytes() for name, path in sources.items()},
            "usr/lib/relevo/compat/attrd_updater": "../../../bin/relevo", "etc/passwd": b"root:x:0:0:root:/:/bin/sh\n", "etc/group": b"root:x:0:\n",
            **dict.fromkeys((STATE[1:], "etc/relevo", "run", "dev", "proc", "sys"))}


def main(prefix: Path, system: Path, version: str, output: Path) -> None:
    header = readelf("--file-header", prefix / PROGRAMS[0])
    architecture, triplet, loader = next(values for name, values in PROCESSORS.items() if name in header)
    files: dict[str, Content] = {"oci-layout": b'{"imageLayoutVersion":"1.0.0"}'}

    def add_blob(kind: str, content: bytes) -> dict[str, object]:
        digest = hashlib.sha256(content).hexdigest()
        files[f"blobs/sha256/{digest}"] = content
        return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": f"sha256:{digest}", "size": len(content)}

    def path_of(blob: dict[str, object]) -> str:
        return "blobs/" + str(blob["digest"]).replace(":", "/")

    layer = add_blob("layer.v1.tar", tar_of(root_files(prefix, system, triplet, loader)))
    # Without StopSignal, Docker takes a SIGHUP for a request to stop, and no longer restarts the container.
    settings = {"Entrypoint": ["/usr/bin/relevo"], "Cmd": ["run", "--config", "/etc/relevo/run.yaml"], "StopSignal": "SIGTERM",
                "Env": ["PATH=/usr/bin:/bin", f"RELEVO_ROOT={STATE}"]}
    platform = {"architecture": architecture, "os": "linux"}
    config = add_blob("config.v1+json", json.dumps({**platform, "config": settings, "rootfs": {"type": "layers", "diff_ids": [layer["digest"]]}}).encode())
    manifest = add_blob("manifest.v1+json", json.dumps({"schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json",
                                                        "config": config, "layers": [layer]}).encode())
    name = f"localhost/relevo:{version}"
    annotations = {"io.containerd.image.name": name, "org.opencontainers.image.ref.name": name}
    files["index.json"] = json.dumps({"schemaVersion": 2, "manifests": [{**manifest, "platform": platform, "annotations": annotations}]}).encode()
    # Docker before version 25 reads only this file.
    files["manifest.json"] = json.dumps([{"Config": path_of(config), "RepoTags": [name], "Layers": [path_of(layer)]}]).encode()
    output.write_bytes(gzip.compress(tar_of(files), 6, mtime=0))


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3], Path(sys.argv[4]))

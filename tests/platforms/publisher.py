"""Publishes the packages of `make dist` in repositories that are signed with a temporary key."""
import contextlib
import os
import tempfile
from collections.abc import Iterator
from pathlib import Path

from labkit import run
from skips import need_program

SOURCE = Path(__file__).resolve().parents[2]
DIST = SOURCE / "build/dist"


class Publisher:
    """`directory` is below `build`, so that test hosts see it. `repository` is in it."""

    def __init__(self, directory: Path) -> None:
        self.directory, self.repository = directory, directory / "repository"
        # The path of GnuPG's socket must be short.
        self.home = Path(tempfile.mkdtemp())
        self.environment = {**os.environ, "GNUPGHOME": str(self.home)}

    def create_key(self, name: str, algorithm: str = "rsa3072") -> None:
        run("gpg", "--batch", "--passphrase", "", "--quick-generate-key", name, algorithm, "sign", "never", env=self.environment)

    def publish(self, packages: Path, key: str = "publisher@example.org") -> str:
        """Returns the errors, which are empty after a success."""
        done = run(SOURCE / "packaging/dist/make_repository.sh", packages, self.repository, f"file://{self.repository}", key,
                   env=self.environment, check=False)
        return str(done.stderr or "failed") if done.returncode else ""


@contextlib.contextmanager
def published_packages() -> Iterator[Publisher]:
    for program, package in (("gpg", "gnupg"), ("createrepo_c", "createrepo-c"), ("apt-ftparchive", "apt-utils"), ("rpmsign", "rpm")):
        need_program(program, package)
    assert (DIST / "SHA256SUMS").exists(), f"{DIST} has no packages. Run 'make dist'"
    with tempfile.TemporaryDirectory(dir=SOURCE / "build") as directory:
        os.chmod(directory, 0o755)
        publisher = Publisher(Path(directory))
        try:
            publisher.create_key("publisher@example.org")
            errors = publisher.publish(DIST)
            assert not errors, errors
            yield publisher
        finally:
            run("gpgconf", "--kill", "all", env=publisher.environment, check=False)
            run("rm", "-rf", publisher.home)

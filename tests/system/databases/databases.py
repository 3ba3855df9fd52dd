"""Replicated databases survive faults under Debian's unmodified agents, and lose no acknowledged row.

usage: databases.py paf|pgsql|galera|redis [--short]

A client writes numbered rows through the virtual IP during a switchover, a killed process, a restart of the whole
cluster, and a power loss after which the node rejoins. --short runs only the switchover and the power loss.
"""
import sys
from pathlib import Path

from database import Database
from galera_database import Galera
from labkit import Lab, main
from postgresql_database import Paf, Pgsql
from redis_database import Redis
from skips import skip

DATABASES: dict[str, type[Database]] = {"paf": Paf, "pgsql": Pgsql, "galera": Galera, "redis": Redis}


def installed_database(name: str) -> type[Database]:
    kind = DATABASES[name]
    for pattern, package in kind.files.items():
        if not any(Path("/").glob(pattern)):
            skip(f"the package {package} is missing. 'make deps-services' installs it")
    return kind


def test() -> None:
    kind = installed_database(sys.argv[1])
    with Lab(nodes=3, bare=True) as lab:
        kind(lab).run(short="--short" in sys.argv)


if __name__ == "__main__":
    main(test)

"""Reads the tests that CMake has declared in a build directory, with the level of each and the targets that it needs."""
import dataclasses
import fnmatch
import re
import shlex
import subprocess
from collections.abc import Iterator
from pathlib import Path

LEVELS = ("user", "ci", "soak")
LEVELS_FILE = Path(__file__).resolve().parents[1] / "levels.txt"
CALL = re.compile(r"^\s*(add_test|set_tests_properties|subdirs)\((.*)\)$", re.MULTILINE)


@dataclasses.dataclass
class Test:
    name: str
    directory: Path  # below the build directory
    command: list[str]
    properties: dict[str, str] = dataclasses.field(default_factory=dict)

    def has_label(self, label: str) -> bool:
        return label in self.properties.get("LABELS", "").split(";")

    def declaration(self, build: Path, seconds: float | None) -> str:
        """Returns the lines of a CTestTestfile.cmake that declare the test in any directory. `seconds` is its last duration."""
        def quoted(words: list[str]) -> str:
            return " ".join(f"[==[{word}]==]" for word in words)
        # ctest starts the tests with the highest cost first. Without a duration, a long time limit is the best sign of a long test.
        cost = self.properties.get("TIMEOUT", "0") if seconds is None else f"{seconds:.1f}"
        properties = {"WORKING_DIRECTORY": str(build / self.directory), "COST": cost, **self.properties}
        return (f"add_test({quoted([self.name, *self.command])})\n"
                f"set_tests_properties({quoted([self.name])} PROPERTIES {quoted([word for pair in properties.items() for word in pair])})\n")


def read_tests(build: Path, directory: Path = Path()) -> Iterator[Test]:
    """Yields the tests in the files that CMake writes. `ctest --show-only` omits the command of a test that is not built yet."""
    tests: dict[str, Test] = {}
    below = []
    text = (build / directory / "CTestTestfile.cmake").read_text(encoding="utf-8")
    for call, arguments in CALL.findall(text):
        words = shlex.split(re.sub(r"\[(=*)\[(.*?)\]\1\]", lambda found: shlex.quote(found[2]), arguments).replace("\\$", "$"))
        if call == "subdirs":
            below.append(directory / words[0])
        elif call == "add_test":
            tests[words[0]] = Test(words[0], directory, words[1:])
        else:
            tests[words[0]].properties.update(zip(words[2::2], words[3::2]))
    inherited_labels = re.findall(r'^set_directory_properties\(PROPERTIES LABELS "(.*)"\)$', text, re.MULTILINE)
    for test in tests.values():
        test.properties["LABELS"] = ";".join(filter(None, [test.properties.get("LABELS"), *inherited_labels]))
        yield test
    for subdirectory in below:
        yield from read_tests(build, subdirectory)


def read_levels(path: Path = LEVELS_FILE) -> list[tuple[str, str]]:
    """Returns pairs of a level and a pattern for test names."""
    lines = [line for line in path.read_text(encoding="utf-8").splitlines() if line.strip() and not line.startswith("#")]
    return [(level, pattern.strip()) for level, pattern in (line.split(maxsplit=1) for line in lines)]


def level_of(test: Test, levels: list[tuple[str, str]]) -> str:
    return next(level for level, pattern in levels if fnmatch.fnmatchcase(test.name, pattern))


def belongs_to(test: Test, module: str) -> bool:
    """Returns whether `module` is the test's name, or the end of the path of its directory or of a parent directory.

    A system test runs whole clusters, so it belongs to no module of the product. Only a name such as system/fencing selects it.
    """
    if test.name == module:
        return True
    if test.has_label("system") and "system" not in module.split("/"):
        return False
    return f"/{module.strip('/')}/" in f"/{test.directory}/"


def build_outputs(build: Path) -> set[str]:
    """Returns the files and targets that ninja can build."""
    if not (build / "build.ninja").exists():
        return set()
    lines = subprocess.run(["ninja", "-C", build, "-t", "targets", "all"], stdout=subprocess.PIPE, text=True, check=True).stdout
    return {line.rpartition(": ")[0] for line in lines.splitlines()}


def targets_of(test: Test, build: Path, outputs: set[str]) -> set[str]:
    """Returns the targets that the test needs.

    These are the built files that its command, its environment or its property REQUIRED_FILES names.
    A test that names the build directory or sets RELEVO_BIN needs all programs. One that gets BUILD/bin needs only the commands.
    """
    text = " ".join([*test.command, test.properties.get("ENVIRONMENT", ""), test.properties.get("REQUIRED_FILES", "")])
    targets = {"relevo_programs"} if "RELEVO_BIN=" in text else set()
    for path in re.findall(re.escape(str(build)) + r"/?([\w./-]*)", text):
        targets.add("relevo_programs" if not path else "relevo_commands" if re.fullmatch(r"bin(/compat.*)?", path) else path)
    return targets & outputs

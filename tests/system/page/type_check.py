"""The page's types, checked: the bundler only removes them.

usage: type_check.py FOLDER    RELEVO_NODE_MODULES names a folder where `npm install typescript@7 preact@11` was run; without it
                          the test says that it was skipped.
"""
import json
import os
import shutil
import subprocess
import sys
import tempfile


def main():
    folder, modules = os.path.abspath(sys.argv[1]), os.environ.get("RELEVO_NODE_MODULES", "")
    compiler = os.path.join(modules, "typescript/bin/tsc")
    if not shutil.which("node") or not os.path.exists(compiler):
        print("skipped: RELEVO_NODE_MODULES names no folder with typescript and preact, or Node is missing")
        sys.exit(77)
    # Preact's own declarations in place of its sources, which have none.
    paths = {"preact": [f"{modules}/preact/src/index.d.ts"], "preact/hooks": [f"{modules}/preact/hooks/src/index.d.ts"]}
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump({"extends": f"{folder}/tsconfig.json", "files": [f"{folder}/main.tsx"],
                   "compilerOptions": {"paths": paths, "types": []}}, file)
        file.flush()
        sys.exit(subprocess.run(["node", compiler, "-p", file.name], check=False).returncode)


if __name__ == "__main__":
    main()

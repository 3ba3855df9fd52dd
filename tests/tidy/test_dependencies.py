"""Checks that dependencies.py reports each kind of violation, and accepts the includes that are allowed."""
import unittest

import dependencies


def findings(module: str, header: str) -> list[str]:
    return list(dependencies.check_file(f"{module}/a.cpp", f'#include "{header}"\n'))


class DependencyTest(unittest.TestCase):
    def test_an_include_from_a_higher_layer_is_reported(self) -> None:
        for module, header in (("membership/totem", "resmgr/cib/document.hpp"),
                               ("membership/totem", "membership/daemon/main.hpp"),
                               ("resmgr/cib", "membership/client/client.hpp"),
                               ("resmgr/cib", "tests/support/x.hpp"),
                               ("resmgr/scheduler/scores", "resmgr/scheduler/placement/placement.hpp"),
                               ("resmgr/controller/replica", "resmgr/controller/impl.hpp"),
                               ("resmgr/edit", "cli/support/output.hpp"),
                               ("cli/session", "cli/compat/pcs/arguments.hpp"),
                               ("cli/compat/pcs", "resmgr/daemon/server.hpp"),
                               ("agents/lib", "resmgr/executor/operation.hpp"),
                               ("common/base", "common/io/loop.hpp")):
            with self.subTest(module=module, header=header):
                self.assertEqual(findings(module, header), [f"{module}/a.cpp:1: {module} may not include {header}"])

    def test_a_new_call_between_front_ends_is_reported(self) -> None:
        self.assertTrue(findings("cli/hostd/api", "cli/compat/pcs/pcs.hpp"))
        self.assertTrue(findings("cli/compat/crmsh", "cli/compat/pcs/arguments.hpp"))

    def test_a_subdirectory_inherits_nothing(self) -> None:
        self.assertIn("has no entry", findings("resmgr/cib/new", "common/base/text.hpp")[0])
        self.assertTrue(findings("resmgr/cib", "resmgr/cib/attributes/transient.hpp"))

    def test_a_relative_include_is_reported(self) -> None:
        self.assertIn("by its path from the root", findings("resmgr/cib", "document.hpp")[0])

    def test_allowed_modules_and_single_headers_are_accepted(self) -> None:
        self.assertEqual(findings("membership/totem", "membership/wire/packet.hpp"), [])
        self.assertEqual(findings("membership/totem", "membership/groups/types.hpp"), [])
        self.assertEqual(findings("resmgr/daemon", "membership/client/client.hpp"), [])

    def test_a_cycle_is_reported(self) -> None:
        self.assertEqual(set(dependencies.find_cycle({"a": ["b"], "b": ["c"], "c": ["a"], "d": ["a"]})), {"a", "b", "c"})
        self.assertEqual(dependencies.find_cycle({"a": ["b"], "b": ["a/types.hpp"]}), [])

    def test_outdated_entries_are_reported(self) -> None:
        reported = "\n".join(dependencies.check_tables({"cli/compat/pcs/a.cpp": ""}))
        self.assertIn("names common/base, which does not exist", reported)


if __name__ == "__main__":
    unittest.main()

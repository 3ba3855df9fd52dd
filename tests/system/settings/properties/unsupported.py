"""Checks that a setting without effect is refused or causes a warning."""
from labkit import expect
from recorded_cluster import Cluster
from registry import checks

PROPERTIES = {"cluster-ipc-limit": "600", "election-timeout": "1min", "join-finalization-timeout": "1min",
              "join-integration-timeout": "1min", "load-threshold": "50%", "pe-error-series-max": "5", "pe-input-series-max": "5",
              "pe-warn-series-max": "5", "remove-after-stop": "true", "transition-delay": "2s",
              "fence-remote-without-quorum": "false"}
META_ATTRIBUTES = {"container-attribute-target": "host", "remote-addr": "172.31.0.1", "remote-allow-migrate": "true",
                   "remote-connect-timeout": "30s", "remote-port": "3122", "remote-node": "guest"}


def expect_warnings(cluster: Cluster, command: str, settings: dict[str, str], effective: str) -> None:
    """`effective` is a setting that works, and must therefore be accepted silently."""
    def is_reported(setting: str) -> bool:
        done = cluster.attempt(f"{command} {setting}")
        return "Warning:" in done.stderr or "Error:" in done.stderr
    expect(not is_reported(effective), f"{effective} causes no warning")
    silent = [name for name, value in settings.items() if not is_reported(f"{name}={value}")]
    expect(not silent, f"no setting without effect is accepted silently: {silent}")


@checks("property", *PROPERTIES)
def a_property_without_effect_is_reported(cluster: Cluster) -> None:
    expect_warnings(cluster, "pcs property set", PROPERTIES, "batch-limit=5")


@checks("meta", *META_ATTRIBUTES)
def a_meta_attribute_without_effect_is_reported(cluster: Cluster) -> None:
    cluster.create("web")
    expect_warnings(cluster, "pcs resource meta web", META_ATTRIBUTES, "priority=5")


@checks("operation", "role=Stopped", "on-fail=demote", "on-fail=restart-container", "on-fail=fence")
def an_operation_option_that_cannot_apply_is_reported(cluster: Cluster) -> None:
    cases = {"a monitor of the stopped role in a clone": "op monitor interval=9s role=Stopped clone",
             "on-fail=demote for a resource without roles": "op monitor interval=9s on-fail=demote",
             "on-fail=restart-container without a container": "op monitor interval=9s on-fail=restart-container",
             "on-fail=fence without fencing": "op monitor interval=9s on-fail=fence"}

    def is_reported(options: str) -> bool:
        lines = (f"pcs {cluster.resource('web', options)[0]}", "crm_verify --live-check -VV", "pcs resource delete web")
        created, verified, _ = [cluster.attempt(line) for line in lines]
        return created.returncode != 0 or "Warning:" in created.stderr or "web" in verified.stderr
    expect(not is_reported("op monitor interval=9s on-fail=stop"), "an option that applies causes no warning")
    silent = [case for case, options in cases.items() if not is_reported(options)]
    expect(not silent, f"pcs or crm_verify reports each option that cannot apply: {silent}")

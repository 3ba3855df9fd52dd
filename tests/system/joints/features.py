"""The features whose pairs the test covers. To add one, write a subclass of Feature and list it in FEATURES."""
from xml.etree import ElementTree

from front_ends import execute
from labkit import VIP
from life import SERVICE, SERVICE_TARGET, Feature, Life, Stages
from package import APP, PORTS, WORKER


class HealthCheck(Feature):
    def before_add(self, life: Life) -> None:
        life.options["checks"] = [f"http :{PORTS[APP]}/"]

    def check(self, life: Life) -> None:
        if life.has_service:
            checks = [one["checks"] for one in life.command.services(life.holder)]
            life.check(checks == [life.options["checks"]], "the service has its health check", checks)


class Everywhere(Feature):
    def before_add(self, life: Life) -> None:
        life.options["everywhere"] = True


class SeveralUnits(Feature):
    def prepare_host(self, life: Life, node: str) -> None:
        life.units = [WORKER, APP]


class OwnSettings(Feature):
    """The administrator's own address, constraints, rules and meta attribute. None of them applies until the last stage."""
    ADDRESS = "172.31.0.150"
    IDS = ("db-ip", "stop-dummies", "near-db", "avoid-drained")

    def __init__(self) -> None:
        self.written: dict[str, str] = {}
        self.named: set[str] = set()
        self.holders: list[str] = []

    def before_add(self, life: Life) -> None:
        life.shell("relevo resource defaults set create id=stop-dummies meta target-role=Stopped rule resource ocf:heartbeat:Dummy")

    def after_add(self, life: Life) -> None:
        primitive, *_, top = life.resources_of_app()
        life.shell(f"""relevo resource create db-ip ocf:heartbeat:IPaddr2 ip={self.ADDRESS} meta resource-stickiness=1000 --wait
            relevo resource meta {primitive} resource-stickiness=200
            relevo resource meta address-{VIP} resource-stickiness=200
            relevo constraint colocation add {top} with db-ip 50 id=near-db
            relevo constraint location {top} rule id=drained constraint-id=avoid-drained score=-INFINITY defined drain""")
        self.written = self.read(life)
        assert set(self.written) == {*self.IDS, "resource-stickiness"}, self.written
        self.holders = life.lab.owners(self.ADDRESS)

    def read(self, life: Life) -> dict[str, str]:
        """Returns the meaning of each setting. A constraint may be carried over to another resource of the service."""
        cib, around_app = life.cib(), life.resources_of_app()
        of_service = {*around_app, *(one["group"] for one in life.command.services(life.holder))}

        def meaning(element: ElementTree.Element) -> str:
            attributes = {name: SERVICE if value in of_service else value for name, value in element.items() if name != "id"}
            return f"{element.tag} {sorted(attributes.items())} {sorted(map(meaning, element))}"

        paths = {name: f"[@id='{name}']" for name in self.IDS}
        paths["resource-stickiness"] = f"[@type='{APP}']/meta_attributes/nvpair[@name='resource-stickiness']"
        return {name: meaning(found) for name, path in paths.items() if (found := cib.find(f"configuration//*{path}")) is not None}

    def check(self, life: Life) -> None:
        present = self.read(life)
        # A meta attribute is a part of its resource, and is deleted with it.
        changed = {name for name in self.written if present.get(name) != self.written[name]
                   and (life.has_service or name in self.IDS)}
        for name in sorted(changed - self.named):
            life.check(name in life.stage.output, f"the administrator's {name} is kept, or the front end names it", present.get(name))
        self.named = changed

        for service in life.command.services(life.holder):
            life.check(self.ADDRESS not in service["addresses"] and "db-ip" not in service["resources"],
                       "the administrator's address is not a part of the service", service["addresses"])
        holders = life.lab.owners(self.ADDRESS)
        life.check(len(holders) == 1 and self.holders in (holders, [life.stage.lost_node]),
                   f"the administrator's address stays on {self.holders} while that node runs", holders)
        self.holders = holders

    def stages(self) -> Stages:
        return [("drain by the administrator's rule", self.drain)]

    def drain(self, life: Life) -> None:
        drained = life.holder
        life.shell("attrd_updater --name drain --update 1")
        life.wait_served_by(life.standby, "the rule has banned the service")
        life.wait_idle()
        life.shell("attrd_updater --name drain --delete", drained)


class Fencing(Feature):
    def before_add(self, life: Life) -> None:
        # With the default action, a fence would power on the node that is to be replaced.
        life.shell("relevo stonith create power fence_relevo_lab; relevo property set stonith-enabled=true stonith-action=off;"
                   "relevo fencing setup --yes")

    def after_join(self, life: Life) -> None:
        life.shell("relevo fencing setup --yes")

    def check(self, life: Life) -> None:
        cluster = life.status()["cluster"]
        life.check(cluster["fencing_enabled"] and cluster["fence_device"], "fencing is enabled and has a device", cluster)


class Acls(Feature):
    """An operator may read everything, change the meta attributes of the main unit, and move the service."""
    USER = "joints-operator"

    def prepare_host(self, life: Life, node: str) -> None:
        life.shell(f"""useradd --groups haclient {self.USER}
            printf '[Service]\\nExecStart=/bin/sleep infinity\\n' > /etc/systemd/system/unrelated.service""", node)

    def before_add(self, life: Life) -> None:
        life.shell(f"""relevo acl role create operator read xpath /cib write xpath /cib/configuration/constraints \\
                write xpath "//primitive[@type='{APP}']/meta_attributes"
            relevo acl user create {self.USER} operator
            relevo acl enable""")
        life.command.operator = self.USER

    def check(self, life: Life) -> None:
        life.check_soon(lambda: [life.command.services(life.holder, user) for user in ("root", self.USER)],
                        lambda lists: lists[0] == lists[1], "the operator sees the same services as root", 10)

    def stages(self) -> Stages:
        return [("requests beyond the operator's role", self.exceed_role)]

    def exceed_role(self, life: Life) -> None:
        primitive = life.resources_of_app()[0]
        for line in (f"relevo service update {SERVICE} --stop-timeout 300s",
                     f"relevo resource meta {primitive} relevo-units='{APP}.service unrelated.service'"):
            reply = execute(life.lab, life.holder, line, self.USER)
            print(f"{reply.request}\n{reply.text}")
            if not life.check(not reply.is_accepted, f"the operator cannot run: {line}"):
                life.shell("relevo undo --yes")


class CommandLine(Feature):
    """A row without this feature uses the HTTP API."""

    def before_add(self, life: Life) -> None:
        life.front_end = life.command


class Files(Feature):
    """Root keeps a directory equal on the nodes with `relevo service sync`. The API cannot declare it."""
    DIRECTORY = "/etc/joints-shop"

    def __init__(self) -> None:
        self.release = 0

    def edit(self, life: Life, node: str) -> None:
        self.release += 1
        life.shell(f"mkdir -p {self.DIRECTORY}; echo release {self.release} > {self.DIRECTORY}/settings", node)

    def before_add(self, life: Life) -> None:
        # The service is added on the standby, which is therefore the source of the first revision.
        if life.front_end is life.command:
            self.edit(life, life.standby)
            life.options["files"] = [self.DIRECTORY]

    def after_add(self, life: Life) -> None:
        if life.front_end is life.api:
            self.edit(life, life.holder)
            life.stage.may_restart = True
            life.perform(life.command.service(life.holder, "update", SERVICE, {"files": [self.DIRECTORY]}))

    def after_join(self, life: Life) -> None:
        """If the units run everywhere, the new node restarts them when it has caught up."""
        self.check(life)
        life.wait_idle()

    def before_restore(self, life: Life) -> None:
        if life.front_end is life.api:
            life.check(not life.api.restore(life.holder, life.backup).is_accepted, "the API cannot restore a service that has paths")
            life.perform(execute(life.lab, life.holder, "cat > /tmp/backup.yaml; relevo apply /tmp/backup.yaml --prune --yes", stdin=life.backup))

    def check(self, life: Life) -> None:
        def read() -> list[tuple[list[str], list[tuple[str, str]]]]:
            return [(one["files"], sorted((each["node"].split(".")[0], each["state"]) for each in one["file_revisions"]))
                    for one in life.command.services(life.holder)]

        if life.has_service:
            expected = [([self.DIRECTORY], [(node, "current") for node in sorted(life.members)])]
            life.check_soon(read, lambda found: found == expected, "the service has its path, and every node has the current revision", 150)
        settings = [execute(life.lab, node, f"cat {self.DIRECTORY}/settings").text for node in life.members]
        life.check(set(settings) == {f"release {self.release}"}, f"every node has release {self.release} of the files", settings)

    def stages(self) -> Stages:
        return [("sync", self.sync)]

    def sync(self, life: Life) -> None:
        """The units cannot reload, so they restart. If they run everywhere, the virtual IP moves to the copy that is running."""
        life.stage.may_restart, life.stage.may_move = True, life.is_everywhere
        self.edit(life, life.holder)
        if (operator := life.command.operator) != "root":
            for line in (f"relevo service sync {SERVICE} --yes", f"relevo resource meta {life.resources_of_app()[0]} relevo-files=/etc/cron.d"):
                life.check(not execute(life.lab, life.holder, line, operator).is_accepted, f"the operator cannot run: {line}")
        life.perform(execute(life.lab, life.holder, f"relevo service sync {SERVICE} --yes"))
        life.check_soon(lambda: life.client.ask(SERVICE_TARGET), lambda copy: copy and copy != life.stage.serving, "a new copy serves the client")


FEATURES: list[type[Feature]] = [HealthCheck, Everywhere, SeveralUnits, OwnSettings, Fencing, Acls, CommandLine, Files]

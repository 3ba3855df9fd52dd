// The users that have an explicit role.
import { h, Fragment } from "preact";
import { useState } from "preact/hooks";
import type { Role } from "../../model";
import { Input } from "../../parts/form";
import { Loaded, Panel, RowButton } from "../../parts/layout";
import { Name } from "../../parts/names";
import { useQuery } from "../../parts/query";
import { RequestDialog } from "../../parts/sending";
import { actionColumn, Table } from "../../parts/table";
import { say, text } from "../../words";

interface Assignment {
  user: string;
  role: Role | "nobody";
}

/** Selects a role. `more` lists further choices. */
export const RoleInput = ({ role, set, more = [] }: { role: string; set: (role: string) => void; more?: [string, string][] }) => (
  <Fragment>
    <Input value={role} set={set} spec={{
      name: "role", label: "people.role", isOptional: true,
      choices: [...(["viewer", "operating", "admin"] as const).map((one): [string, string] => [one, text(`role.${one}`)]), ...more],
    }} />
    {role === "admin" && <p class="alarm">{say("people.root")}</p>}
  </Fragment>
);

export function Users() {
  const [draft, setDraft] = useState<{ user: string; role: string } | null>(null);
  const query = useQuery<{ roles: Assignment[] }>("roles", draft === null);
  return (
    <Panel id="users" title="settings.users" about={say("people.about")} actions={<button onClick={() => setDraft({ user: "", role: "viewer" })}>{say("people.assign")}</button>}>
      <Loaded query={query}>
        {({ roles }) => (
          <Table name="users" rows={roles} keyOf={(one) => one.user} empty="people.none" columns={[
            ["people.user", (one) => <Name of={one.user} />],
            ["people.role", (one) => say(`role.${one.role}`)],
            actionColumn<Assignment>(({ user, role }) => <RowButton label="act.edit" subject={user} onClick={() => setDraft({ user, role })} />),
          ]} />
        )}
      </Loaded>
      {draft && (
        <RequestDialog title={say("people.title")} submit="do.save" path="roles" body={draft} onClose={() => setDraft(null)}>
          <Input spec={{ name: "user", label: "people.user" }} value={draft.user} set={(user) => setDraft({ ...draft, user })} />
          <RoleInput role={draft.role} set={(role) => setDraft({ ...draft, role })} more={[["nobody", text("role.nobody")], ["", text("role.group")]]} />
        </RequestDialog>
      )}
    </Panel>
  );
}

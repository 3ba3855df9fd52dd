// The API tokens. The value of a token is shown once, when it is created.
import { h } from "preact";
import { useState } from "preact/hooks";
import type { Role } from "../../model";
import { Input } from "../../parts/form";
import { Badge, Loaded, Panel, RowButton } from "../../parts/layout";
import { Name, NodeList } from "../../parts/names";
import { Command } from "../../parts/plan";
import { useQuery } from "../../parts/query";
import { RequestDialog } from "../../parts/sending";
import { actionColumn, Table } from "../../parts/table";
import { clock, say, text } from "../../words";
import { RoleInput } from "./users";

interface Token {
  name: string;
  role: Role;
  created_by: string;
  /** This time and `last_used` are 0 for "never". */
  expires: number;
  last_used: number;
  expired: boolean;
}

const timeOrNever = (at: number) => (at ? clock(at) : say("tokens.never"));

function CreateDialog({ onClose }: { onClose: () => void }) {
  const [draft, set] = useState({ name: "", role: "viewer", expires: "90d" });
  const lifetimes = [7, 30, 90, 365].map((count): [string, string] => [`${count}d`, text("tokens.days", { count })]);
  return (
    <RequestDialog title={say("tokens.new")} submit="do.create" path="tokens" body={draft} onClose={onClose}
      result={({ token }: { token: string }) => <Command about="tokens.copy" command={token} />}>
      <Input spec={{ name: "name", label: "new.id" }} value={draft.name} set={(name) => set({ ...draft, name })} />
      <RoleInput role={draft.role} set={(role) => set({ ...draft, role })} />
      <Input spec={{ name: "expires", label: "column.expires", choices: [...lifetimes, ["never", text("tokens.never")]] }} value={draft.expires} set={(expires) => set({ ...draft, expires })} />
    </RequestDialog>
  );
}

const RevokeDialog = ({ name, onClose }: { name: string; onClose: () => void }) => (
  <RequestDialog title={say("tokens.ask_revoke", { name: <Name of={name} /> })} submit="do.revoke" path="tokens/revoke" body={{ name }} onClose={onClose}
    result={({ unreachable }: { unreachable: string[] }) => unreachable.length > 0 && <p class="note warn">{say("tokens.unreachable", { hosts: <NodeList of={unreachable} /> })}</p>}>
    <p>{say("tokens.revoke_about")}</p>
  </RequestDialog>
);

export function Tokens() {
  const [isCreating, setCreating] = useState(false);
  const [revoking, setRevoking] = useState("");
  const query = useQuery<{ tokens: Token[] }>("tokens", isCreating || revoking);
  return (
    <Panel id="tokens" title="settings.tokens" about={say("tokens.about")} actions={<button onClick={() => setCreating(true)}>{say("tokens.add")}</button>}>
      <Loaded query={query}>
        {({ tokens }) => (
          <Table name="tokens" rows={tokens} keyOf={(one) => one.name} empty="tokens.none" columns={[
            ["new.id", (one) => <Name of={one.name} />],
            ["people.role", (one) => say(`role.${one.role}`)],
            ["column.created_by", (one) => <Name of={one.created_by} />],
            ["column.expires", (one) => (one.expired ? <Badge tone="warn">{say("tokens.expired")}</Badge> : timeOrNever(one.expires))],
            ["column.last_used", (one) => timeOrNever(one.last_used)],
            actionColumn<Token>(({ name }) => <RowButton label="tokens.revoke" subject={name} onClick={() => setRevoking(name)} />),
          ]} />
        )}
      </Loaded>
      {isCreating && <CreateDialog onClose={() => setCreating(false)} />}
      {revoking && <RevokeDialog name={revoking} onClose={() => setRevoking("")} />}
    </Panel>
  );
}

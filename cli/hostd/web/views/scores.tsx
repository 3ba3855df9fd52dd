// The placement scores of a resource, and the promotion scores of a promotable clone.
import { h, Fragment } from "preact";
import type { Explanation, ScoreReason, Settings } from "../model";
import { ConstraintActions } from "../parts/constraint_actions";
import { ConstraintSentence } from "../parts/constraint_sentence";
import { Panel, RowButton } from "../parts/layout";
import { joined, NodeName, shortName } from "../parts/names";
import { cloneOf, replicaNodes } from "../parts/resources";
import { actionColumn, Table } from "../parts/table";
import { Told } from "../parts/told";
import { app, may, propose } from "../store";
import { say, visible } from "../words";

interface Props {
  /** The resource to which a new constraint refers. For a resource in a clone, that is the clone. */
  resource: string;
  explanation: Explanation;
  constraints: Settings["constraints"];
}

type NodeScore = Explanation["nodes"][number];

const reasonLines = (reasons: ScoreReason[], constraints: Props["constraints"]) => reasons.map((one) => {
  const said = constraints.find(({ id }) => id === one.constraint)?.said;
  return (
    <p>{said ? <ConstraintSentence said={said} /> : <Told text={one.text} isFirst />}
      {" "}{String(one.amount) !== one.edit.score && <span class="tag" title={one.constraint}>{visible(String(one.amount))}</span>}
      {one.constraint && !said && <ConstraintActions id={one.constraint} edit={one.edit} />}
    </p>
  );
});

export function PlacementScores({ resource, explanation, constraints }: Props) {
  const clone = cloneOf(app.state!, resource);
  // For a clone, each row shows the scores of the instance on that node. To any other instance, the node is merely occupied.
  const instanceOn = (node: string) => (clone ? explanation.parts ?? [] : [explanation]).find((one) => one.node === node);
  const rows = explanation.nodes.map((row) => instanceOn(row.name)?.nodes.find((one) => one.name === row.name) ?? row);
  const reasons = (node: NodeScore) => (
    <Fragment>
      {node.unusable && <p><Told text={node.unusable} /></p>}
      {reasonLines(node.reasons, constraints)}
      {!node.reasons.length && !node.unusable && <p class="aside">{say("resource.no_reason")}</p>}
      {Boolean(node.change?.length) && <small>{say("resource.to_run_there")} {joined(node.change!.map((one) => <Told text={one} />))}</small>}
    </Fragment>
  );
  const buttons = ({ name: node, can_bring, can_move, unusable, score }: NodeScore) => !instanceOn(node) && (
    <Fragment>
      {can_bring && <RowButton label="act.bring" subject={shortName(node)} onClick={() => propose({ do: can_move ? "move" : "bring", resource, node })} />}
      {!unusable && score !== "-INFINITY" && (
        <RowButton label="act.prefer" subject={shortName(node)} onClick={() => propose({ do: "prefer", resource, node, score: "INFINITY" })} />
      )}
    </Fragment>
  );
  // The verdict concerns one instance only, so it is shown for a clone only if it explains why nothing runs.
  const verdict = !(clone && explanation.node) && explanation.verdict;
  return (
    <Panel id="why" title="resource.why" about={verdict && <Told text={verdict} isFirst />}>
      <Table name="why" rows={rows} keyOf={(node) => node.name} attributesOf={(node) => ({ class: instanceOn(node.name) ? "here" : "" })} columns={[
        ["column.node", (node) => <NodeName of={node.name} />],
        ["column.score", (node) => visible(String(node.score)), "number"],
        ["column.reason", reasons, "wide"],
        may("admin") && actionColumn(buttons),
      ]} />
    </Panel>
  );
}

export function PromotionScores({ resource, explanation, constraints }: Props) {
  // The members of a cloned group share one score, so each node is listed once.
  const rows = [...new Map((explanation.parts ?? []).flatMap(({ promotion }) => (promotion ? [[promotion.node, promotion] as const] : []))).values()];
  if (!rows.length) return null;
  const replicas = replicaNodes(cloneOf(app.state!, resource));
  const buttons = ({ node, score }: (typeof rows)[number]) => replicas.includes(node) && score !== "-INFINITY" && (
    <Fragment>
      <RowButton label="act.switchover" subject={shortName(node)} onClick={() => propose({ do: "switchover", resource, node })} />
      {may("admin") && <RowButton label="act.prefer" subject={shortName(node)} onClick={() => propose({ do: "prefer", resource, node, score: "INFINITY", role: "Promoted" })} />}
    </Fragment>
  );
  return (
    <Panel id="promotion" title="resource.promotion" about={say("resource.promotion_about")}>
      <Table name="why promotion" rows={rows} keyOf={(one) => one.node} attributesOf={(one) => ({ class: one.role === "Promoted" ? "here" : "" })} columns={[
        ["column.node", (one) => <Fragment><NodeName of={one.node} />{one.role === "Promoted" && <small>{say("state.promoted")}</small>}</Fragment>],
        ["column.score", (one) => visible(one.score), "number"],
        ["column.reason", (one) => reasonLines(one.reasons, constraints), "wide"],
        may("operating") && actionColumn(buttons),
      ]} />
    </Panel>
  );
}

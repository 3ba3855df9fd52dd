// Which node: all that could take it, with their states. The plan says whether it would stay there.
import { h } from "preact";
import { NodeName } from "./names";
import { cloneOf, nodesInState, replicaNodes } from "./resources";
import { nodeTone, Sign } from "./signs";
import { app } from "../store";
import { say } from "../words";

interface Props {
  resource: string;
  node: string;
  isSwitchover: boolean;
  choose: (node: string) => void;
}

export function Choice({ resource, node, isSwitchover, choose }: Props) {
  const { nodes, resources } = app.state!, clone = cloneOf(app.state!, resource), replicas = replicaNodes(clone);
  const current = isSwitchover ? nodesInState(clone, "promoted")
    : resources.filter((one) => resource && (one.id === resource || one.inside === resource)).flatMap((one) => one.nodes);
  return (
    <fieldset class="choice">
      <legend>{say(isSwitchover ? "choice.promote" : "choice.where")}</legend>
      {nodes.map(({ name, state }) => {
        const isCurrent = current.includes(name), isDisabled = isSwitchover ? !replicas.includes(name) : isCurrent;
        const status = isCurrent ? (isSwitchover ? "choice.promoted" : "choice.here")
          : !isSwitchover || state !== "online" ? (`node.${state}` as const) : isDisabled ? "choice.no_replica" : "choice.replica";
        return (
          <label key={name} class={isDisabled ? "aside" : ""}>
            <input type="radio" name="node" value={name} checked={node === name} disabled={isDisabled} onChange={() => choose(name)} />
            <Sign tone={nodeTone[state]} />
            <NodeName of={name} /> <small>{say(status)}</small>
          </label>
        );
      })}
    </fieldset>
  );
}

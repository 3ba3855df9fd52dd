// Which node: all that could take it, with their states. The plan says whether it would stay there.
import { h } from "preact";
import { NodeName } from "./names";
import { nodeTone, Sign } from "./signs";
import { app } from "../store";
import { say } from "../words";

interface Props {
  resource: string;
  node: string;
  choose: (node: string) => void;
}

export function Choice({ resource, node, choose }: Props) {
  const has = new Set(app.state?.resources.filter((one) => one.id === resource || one.inside === resource).flatMap((one) => one.nodes));
  return (
    <fieldset class="choice">
      <legend>{say("choice.where")}</legend>
      {app.state?.nodes.map(({ name, state }) => (
        <label key={name} class={has.has(name) ? "aside" : ""}>
          <input type="radio" name="node" value={name} checked={node === name} disabled={has.has(name)} onChange={() => choose(name)} />
          <Sign tone={nodeTone[state]} />
          <NodeName of={name} /> <small>{has.has(name) ? say("choice.here") : say(`node.${state}`)}</small>
        </label>
      ))}
    </fieldset>
  );
}

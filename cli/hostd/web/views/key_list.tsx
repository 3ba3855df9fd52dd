// All keys, and the switch that turns them off.
import { h } from "preact";
import { areKeysOn, switchKeys } from "../keys";
import { Sheet } from "../parts/sheet";
import { app, change } from "../store";
import { say, type Word } from "../words";

const keys: [string, Word][] = [
  ["j k", "keys.rows"], ["Enter", "keys.open"], ["w", "keys.why"], ["m", "keys.move"], ["s", "keys.standby"],
  ["c", "keys.cleanup"], ["/", "keys.search"], ["Esc", "keys.close"], ["?", "bar.help"],
  ["g n", "view.overview"], ["g r", "view.resources"], ["g m", "view.nodes"], ["g c", "view.constraints"], ["g f", "view.fencing"],
  ["g t", "view.events"], ["g s", "view.settings"],
];

export function KeyList() {
  const close = () => change({ showKeys: false });
  return (
    <Sheet title={say("bar.help")} onClose={close}>
      <p>{say("keys.manual", { version: app.state?.build })}</p>
      <h3>{say("keys.title")}</h3>
      <dl class="keylist">
        {keys.map(([key, word]) => <div><dt><kbd>{key}</kbd></dt><dd>{say(word)}</dd></div>)}
      </dl>
      <label class="check"><input type="checkbox" checked={areKeysOn()} onChange={switchKeys} />{say("keys.on")}</label>
      <footer><button class="main" onClick={close}>{say("do.close")}</button></footer>
    </Sheet>
  );
}

// The page starts here.
import { h, render } from "preact";
import { call, followOtherTabs, hasKey, refreshRole, stayActive } from "./api";
import { pause } from "./pause";
import { Page } from "./views/page";
import { listenToKeys } from "./keys";
import { restWhileHidden, startLive } from "./live";
import type { Session } from "./model";
import { drawWith, redraw } from "./redraw";
import { app, change, readAddress } from "./store";
import { applyColours } from "./colours";
import { loadSentences } from "./words";

const root = document.createElement("div");
document.body.append(root);
drawWith(() => render(<Page />, root));

/** Whoever logged in on this browser is still logged in, also when the address has moved meanwhile. */
async function start() {
  if (!hasKey()) return change({ session: null });
  for (;;) {
    const session = await call<Session>("me", undefined, 2000).catch(() => null);
    if (session) {
      change({ session, ended: null });
      return startLive();
    }
    if (app.session === null) return;
    await pause(500);
  }
}

applyColours();
void loadSentences();
addEventListener("hashchange", readAddress);
readAddress();
listenToKeys();
restWhileHidden();
followOtherTabs(start);
for (const kind of ["keydown", "pointerdown"]) addEventListener(kind, stayActive, { passive: true });
// Ages and durations grow.
setInterval(redraw, 1000);
setInterval(refreshRole, 5000);
void start();

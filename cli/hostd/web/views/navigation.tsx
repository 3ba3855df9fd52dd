// The main navigation. It is a sidebar on a wide screen, and a grid below the header on a narrow one.
import { h } from "preact";
import { app, type ViewName } from "../store";
import { say, text } from "../words";

/** The outline of each icon, in a box of 20 by 20. */
const icons = {
  overview: "M3 3h6v8H3zM12 3h5v4h-5zM3 14h6v3H3zM12 10h5v7h-5z",
  resources: "M10 2l7 4v8l-7 4-7-4V6zM3 6l7 4 7-4M10 10v8",
  nodes: "M3 3h14v6H3zM3 11h14v6H3zM6 6h1M6 14h1",
  constraints: "M8 6H6a4 4 0 0 0 0 8h2M12 6h2a4 4 0 0 1 0 8h-2M7 10h6",
  fencing: "M10 2v8M6 5a7 7 0 1 0 8 0",
  events: "M2 10h4l2-6 4 12 2-6h4",
  doctor: "M8 3h4v5h5v4h-5v5H8v-5H3V8h5z",
  settings: "M3 5h14M3 10h14M3 15h14M7 3v4M13 8v4M8 13v4",
};
type Section = keyof typeof icons;
const parents: Partial<Record<ViewName, Section>> = { resource: "resources", new: "resources", logs: "resources", failovers: "events" };

export const Navigation = () => (
  <nav class="sidebar" aria-label={text("bar.views")}>
    <span class="brand"><img src="/manage/icon.svg" alt="" width="26" height="26" />Relevo</span>
    {(Object.keys(icons) as Section[]).map((section) => (
      <a href={`#/${section}`} aria-current={(parents[app.view] ?? app.view) === section ? "page" : undefined}>
        <svg viewBox="0 0 20 20" width="18" height="18" aria-hidden="true"><path d={icons[section]} /></svg>{say(`view.${section}`)}
      </a>
    ))}
  </nav>
);

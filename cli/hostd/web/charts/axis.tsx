// The time axis and the colours that the charts share. The content security policy forbids inline styles, so the
// charts use SVG attributes for positions and classes for colours.
import { h } from "preact";
import { app } from "../store";
import { clock } from "../words";

const COLOURS = 8;

export const seriesClass = (index: number) => (index < 0 ? "idle" : `series-${index % COLOURS}`);
export const nodeClass = (name: string) => seriesClass(app.state!.nodes.findIndex((one) => one.name === name));
export const percent = (fraction: number) => `${(100 * fraction).toFixed(2)}%`;

export const Swatch = ({ colour }: { colour: string }) => <i class={`swatch ${colour}`} />;

export const TimeAxis = ({ from, to }: { from: number; to: number }) => (
  <div class="axis" aria-hidden="true">
    {[0, 1, 2, 3, 4].map((step) => <span>{clock(from + ((to - from) * step) / 4, to - from < 900)}</span>)}
  </div>
);

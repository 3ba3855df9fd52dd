// Light, dark, or as the system has it.
import { redraw } from "./redraw";

export type Colours = "system" | "light" | "dark";
const STORED = "relevo.colours";
const choices: Colours[] = ["system", "light", "dark"];

export const coloursNow = () => choices.find((one) => one === localStorage.getItem(STORED)) ?? "system";

const isDark = matchMedia("(prefers-color-scheme: dark)");
isDark.addEventListener("change", applyColours);

export function applyColours() {
  const chosen = coloursNow();
  document.documentElement.dataset.colours = chosen === "system" ? (isDark.matches ? "dark" : "light") : chosen;
}

export function nextColours() {
  localStorage.setItem(STORED, choices[(choices.indexOf(coloursNow()) + 1) % choices.length]!);
  applyColours();
  redraw();
}

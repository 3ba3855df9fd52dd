// Draws the page again after a change. Several changes in one task cause one drawing.
let draw = () => {};
let isDue = false;

export function drawWith(painter: () => void) {
  draw = painter;
}

export function redraw() {
  if (isDue) return;
  isDue = true;
  queueMicrotask(() => {
    isDue = false;
    draw();
  });
}

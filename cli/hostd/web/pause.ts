// Waits for a number of milliseconds. A negative number counts as 0.
export const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));

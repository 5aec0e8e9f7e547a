// Gives the stories, their pages and their mocks the demo's time, so that no result depends on the day of the run.
// Playwright's own clock would also replace the timers, which the pages need as they are.

/** An ordinary Tuesday morning in a year whose days off are announced. */
export const startTime = process.env.WUGONG_E2E_NOW ?? "2026-11-10T10:00:00+08:00";

let shiftMs = 0;

/** Runs in this process and in each page. */
function shiftDate(ms) {
  const SystemDate = Date;
  const now = () => SystemDate.now() + ms;
  globalThis.Date = new Proxy(SystemDate, {
    construct: (target, parts, derived) => Reflect.construct(target, parts.length > 0 ? parts : [now()], derived),
    get: (target, name) => (name === "now" ? now : target[name]),
  });
}

/** Call it once, before anything has a deadline. */
export function adoptClockShift(ms) {
  shiftMs = ms;
  shiftDate(ms);
  process.env.WUGONG_TEST_CLOCK_SHIFT_MS = String(ms);
}

export async function setPageClocks(context) {
  await context.addInitScript(shiftDate, shiftMs);
  return context;
}

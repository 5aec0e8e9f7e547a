// A browser that lays pages out but never draws them. Drawing is two fifths of a page load, and few stories depend on it.
import { getSession } from "./devtools.mjs";

/** The headless shell then waits for its caller to begin each frame, which we never do. */
export const NO_FRAMES_FLAG = "--enable-begin-frame-control";

/**
 * Playwright waits two frames before it clicks, to see that the element has stopped moving. Without frames nothing moves, so its own
 * scripts get their "frames" at once. They run in a world of their own, so the page's scripts see no change.
 */
async function skipFramesForPlaywright(page) {
  const { cdp } = await getSession(page);
  const isPlaywrights = ({ name }) => name.startsWith("__playwright_utility_world");
  const world = new Promise((found) => cdp.on("Runtime.executionContextCreated", ({ context }) => isPlaywrights(context) && found(context)));
  await cdp.send("Runtime.enable");
  const { name: worldName } = await world;
  await cdp.send("Runtime.disable");
  const source = "globalThis.requestAnimationFrame = (run) => queueMicrotask(() => run(performance.now()))";
  await cdp.send("Page.addScriptToEvaluateOnNewDocument", { source, worldName, runImmediately: true });
}

/** Prepares every later page of a browser that was started with `NO_FRAMES_FLAG`. */
export function preparePagesWithoutFrames(browser) {
  const { newContext } = browser;
  browser.newContext = async (...options) => {
    const context = await newContext.apply(browser, options);
    const { newPage } = context;
    context.newPage = async () => {
      const page = await newPage.call(context);
      await skipFramesForPlaywright(page);
      return page;
    };
    return context;
  };
}

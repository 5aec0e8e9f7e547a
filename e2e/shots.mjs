// node shots.mjs [URL..]   Pictures of pages into e2e/out: phone, desk, dark, large type, and as printed (PDF). Without addresses it starts
// a demo and takes the ten main pages, all about one matter that has come through every stage.
import { prepareDemo, removeTempFolders, startDemo } from "./demo.mjs";
import { desk, launchBrowser, out, phone, printPdf } from "./browser.mjs";

const looks = [
  { name: "390" },
  { name: "1280", context: { viewport: desk } },
  { name: "dark", context: { colorScheme: "dark" } },
  { name: "elder", html: "elder" },
];

/** The ten main pages of a demo: [name of the picture, address]. */
async function listMainPages(base) {
  const fetchJson = async (path) => (await fetch(base + path)).json();
  const { items } = await fetchJson("/api/v1/matters?stage=share");
  let most = { links: [] };
  for (const { href } of items) {
    const one = await fetchJson(href);
    const links = one.events.flatMap((event) => event.links).filter((link) => !link.includes("#"));
    if (links.length > most.links.length) most = { ...one, links };
  }
  const findLink = (pattern) => most.links.find((link) => pattern.test(link));
  const pages = {
    home: "/",
    hamlet: `/p/${most.place}`,
    matter: `/m/${most.number}`,
    stage: `/m/${most.number}/stages/manage`,
    need: `/need?at=${most.place}&door=need`,
    meeting: findLink(/^\/meetings\//),
    posting: findLink(/^\/postings\//),
    book: findLink(/^\/projects\/.*\/book$/),
    facility: findLink(/^\/f\//),
    survey: findLink(/^\/surveys\//),
  };
  return Object.entries(pages).map(([name, path]) => {
    if (!path) throw new Error(`the demo leads to no ${name}`);
    return [name, base + path];
  });
}

/** The name of the pictures of an address. */
const namePicture = (url) => (new URL(url).pathname.replace(/^\/|\/$|\.html$/g, "").replace(/[^\w-]+/g, "-") || "home").slice(0, 80);

const urls = process.argv.slice(2);
if (urls.length === 0) await prepareDemo();
const server = urls.length === 0 ? await startDemo() : null;
const browser = await launchBrowser();
try {
  for (const [name, url] of server ? await listMainPages(server.base) : urls.map((url) => [namePicture(url), url])) {
    for (const look of looks) {
      const context = await browser.newContext({ viewport: phone, locale: "zh-CN", colorScheme: "light", ...look.context });
      const page = await context.newPage();
      await page.goto(url);
      // The switch also changes the markup. A page without the switch gets only the class.
      const elderSwitch = page.locator('a[href*="look=elder"]:visible').first();
      if (look.html && (await elderSwitch.count()) > 0) {
        await elderSwitch.click();
        await page.goto(url);
      } else if (look.html) await page.evaluate(`document.documentElement.classList.add("${look.html}")`);
      await page.screenshot({ path: `${out}${name}-${look.name}.png`, fullPage: true });
      if (look.name === "390") await printPdf(page, name);
      await context.close();
    }
    console.log(`${name}: ${looks.map((look) => look.name).join(", ")}, pdf   ${url}`);
  }
  console.log(`The pictures are in ${out}`);
} finally {
  await browser.close();
  await server?.stop();
  await removeTempFolders();
}

// A resident marks a spot, with and without script. The county uploads a file and names a tile server.
import assert from "node:assert/strict";
import { chooseConcern, openDetails, photo, walk } from "../walk.mjs";

export const name = "a point on the county's own map";
export const modes = ["nojs", "elder-en"];

export async function run({ page: anybody, browser, base, mode, open, step, shot, pdf, axe, noSideways, bigEnough }) {
  const { t, finish, button, link, says, look, as } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const script = mode !== "nojs";
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const hamlet = "429921100201-H01";
  const point = (on) => on.locator("[name=map_point]").inputValue();

  await step("the map of a village leads to a matter, and prints", async () => {
    await anybody.goto("/p/429921000000/map");
    await shot("county", anybody);
    await anybody.goto("/p/429921100201/map");
    await seen(anybody, "village");
    assert.ok((await pdf("map", anybody)) <= (script ? 6 : 2), "the map and its list take few sheets");
    await anybody.emulateMedia({ media: "print" });
    assert.ok(await anybody.locator("#map svg").isVisible(), "the map is printed");
    assert.ok(await button(anybody, "map-go-in").isHidden(), "its buttons are not");
    await anybody.emulateMedia({ media: null });
    await button(anybody, "map-go-in").click();
    await anybody.waitForURL(/go=in/);
    await anybody.goto(`/p/${hamlet}/map`);
    await shot("hamlet", anybody);
    await anybody.locator('.map-list a[href^="/m/"]').first().click();
    await openDetails(anybody, "#about");
    await anybody.getByRole("link", { name: t("matter-show-map") }).click();
    await anybody.getByRole("img", { name: t("map-small") }).waitFor();
    await seen(anybody, "matter");
  });
  await step("a tap puts the mark under the finger and keeps words and photo", async () => {
    await anybody.goto(`/need?at=${hamlet}&door=need`);
    await anybody.locator("[name=photo]").setInputFiles({ name: "a.png", mimeType: "image/png", buffer: photo() });
    await anybody.locator("[name=what]").fill("塘边的台阶坏了");
    if (script) {
      await button(anybody, "picture-cover").click();
      await anybody.locator("canvas").scrollIntoViewIfNeeded();
      const { x, y, width, height } = await anybody.locator("canvas").boundingBox();
      await anybody.mouse.move(x + width * 0.4, y + height / 2);
      await anybody.mouse.down();
      await anybody.mouse.move(x + width * 0.6, y + height / 2, { steps: 4 });
      await anybody.mouse.up();
    }
    await shot("closed", anybody);
    await button(anybody, "map-pick-open").click();
    await anybody.locator("[name=map_tap]").click({ position: { x: 200, y: 90 } });
    await says(anybody, t("map-pick-set"));
    const [x, y] = (await anybody.locator(".m-here").getAttribute("d")).match(/\d+/g).map(Number);
    assert.ok(Math.hypot(x - 200, y - 90) <= 2, `the mark stands at ${x}, ${y}`);
    await seen(anybody, "picked");
    if (script) {
      await anybody.context().grantPermissions(["geolocation"]);
      await anybody.context().setGeolocation({ longitude: 113.621, latitude: 29.785, accuracy: 300 });
      await button(anybody, "map-pick-here").click();
      await says(anybody, t("map-pick-rough"));
      assert.equal(await point(anybody), "113.621000, 29.785000");
    }
    const at = await point(anybody);
    await anybody.locator("[name=where]").press("Enter");
    await anybody.locator("#f-concern .err").waitFor();
    await chooseConcern(anybody);
    await anybody.locator("[name=show_media]").check();
    await button(anybody, "need-send").click();
    await anybody.waitForURL(/\/s\//);
    const committee = await as("committee");
    await committee.goto("/needs");
    await committee.getByRole("link", { name: "塘边的台阶坏了" }).click();
    await committee.locator("img.photo").waitFor();
    const middle = await committee.locator("img.photo").evaluate(async (img) => {
      await img.decode();
      const pen = new OffscreenCanvas(9, 9).getContext("2d");
      pen.drawImage(img, img.naturalWidth / 2, img.naturalHeight / 2, 1, 1, 0, 0, 9, 9);
      return [...pen.getImageData(4, 4, 1, 1).data].slice(0, 3);
    });
    assert.equal(middle.every((part) => Math.abs(part - 0x55) < 12), script, `a covered spot arrives grey: ${middle}`);
    assert.ok((await committee.locator(".map-small").textContent()).includes(at));
    await shot("handler", committee);
  });
  await step("the county uploads a file and names its tile server", async () => {
    const county = await as("county");
    await county.goto("/p/429921000000/map");
    await link(county, "layers-title").click();
    await county.locator("[name=kind]").selectOption("outline");
    await county.locator("[name=datum]").selectOption("wgs84");
    const ring = "<LinearRing><coordinates>113.9,29.96 113.9,29.98 113.93,29.985 113.925,29.96 113.9,29.96</coordinates></LinearRing>";
    const kml = `<kml><Placemark><name>竹溪村</name><Polygon><outerBoundaryIs>${ring}</outerBoundaryIs></Polygon></Placemark></kml>`;
    await county.locator("[name=file]").setInputFiles({ name: "村界.kml", mimeType: "application/xml", buffer: Buffer.from(kml) });
    await button(county, "layer-send").click();
    await seen(county, "preview");
    await county.locator("label", { hasText: t("layer-far-right") }).click();
    await button(county, "layer-publish").click();
    await says(county, t("layer-done-added"));
    await seen(county, "layer");
    await finish(county, "layer-remove");
    await says(county, t("layer-done-removed"));
    if (!script) return;
    // The browser answers for the tile server, so no request leaves the machine.
    const context = await browser.newContext({ baseURL: base, serviceWorkers: "block", storageState: await county.context().storageState() });
    try {
      await context.route("https://tiles.example/**", (route) => route.fulfill({ contentType: "image/png", body: photo() }));
      const tiled = await context.newPage();
      await tiled.goto("/layers");
      await tiled.getByText(t("layer-tiles"), { exact: true }).click();
      await tiled.locator("[name=address]").fill("https://tiles.example/{z}/{x}/{y}.png");
      await tiled.locator("[name=grid]").selectOption("wgs84");
      await button(tiled, "layer-tiles-send").click();
      await says(tiled, t("layer-done-added"));
      await tiled.goto(`/need?at=${hamlet}&door=need`);
      await tiled.locator("[name=what]").fill("灯不亮");
      await Promise.all([tiled.waitForResponse(/tiles\.example\/1[67]\//), button(tiled, "map-pick-open").click()]);
      assert.equal(await tiled.locator("[name=what]").inputValue(), "灯不亮");
    } finally {
      await context.close();
    }
  });
}

// The county gives its hotline a key. A ticket comes in, the committee answers it, and the hotline fetches the answer.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { walk } from "../walk.mjs";

export const name = "a hotline ticket comes in and goes back by Open311";
export const modes = ["nojs", "elder-en"];

const script = fileURLToPath(new URL("../formats/open311_client.py", import.meta.url));

export async function run({ page: anybody, base, mode, open, step, shot, axe, noSideways, bigEnough }) {
  const { t, finish, button, link, says, look, as } = walk({ anybody, mode, open, axe, noSideways, bigEnough });
  const seen = async (on, what) => {
    await shot(what, on);
    await look(on);
  };
  const endpoint = new URL("/open311/v2", base).href;
  let county, key, id;
  const ticket = () => fetch(`${endpoint}/requests/${id}.json?api_key=${key}`);

  await step("the county issues a key and sees it once", async () => {
    county = await as("county");
    await county.goto("/remits");
    await link(county, "partners-title").click();
    await seen(county, "partners");
    await county.getByRole("link", { name: "青渡县12345热线" }).click();
    await finish(county, "partner-key-replace");
    key = await county.locator("#key").innerText();
    await seen(county, "key");
    await link(county, "partners-title").click();
    await county.getByRole("link", { name: "青渡县12345热线" }).click();
    assert.ok(!(await county.content()).includes(key));
  });
  await step("a ticket finds its hamlet, and the committee answers it", async () => {
    const form = { api_key: key, service_code: "drainage", address_string: "官桥镇竹溪村柳塆", description: "来电人反映，塘口的涵管堵了。" };
    const body = new URLSearchParams({ ...form, "attribute[external_id]": "QD-2301" });
    [{ service_request_id: id }] = await (await fetch(`${endpoint}/requests.json`, { method: "POST", body })).json();
    assert.equal((await (await ticket()).json())[0].status, "open");
    const committee = await as("committee");
    await committee.goto("/needs");
    await committee.getByRole("link", { name: "塘口的涵管堵了" }).click();
    await says(committee, "QD-2301");
    await seen(committee, "ticket");
    await committee.locator("label:has([name=outcome][value=do])").click();
    await committee.locator("[name=title]").fill("塘口涵管不通");
    await committee.locator("#sort [name=reply]").fill("涵管疏通了。");
    await button(committee, "needs-answer-send").click();
    await committee.waitForURL(/answered/);
  });
  await step("the hotline reads the answer until its key is revoked", async () => {
    const [one] = await (await ticket()).json();
    assert.deepEqual([one.status, one.status_notes], ["closed", "涵管疏通了。"]);
    await finish(county, "partner-key-revoke");
    await says(county, t("partner-done-revoked"));
    assert.equal((await ticket()).status, 403);
  });
  if (mode !== "nojs") return;
  await step("a client that others wrote reads the public requests", async () => {
    const { stdout } = await promisify(execFile)(process.env.WUGONG_PYTHON ?? "python3", [script, endpoint], { timeout: 120_000 });
    console.log(`     ${stdout.trim()}`);
  });
}

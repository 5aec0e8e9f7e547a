// A newcomer without script follows the second code of a posted sheet to the demo's witness.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { walk } from "../walk.mjs";

export const name = "the city holds the day of a posted sheet";
export const modes = ["nojs"];

export async function run({ page, mode, open, sql, step, shot, axe, noSideways, bigEnough }) {
  const { t, link, says, look } = walk({ anybody: page, mode, open, axe, noSideways, bigEnough });
  await step("the record's page leads to the witness", async () => {
    // The worker closes the past days after the start.
    for (let turn = 0; turn < 120 && !/\n[1-9]\d*\n[^]*\/witness /.test(await (await page.request.get("/record/checkpoint")).text()); turn++) {
      await page.waitForTimeout(500);
    }
    await page.goto("/record");
    await shot("record", page);
    await link(page, "record-witness-ask").click();
    await says(page, t("witness-holds"));
    await shot("counties", page);
    await look(page);
  });
  await step("the sheet's code gives its figures and a proof file", async () => {
    await page.goto("/postings?at=429921100201");
    await page.goto(`${await page.locator('main a[href^="/postings/"]').last().getAttribute("href")}/print`);
    await page.locator("a.proof-link").click();
    await says(page, t("witness-held", { name: "江临市" }));
    await shot("held", page);
    await look(page);
    const file = await (await page.request.get(await link(page, "proof-download").getAttribute("href"))).json();
    assert.ok((await page.locator("main").innerText()).includes(file.entries[0].texts.text.text));
  });
  await step("the demo's checked month and its void resolution verify offline", async () => {
    const folder = await mkdtemp(join(tmpdir(), "wugong-proof-"));
    const save = async (name, path) => {
      await writeFile(join(folder, name), await (await page.request.get(path)).body());
      return join(folder, name);
    };
    try {
      const policy = await save("policy", "/witness/policy");
      for (const [noun, state] of [["month_end", "checked"], ["resolution", "void"]]) {
        const [id] = await sql(`SELECT lower(hex(id)) FROM ${noun} WHERE state = '${state}' ORDER BY id LIMIT 1`);
        const file = await save(noun, `/record/proof?${noun}=${id}`);
        assert.match(execFileSync(process.env.WUGONG_BIN, ["verify", file, "--trust", policy, "--lang", "en"], { env: {} }).toString(), /The proof holds/);
      }
    } finally {
      await rm(folder, { recursive: true });
    }
  });
}

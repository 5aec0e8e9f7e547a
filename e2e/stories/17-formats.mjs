// Checkers that others wrote read everything that the demo publishes for programs.
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

export const name = "formats that their own checkers accept";
// Only to share a running demo.
export const after = "16-print.mjs";
export const modes = ["nojs"];

const script = fileURLToPath(new URL("../formats/check.py", import.meta.url));

export async function run({ base, step }) {
  await step("OpenAPI, Pabulib, iCalendar, Atom and GeoJSON pass their checkers", async () => {
    const { stdout } = await promisify(execFile)(process.env.WUGONG_PYTHON ?? "python3", [script, base], { timeout: 600_000 });
    console.log(`     ${stdout.trim()}`);
  });
}

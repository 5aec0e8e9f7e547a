// Starts demo servers for the browser tests and the screenshots. `WUGONG_BIN` names the program (default: target/debug/wugong, or under
// CARGO_TARGET_DIR).
import { execFile, spawn } from "node:child_process";
import { cp, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { adoptClockShift, startTime } from "./clock.mjs";
import { runSql } from "./sql.mjs";

const here = new URL(".", import.meta.url).pathname;
const program = process.env.WUGONG_BIN ?? resolve(here, "..", process.env.CARGO_TARGET_DIR ?? "target", "debug/wugong");
// The program reads every WUGONG_ variable as a setting and refuses unknown ones.
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("WUGONG_")));
const folders = [];

/** Creates an empty folder that `removeTempFolders` removes. */
async function createTempFolder() {
  const made = await mkdtemp(join(tmpdir(), "wugong-e2e-"));
  folders.push(made);
  return made;
}

/** Serves the demo in `data` and waits until it prints its address. The program generates a demo if the folder is empty. */
async function startServer(data, flags = []) {
  const child = spawn(program, ["demo", "--size", "small", "--seed", "7", "--now", startTime, "--port", "0", "--data", data, ...flags], { env, stdio: ["ignore", "pipe", "pipe"] });
  let log = "";
  let base = null;
  let ended = null;
  const exited = new Promise((done) => {
    child.once("error", (e) => { ended = e.message; done(); });
    child.once("exit", (code, signal) => { ended = `ended with ${code ?? signal}`; done(); });
  });
  const collectOutput = (chunk) => {
    log = (log + chunk).slice(-20000);
    base ??= /http:\/\/127\.0\.0\.1:\d+/.exec(log)?.[0] ?? null;
  };
  child.stdout.on("data", collectOutput);
  child.stderr.on("data", collectOutput);
  const stop = async () => {
    if (ended === null) child.kill("SIGTERM");
    const killTimer = setTimeout(() => child.kill("SIGKILL"), 10_000);
    await exited;
    clearTimeout(killTimer);
  };
  const deadline = Date.now() + 180_000;
  while (base === null && ended === null && Date.now() < deadline) await new Promise((r) => setTimeout(r, 50));
  if (base === null) {
    await stop();
    throw new Error(`${program} gave no address: ${ended ?? "still silent after 180 s"}\n${log}`);
  }
  return { base, stop, readLog: () => log };
}

let template;

/** Generates the demo that `startDemo` copies, because generating takes much longer. This process then runs on its clock. */
export async function prepareDemo() {
  if (process.env.WUGONG_BASE) return;

  template = await createTempFolder();
  await (await startServer(template)).stop();

  const [, , shiftMs] = (await readFile(join(template, "days-passed"), "utf8")).split(" ");
  adoptClockShift(Number(shiftMs));
}

/**
 * Starts a demo with its own data, so that a story can advance the clock or change records without disturbing others. `flags` are further
 * arguments for the program. If `WUGONG_BASE` names a running demo, that one is used, without `command`, `copy` and `sql`.
 */
export async function startDemo(flags = []) {
  if (process.env.WUGONG_BASE) return { base: process.env.WUGONG_BASE.replace(/\/$/, ""), stop: async () => {} };
  const data = await createTempFolder();
  await cp(template, data, { recursive: true });
  const bindCommand = (where) => (...args) => promisify(execFile)(program, [...args, "--data", where], { env: { ...env, LANG: "C" } });
  /** Copies the current data and returns `command` and `sql` for the copy, for changes that would damage the demo. */
  const copy = async () => {
    const other = await createTempFolder();
    await cp(join(data, "secret"), join(other, "secret"), { recursive: true });
    await runSql(join(data, "wugong.db"), `VACUUM INTO '${join(other, "wugong.db")}'`);
    return { command: bindCommand(other), sql: (statement) => runSql(join(other, "wugong.db"), statement) };
  };
  /** Runs a command of the program on the demo's own data, while it serves. */
  const command = bindCommand(data);
  return { ...(await startServer(data, flags)), command, copy, sql: (statement) => runSql(join(data, "wugong.db"), statement) };
}

export async function removeTempFolders() {
  for (const one of folders) await rm(one, { recursive: true, force: true });
}

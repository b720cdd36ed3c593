// Whether the playground's module says what the program says, of random small histories, all in histories/ and the readers' tests: every verdict and message, and the
// whole page but for times and paths. Prints how many were compared; what differs ends it with status 1, and the history stays in the folder that is named.
// The same for the store: the history of each of the lecture's scenarios, and of COUNT / 10 random runs by hand, is that of `clio record --scenario`.
// usage: node tests/apps/playground/compare.mjs MODULE.js PROGRAM [COUNT [SEED]]
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const [modulePath, program, count = "2000", seed = "1"] = process.argv.slice(2);

let state = Number(seed);
/** A number from 0 to n - 1; the same ones for the same seed. */
function random(n) {
  state = (state + 0x6d2b79f5) | 0;
  let t = Math.imul(state ^ (state >>> 15), 1 | state);
  t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
  return ((t ^ (t >>> 14)) >>> 0) % n;
}
const oneOf = (list) => list[random(list.length)];
const value = () => oneOf(["1", "2", "3", "a", "1.5"]);
const values = () => `[${["1", "2", "3"].filter(() => random(2)).join(",")}]`;
const key = () => oneOf(["x", "x", "y"]);

const operations = {
  register: [() => `W(${key()})${value()}`, () => `R(${key()})${value()}`, () => `R(${key()})-`, () => `C(${key()})${value()}>${value()}${oneOf(["", ":no"])}`],
  counter: [() => `A(x)${random(4)}`, () => `R(x)${random(7)}`],
  set: [() => `A(x)${value()}`, () => `X(x)${value()}`, () => `H(x)${value()}${oneOf(["", ":no"])}`, () => `R(x)${values()}`],
  queue: [() => `E(x)${value()}`, () => `Q(x)${oneOf([value(), value(), "null"])}`],
  stack: [() => `U(x)${value()}`, () => `O(x)${oneOf([value(), value(), "null"])}`],
  list: [() => `A(${key()})${random(4)}`, () => `R(${key()})${values()}`],
  mutex: [() => "L(x)", () => "F(x)"],
  text: [() => `W(x)${value()}`, () => `A(x)b`, () => `R(x)${oneOf(["a", "b", "ab", "bb"])}`],
};

function randomHistory() {
  const object = oneOf(["register", "register", "register", "register", "list", "set", ...Object.keys(operations)]);
  const transactions = random(4) === 0 && ["register", "list", "set"].includes(object);
  let text = `# object: ${object}\n${random(6) === 0 ? "# untimed\n" : ""}`;
  for (let process = 1 + random(4); process > 0; --process) {
    text += `P${process}:`;
    for (let number = random(6) || 1; number > 0; --number) {
      const one = () => oneOf(operations[object])();
      const operation = transactions ? `[${Array.from({ length: 1 + random(3) }, one).join(" ")}]` : one();
      text += " ".repeat(1 + random(6)) + operation + oneOf(["", "", "", "", "", "", "", "?", "!"]) + "-".repeat(random(3) * random(6));
    }
    text += "\n";
  }
  return text;
}

const folder = mkdtempSync(join(tmpdir(), "clio-playground-"));
for (let number = 1; number <= Number(count); ++number) writeFileSync(join(folder, `random${String(number).padStart(6, "0")}.history`), randomHistory());
for (const samples of ["histories", "tests/adapters/malformed", "tests/fuzz/corpus"]) cpSync(new URL(`../../../${samples}`, import.meta.url).pathname, join(folder, samples), { recursive: true });

const run = (...options) => {
  try {
    return execFileSync(program, options, { maxBuffer: 2 ** 30, encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] });
  } catch (ended) {  // by a status that says what the verdicts are
    if (!ended.stdout) throw ended;
    return ended.stdout;
  }
};
// The module does not count anomalous reads, and the commands that it suggests do not repeat these options.
const withoutOptions = (text) => text.replaceAll(" --json --no-counts", "");
const lines = withoutOptions(run("check", "--json", "--no-counts", "--report", join(folder, "report.html"), folder)).trim().split("\n").map(JSON.parse);
const pages = [...withoutOptions(readFileSync(join(folder, "report.html"), "utf8")).matchAll(/<script type="application\/json" class="history">(.*?)<\/script>/gs)].map((match) => JSON.parse(match[1]));
if (lines.length !== pages.length || lines.length < Number(count)) throw new Error(`${lines.length} lines, ${pages.length} pages`);

// The module has far shorter time limits than the program. With a slow clock, these do not make their pages differ.
const realNow = performance.now.bind(performance);
performance.now = () => realNow() / 100;
globalThis.importScripts = () => {};  // the module is for browsers, and looks for signs of one
globalThis.self = { location: { href: "" } };
const module = await createRequire(import.meta.url)(resolve(modulePath))({ wasmBinary: readFileSync(modulePath.replace(/js$/, "wasm")) });
/** Calls a function of the module, which takes each text as an address and a length. */
function call(exported, ...texts) {
  const places = texts.map((text) => {
    const bytes = Buffer.from(text), at = module._malloc(bytes.length + 1);
    module.HEAPU8.set(bytes, at);
    return [at, bytes.length];
  });
  const at = exported(...places.flat());
  places.forEach(([place]) => module._free(place));
  return JSON.parse(new TextDecoder().decode(module.HEAPU8.subarray(at, module.HEAPU8.indexOf(0, at))));
}
const answer = (name, bytes) => call(module._clio_playground_answer, name, bytes);
const store = (scenario) => call(module._clio_playground_store, JSON.stringify({ scenario }));

const verdicts = (models, id) => models.filter((model) => model.verdict !== "not-asked").map((model) => `${model[id]} ${model.verdict}`).sort().join("\n");
const aboutOneFile = (warning) => !warning.includes("look like parts of one run");  // the module never sees two files
const comparable = (page) => JSON.stringify({ ...page, path: "", warnings: page.warnings.filter(aboutOneFile), models: page.models.map((model) => ({ ...model, seconds: 0 })) });
let different = 0, problems = 0, answers = { satisfied: 0, violated: 0, unknown: 0 };
lines.forEach((line, number) => {
  if (statSync(line.history).isDirectory()) return;  // a history of several files, which nobody can drop
  const typed = /random\d+\.history$/.test(line.history);
  const told = answer(typed ? "" : line.history, readFileSync(line.history));
  const samePage = () => comparable(pages[number]) === comparable(told.page);
  const same = line.error ? told.problem?.message && line.error.message.endsWith(told.problem.message)
    : told.page && verdicts(line.results, "model") === verdicts(told.page.models, "id") && samePage();
  if (line.error) ++problems;
  for (const result of line.results ?? []) ++answers[result.verdict];
  if (same) return;
  if (++different > 5) return;
  console.log(`${line.history} differs`);
  writeFileSync(`${line.history}.program.json`, JSON.stringify(line.error ?? pages[number], null, 1));
  writeFileSync(`${line.history}.module.json`, JSON.stringify(told.page ?? told, null, 1));
});
console.log(`${lines.length} histories compared, ${different} differ (${problems} are unreadable; verdicts: ${JSON.stringify(answers)})`);

const settingsByHand = [
  () => ({ protocol: oneOf(["primary-backup", "async-primary-backup"]), reads: oneOf(["primary", "any"]) }),
  () => ({ protocol: "quorum", "read-quorum": 1 + random(2) }),
  () => ({ protocol: "paxos", approach: oneOf(["paxos", "paxos", "single-acceptor", "accept-first", "accept-every"]) }),
];

/** Chooses among the steps that the module offers. Half of them are `next`, so that operations get answers. */
function randomRun() {
  const scenario = { settings: { ...oneOf(settingsByHand)(), nodes: 3 + random(3), clients: 1 + random(3) }, steps: ["read c0 n0"] };
  for (let left = random(60); left > 0; --left) {
    const now = store(scenario);
    if (now.problem) break;
    const offered = [...now.nodes, ...now.messages, ...now.clients].flatMap((one) => Object.values(one.steps).flat()).filter(Boolean);
    scenario.steps.push((random(2) && now.next) || oneOf(offered));
  }
  return scenario;
}

const stories = new URL("../../../histories/lecture/scenarios/", import.meta.url);
const scenarios = [...readdirSync(stories).map((name) => JSON.parse(readFileSync(new URL(name, stories)))), ...Array.from({ length: count / 10 }, randomRun)];
const differentBefore = different;
scenarios.forEach((scenario, number) => {
  const path = join(folder, `scenario${number}.json`), told = store(scenario);
  writeFileSync(path, JSON.stringify(scenario));
  if (!told.problem && told.history.replace(/"process":"c(\d+)"/g, '"process":$1') === run("record", "--scenario", path, "-o", "-")) return;
  if (++different <= differentBefore + 5) console.log(`${path} differs ${told.problem?.message ?? ""}`);
});
console.log(`${scenarios.length} runs of the store compared, ${different - differentBefore} differ`);
if (different === 0) rmSync(folder, { recursive: true });
process.exitCode = different === 0 ? 0 : 1;

// A run of the store, as addresses and files hold it:
//
//     #/store/paxos,nodes=3,clients=2/propose+c0+n0+1;deliver+prepare+n0+n1     settings and steps
//     #/exercise/11/write+c0+n0+1                                               an exercise and its steps
//     #/scenario/async_failover                                                 a story of the lecture
//
// One more part, as in /12, is the position. Without it, steps are all taken and a story is at its beginning.
//
// A run is { start, steps, position }. `start` is what the page tells of it, with `settings` for a run by hand. `source` is the text of a
// story or of an unchanged scenario file. A story's `steps` are null. A run may also have:
//
//     unfit      { steps, message }: the steps after `steps` that its script cannot take, and why
//     replaced   the run whose steps it has discarded; Ctrl+Z restores that run once the position is at most `fork`

const SCENARIO_BYTES_MAX = 1 << 20;

function settingsLink({ protocol, ...others }) {
  const settings = Object.entries(others).map(([name, value]) => `${encodeURIComponent(name)}=${encodeURIComponent(value)}`);
  return `#/store/${[encodeURIComponent(protocol), ...settings].join(",")}`;
}

function settingsIn(part) {
  const [protocol, ...others] = part.split(",");
  const valueIn = (text) => (/^(0|[1-9]\d{0,14}|true|false)$/.test(text) ? JSON.parse(text) : text);
  return Object.fromEntries([["protocol", decodeURIComponent(protocol)], ...others.map((setting) => {
    const [name, ...value] = setting.split("=");
    return [decodeURIComponent(name), valueIn(decodeURIComponent(value.join("=")))];
  })]);
}

function runByHand(start, steps = [], position = steps.length) {
  return { start, steps, position: Math.min(position, steps.length) };
}

function allSteps({ steps, unfit }) {
  return [...steps, ...(unfit?.steps ?? [])];
}

/** The start for other steps. A file's name, description and text apply only to the steps in the file. */
function withoutFile(start) {
  return start.source ? freeStart(start.settings) : start;
}

function freeStart(settings) {
  return { kind: "store", name: String(settings.protocol), link: settingsLink(settings), topic: "The store, by hand", ...storeIntroduction(settings), settings };
}

/** The run that an address holds; null if it holds something else or cannot be read. */
function runInAddress(hash) {
  const [, kind, name = "", third = "", fourth = ""] = hash.split("/"), numberIn = (part) => (/^\d{1,9}$/.test(part) ? Number(part) : undefined);
  try {
    if (kind === "scenario") {
      const story = LECTURE.find((one) => one.kind === kind && one.name === name), position = third ? numberIn(third) : 0;
      return story && position !== undefined ? { start: { ...story, link: linkTo(story) }, steps: null, position } : null;
    }
    const exercise = kind === "exercise" && EXERCISES[name - 1];
    if (kind !== "store" && !exercise?.settings) return null;
    const steps = decoded(third).split("\n").filter(Boolean);
    if (exercise) return runByHand({ kind, name, link: `#/exercise/${name}`, exercise, ...exercise }, steps, numberIn(fourth));
    const settings = name.includes(",") || steps.length ? settingsIn(name) : presetOf(decodeURIComponent(name) || "primary-backup");
    return runByHand(freeStart(settings), steps, numberIn(fourth));
  } catch {
    return null;
  }
}

/** Empty for a story from a file, which no address can hold. */
function addressOfRun(run) {
  const { start, position } = run, steps = run.steps && allSteps(run);
  if (!steps) return start.link && position ? `${start.link}/${position}` : start.link;
  return [start.link, ...(steps.length ? [encoded(steps.join("\n"))] : []), ...(position < steps.length ? [position] : [])].join("/");
}

/** The run that a file holds, at its beginning; null if the file is neither a scenario nor a script. The checker says what is wrong with a scenario. */
function runInFile(name, bytes) {
  if (bytes.byteLength > SCENARIO_BYTES_MAX) return null;
  const source = new TextDecoder().decode(bytes);
  if (isScript(name)) return runByHand(freeStart({ ...presetOf(name), script: source }));
  let scenario;
  try {
    scenario = JSON.parse(source);
  } catch {
    return null;
  }
  if (!scenario?.settings || typeof scenario.settings !== "object") return null;
  const told = { kind: "file", name: name.replace(/\.\w+$/, ""), topic: `A scenario from ${shown(name)}`, title: String(scenario.name || name), about: String(scenario.about || ""), source };
  if (!Array.isArray(scenario.steps)) return { start: { ...told, link: "" }, steps: null, position: 0 };
  const script = Array.isArray(scenario.script) ? { script: scenario.script.join("\n") } : {};
  return runByHand({ ...freeStart({ ...scenario.settings, ...script }), ...told }, scenario.steps, 0);
}

/** The question for clio_playground_store. A story's text goes unchanged, since JavaScript would round a large seed. */
function questionOfRun({ start, steps, position }) {
  return `{"scenario": ${steps ? JSON.stringify({ ...scenarioFields(start.settings), steps }) : start.source}, "position": ${position}}`;
}

/** A file for `clio record --scenario`: all steps, with the expectations of `answer`, which is about the last one. */
function scenarioOfRun({ start, steps }, answer) {
  const decided = (answer.page?.models ?? []).filter(({ id, verdict }) => ["linearizable", "sequential", modelOfRun({ start }, answer)].includes(id) && ["satisfied", "violated"].includes(verdict));
  const expect = { ...Object.fromEntries(decided.map(({ id, verdict }) => [id, verdict === "satisfied"])), invariants: !answer.broken, available: !answer.stuck };
  const { settings, script } = scenarioFields(start.settings);
  return JSON.stringify({ name: start.title, settings, steps, expect, script }, null, 2) + "\n";
}

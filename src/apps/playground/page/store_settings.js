// What one can choose for a run by hand. Names and values are those of a scenario's settings.

const ABOUT_VIEWS = "If a node stops sending heartbeats, the manager creates a new view, which lists the members and names the primary.";
const READS_CHOICE = { name: "reads", label: "Reads", options: [["primary", "at the primary"], ["any", "at any node"]] };

/** Optional extras for the protocols of the catalogue. `preset`: the settings that it opens with. `choices(settings)`: what it offers besides the numbers of nodes and clients. */
const STORE_PROTOCOLS = new Map([
  ["primary-backup", {
    title: "Primary-backup", preset: { reads: "primary" }, choices: () => [READS_CHOICE],
    about: `The primary orders the writes, and acknowledges a write when every backup has it. ${ABOUT_VIEWS}`,
  }],
  ["async-primary-backup", {
    title: "Asynchronous primary-backup", preset: { reads: "any" }, choices: () => [READS_CHOICE],
    about: `The primary acknowledges a write immediately, and replicates it to the backups afterwards. ${ABOUT_VIEWS}`,
  }],
  ["causal", {
    title: "Causal replication", preset: { clients: 3 },
    choices: () => [{ name: "reads", label: "Clients' nodes", usual: "sticky", options: [["sticky", "always the same"], ["any", "any"]] }],
    about: "Every node accepts writes to the keys k0 and k1, and responds immediately. A node applies another node's write once it has all the writes that this one depends on. Of two writes to one key, the one with the higher timestamp wins.",
  }],
  ["quorum", {
    title: "Quorums", preset: {},
    choices: ({ nodes = 3 }) => [["read-quorum", "Read quorum"], ["write-quorum", "Write quorum"]].map(([name, label]) => ({ name, label, usual: 0, options: [[0, "majority"], ...numberOptions(1, Math.min(nodes, 7))] })),
    about: "A client may contact any node. That node asks a read quorum for the newest value, and then stores a value at a write quorum. Try quorums that do not overlap.",
  }],
  ["paxos", {
    title: "Paxos", preset: {},
    choices: ({ approach = "paxos" }) => [
      { name: "approach", label: "Approach", usual: "paxos", options: [["paxos", "Paxos"], ["single-acceptor", "bad: one acceptor"], ["accept-first", "bad: accept first"], ["accept-every", "bad: accept every"]] },
      ...(approach === "paxos" ? [{ name: "back-off", label: "Back-off", usual: "yes", options: [["yes", "yes"], ["no", "no"]] }] : [])],
    about: "A proposer collects promises from a majority, and then asks that majority to accept a value. A value is chosen once a majority has accepted it, and a node decides the value when it learns that it is chosen. A ProposalSN is a proposal number: 2.1 means round 2 of n1.",
  }],
]);

const BAD_APPROACHES = new Map([
  ["single-acceptor", { title: "Bad approach: a single acceptor", about: "n0 is the only acceptor, and it decides the first value that it is offered." }],
  ["accept-first", { title: "Bad approach: accept the first value", about: "Each node accepts the first value that it is offered, and keeps it. A majority decides." }],
  ["accept-every", { title: "Bad approach: accept every value", about: "Each node accepts every value that it is offered. A majority decides." }],
]);

function numberOptions(least, most) {
  return Array.from({ length: Math.max(0, most - least + 1) }, (_, i) => [least + i, String(least + i)]);
}

function presetOf(protocol) {
  return { protocol, nodes: 3, clients: 2, ...STORE_PROTOCOLS.get(protocol)?.preset };
}

/** The title and a sentence or two for these settings. */
function storeIntroduction({ protocol, approach }) {
  const { title, about } = BAD_APPROACHES.get(approach) || STORE_PROTOCOLS.get(protocol) || { title: String(protocol), about: "" };
  return { title, about };
}

/** The settings after one of them has changed. A quorum that no longer fits becomes a majority. */
function withSetting(settings, name, value) {
  if (name === "protocol") return presetOf(value);
  const changed = { ...settings, [name]: value };
  if (value === "") delete changed[name];
  for (const quorum of ["read-quorum", "write-quorum"]) if (Number(changed[quorum]) > Number(changed.nodes ?? 3)) delete changed[quorum];
  return changed;
}

/** A menu for each setting. Those that a link or a file has and the page does not offer are listed below. `catalogue` and `mutants` come from the checker. A choice calls changed(name, value). */
function settingsForm(settings, { catalogue = [...STORE_PROTOCOLS.keys()], mutants = [] }, changed) {
  const protocols = [...catalogue, ...Object.keys(EXAMPLE_SCRIPTS)].map((protocol) => [protocol, storeIntroduction({ protocol }).title]);
  const variants = { name: "mutant", label: "Deliberate bug", usual: "", options: [["", "none"], ...mutants.map(([name]) => [name, name])] };
  const choices = [
    { name: "protocol", label: "Protocol", options: protocols },
    ...(isScript(settings.protocol) ? [variants] : []),
    ...(STORE_PROTOCOLS.get(settings.protocol)?.choices(settings) ?? []),
    { name: "nodes", label: "Nodes", usual: 3, options: numberOptions(2, 5) },
    { name: "clients", label: "Clients", options: numberOptions(1, 4) }];
  const others = Object.entries(settings).filter(([name]) => name !== "script" && !choices.some((choice) => choice.name === name));
  return [
    choices.map(({ name, label, usual = "default", options }) => {
      const value = String(settings[name] ?? usual), all = options.some(([one]) => String(one) === value) ? options : [[value, shown(value)], ...options];
      return h("label", { "data-setting": name }, h("span", { class: "sub" }, label),
        h("select", { "data-key": name, onchange: ({ target }) => changed(name, all[target.selectedIndex][0]) },
          all.map(([one, said]) => h("option", { value: String(one), selected: String(one) === value }, said))));
    }),
    others.length ? h("p", { class: "sub" }, "Also set: ", quoted(shown(others.map(([name, value]) => `${name}=${value}`).join(", ")))) : null];
}

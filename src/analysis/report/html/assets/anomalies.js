// The anomalous reads: their number under each model, and a plot over time with one lane for each node or process. anomaly_plots.hpp
// describes the data.

const PLOT_LANE = 18, // pixels
  PLOT_AXIS = 16,
  PLOT_TICKS_MAX = 8;

function anomaliesUnder(document, model) {
  return document.anomalies.lists.find((list) => list.model === model?.id);
}

/** The list that the plot shows: that of the picked model, or else the longest. Undefined if there is no plot. */
function plottedAnomalies(document, picked) {
  const { plot, lists } = document.anomalies;
  if (!plot) return undefined;
  const list = picked ? anomaliesUnder(document, picked) : lists.reduce((longest, one) => (one.count > longest.count ? one : longest));
  if (list) list.ops ??= running(list.operations, list.count, 0);
  return list;
}

/** The card of one anomaly, in the form of the document's `violations`. */
function anomalyStory(document, list, i) {
  const op = list.ops[i],
    { story, counterexample, cause } = list.details[i] ?? {};
  if (story) return { ...story, cause };
  const operations = (counterexample ?? [0]).map((difference) => op + difference);
  return {
    title: `${list.model} is violated`,
    explanation: counterexample
      ? "These operations violate the model on their own. Clio minimises and explains only a limited number of counterexamples."
      : "The report omits this counterexample to stay small. To list every anomaly with its details, run clio check --anomalies OUT.",
    headline: document.models.findIndex(({ id }) => id === list.model),
    blamed: op,
    focus: operations,
    operations,
    cause,
    models: [],
    implied: [],
    meanwhile: [],
    remarks: [],
    cycle: [],
  };
}

/** The line of a card that counts the anomalies under its model. */
function anomalyCount(document, violation) {
  const list = anomaliesUnder(document, document.models[violation.headline]);
  return list && h("p", { class: "anomalous" }, h("strong", {}, "Anomalous: "), quoted(shown(list.text)));
}

function percent(position) {
  return `${position * 100}%`;
}

/** [position, label] at round numbers. */
function plotTicks(history, { length }) {
  const power = 10 ** Math.max(0, Math.floor(Math.log10(length / PLOT_TICKS_MAX))),
    step = [1, 2, 5, 10].map((factor) => factor * power).find((one) => length / one <= PLOT_TICKS_MAX);
  const values = Array.from({ length: Math.ceil((0.95 * length) / step) }, (_, i) => i * step);
  return values.map((value) => [value / length, history.timeUnit && history.timed && value ? history.duration(value) : grouped(value)]);
}

function anomalyPlot(page) {
  const { history, anomalies: list } = page,
    { plot } = page.document.anomalies;
  const [names, others] = history.names.nodes.length ? [history.names.nodes, "other nodes"] : [history.names.processes, "other processes"];
  const lanes = list.lanes
    .map(([group, total]) => ({ group, total, name: names[group] ?? others }))
    .sort((a, b) => (a.group < 0) - (b.group < 0) || a.name.localeCompare(b.name, "en", { numeric: true }));
  const height = lanes.length * PLOT_LANE,
    most = Math.max(1, ...list.bins.map(([, , number]) => number));
  const band = (className, from, to, text) =>
    s("rect", { class: className, x: percent(from), width: percent(to - from), height }, s("title", {}, text));
  const picked = (history.node ?? history.process)[list.ops[page.anomaly]],
    pickedGroup = lanes.some(({ group }) => group === picked) ? picked : -1,
    current = page.anomaly !== null && list.bins.findLast(([group, , , first]) => group === pickedGroup && first <= page.anomaly)?.[3];
  const bin = ([group, column, number, first]) => {
    const lane = lanes.findIndex((one) => one.group === group),
      bar = 4 + ((PLOT_LANE - 6) * number) / most,
      across = { x: percent(column / plot.columns), width: percent(1 / plot.columns) };
    return s(
      "g",
      { class: first === current ? "bin current" : "bin", "data-anomaly": first + 1, onclick: () => page.goAnomaly(first) },
      s("title", {}, `${count(number, "anomaly", "anomalies")}${number > 1 ? ", first" : ""}: ${history.full(list.ops[first])}`),
      s("rect", { ...across, class: "target", y: lane * PLOT_LANE, height: PLOT_LANE }),
      s("rect", { ...across, y: (lane + 1) * PLOT_LANE - bar, height: bar }),
    );
  };
  const axis = !history.timed ? "position in the file" : plot.fromZero ? "time" : "time since the first call";
  return h(
    "div",
    { class: "anomaly-plot" },
    h(
      "div",
      { class: "anomaly-lanes" },
      lanes.map(({ name, total }) => h("div", {}, quoted(name), h("b", {}, grouped(total)))),
    ),
    s(
      "svg",
      { height: height + PLOT_AXIS, role: "img", "aria-label": `Anomalies by ${axis}` },
      plot.faults.map(([from, to, name]) => band("fault", from, to, shown(name))),
      lanes.map((_, lane) => s("line", { x2: "100%", y1: (lane + 1) * PLOT_LANE, y2: (lane + 1) * PLOT_LANE })),
      list.countedTo !== undefined && band("uncounted", list.countedTo, 1, "Not counted, because a limit was reached"),
      list.bins.map(bin),
      plotTicks(history, plot).map(([at, label]) => [
        s("line", { x1: percent(at), x2: percent(at), y1: height, y2: height + PLOT_AXIS }),
        s("text", { x: percent(at), dx: 3, y: height + PLOT_AXIS - 3 }, at === 0 ? axis : label),
      ]),
    ),
  );
}

/** The counts as buttons that pick a model, then the summary and the plot of one list. */
function anomalyPanel(page) {
  const { document: data, anomalies: list, anomaly } = page;
  const pick = (one) =>
    h(
      "button",
      {
        type: "button",
        "data-model": one.model,
        "aria-pressed": String(one === list),
        title: shown(one.text),
        onclick: () => page.pickModel({ id: one.model }),
      },
      `${one.model} `,
      h("b", {}, one.exact ? grouped(one.count) : `≥ ${grouped(Math.max(1, one.count))}`),
    );
  const step = (by, label, sign) =>
    h(
      "button",
      {
        type: "button",
        "data-anomaly-step": by,
        "aria-label": label,
        title: label,
        onclick: () => {
          page.goAnomaly(anomaly === null ? (by > 0 ? 0 : list.count - 1) : (anomaly + by + list.count) % list.count);
          page.plot.querySelector(`[data-anomaly-step="${by}"]`).focus();
        },
      },
      sign,
    );
  return [
    h("div", { class: "anomaly-counts" }, h("h2", {}, "Anomalies"), data.anomalies.lists.map(pick)),
    h(
      "div",
      { class: "anomaly-summary" },
      h("p", {}, quoted(shown(list.text))),
      data.anomalies.plot.faults.length > 0 && h("span", { class: "legend" }, h("span", {}, h("i", { class: "swatch fault" }), "fault")),
      list.countedTo !== undefined && h("span", { class: "legend" }, h("span", {}, h("i", { class: "swatch uncounted" }), "not counted")),
      list.count > 0 && [
        h("span", { class: "position" }, anomaly === null ? "click a bar" : `${grouped(anomaly + 1)} of ${grouped(list.count)}`),
        h("span", { class: "group" }, step(-1, "Previous anomaly", "‹"), step(1, "Next anomaly", "›")),
      ],
    ),
    anomalyPlot(page),
  ];
}

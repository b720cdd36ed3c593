// The strip above a run's story: a lane for each node with its states, over the whole time of the run. A click goes to that time.

const STATE_WORDS = {
  leads: "leader",
  paused: "paused",
  down: "down",
  cut: "partitioned",
  led: "old leader, no step-down logged",
  out: "not a member",
  doubtful: "possibly a member",
};
const STRIP_HEIGHT = 110,
  LANE_HEIGHT_MAX = 14,
  LANE_HEIGHT_MIN = 4,
  NAMED_LANE_MIN = 9; // pixels

/** Round lengths of time that cover this one, in milliseconds, at the steps of the latency plot. */
function stripTicks(length) {
  const power = 10 ** Math.floor(Math.log10(length / 8)),
    step = [1, 2, 5, 10].map((factor) => factor * power).find((one) => one >= (length / 8) * 0.999);
  return Array.from({ length: Math.floor(length / step) + 1 }, (_, i) => i * step);
}

class StoryStrip {
  constructor(story, { goToTime, go }) {
    this.story = story;
    const height = clamp(Math.floor(STRIP_HEIGHT / (story.columns.length - 1)), LANE_HEIGHT_MIN, LANE_HEIGHT_MAX),
      lanes = story.columns.map(() => []),
      taken = new Set();
    const during = ({ from, until }) => `from ${story.time(from)}${until < story.until ? ` to ${story.time(until)}` : " on"}`;
    for (const span of story.spans)
      lanes[span.column].push(
        this.bar(span, {
          class: `story-cell ${span.state}`,
          title: `${story.columns[span.column]}: ${STATE_WORDS[span.state]} ${during(span)}`,
        }),
      );
    lanes[0].push(
      story.otherFaults.map((fault) => this.bar(fault, { class: "story-other", title: `${shown(fault.name)} ${during(fault)}` })),
    );
    for (const { column, at, version } of story.events.filter((one) => one.version))
      lanes[column].push(
        this.bar(
          { from: at, until: at },
          { class: "story-version", title: `${story.columns[column]} runs ${version} from ${story.time(at)} on` },
          version,
        ),
      );
    const leadingTo = (event, properties) => ({ ...properties, onclick: (click) => (click.stopPropagation(), go(event)) });
    for (const event of story.events.filter((one) => !one.silent && (one.marked || one.unusual))) {
      const lane = Math.max(0, event.column),
        place = `${lane} ${event.marked} ${Math.round(300 * this.share(event.at))}`;
      if (taken.has(place)) continue;
      taken.add(place);
      lanes[lane].push(
        this.bar(
          { from: event.at, until: event.at },
          leadingTo(event, {
            class: `story-tick ${event.marked ? "is-marked" : "is-unusual"}`,
            title: `${story.time(event.at)} ${story.textOf(event).slice(0, 200)}`,
          }),
        ),
      );
    }
    const rounds = story.rounds.map((round) =>
      this.bar(
        round,
        leadingTo(round.event, { class: "story-round", title: `Round ${round.event.round}: ${round.event.text}` }),
        this.share(round.until) - this.share(round.from) > 0.006 * String(round.event.round).length && round.event.round,
      ),
    );
    const ticks = stripTicks((story.until - story.from) / story.millisecond).map((ms) =>
      this.bar(
        { from: story.from + ms * story.millisecond, until: 0 },
        { class: "story-axis" },
        ms >= 1000 || ms === 0 ? `${ms / 1000} s` : `${Number(ms.toPrecision(3))} ms`,
      ),
    );
    const clicked = (click) => {
      const { left, width } = click.currentTarget.getBoundingClientRect();
      goToTime(story.from + ((click.clientX - left) / width) * (story.until - story.from));
    };
    const lane = (name, bars, pixels = LANE_HEIGHT_MAX) => {
      const element = h(
        "div",
        { class: "story-lane", title: name },
        h("span", {}, pixels >= NAMED_LANE_MIN && name),
        h("div", { onclick: clicked }, bars),
      );
      element.style.setProperty("--height", `${pixels}px`);
      return element;
    };
    this.view = h("span", { class: "story-view" });
    this.element = h(
      "div",
      { class: "story-strip", role: "img", "aria-label": "The states of the nodes over time. The table below shows the same information." },
      rounds.length > 0 && lane("rounds", rounds),
      lanes.slice(1).map((bars, node) => lane(story.columns[node + 1], bars, height)),
      lane("faults, clients", lanes[0], 10),
      lane("", ticks),
      h("div", { class: "story-lane story-over" }, h("span"), h("div", {}, this.view)),
    );
  }

  share(at) {
    return clamp((at - this.story.from) / (this.story.until - this.story.from), 0, 1);
  }
  bar(span, properties, text) {
    return this.stretched(h("span", properties, text), span);
  }
  stretched(element, { from, until }) {
    element.style.left = `${100 * this.share(from)}%`;
    if (until > from) element.style.width = `${100 * (this.share(until) - this.share(from))}%`;
    return element;
  }
  /** Frames the time that the table shows. */
  showView(from, until) {
    this.stretched(this.view, { from, until: until + 1 });
  }
}

function stripLegend(story) {
  const claim = story.events.find((event) => event.leads && event.kind === "log"),
    has = (state) => story.spans.some((span) => span.state === state);
  const entry = (kind, text, title) => h("span", { title }, h("i", { class: `swatch ${kind}`, "aria-hidden": "true" }), text);
  return h(
    "div",
    { class: "legend" },
    ["paused", "down", "cut", "out", "doubtful", "led"].filter(has).map((state) => entry(`story-cell ${state}`, STATE_WORDS[state])),
    story.rounds.length > 0 &&
      entry(
        "story-round",
        "round: only some nodes can talk",
        "Clio partitions the network differently in each round. Rounds are unrelated to your protocol's terms",
      ),
    story.otherFaults.length > 0 && entry("story-other", "other fault"),
    story.events.some((event) => event.marked) && entry("story-tick is-marked", "part of the failure"),
    story.events.some((event) => event.unusual) && entry("story-tick is-unusual", "unusual line"),
    has("leads") &&
      entry(
        "story-cell leads",
        quoted(claim ? `leader, according to log lines like “${story.textOf(claim)}”` : "leader, according to its log"),
        "A node is shown as the leader once its log claims leadership. It stays the leader until it logs a step-down or stops, or until another node claims leadership",
      ),
  );
}

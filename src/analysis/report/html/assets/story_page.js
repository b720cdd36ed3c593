// The page of a run of servers: what failed, the strip of the nodes' states, and below it the story, the latency or how to replay it.
//
//     #/h/1            the story, at the failure
//     #/h/1/event/17   one of its events;  /log/7 and /message/7 count only those
//     #/h/1/latency    and  #/h/1/replay

const STORY_PANELS = { story: "Story", latency: "Latency", replay: "Replay and debug" };

/** Whether an address leads to the story of a history, and not to the page of its proof. */
function leadsToStory(document, [place]) {
  return (
    Boolean(document.latency) &&
    (!place || place in STORY_PANELS || place === "event" || place === "log" || (place === "message" && document.trace.ofServers))
  );
}

class StoryPage {
  constructor(number, document, several) {
    Object.assign(this, { number, document, several });
    this.story = new Story(new History(document));
    this.failures = markFailures(this.story);
    this.story.finish();
    this.found = [];
    this.strip = new StoryStrip(this.story, {
      go: (event) => this.go(event),
      goToTime: (at) => (this.show("story"), this.rows.goToTime(at)),
    });
    this.rows = new StoryRows(this.story, {
      moved: (from, until) => this.strip.showView(from, until),
      chose: (event) => this.address(`event/${event.i}`),
      follow: (event) => ((event.open = true), this.go(event)),
    });
    const plot = h("img", {
      src: "data:image/svg+xml;charset=utf-8," + encodeURIComponent(document.latency),
      alt: "The latency of each operation over time, by its outcome",
    });
    this.panels = { story: this.rows.element, latency: h("div", { class: "story-latency" }, plot), replay: replayPanel(document) };
    this.element = h(
      "main",
      { class: "story" },
      storyTop(this),
      this.strip.element,
      stripLegend(this.story),
      this.toolbar(),
      Object.values(this.panels),
    );
  }

  toolbar() {
    const { rows, story } = this;
    const toggle = (name, text, title, apply = (checked) => (rows.shows[name] = checked)) =>
      h(
        "label",
        { title },
        h("input", {
          type: "checkbox",
          name,
          onchange: ({ target }) => (this.show("story"), rows.change(() => apply(target.checked))),
        }),
        " ",
        text,
      );
    const step = (by, label) =>
      h("button", { type: "button", "aria-label": label, title: label, onclick: () => this.step(by) }, by < 0 ? "‹" : "›");
    this.search = h("input", {
      type: "search",
      placeholder: "Search logs and messages",
      "aria-label": "Search logs and messages",
      oninput: whenQuiet(() => this.find(), 200),
      onkeydown: (key) => key.key === "Enter" && (this.query === this.search.value ? this.step(key.shiftKey ? -1 : 1) : this.find()),
    });
    this.counted = h("output", { class: "sub" });
    this.only = toggle("onlyFound", "only matches", "Hide everything that does not match");
    this.only.hidden = true;
    this.tabs = Object.entries(STORY_PANELS).map(([name, text]) =>
      h(
        "button",
        { type: "button", "data-panel": name, onclick: () => (this.show(name), this.address(name === "story" ? "" : name)) },
        text,
      ),
    );
    return h(
      "div",
      { class: "toolbar story-toolbar" },
      h("span", { class: "group" }, this.tabs),
      h("a", { href: `#/h/${this.number}/history` }, "History and proof"),
      toggle("messages", "all messages", "Show every message, including heartbeats"),
      story.heartbeats > 0 &&
        toggle("heartbeats", `with ${grouped(story.heartbeats)} heartbeats`, "Include heartbeats in the folded messages after each row"),
      story.marks.carriers.length > 0 &&
        toggle("carriers", "follow the value", "Mark the messages and log lines that seem to contain the failure's values", (checked) =>
          story.showCarriers(checked),
        ),
      h("label", { class: "find" }, this.search),
      this.counted,
      this.only,
      h(
        "span",
        { class: "group" },
        step(-1, "Previous search match, or previous marked or unusual event if the search is empty (p)"),
        step(1, "Next search match, or next marked or unusual event if the search is empty (n)"),
      ),
    );
  }

  mounted() {
    this.opening = this.failures[0]?.opening;
    this.show("story");
    this.opening ? this.rows.go(this.opening) : this.rows.change(() => {});
    let width = this.element.clientWidth;
    this.resized = new ResizeObserver(
      eachFrame(() => {
        if (this.rows.element.hidden) return;
        width === this.element.clientWidth ? this.rows.fill() : this.rows.change(() => (width = this.element.clientWidth));
      }),
    );
    this.resized.observe(this.rows.scroller);
  }
  unmounted() {
    this.resized.disconnect();
  }
  recolour() {}

  show(name) {
    const { scroller } = this.rows;
    if (!this.rows.element.hidden) this.scrolled = scroller.scrollTop; // a hidden element forgets it
    for (const [own, panel] of Object.entries(this.panels)) panel.hidden = own !== name;
    for (const tab of this.tabs) tab.setAttribute("aria-pressed", String(tab.dataset.panel === name));
    scroller.scrollTop = this.scrolled;
  }
  /** Goes to an event, and opens what belongs to it: what its node knew, or the messages of its change. */
  lookInto(event) {
    const { marks, byLine } = this.story;
    for (const line of marks.turns.find((turn) => turn.line === event.line)?.messages ?? []) byLine.get(line).message.unfolded = true;
    event.open ||= Boolean(event.known || event.precededBy);
    this.go(event);
  }
  go(event) {
    this.show("story");
    if (this.rows.shows.onlyFound && !event.found) this.rows.shows.onlyFound = this.only.firstChild.checked = false;
    this.rows.go(event);
    this.address(`event/${event.i}`);
    if (this.query)
      this.counted.textContent = `${event.found ? `${grouped(this.found.indexOf(event) + 1)} of ` : ""}${grouped(this.found.length)}`;
  }

  /** Finds the text as it is typed, in any case, and goes to the match that is nearest above the end of the view. */
  find() {
    const { story, rows } = this,
      query = (this.query = this.search.value),
      pattern = new RegExp(query.replace(/[^\w]/g, "\\$&"), "i");
    this.show("story");
    const end = rows.inView().at(-1)?.event.i ?? Infinity;
    this.only.hidden = !query;
    if (!query) rows.shows.onlyFound = this.only.firstChild.checked = false;
    rows.change(
      () => (this.found = story.events.filter((event) => (event.found = query !== "" && !event.silent && story.matches(event, pattern)))),
      rows.chosen,
    );
    this.counted.textContent = query ? "no match" : "";
    if (this.found.length) this.go(this.found.findLast((event) => event.i <= end) ?? this.found[0]);
  }
  step(by) {
    const events = this.query
        ? this.found
        : this.story.events.filter((event) => !event.silent && (event.marked || event.unusual || event.carrier)),
      at = this.rows.chosen?.i ?? -1;
    const next = by > 0 ? (events.find((event) => event.i > at) ?? events[0]) : (events.findLast((event) => event.i < at) ?? events.at(-1));
    if (next) this.go(next);
  }

  address(rest) {
    replaceAddress(`#/h/${this.number}${rest ? "/" + rest : ""}`);
  }
  follow([place, number]) {
    const counted = { event: () => true, log: (event) => event.kind === "log", message: (event) => event.message && !event.arrives };
    const event = Object.hasOwn(counted, place ?? "") && this.story.events.filter(counted[place])[Number(number)];
    if (event) this.go(event);
    else this.show(Object.hasOwn(STORY_PANELS, place ?? "") ? place : "story");
  }
  key(event) {
    const act = {
      n: () => this.step(1),
      p: () => this.step(-1),
      f: () => this.opening && this.go(this.opening),
      "/": () => this.search.focus(),
    }[event.key];
    if (!act || event.target === this.search || event.ctrlKey || event.metaKey || event.altKey) return;
    act();
    event.preventDefault();
  }
}

// One moment of the store: a card for each node, the clients beside them, and below them the messages in flight as arrows from node to node.
// It draws an answer of clio_playground_store, and knows no protocol: every button carries a step that the answer offers.

class StoreScene {
  /** take(step) is called with the step of a pressed button. */
  constructor(take) {
    this.take = take;
    this.nodes = h("section", { class: "nodes", "aria-label": "Nodes" });
    this.clients = h("section", { class: "clients", "aria-label": "Clients" });
    this.heading = h("h2");
    this.messages = h("ul", { "aria-label": "Messages in flight", onkeydown: (event) => this.messageKey(event) });
    this.element = h("div", { class: "scene" }, this.nodes, this.clients, h("section", { class: "flight" }, this.heading, this.messages));
    this.ids = new Set();  // of the messages that are drawn
    this.reset();
  }
  /** Within a run the cards only grow, so that the buttons below them seldom move. */
  reset() {
    this.tallest = 0;
    this.element.style.removeProperty("--tallest");
  }

  /** Returns false if the focus was here and no button is left for it. */
  draw(answer) {
    const held = this.element.contains(document.activeElement) ? this.placeOf(document.activeElement) : null, { scrollTop } = this.messages;
    this.answer = answer;
    this.element.style.setProperty("--nodes", answer.nodes.length);
    this.element.classList.toggle("told", !answer.byHand);
    replace(this.nodes, answer.nodes.map((node) => this.nodeCard(node)));
    replace(this.clients, answer.clients.map((client) => this.clientCard(client)));
    this.tallest = Math.max(this.tallest, this.nodes.offsetHeight);
    this.element.style.setProperty("--tallest", `${this.tallest}px`);
    this.heading.textContent = answer.messages.length ? `${count(answer.messages.length, "message")} in flight` : "No message in flight";
    replace(this.messages, answer.messages.map((message) => this.messageRow(message)));
    this.messages.scrollTop = scrollTop;
    this.messages.tabIndex = answer.byHand ? -1 : 0;  // without buttons, only this lets keys scroll it
    this.ids = new Set(answer.messages.map((message) => message.id));
    return !held || this.refocus(held);
  }

  /** `key` names the button from one moment to the next. Without a step it is disabled. The second click of a double click is ignored, because another step's button is under the pointer by then. */
  button(key, step, text, label) {
    return h("button", { type: "button", "data-key": key, "data-take": step, disabled: !step, "aria-label": label, title: label, onclick: ({ detail }) => detail < 2 && this.take(step) }, text);
  }

  nodeCard({ name, manager, up, isolated, facts, changed = [], steps = {} }) {
    const button = (key, step, text, label) => this.button(`${name} ${key}`, step, text, label), managed = this.answer.nodes.some((node) => node.manager);
    const buttons = manager ? [button("wait", steps.wait, "let time pass", "let time pass until the manager notices which nodes have stopped sending heartbeats")] : [
      button("timer", steps.timer, "fire timer", `fire timer of ${name}`),
      up ? button("power", steps.crash, "crash", `crash ${name}`) : button("power", steps.restart, "restart", `restart ${name}`),
      !managed ? null : isolated ? button("link", steps.reconnect, "reconnect", `reconnect ${name} to the manager`) : button("link", steps.isolate, "disconnect", `disconnect ${name} from the manager`)];
    return h("article", { class: `node ${up ? "up" : "down"}${manager ? " manager" : ""}`, "data-node": name, "aria-label": manager ? "manager" : name },
      h("h3", {}, manager ? "manager" : shown(name), h("span", { class: "status" }, isolated ? h("span", { class: "isolated" }, "disconnected, ") : null, up ? "up" : "down")),
      h("dl", {}, facts.map(([fact, value], i) => h("div", { class: changed.includes(i) ? "changed" : null },
        h("dt", {}, shown(fact)), h("dd", {}, quoted(shown(value)), changed.includes(i) ? h("span", { class: "spoken" }, " (changed)") : null)))),
      this.answer.byHand ? h("p", { class: "buttons" }, buttons) : null);
  }

  clientCard({ name, waits, last, steps = {} }) {
    // A request, such as "read" or "write k1", has a step or null for each node.
    const verbs = Object.entries(steps).filter(([, atNodes]) => Array.isArray(atNodes)).map(([request, atNodes]) => {
      const [verb, key] = request.split(" "), value = atNodes.find(Boolean).split(" ")[3];
      const said = verb === "read" ? request : `${verb} ${value}${key ? ` to ${key}` : ""}`;
      return h("span", { class: "verb" }, `${said} at`, h("span", { class: "group" }, atNodes.map((step, i) => {
        const node = this.answer.nodes[i].name;
        return this.marking(this.button(`${name} ${request} ${node}`, step, node, `${name}: ${said} at ${node}`), -1, i);
      })));
    });
    return h("article", { class: waits ? "client waits" : "client", "aria-label": name },
      h("p", {}, h("strong", {}, shown(name)), " ", h("span", { class: "status" }, quoted(shown(waits ? `waiting: ${waits}` : last ? `last: ${last}` : "idle")))),
      this.answer.byHand ? h("p", { class: "buttons" }, verbs, steps["give-up"] ? this.button(`${name} give-up`, steps["give-up"], "give up", `${name}: give up`) : null) : null);
  }

  messageRow({ id, from, to, name, gist, steps = {} }) {
    const [sender, receiver] = [from, to].map((node) => (this.answer.nodes[node].manager ? "manager" : this.answer.nodes[node].name));
    const classes = [from > to && "leftwards", !this.ids.has(id) && "new", steps.deliver && steps.deliver === this.answer.next && "next"];
    const row = h("li", { class: classes.filter(Boolean).join(" ") },
      h("span", { class: "lane" },
        h("span", { class: "label", title: shown(gist) }, h("span", { class: "sub" }, `${sender} → ${receiver} `), h("strong", {}, shown(name)), " ", quoted(shown(gist))),
        h("span", { class: "arrow", "aria-hidden": "true" })),
      this.answer.byHand ? h("span", { class: "group" }, ["deliver", "drop", "duplicate"].map((verb) => this.button(verb, steps[verb], verb, `${verb} ${name} from ${sender} to ${receiver}${gist ? `: ${shown(gist)}` : ""}`))) : null);
    row.style.setProperty("--first", Math.min(from, to));
    row.style.setProperty("--span", Math.abs(from - to));
    return this.marking(row, from, to);
  }

  /** Marks the two nodes while the pointer or the keyboard's focus is on the element. */
  marking(element, from, to) {
    const mark = (on) => [...this.nodes.children].forEach((card, i) => {
      card.classList.toggle("sender", on && i === from);
      card.classList.toggle("receiver", on && i === to);
    });
    element.addEventListener("pointerenter", () => mark(true));
    element.addEventListener("pointerleave", () => mark(false));
    element.addEventListener("focusin", ({ target }) => target.matches(":focus-visible") && mark(true));
    element.addEventListener("focusout", () => mark(false));
    return element;
  }

  // The focus

  placeOf(element) {
    const card = element.closest("article");
    return { key: element.dataset.key, row: [...this.messages.children].indexOf(element.closest("li")), card: card?.getAttribute("aria-label"), list: element === this.messages, byKeys: element.matches(":focus-visible") };
  }
  /** The same button; else that of the message in the same row; else the first new message; else the same card; else a client. */
  refocus({ key, row, card, list, byKeys }) {
    if (list) return true;
    const buttons = (within) => [...(within?.querySelectorAll("button:enabled") ?? [])], rows = this.messages.children;
    const same = buttons(row < 0 ? this.element : rows[Math.min(row, rows.length - 1)]).find((button) => button.dataset.key === key);
    const own = [...this.element.querySelectorAll("article")].find((one) => one.getAttribute("aria-label") === card);
    const target = same || buttons(this.messages.querySelector(".new"))[0] || buttons(own)[0] || buttons(this.clients)[0];
    target?.focus({ preventScroll: !byKeys });
    return Boolean(target);
  }
  focus(within) {
    within?.querySelector("button:enabled")?.focus();
  }
  messageKey(event) {
    const row = event.target.closest("li"), verb = { x: "drop", d: "duplicate" }[event.key];
    if (!row || event.ctrlKey || event.metaKey || event.altKey) return;
    if (verb) row.querySelector(`[data-key="${verb}"]`).click();
    else if (event.key === "ArrowDown" || event.key === "ArrowUp") this.focus(event.key === "ArrowDown" ? row.nextElementSibling : row.previousElementSibling);
    else return;
    event.preventDefault();
  }
}

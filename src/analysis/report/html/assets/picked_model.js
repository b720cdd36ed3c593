// The answer for one model that the reader has picked: the story of its violation, or the orders that show why it holds.

const ORDER_STEPS_MAX = 60; // of an order that is written out

/** The stories to show. With a picked model that is at most one, and it lists that model. */
function storiesOf(document, picked) {
  if (!picked) return document.violations;
  const i = document.models.indexOf(picked),
    all = [...document.violations, ...document.pickedViolations];
  const story = all.find(({ headline }) => headline === i) ?? all.find(({ models, implied }) => models.includes(i) || implied.includes(i));
  return story ? [story] : [];
}

/** { about, agreed, orders }: an order for each process where the picked model allows that, else the one order that proves it. */
function proofOf(document, picked) {
  if (!picked) return { orders: document.orders };
  const i = document.models.indexOf(picked);
  return document.views.find(({ model }) => model === i) ?? { orders: document.orders.filter(({ proves }) => proves.includes(i)) };
}

/** Operations from left to right. Those of other processes than the `viewer` carry their process's name. */
function orderLine(page, ops, { process: viewer, transactions }) {
  const { history } = page;
  const steps = ops.slice(0, ORDER_STEPS_MAX).map((op) => {
    const foreign = history.process[op] !== viewer,
      label = transactions ? history.unitLabel(history.unit[op]) : history.label(op);
    return h(
      "span",
      { class: foreign ? "turn" : "turn own" },
      quoted(label),
      foreign ? h("sub", {}, quoted(history.processText(op))) : null,
    );
  });
  if (ops.length > ORDER_STEPS_MAX) steps.push(`and ${grouped(ops.length - ORDER_STEPS_MAX)} more`);
  return steps.length ? steps.map((step) => [step, " "]) : "(nothing) ";
}

function orderRow(page, order) {
  const name =
    order.process !== undefined ? quoted(page.history.names.processes[order.process]) : order.perKey ? "key by key" : "the order";
  const playable = !order.reads && page.proof.orders.length > 1;
  const button = () =>
    h(
      "button",
      {
        type: "button",
        title: "Draw this order",
        "aria-pressed": String(order === page.replay.order),
        onclick: () => page.playOrder(order),
      },
      name,
    );
  return h(
    "div",
    {},
    h("dt", {}, playable ? button() : name),
    h("dd", {}, orderLine(page, order.order, order), order.reads ? ["for ", orderLine(page, order.reads, order)] : null),
  );
}

/** What is said of a picked model that has no story: that it holds and why, or that it was not decided. */
function answerCard(page) {
  const {
      picked,
      proof: { about, agreed = [], orders },
    } = page,
    holds = picked.verdict === "satisfied";
  return h(
    "article",
    { class: `answer ${picked.verdict}` },
    h(
      "h3",
      {},
      h("span", { class: "sign", "aria-hidden": "true" }, `${SIGN[picked.verdict]} `),
      `${picked.id} ${holds ? "holds" : `is ${SAID[picked.verdict]}`}`,
    ),
    picked.reason ? h("p", {}, quoted(shown(picked.reason))) : null,
    h("p", {}, picked.meaning),
    orders.length
      ? h(
          "dl",
          { class: "orders" },
          agreed.length ? h("div", {}, h("dt", {}, "shared write order"), h("dd", {}, orderLine(page, agreed, {}))) : null,
          orders.map((order) => orderRow(page, order)),
        )
      : null,
    about ? h("p", { class: "sub" }, about) : null,
  );
}

// The counterexample's cycle on top of the bars: an arrow an edge, numbered in the order of the argument, each in its relation's colour and
// dash.

const DASHES = {
  "session-order": [],
  "reads-from": [],
  "write-order": [9, 4],
  "anti-dependency": [2, 4],
  "real-time": [12, 4, 2, 4],
  visibility: [6, 3],
};

// Where a label may stand, the best first: a point of its curve, a shift from there (dx in widths of the label, dy in pixels), and whether
// it is the number alone.
const EDGE_LABEL_HEIGHT = 18;
const EDGE_LABEL_PLACES = [false, true]
  .flatMap((short) =>
    [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].flatMap((t) =>
      [0, -0.6, 0.6, -1.2, 1.2].flatMap((dx) => Array.from({ length: 41 }, (_, i) => ({ short, t, dx, dy: 4 * (i - 20) }))),
    ),
  )
  .map((place) => ({
    ...place,
    cost: Math.abs(place.t - 0.5) * 30 + Math.abs(place.dx) ** 2 * (place.short ? 12 : 36) + Math.abs(place.dy) + (place.short ? 44 : 0),
  }))
  .sort((a, b) => a.cost - b.cost);

function anchor(box, share) {
  return { x: box.x + box.w * share, top: box.y, bottom: box.y + box.h, middle: box.y + box.h / 2 };
}

/** A curve between two bars: across the space between rows; within a row in a bow above, or below where `bow` is negative. */
function curve(from, to, fromBox, toBox, bow) {
  if (Math.abs(fromBox.y - toBox.y) < 1) {
    const up = bow >= 0,
      y = up ? from.top - 1 : from.bottom + 1;
    const reach = clamp(Math.abs(from.x - to.x) * 0.25, 16, 46) * (up ? -1 : 1);
    return [
      { x: from.x, y },
      { x: from.x, y: y + reach },
      { x: to.x, y: y + reach },
      { x: to.x, y },
    ];
  }
  const down = fromBox.y < toBox.y,
    y0 = down ? from.bottom : from.top,
    y1 = (down ? to.top : to.bottom) + (down ? -1 : 1);
  const bend = (y1 - y0) * 0.5,
    side = bow * 26;
  return [
    { x: from.x, y: y0 },
    { x: from.x + side, y: y0 + bend },
    { x: to.x + side, y: y1 - bend },
    { x: to.x, y: y1 },
  ];
}

function pointOn([p0, p1, p2, p3], t) {
  const u = 1 - t,
    a = u * u * u,
    b = 3 * u * u * t,
    c = 3 * u * t * t,
    d = t * t * t;
  return { x: a * p0.x + b * p1.x + c * p2.x + d * p3.x, y: a * p0.y + b * p1.y + c * p2.y + d * p3.y };
}

/** The ends of edges at one bar stand apart, in the order of where they lead. */
Timeline.prototype.edgeCurves = function () {
  const ends = new Map();
  this.edges.forEach((edge, i) => {
    const from = this.box(edge.from),
      to = this.box(edge.to);
    if (!from || !to) return;
    push(ends, edge.from, { i, out: true, towards: to.x + to.w / 2 });
    push(ends, edge.to, { i, out: false, towards: from.x + from.w / 2 });
  });
  const shares = this.edges.map(() => ({}));
  for (const list of ends.values()) {
    list.sort((a, b) => a.towards - b.towards || a.i - b.i);
    list.forEach((end, k) => (shares[end.i][end.out ? "out" : "in"] = (k + 1) / (list.length + 1)));
  }
  return this.edges.map((edge, i) => {
    const from = this.box(edge.from),
      to = this.box(edge.to);
    if (!from || !to) return null;
    const back = this.edges.some((other, j) => j < i && other.from === edge.to && other.to === edge.from);
    return curve(anchor(from, shares[i].out), anchor(to, shares[i].in), from, to, Math.abs(from.y - to.y) < 1 ? (back ? -1 : 1) : 0.5);
  });
};

Timeline.prototype.paintCycle = function () {
  this.curves = this.edges.length ? this.edgeCurves() : [];
  this.edgeLabels = [];
  const c = this.context,
    single = this.edge >= 0;
  const order = this.edges.map((_, i) => i).sort((a, b) => (a === this.edge) - (b === this.edge));
  for (const i of order) {
    const points = this.curves[i];
    if (!points) continue;
    const edge = this.edges[i],
      active = i === this.edge || (this.hover?.kind === "edge" && this.hover.edge === i);
    c.globalAlpha = !single || active ? 1 : 0.32;
    this.paintArrow(points, this.colours[edge.relation], active ? 3 : 2, DASHES[edge.relation]);
    c.globalAlpha = 1;
  }
  c.font = this.small;
  for (const i of order.reverse()) {
    const label = this.curves[i] && this.placeEdgeLabel(i);
    if (!label) continue;
    this.edgeLabels.push(label);
    const edge = this.edges[i],
      { text, w, h, point } = label;
    const active = i === this.edge || (this.hover?.kind === "edge" && this.hover.edge === i);
    c.fillStyle = active ? this.colours[edge.relation] : this.colours.panel;
    c.strokeStyle = this.colours[edge.relation];
    c.globalAlpha = !single || active ? 1 : 0.55;
    c.lineWidth = 0.8;
    c.beginPath(); // a thread to its curve
    c.moveTo(point.x, point.y);
    c.lineTo(clamp(point.x, label.x + h / 2, label.x + w - h / 2), label.y + h / 2);
    c.stroke();
    c.lineWidth = 1.2;
    c.beginPath();
    c.roundRect(label.x, label.y, w, h, 9);
    c.globalAlpha = 1; // lines do not shine through the text
    c.fill();
    c.globalAlpha = !single || active ? 1 : 0.55;
    c.stroke();
    c.fillStyle = active ? this.colours.panel : this.colours[edge.relation];
    c.textAlign = "left";
    c.fillText(text, label.x + 6, label.y + h / 2 + 0.5);
    c.globalAlpha = 1;
  }
};

/**
 * The best place for an edge's label that covers no operation and no other label, and hides little of the arrows. Null if there is none, or
 * the edge is out of view.
 */
Timeline.prototype.placeEdgeLabel = function (i) {
  const points = this.curves[i],
    h = EDGE_LABEL_HEIGHT,
    blamed = this.blamed < 0 ? null : this.box(this.blamed);
  if (Math.max(points[0].x, points[3].x) < this.gutter || Math.min(points[0].x, points[3].x) > this.width) return null;
  const texts = [`${i + 1}  ${this.edges[i].relation}`, `${i + 1}`],
    widths = texts.map((text) => this.context.measureText(text).width + 12);
  const taken = [
    ...this.edgeLabels,
    ...this.tags.map(({ x, y, w }) => ({ x, y: y - 6, w, h: 12 })),
    ...(blamed ? [{ x: blamed.x, y: blamed.y - 9, w: 15, h: 9 }] : []),
  ];
  const dots = this.curves
    .slice(0, 30)
    .filter(Boolean)
    .flatMap((one) => Array.from({ length: 11 }, (_, k) => ({ ...pointOn(one, k / 10), w: 0, h: 0 })));
  let best = null;
  for (const { short, t, dx, dy, cost } of EDGE_LABEL_PLACES) {
    if (cost >= best?.cost) break;
    const on = pointOn(points, t),
      w = widths[Number(short)];
    const box = {
      x: clamp(on.x + (dx - 0.5) * w, this.gutter + 2, this.width - w - 4),
      y: clamp(on.y + dy - h / 2, AXIS + 2, this.height - h - 2),
      w,
      h,
    };
    if (this.coversBar(box) || taken.some((other) => overlap(box, other))) continue;
    const total = cost + 6 * dots.filter((dot) => overlap(box, dot)).length;
    if (!best || total < best.cost) best = { ...box, i, text: texts[Number(short)], point: on, cost: total };
  }
  return best;
};

function overlap(a, b) {
  return a.x < b.x + b.w + 3 && b.x < a.x + a.w + 3 && a.y < b.y + b.h + 2 && b.y < a.y + a.h + 2;
}

/** The edge at a point: its label, or its curve within a few pixels. */
Timeline.prototype.edgeAt = function (x, y) {
  for (const box of this.edgeLabels || []) if (x >= box.x && x <= box.x + box.w && y >= box.y && y <= box.y + box.h) return box.i;
  let best = -1,
    nearest = 7;
  (this.curves || []).forEach((points, i) => {
    if (!points) return;
    for (let t = 0; t <= 1; t += 0.04) {
      const p = pointOn(points, t),
        d = Math.hypot(p.x - x, p.y - y);
      if (d < nearest) ((nearest = d), (best = i));
    }
  });
  return best;
};

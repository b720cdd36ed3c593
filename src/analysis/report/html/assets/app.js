// Begins: reads the index, and a history's data only when its page is opened.

const INDEX = JSON.parse(document.getElementById("index").textContent);
const PROGRAM = INDEX.program;
const DATA = document.querySelectorAll("script.history");
const APP = document.getElementById("app");

let current = null;

function open() {
  const [, place, number, ...rest] = location.hash.split("/");
  let which = place === "h" ? Number(number) : 0;
  if (!location.hash) which = INDEX.opens;
  if (!(which >= 1 && which <= INDEX.histories.length) && INDEX.histories.length === 1) which = 1;
  const entry = INDEX.histories[which - 1],
    isOpen = current?.number === which;
  const data = isOpen ? current.document : entry && !entry.error && JSON.parse(DATA[which - 1].textContent);
  const Page = data && leadsToStory(data, rest) ? StoryPage : HistoryPage;
  if (isOpen && current instanceof Page) return current.follow(rest);
  current?.unmounted();
  current = null;
  if (!data) {
    document.title = "Clio report";
    APP.className = "";
    replace(APP, drawIndex(INDEX));
    return;
  }
  document.title = `${shown(entry.title || entry.path)}: Clio report`;
  APP.className = "filled";
  current = new Page(which, data, INDEX.histories.length > 1 && INDEX.histories);
  replace(APP, current.element);
  current.mounted();
  current.follow(rest);
}

addEventListener("hashchange", open);
attend(() => current);
window.clioReport = {
  get page() {
    return current;
  },
}; // for who is curious, and for tests
const begun = performance.now();
open();
document.documentElement.dataset.loaded = String(Math.round(performance.now() - begun));

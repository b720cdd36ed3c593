// The checker: WebAssembly in a worker, so that the page never waits for it. The worker is made from what the page carries along; nothing is fetched.

/** What the worker runs, behind the module's own script. */
function serve() {
  let ready;
  const answer = async (name, bytes) => {
    const module = await ready, given = (name === null ? [bytes] : [new TextEncoder().encode(name), bytes]).map((text) => {
      const at = module._malloc(text.length + 1);
      module.HEAPU8.set(text, at);
      return [at, text.length];
    });
    const at = (name === null ? module._clio_playground_store : module._clio_playground_answer)(...given.flat());
    for (const [text] of given) module._free(text);
    return new TextDecoder().decode(module.HEAPU8.subarray(at, module.HEAPU8.indexOf(0, at)));
  };
  onmessage = ({ data }) => {
    if (data instanceof ArrayBuffer) (ready = ClioModule({ wasmBinary: data })).then(() => postMessage(""));
    else answer(...data).then(postMessage, (error) => setTimeout(() => { throw error; }));  // thrown there, it reaches the page
  };
}

/** What the page carries along, packed with gzip, as base64. */
function unpacked(id) {
  const packed = Uint8Array.from(atob(document.getElementById(id).textContent), (letter) => letter.charCodeAt(0));
  return new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip")));
}

class Checker {
  constructor() {
    this.parts = Promise.all([unpacked("module").text(), unpacked("checker").arrayBuffer()]).then(([module, checker]) => [URL.createObjectURL(new Blob([module, `\n(${serve})();`], { type: "text/javascript" })), checker]);
    this.asked = [];  // questions without an answer yet: { resolve, at }
    this.start();
  }
  start() {
    this.since = Infinity;  // when the module was ready
    this.worker = this.parts.then(([script, checker]) => {
      const worker = new Worker(script);
      worker.onmessage = ({ data }) => (data ? this.asked.shift().resolve(JSON.parse(data)) : (this.since = performance.now()));
      worker.onerror = (event) => {
        event.preventDefault();
        this.giveUp(event.message);
      };
      worker.postMessage(checker);
      return worker;
    });
  }
  /** What the checker says of a text that somebody types (then the name is empty), or of a file; null if it was told to give up. */
  ask(name, bytes) {
    return new Promise((resolve) => {
      this.asked.push({ resolve, at: performance.now() });
      this.worker.then((worker) => worker.postMessage([name, bytes])).catch((error) => this.giveUp(error.message));
    });
  }
  /** What the store answers to a question of store.hpp; null likewise. */
  askStore(question) {
    return this.ask(null, new TextEncoder().encode(question));
  }
  /** For how long the checker has thought about the oldest question at most, in milliseconds. */
  get busy() {
    return this.asked.length ? performance.now() - Math.max(this.since, this.asked[0].at) : 0;
  }
  /** Begins anew, and gives up what has been asked; because of an error if there is a message. */
  giveUp(message) {
    this.worker.then((worker) => worker.terminate(), () => {});
    for (const { resolve } of this.asked.splice(0)) resolve(message === undefined ? null : { problem: { message: `The checker has stopped, or cannot run in this browser: ${message}` } });
    this.start();
  }
}

// A small store with an event loop, which replicates over UDP (see client.py). It logs what would differ between two real runs.
//     node store.mjs ID FOLDER PORT,PORT,...
import { randomUUID } from "node:crypto";
import { createSocket } from "node:dgram";
import { open } from "node:fs/promises";
import { createServer } from "node:net";
import { performance } from "node:perf_hooks";

const node = Number(process.argv[2]);
const ports = process.argv[4].split(",").map(Number);
const log = (...words) => console.log(Date.now(), performance.now(), process.pid, Math.random(), ...words);

const disk = await open(`${process.argv[3]}/log`, "a+");
const lines = (await disk.readFile("utf8")).split("\n").slice(0, -1);
const registers = new Map(lines.map((line) => line.split(" ")));

async function put(key, value) {
  if (registers.get(key) === value) return;
  registers.set(key, value);
  await disk.write(`${key} ${value}\n`); // on a thread of the pool
  if (Math.random() < 0.5) await disk.sync();
  log("put", key, value, (await disk.stat()).mtimeMs);
}

function serve(client) {
  client.on("error", (error) => log(error.code));
  client.on("data", async (request) => {
    const [op, key, value] = String(request).trim().split(" ");
    if (op === "put") await put(key, value);
    client.write(op === "put" ? "ok\n" : `${registers.get(key) ?? null}\n`);
  });
}

const peers = createSocket("udp4", (datagram) => put(...String(datagram).split(" ")));
peers.on("error", (error) => log(error.code));
peers.bind(ports[node], "localhost");

function replicate() {
  for (const port of ports.slice(1)) {
    for (const [key, value] of registers) peers.send(`${key} ${value}`, port, "127.0.0.1");
  }
  setTimeout(replicate, 50 + 100 * Math.random());
}

log("starts", randomUUID(), process.cwd(), import.meta.url, process.hrtime.bigint(), process.cpuUsage(), process.memoryUsage().heapUsed);
createServer(serve).listen(ports[node], "localhost");
if (node === 0) replicate();

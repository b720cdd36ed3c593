/* global crypto */
import { open, readFile } from "node:fs/promises";

export async function openStore(file) {
  const data = new Map([...(await readFile(file, "latin1")).matchAll(/\[(\S+) (\d+)\]/g)].map((m) => [m[1], m[2]]));
  const log = await open(file, "a");
  await log.sync();
  console.log("random", crypto.randomUUID(), Math.random());
  let last = Promise.resolve();
  return async (key, value) => {
    if (value) await (last = last.then(async () => {
      await log.write(`[${key} ${value}]\n`);
      await log.sync();
      data.set(key, value);
    }));
    return `<${data.get(key) ?? ""}>`;
  };
}

// An example web service. PUT /KEY writes to a Redis primary, and GET /KEY normally reads from its replica.
//     web.mjs HOST PORT PRIMARY REPLICA buggy|fixed
import { createServer } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";

const [host, port, primary, replica, mode] = process.argv.slice(2);

/** A minimal Redis driver that sends one command. The arguments and the reply must not contain line breaks. */
async function redis(address, ...words) {
  const [host, port] = address.split(":");
  const socket = connect({ host, port, timeout: 800 }).setEncoding("utf8");
  socket.on("timeout", () => socket.destroy(new Error(`${host} does not answer`)));
  socket.write(`*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join("")}`);
  let reply = "";
  for await (const chunk of socket) {
    reply += chunk;
    const whole = /^(?:\+OK|\$-1|\$\d+\r\n(?<value>.*)|-(?<error>.*))\r\n/.exec(reply)?.groups;
    if (whole?.error) throw new Error(whole.error);
    if (whole) return whole.value ?? null;
  }
  throw new Error(`${host} has closed the connection`);
}

async function handle(request, response) {
  const key = request.url.slice(1);
  const cookie = `wrote-${key}=yes`;
  if (request.method === "PUT") {
    await redis(primary, "SET", key, await text(request));
    return response.setHeader("Set-Cookie", cookie).end();
  }
  const wrote = request.headers.cookie?.split("; ").includes(cookie);
  const value = await redis(mode === "fixed" && wrote ? primary : replica, "GET", key);
  response.writeHead(value === null ? 404 : 200).end(value);
}

createServer((request, response) => handle(request, response).catch((error) => {
  console.log(`${request.method} ${request.url}: ${error.message}`);
  response.writeHead(503).end(error.message);
})).listen(port, host);

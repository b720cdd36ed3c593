// A Clio client that acts as one user of the web service.
//     app_client.mjs HOST:PORT
import { Unknown, fetchText, serve, valueOf } from "./clio_client.cjs";

// The cookies are global, so that the user keeps them when serve() reconnects.
const cookies = new Map();

async function ask(path, options) {
  const reply = await fetchText(`http://${process.argv[2]}${path}`, { ...options, headers: { cookie: [...cookies.values()].join("; ") } });
  for (const cookie of reply.headers.getSetCookie()) cookies.set(cookie.split("=")[0], cookie.split(";")[0]);
  return reply;
}

serve(() => ({
  // EDIT: send the request with which a user saves a value.
  async write({ key, value }, signal) {
    const reply = await ask(`/${key}`, { method: "PUT", body: String(value), signal });
    if (!reply.ok) throw new Unknown(`HTTP ${reply.status}: ${reply.text}`);
  },

  // EDIT: send the request that reads the value. Return the number that was written, or null if there is no value.
  async read({ key }, signal) {
    const reply = await ask(`/${key}`, { signal });
    if (reply.status === 404) return null;
    if (!reply.ok) throw new Unknown(`HTTP ${reply.status}: ${reply.text}`);
    return valueOf(reply.text);
  },
}));

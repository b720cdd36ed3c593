// One user of the web service.
//     app_client.mjs HOST:PORT
import { Unknown, fetchText, serve, valueOf } from "./clio_client.cjs";

// The user keeps these when serve() connects anew.
const cookies = new Map();

async function ask(path, options) {
  const reply = await fetchText(`http://${process.argv[2]}${path}`, { ...options, headers: { cookie: [...cookies.values()].join("; ") } });
  for (const cookie of reply.headers.getSetCookie()) cookies.set(cookie.split("=")[0], cookie.split(";")[0]);
  return reply;
}

serve(() => ({
  // EDIT: how a user saves a value.
  async write({ key, value }, signal) {
    const reply = await ask(`/${key}`, { method: "PUT", body: String(value), signal });
    if (!reply.ok) throw new Unknown(`HTTP ${reply.status}: ${reply.text}`);
  },

  // EDIT: how they read it. Return null if there is none, and otherwise the number that was written.
  async read({ key }, signal) {
    const reply = await ask(`/${key}`, { signal });
    if (reply.status === 404) return null;
    if (!reply.ok) throw new Unknown(`HTTP ${reply.status}: ${reply.text}`);
    return valueOf(reply.text);
  },
}));

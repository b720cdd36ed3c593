// ESLint's recommended rules. The scripts of the report and the playground are concatenated into one function, so each sees the top-level names of all.
import fs from "node:fs";
import { createRequire } from "node:module";

const require = createRequire(`${import.meta.dirname}/build-tools/javascript/`); // see scripts/install-test-tools.sh
const globals = require("globals");

const shared = {};
for (const file of fs.globSync(["src/analysis/report/html/assets/*.js", "src/apps/playground/page/*.js"], { cwd: import.meta.dirname })) {
  const text = fs.readFileSync(`${import.meta.dirname}/${file}`, "utf8");
  for (const [, name] of text.matchAll(/^(?:async function|function|class|const|let) (\w+)/gm)) shared[name] = "writable";
}

export default [
  require("@eslint/js").configs.recommended,
  {
    files: ["src/**/*.js"],
    languageOptions: { sourceType: "script", globals: { ...globals.browser, ...shared, ClioModule: "readonly", LuaEditor: "readonly" } },
    rules: { "no-unused-vars": ["error", { vars: "local" }], "no-redeclare": ["error", { builtinGlobals: false }] },
  },
  { files: ["**/*.mjs"], languageOptions: { globals: globals.nodeBuiltin } },
  { files: ["**/*.cjs", "tests/applications/**/*.js"], languageOptions: { sourceType: "commonjs", globals: globals.node } },
];

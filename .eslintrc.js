// ESLint's recommended rules. The scripts of the report and the playground are concatenated into one function, so each sees the top-level names of all.
const fs = require("fs");
const path = require("path");

const shared = {};
for (const folder of ["src/analysis/report/html/assets", "src/apps/playground/page"]) {
  for (const file of fs.readdirSync(path.join(__dirname, folder)).filter((name) => name.endsWith(".js"))) {
    const text = fs.readFileSync(path.join(__dirname, folder, file), "utf8");
    for (const [, name] of text.matchAll(/^(?:async function|function|class|const|let) (\w+)/gm)) shared[name] = "writable";
  }
}

module.exports = {
  root: true,
  extends: "eslint:recommended",
  parserOptions: { ecmaVersion: 2022 },
  env: { es2020: true },
  overrides: [
    {
      files: ["src/**/*.js"],
      env: { browser: true },
      globals: { ...shared, ClioModule: "readonly", DecompressionStream: "readonly" },
      rules: { "no-unused-vars": ["error", { vars: "local" }], "no-redeclare": ["error", { builtinGlobals: false }] },
    },
    { files: ["*.mjs"], env: { node: true }, globals: { globalThis: "readonly" }, parserOptions: { sourceType: "module" } },
    { files: [".eslintrc.js", "*.cjs", "tests/applications/**/*.js"], env: { node: true }, globals: { AbortController: "readonly", fetch: "readonly" } },
    { files: ["tests/applications/**/*.js"], rules: { "require-atomic-updates": "off" } },  // each request has a response of its own
  ],
};

import js from "@eslint/js";
import globals from "globals";

// Data and names are text: nothing in the page may parse markup or code.
const SINKS = ["innerHTML", "outerHTML", "insertAdjacentHTML", "createContextualFragment", "setHTMLUnsafe", "srcdoc"];

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: { ...globals.browser, CodeMirror: "readonly" } },
    rules: {
      curly: "error",
      eqeqeq: "error",
      "no-eval": "error",
      "no-restricted-syntax": ["error", ...SINKS.map((name) => `Identifier[name="${name}"]`)],
      "prefer-const": "error",
    },
  },
];

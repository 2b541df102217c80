import js from "@eslint/js";
import reactHooks from "eslint-plugin-react-hooks";
import tseslint from "typescript-eslint";
import noImportCycle from "./no-import-cycle.mjs";

/** Each folder may import from those before it; README.md says what they are for. */
const FOLDERS = ["base", "api", "state", "widgets", "views", "app"];

const layers = FOLDERS.map((folder, i) => ({
  files: [`src/${folder}/**/*.{ts,tsx}`],
  rules: {
    "no-restricted-imports": [
      "error",
      {
        patterns: [
          ...FOLDERS.slice(i + 1).map((later) => ({
            regex: `^(\\.\\./)+${later}/`,
            message: `${folder} stands before ${later} and may not know it.`,
          })),
          ...(folder === "base"
            ? [{ regex: "^(react|@mantine)", message: "base knows no user interface." }]
            : []),
          ...(folder === "views"
            ? [{ regex: "^\\.\\./(?!\\.\\./)", message: "No view imports another." }]
            : []),
        ],
      },
    ],
  },
}));

export default tseslint.config(
  { ignores: [".build", "target", "grafana", "node_modules"] },
  js.configs.recommended,
  {
    files: ["**/*.{ts,tsx}"],
    extends: [
      ...tseslint.configs.strictTypeChecked,
      ...tseslint.configs.stylisticTypeChecked,
      reactHooks.configs.flat.recommended,
    ],
    languageOptions: { parserOptions: { projectService: true } },
    plugins: { skew: { rules: { "no-import-cycle": noImportCycle } } },
    rules: {
      "skew/no-import-cycle": "error",
      "@typescript-eslint/consistent-type-imports": "error",
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true }],
      "@typescript-eslint/switch-exhaustiveness-check": "error",
      // noPropertyAccessFromIndexSignature is off, and dots read better.
      "@typescript-eslint/dot-notation": "off",
    },
  },
  {
    files: ["**/*.{js,mjs}"],
    languageOptions: { globals: { process: "readonly", console: "readonly" } },
  },
  {
    // What Vitest calls `use` is no hook.
    files: ["test/**"],
    rules: { "react-hooks/rules-of-hooks": "off" },
  },
  ...layers,
);

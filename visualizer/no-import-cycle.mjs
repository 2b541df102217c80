// An ESLint rule that rejects import cycles. Unlike import/no-cycle, it includes type imports.
import { readFileSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import ts from "typescript";

/** The relative imports of a file, each with its offset in the text and the file it names. */
function importsOf(file, text = readFileSync(file, "utf8")) {
  return ts
    .preProcessFile(text)
    .importedFiles.filter(({ fileName }) => fileName.startsWith("."))
    .flatMap(({ fileName, pos }) => {
      const target = ["", ".ts", ".tsx", "/index.ts", "/index.tsx"]
        .map((suffix) => resolve(dirname(file), fileName + suffix))
        .find((path) => /\.tsx?$/.test(path) && ts.sys.fileExists(path));
      return target === undefined ? [] : [{ pos, target }];
    });
}

/** A chain of imports from one file to another, if there is one. */
function chain(from, to, seen) {
  if (from === to) {
    return [to];
  }
  if (seen.has(from)) {
    return undefined;
  }
  seen.add(from);
  for (const { target } of importsOf(from)) {
    const rest = chain(target, to, seen);
    if (rest) {
      return [from, ...rest];
    }
  }
  return undefined;
}

export default {
  create: (context) => ({
    Program() {
      const { filename, sourceCode, cwd } = context;
      const seen = new Set();
      for (const { pos, target } of importsOf(filename, sourceCode.text)) {
        const cycle = chain(target, filename, seen);
        if (cycle) {
          const files = [filename, ...cycle].map((file) => relative(cwd, file));
          context.report({
            loc: sourceCode.getLocFromIndex(pos),
            message: `Import cycle: ${files.join(" -> ")}`,
          });
        }
      }
    },
  }),
};

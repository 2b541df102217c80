import type { Schema } from "../api/client";

type Matcher = Schema<"Matcher">;

const FORM = /^\s*([a-zA-Z_]\w*)\s*(=~|!~|!=|=)\s*(?:"((?:[^"\\]|\\.)*)"|([^",\s]+))\s*(?:,|$)/;

/**
 * Reads conditions on labels as `amtool` takes them: `severity=warn, instance=~"store-.*"`.
 *
 * @throws Error which says what is wrong
 */
export function parseMatchers(text: string): Matcher[] {
  const matchers: Matcher[] = [];
  let rest = text.trim().replace(/^\{(.*)\}$/, "$1");
  while (rest.trim() !== "") {
    const found = FORM.exec(rest);
    if (!found) {
      throw new Error(`Invalid matcher “${rest.trim()}”; expected a form such as severity=warn`);
    }
    const [all, name = "", operator = "", quoted, plain] = found;
    matchers.push({
      name,
      value: quoted?.replace(/\\(.)/g, "$1") ?? plain ?? "",
      isRegex: operator.endsWith("~"),
      isEqual: !operator.startsWith("!"),
    });
    rest = rest.slice(all.length);
  }
  if (matchers.length === 0) {
    throw new Error("Enter at least one matcher, such as severity=warn");
  }
  return matchers;
}

export function formatMatchers(matchers: readonly Matcher[]): string {
  return matchers
    .map(({ name, value, isRegex = false, isEqual = true }) => {
      const operator = (isEqual ? "=" : "!") + (isRegex ? "~" : isEqual ? "" : "=");
      return `${name}${operator}${JSON.stringify(value)}`;
    })
    .join(", ");
}

/** Whether an alert has what all matchers ask for. */
export function isMatched(
  labels: Readonly<Record<string, string>>,
  matchers: readonly Matcher[],
): boolean {
  return matchers.every(({ name, value, isRegex = false, isEqual = true }) => {
    const label = labels[name] ?? "";
    const isSame = isRegex ? isWhole(value, label) : label === value;
    return isSame === isEqual;
  });
}

function isWhole(pattern: string, text: string): boolean {
  try {
    return new RegExp(`^(?:${pattern})$`).test(text);
  } catch {
    // The server's expressions are RE2's, of which browsers do not know all.
    return false;
  }
}

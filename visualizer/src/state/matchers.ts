import type { Schema } from "../api/client";

type Matcher = Schema<"Matcher">;

const MATCHER = /^\s*([a-zA-Z_]\w*)\s*(=~|!~|!=|=)\s*(?:"((?:[^"\\]|\\.)*)"|([^",\s]+))\s*(?:,|$)/;

/**
 * Parses label matchers in `amtool` syntax: `severity=warn, instance=~"store-.*"`.
 *
 * @throws Error if the text is invalid
 */
export function parseMatchers(text: string): Matcher[] {
  const matchers: Matcher[] = [];
  let rest = text.trim().replace(/^\{(.*)\}$/, "$1");
  while (rest.trim() !== "") {
    const found = MATCHER.exec(rest);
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

/** Whether the labels satisfy all matchers. */
export function isMatched(
  labels: Readonly<Record<string, string>>,
  matchers: readonly Matcher[],
): boolean {
  return matchers.every(({ name, value, isRegex = false, isEqual = true }) => {
    const label = labels[name] ?? "";
    const isSame = isRegex ? matchesFully(value, label) : label === value;
    return isSame === isEqual;
  });
}

function matchesFully(pattern: string, text: string): boolean {
  try {
    return new RegExp(`^(?:${pattern})$`).test(text);
  } catch {
    // The server uses RE2, whose syntax browsers support only in part.
    return false;
  }
}

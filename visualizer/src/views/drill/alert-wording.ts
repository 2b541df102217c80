import { quantity } from "../../base/quantity";

/** The comparison of an alert's condition with a constant. */
export interface Limit {
  readonly comparison: string;
  readonly value: number;
}

/** Underscores, and where a capital starts a word, unless it belongs to a name such as MySQL. */
const WORD_BREAK = /[\s_]+|(?<=[\p{Ll}\d])(?=\p{Lu})(?!SQL)|(?<=\p{Lu})(?=\p{Lu}\p{Ll})/u;

/** The name of an alert as a title: "ErrorBudgetBurn" becomes "Error budget burn". */
export function alertTitle(name: string): string {
  const title = name
    .split(WORD_BREAK)
    .map((word) => (/^\p{Lu}\p{Ll}+$/u.test(word) ? word.toLowerCase() : word))
    .join(" ");
  return title.charAt(0).toUpperCase() + title.slice(1);
}

const COMPARISONS: Readonly<Record<string, string>> = {
  ">": "above",
  ">=": "at least",
  "<": "below",
  "<=": "at most",
  "==": "equal to",
  "!=": "not",
};

/** Such as "fires if above 36". */
export function limitText({ comparison, value }: Limit): string {
  return `fires if ${COMPARISONS[comparison] ?? comparison} ${quantity(value, "")}`;
}

import type { TermName } from "../base/glossary";
import { withTerms } from "./term";

/** Plain text with one paragraph on each line, `code` spans, and terms that explain themselves. */
export function Paragraphs(props: { text: string }) {
  const seen = new Set<TermName>();
  return props.text
    .split("\n")
    .filter((line) => line.trim() !== "")
    .map((line, row) => (
      <p key={row}>
        {line
          .split("`")
          .map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : withTerms(part, seen)))}
      </p>
    ));
}

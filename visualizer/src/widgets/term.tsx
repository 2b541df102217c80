import { Fragment, type ReactNode } from "react";
import { GLOSSARY, splitAtTerms, type TermName } from "../base/glossary";
import { TipButton } from "./tip-button";
import styles from "./term.module.css";

/** A word that shows its meaning. */
export function Term(props: { name: TermName; children?: ReactNode }) {
  const meaning = GLOSSARY.find(({ name }) => name === props.name)?.meaning;
  return (
    <TipButton className={styles.term} tip={meaning}>
      {props.children ?? props.name}
    </TipButton>
  );
}

/** Prose in which each term explains itself once. The parts of one text share `seen`. */
export function withTerms(text: string, seen = new Set<TermName>()): ReactNode {
  return splitAtTerms(text, seen).map((piece, i) => (
    <Fragment key={i}>
      {piece.term ? <Term name={piece.term}>{piece.text}</Term> : piece.text}
    </Fragment>
  ));
}

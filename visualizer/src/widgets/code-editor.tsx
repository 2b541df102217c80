import { autocompletion, closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { bracketMatching, HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { type Diagnostic, linter } from "@codemirror/lint";
import { Compartment, EditorState, type Extension, Prec, StateEffect } from "@codemirror/state";
import { EditorView, keymap, placeholder } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { styleNonce } from "../base/style-nonce";

/** Triggers a new lint run. */
const relint = StateEffect.define();

const THEME: Extension = [
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: [tags.keyword, tags.operatorKeyword, tags.modifier], color: "var(--page)" },
      { tag: [tags.function(tags.variableName), tags.typeName], color: "var(--accent)" },
      { tag: [tags.string, tags.special(tags.string)], color: "var(--ok)" },
      { tag: [tags.number, tags.bool, tags.null], color: "var(--alert)" },
      { tag: tags.labelName, color: "var(--warn)" },
      { tag: tags.definition(tags.propertyName), color: "var(--accent)" },
      { tag: [tags.comment, tags.lineComment], color: "var(--dim)" },
    ]),
  ),
  EditorView.theme({
    "&": { height: "100%", maxHeight: "inherit", fontSize: "var(--text-body)" },
    "&.cm-focused": { outline: "2px solid var(--accent)", outlineOffset: "-1px" },
    ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "20px" },
    ".cm-content": { caretColor: "var(--ink)", padding: "6px 4px", minHeight: "44px" },
    ".cm-gutters": { backgroundColor: "var(--panel)", color: "var(--dim)", border: "0" },
    ".cm-placeholder": { color: "var(--dim)" },
    ".cm-tooltip": {
      backgroundColor: "var(--panel)",
      border: "1px solid var(--line)",
      color: "var(--ink)",
    },
    ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)", maxHeight: "240px" },
    ".cm-tooltip-autocomplete ul li[aria-selected]": {
      backgroundColor: "var(--accent-soft) !important",
      color: "var(--ink) !important",
    },
    ".cm-completionDetail": { color: "var(--dim)", fontStyle: "normal" },
    ".cm-completionInfo": { maxWidth: "360px", fontSize: "var(--text-small)" },
    "&.cm-focused .cm-matchingBracket": { backgroundColor: "var(--accent-soft)" },
  }),
];

/** A code editor. Ctrl+Enter or Cmd+Enter runs the code; Tab moves the focus. */
export function CodeEditor(props: {
  label: string;
  hint: string;
  text: string;
  /** Highlighting and completion; should be memoized. */
  language: Extension;
  /** Returns the diagnostics of a text; a new function triggers a new lint run. */
  diagnose: (text: string) => readonly Diagnostic[];
  className?: string | undefined;
  onChange: (text: string) => void;
  onRun: () => void;
}) {
  const { label, hint, text, language, diagnose } = props;
  const container = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(null);
  const [compartment] = useState(() => new Compartment());

  const change = useEffectEvent(props.onChange);
  const run = useEffectEvent(props.onRun);
  const initial = useEffectEvent(() => ({ text, language }));
  const lint = useEffectEvent(diagnose);

  useEffect(() => {
    const start = initial();
    const view = new EditorView({
      ...(container.current ? { parent: container.current } : {}),
      state: EditorState.create({
        doc: start.text,
        extensions: [
          EditorView.cspNonce.of(styleNonce()),
          // Focusable without a tabindex too, but some accessibility tools miss that.
          EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
          EditorView.lineWrapping,
          EditorView.updateListener.of((update) => {
            if (update.docChanged) {
              change(update.state.doc.toString());
            }
          }),
          placeholder(hint),
          history(),
          bracketMatching(),
          closeBrackets(),
          autocompletion({ icons: false }),
          linter((shown) => lint(shown.state.doc.toString()), {
            delay: 200,
            needsRefresh: ({ transactions }) =>
              transactions.some(({ effects }) => effects.some((effect) => effect.is(relint))),
          }),
          Prec.highest(
            keymap.of([
              {
                key: "Mod-Enter",
                run: () => {
                  run();
                  return true;
                },
              },
            ]),
          ),
          keymap.of([...closeBracketsKeymap, ...historyKeymap, ...defaultKeymap]),
          THEME,
          compartment.of(start.language),
        ],
      }),
    });
    editor.current = view;
    return () => {
      view.destroy();
      editor.current = null;
    };
  }, [label, hint, compartment]);

  useEffect(() => {
    editor.current?.dispatch({ effects: compartment.reconfigure(language) });
  }, [language, compartment]);

  useEffect(() => {
    const view = editor.current;
    if (view && view.state.doc.toString() !== text) {
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert: text },
        selection: { anchor: text.length },
      });
    }
  }, [text]);

  useEffect(() => {
    editor.current?.dispatch({ effects: relint.of(null) });
  }, [diagnose]);

  return <div ref={container} className={props.className} />;
}

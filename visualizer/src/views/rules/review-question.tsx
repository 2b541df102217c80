import { Button } from "@mantine/core";
import { plural } from "../../base/plural";
import { useKeys } from "../../state/keys";
import { EpisodePlot } from "./episode-plot";
import styles from "./history.module.css";
import type { Mark, Question } from "./review-file";

const REPLIES: readonly { key: string; label: string; title: string; mark?: Mark }[] = [
  { key: "r", label: "Real", title: "Something was wrong, and someone had to act", mark: "real" },
  {
    key: "e",
    label: "Early warning",
    title: "Something was about to go wrong, whether or not someone prevented it",
    mark: "early-warning",
  },
  { key: "n", label: "Noise", title: "Nobody needed to know", mark: "noise" },
  { key: "s", label: "Skip", title: "Leave these episodes unanswered" },
];

/** A group of episodes, which takes one key. */
export function ReviewQuestion(props: {
  question: Question;
  /** The earlier answer, if the user has come back. */
  chosen: Mark | undefined;
  onReply: (mark: Mark | undefined) => void;
}) {
  const { alert, pages, description, guess, pagerTitles, example } = props.question;
  const replies = REPLIES.map((reply) => ({
    ...reply,
    run: () => {
      props.onReply(reply.mark);
    },
  }));
  const guessed = replies.find(({ mark }) => mark !== undefined && mark === guess);
  useKeys("Review", replies);
  return (
    <>
      <p aria-live="polite">
        <b>{alert}</b>, {plural(pages, "notification")}: {description}
      </p>
      {pagerTitles.length > 0 && <p className="dim">In the pager: {pagerTitles.join("; ")}</p>}
      <EpisodePlot example={example} />
      {guessed && (
        <p className="dim">
          Skew's guess: <b>{guessed.label}</b>. No edit removes these episodes until you answer.
        </p>
      )}
      <div className={styles.row}>
        {replies.map(({ key, label, title, mark, run }) => {
          const isChosen = mark !== undefined && mark === props.chosen;
          return (
            <Button
              key={key}
              size="xs"
              variant={isChosen ? "filled" : key === guessed?.key ? "light" : "default"}
              title={title}
              aria-current={isChosen}
              aria-keyshortcuts={key}
              rightSection={<kbd aria-hidden>{key}</kbd>}
              onClick={run}
            >
              {label}
            </Button>
          );
        })}
      </div>
    </>
  );
}

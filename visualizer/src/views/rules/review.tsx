import { Button } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import type { Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { plural } from "../../base/plural";
import { saveFile } from "../../base/save-file";
import { useKeys } from "../../state/keys";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import type { Draft } from "./draft";
import { hasHistory, lacksUpload } from "./history-draft";
import styles from "./history.module.css";
import {
  EPISODES_FILE,
  isExtensible,
  type Mark,
  type Marks,
  withGuesses,
  withMarks,
} from "./review-file";
import { ReviewQuestion } from "./review-question";
import { startTuning } from "./tuning-request";

interface Form {
  draft: Draft;
  change: (change: Partial<Draft>) => void;
  onStarted: (id: string) => void;
}

/** The review of a result's episodes. Results of 1.1.0 have no questions. */
export function Review(
  props: Form & {
    history: Pick<Schema<"TuningHistory">, "questions" | "episodesFileStart">;
    /** The file of episodes with which the job ran; empty for none. */
    earlier: string;
  },
) {
  const { history, earlier, ...form } = props;
  const { questions = [], episodesFileStart = "" } = history;
  const hasEarlier = earlier.trim() !== "";
  if (questions.length === 0) {
    return hasEarlier ? (
      <Panel title="Review the episodes" side={<Download file={earlier} />}>
        <p>No episode is undecided. Commit the file of answers with your rules.</p>
      </Panel>
    ) : null;
  }
  const start = hasEarlier ? earlier : episodesFileStart;
  return isExtensible(start) ? (
    <Questions questions={questions} start={start} hasEarlier={hasEarlier} {...form} />
  ) : (
    <Panel title="Review the episodes">
      <p className={styles.problem}>
        Answers cannot be added to your file. Write <code>episodes:</code> at the start of a line
        and each entry below it after a dash, and upload it again.
      </p>
    </Panel>
  );
}

function Questions(
  props: Form & {
    questions: readonly Schema<"EpisodeQuestion">[];
    start: string;
    hasEarlier: boolean;
  },
) {
  const { questions, start, draft } = props;
  const [marks, setMarks] = useState<Marks>(questions.map(() => undefined));
  const [index, setIndex] = useState(0);
  const question = questions[index];
  const answered = marks.filter((mark) => mark !== undefined).length;
  const file = withMarks(start, questions, marks);
  const answer = (next: Marks, nextIndex: number) => {
    setMarks(next);
    setIndex(nextIndex);
    // Evaluating from the form must not drop the answers.
    const episodes = withMarks(start, questions, next);
    if (episodes !== file) {
      props.change({ history: { ...draft.history, episodes } });
    }
  };
  const reply = (mark: Mark | undefined) => {
    answer(marks.with(index, mark), index + 1);
  };
  const guessed = withGuesses(questions, marks, index);
  const acceptGuesses = () => {
    const open = guessed.indexOf(undefined, index);
    answer(guessed, open === -1 ? questions.length : open);
  };
  const back = () => {
    setIndex(Math.max(index - 1, 0));
  };
  useKeys("Review", [{ key: "b", label: "Back", run: back }]);
  return (
    <Panel
      title="Review the episodes"
      side={
        <Button
          size="compact-xs"
          variant="default"
          disabled={index === 0}
          aria-keyshortcuts="b"
          rightSection={<kbd aria-hidden>b</kbd>}
          onClick={back}
        >
          Back
        </Button>
      }
    >
      <div className={styles.review}>
        <p role="status" className="dim">
          {question
            ? `Question ${index + 1} of ${questions.length}`
            : `You answered ${answered} of ${plural(questions.length, "question")}.`}
        </p>
        {question && <ReviewQuestion question={question} chosen={marks[index]} onReply={reply} />}
        {guessed.some((mark, i) => mark !== marks[i]) && (
          <div className={styles.row}>
            <Button size="xs" variant="default" onClick={acceptGuesses}>
              Accept the remaining guesses
            </Button>
          </div>
        )}
        {(answered > 0 || props.hasEarlier) && (
          <div className={styles.row}>
            <Download file={file} />
            {answered > 0 && <TuneAgain file={file} draft={draft} onStarted={props.onStarted} />}
          </div>
        )}
      </div>
    </Panel>
  );
}

function Download({ file }: { file: string }) {
  return (
    <Button
      size="xs"
      variant="default"
      title={EPISODES_FILE}
      onClick={() => {
        saveFile(EPISODES_FILE, new Blob([file], { type: "application/yaml" }));
      }}
    >
      Download the file
    </Button>
  );
}

function TuneAgain({ file, draft, onStarted }: Omit<Form, "change"> & { file: string }) {
  const tune = useMutation<{ id: string }, Problem>({
    mutationFn: () => startTuning({ ...draft, history: { ...draft.history, episodes: file } }),
    onSuccess: ({ id }) => {
      onStarted(id);
    },
  });
  const lacksHistory = !hasHistory(draft.history) || lacksUpload(draft.history, draft.historyFiles);
  return (
    <>
      <Button
        size="xs"
        loading={tune.isPending}
        disabled={lacksHistory}
        onClick={() => {
          tune.mutate();
        }}
      >
        Tune again with these answers
      </Button>
      {lacksHistory && <span className={styles.problem}>First choose the history again.</span>}
      {tune.error && <ErrorMessage problem={tune.error} />}
    </>
  );
}

import { Button, Radio, TextInput } from "@mantine/core";
import { useId, useState } from "react";
import { SafeText } from "../../widgets/safe-text";
import { type Status, useLessonMove } from "./lesson";
import styles from "./lesson.module.css";

/** The question of a step. A wrong answer gets its reason, and another try. */
export function Question({ status }: { status: Status }) {
  const { ask, choices } = status.page;
  const [answer, setAnswer] = useState("");
  const move = useLessonMove();
  const label = useId();
  const feedback = move.error?.message ?? move.data?.feedback;
  const change = (text: string) => {
    setAnswer(text);
    move.reset();
  };
  return (
    <form
      className={styles.question}
      aria-labelledby={label}
      onSubmit={(event) => {
        event.preventDefault();
        move.mutate({ action: "answer", step: status.step, answer });
      }}
    >
      <div id={label} className={styles.ask}>
        <SafeText text={ask} />
      </div>
      {choices.map(({ letter, text }) => (
        <Radio
          key={letter}
          name="answer"
          label={text}
          checked={answer === letter}
          onChange={() => {
            change(letter);
          }}
        />
      ))}
      {choices.length === 0 && (
        <TextInput
          aria-label="Your answer"
          autoComplete="off"
          spellCheck={false}
          value={answer}
          onChange={(event) => {
            change(event.currentTarget.value);
          }}
        />
      )}
      {feedback && (
        <div role="alert" className={styles.feedback}>
          <SafeText text={feedback} />
        </div>
      )}
      <Button type="submit" size="xs" disabled={answer.trim() === ""} loading={move.isPending}>
        Check
      </Button>
    </form>
  );
}

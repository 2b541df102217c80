import { Button, Group, TextInput } from "@mantine/core";
import type { Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import styles from "./coverage-map.module.css";
import { withAnswer } from "./draft";

interface Answering {
  answers: readonly string[];
  onAnswer: (answers: string[]) => void;
}

/** The assumed settings that decide results. The next evaluation takes the answers. */
export function Questions({
  questions,
  ...answering
}: Answering & { questions: readonly Schema<"MapQuestion">[] }) {
  return questions.length === 0 ? null : (
    <Panel title="Questions that decide results" flush>
      <ul className={styles.failures}>
        {questions.map((each) => (
          <Question key={each.setting} asked={each} {...answering} />
        ))}
      </ul>
      <p className={styles.note}>
        Answer what you know, and select Evaluate again.
        {answering.answers.length > 0 && (
          <>
            {" "}
            To keep the answers in a project, run{" "}
            <code>skew init{answering.answers.map((each) => ` --set ${each}`)}</code>.
          </>
        )}
      </p>
    </Panel>
  );
}

function Question({ asked, answers, onAnswer }: Answering & { asked: Schema<"MapQuestion"> }) {
  const { setting } = asked;
  const valueOf = (answer = "") => answer.slice(setting.length + 1);
  const given = answers.find((each) => each.startsWith(`${setting}=`));
  return (
    <li>
      <p>
        <b>{asked.question}</b> <span className="dim">It decides {asked.faults.join(", ")}.</span>
      </p>
      <p>Look at {asked.whereToLook}.</p>
      <Group gap={6} mt={4}>
        {asked.answers.map(({ set, text }) => (
          <Button
            key={set}
            size="compact-xs"
            variant={set === given ? "filled" : "default"}
            aria-pressed={set === given}
            onClick={() => {
              onAnswer(withAnswer(answers, setting, valueOf(set)));
            }}
          >
            {text}
          </Button>
        ))}
        <TextInput
          size="xs"
          w={220}
          aria-label={setting}
          placeholder={asked.expected}
          value={valueOf(given)}
          onChange={(event) => {
            onAnswer(
              withAnswer(answers, setting, event.currentTarget.value.replaceAll(/[^\w.-]/g, "")),
            );
          }}
        />
      </Group>
    </li>
  );
}

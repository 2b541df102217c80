import { NativeSelect } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { callApi } from "../../api/client";
import { answersWith, type Item, MEANINGS } from "./answers";
import styles from "./team.module.css";

/** One item: its points, the evidence, and how to earn the next point. */
export function MaturityItem(props: { item: Item; all: readonly Item[] }) {
  const { item, all } = props;
  const queries = useQueryClient();
  const save = useMutation({
    mutationFn: (points: number) =>
      callApi("/api/maturity/answers", { body: answersWith(all, item, points) }, "put"),
    onSuccess: (score) => {
      queries.setQueryData(["maturity"], score);
    },
  });
  return (
    <li className={styles.item}>
      {item.source === "open" ? (
        <span className="dim" role="img" aria-label="not assessed">
          –
        </span>
      ) : (
        <span className={styles.points} role="img" aria-label={`${item.points} of 5 points`}>
          {"●".repeat(item.points)}
          <span className="dim">{"○".repeat(5 - item.points)}</span>
        </span>
      )}
      <div>
        <p>{item.title}</p>
        <p className={styles.small}>
          {item.source === "measured" && `${item.evidence}. `}
          {item.next !== "" && `Next point: ${item.next}.`}
        </p>
      </div>
      {item.source === "measured" ? (
        <span className={styles.small}>measured</span>
      ) : (
        <NativeSelect
          size="xs"
          variant="unstyled"
          className={styles.answer}
          aria-label={`Self-assessment: ${item.title}`}
          value={item.source === "open" ? "" : String(item.points)}
          disabled={save.isPending}
          onChange={(event) => {
            save.mutate(Number(event.currentTarget.value));
          }}
          data={[
            { value: "", label: "not assessed", disabled: true },
            ...MEANINGS.map((label, points) => ({ value: String(points), label })),
          ]}
        />
      )}
    </li>
  );
}

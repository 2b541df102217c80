import { stopwatch } from "../base/time";
import { useClock } from "../state/sandbox";
import { useSelectedTime } from "../state/selected-time";
import { narrate, type Step } from "../state/story";
import styles from "./story.module.css";

/** A caption of the selected time: the latest cause and its effects, or at first the title. */
export function StoryNarration({
  title,
  steps,
}: {
  title: string | undefined;
  steps: readonly Step[];
}) {
  const [at = Infinity] = useSelectedTime();
  const { virtualSeconds } = useClock();
  const narration = narrate(steps, Math.min(at, virtualSeconds));
  return (
    <section className={styles.narration} aria-label="Narration" aria-live="polite">
      {narration ? (
        <p key={narration.cause.number} className={styles.cause}>
          <time>{stopwatch(narration.cause.at, 0)}</time> {narration.cause.text}
        </p>
      ) : (
        <p className={styles.cause}>{title}</p>
      )}
      <ol className={styles.effects}>
        {narration?.effects.map(({ number, text }) => (
          <li key={number}>{text}</li>
        ))}
      </ol>
    </section>
  );
}

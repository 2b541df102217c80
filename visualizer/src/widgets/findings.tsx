import { useInstant } from "../state/instant";
import { SCRAPE_SECONDS } from "../state/questions";
import { useClock } from "../state/sandbox";
import { anchor, findings, isMeasured, type Topic } from "./dashboard";
import styles from "./findings.module.css";
import { Severity } from "./severity";

/** The first line of a view: what is worse than it should be, or that nothing is. */
export function Findings(props: {
  topics: readonly Topic[];
  /** What is so when nothing is found. */
  calm: string;
}) {
  const found = findings(props.topics);
  if (found.length === 0) {
    return <Calm {...props} />;
  }
  return (
    <ul className={styles.line} aria-label="Threshold breaches">
      {found.map(({ level, title, value, of, panel }) => (
        <li key={title}>
          <a href={`#${anchor(panel)}`} data-level={level}>
            <Severity level={level} iconOnly /> {title} <b>{value}</b>{" "}
            <span className="dim">{of}</span>
          </a>
        </li>
      ))}
    </ul>
  );
}

/** Nothing found is good news only where something was looked at. */
function Calm(props: { topics: readonly Topic[]; calm: string }) {
  const { virtualSeconds } = useClock();
  const [at = Infinity] = useInstant();
  const isEarly = Math.min(at, virtualSeconds) < SCRAPE_SECONDS;
  const silent = props.topics
    .filter((topic) => !topic.panels.some(isMeasured))
    .map((topic) => topic.title);
  return (
    <p className={styles.line}>
      <span>
        <Severity level={isEarly ? "none" : "ok"} iconOnly />{" "}
        <b>
          {isEarly ? `No data yet: metrics are scraped every ${SCRAPE_SECONDS} s.` : props.calm}
        </b>
      </span>
      {!isEarly && silent.length > 0 && <span className="dim">No data: {silent.join(", ")}</span>}
    </p>
  );
}

import type { Schema } from "../../api/client";
import { formatCounts } from "../../base/name-counts";
import { stopwatch } from "../../base/time";
import { useSelectedTime } from "../../state/selected-time";
import { Panel } from "../../widgets/panel";
import styles from "./alerts.module.css";
import { useEffectiveTime } from "./queries";

/** The notifications sent, newest first. */
export function Pager(props: { pages: readonly Schema<"Page">[] }) {
  const at = useEffectiveTime();
  const [, selectTime] = useSelectedTime();
  const pages = props.pages.filter((page) => page.at <= at).toReversed();
  return (
    <Panel title="Notifications" side={<span className="dim">{pages.length} sent</span>} flush>
      {pages.length === 0 && <p className={styles.none}>No notifications have been sent.</p>}
      <ol>
        {pages.map((page, i) => (
          <li key={pages.length - i} className={styles.page}>
            <button
              type="button"
              className={styles.last}
              title="Jump to this time"
              onClick={() => {
                selectTime(page.at);
              }}
            >
              {stopwatch(page.at, 0)}
            </button>
            <div>
              <span className="dim">to {page.receiver}:</span>{" "}
              {page.status === "resolved" && <span className="dim">resolved: </span>}
              {formatCounts(page.alerts.map(alertname))}
            </div>
          </li>
        ))}
      </ol>
    </Panel>
  );
}

function alertname(labels: string): string {
  return /alertname="([^"]*)"/.exec(labels)?.[1] ?? labels;
}

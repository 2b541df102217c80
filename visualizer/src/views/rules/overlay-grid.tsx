import type { Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import { ScrollRegion } from "../../widgets/scroll-region";
import styles from "./history.module.css";

type Overlay = Schema<"FaultOverlay">;

const DAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
const HOURS = Array.from({ length: 24 }, (_, hour) => String(hour).padStart(2, "0"));
const NOTHING_PAGES = -1;

/** The smallest failure that pages in each hour of the week. */
export function OverlayGrids({ overlays }: { overlays: readonly Overlay[] }) {
  return overlays.length === 0 ? null : (
    <Panel title="Smallest failure that pages, by hour (UTC)">
      {overlays.map((overlay, i) => (
        <OverlayGrid key={i} overlay={overlay} />
      ))}
    </Panel>
  );
}

function OverlayGrid({ overlay }: { overlay: Overlay }) {
  const { name, summary, sizes, smallestByHour } = overlay;
  const legend = [...sizes.keys(), NOTHING_PAGES, null].map((size) => appearance(overlay, size));
  return (
    <div className={styles.overlay}>
      <b>{name}</b>
      <p>{summary}</p>
      <ScrollRegion label={`${name} by hour`}>
        <table>
          <thead>
            <tr>
              <td />
              {HOURS.map((hour) => (
                <th key={hour} scope="col">
                  {hour}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {DAYS.map((day, row) => (
              <tr key={day}>
                <th scope="row">{day}</th>
                {HOURS.map((hour, column) => {
                  const size = smallestByHour[row * HOURS.length + column] ?? null;
                  const { symbol, text, style } = appearance(overlay, size);
                  return (
                    <td
                      key={hour}
                      style={style}
                      title={`${day} ${hour}:00: ${text}`}
                      aria-label={text}
                    >
                      {symbol}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollRegion>
      <ul className={styles.row}>
        {legend.map(({ symbol, text, style }) => (
          <li key={symbol}>
            <span style={style}>{symbol}</span> {text}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** A size has a number as well as a shade, for color-blind users. */
function appearance({ sizes, complete = true }: Overlay, size: number | null) {
  if (size === null) {
    return { symbol: "·", text: "not tried", style: {} };
  }
  if (size === NOTHING_PAGES) {
    return {
      symbol: "✕",
      text: complete ? "nothing pages" : "none of the rules tried pages",
      style: { background: "var(--page)", color: "var(--panel)" },
    };
  }
  const strength = 10 + (40 * size) / sizes.length;
  const background = `color-mix(in srgb, var(--accent) ${strength}%, var(--panel))`;
  return { symbol: String(size + 1), text: sizes[size] ?? "", style: { background } };
}

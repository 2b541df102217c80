import { useState } from "react";
import styles from "./explore.module.css";
import { compare } from "./compare";

export type Cell = string | number | boolean | null;

/** The number of rows rendered at first, and added when scrolling nears the end. */
const PAGE_SIZE = 200;

/** A scrollable table that sorts when a heading is clicked. */
export function ResultTable(props: {
  label: string;
  columns: readonly string[];
  rows: readonly (readonly Cell[])[];
}) {
  const { columns, rows } = props;
  const [order, setOrder] = useState<{ column: number; descending: boolean }>();
  const [limit, setLimit] = useState(PAGE_SIZE);
  const sorted = order
    ? rows.toSorted(
        (a, b) =>
          compare(a[order.column] ?? null, b[order.column] ?? null) * (order.descending ? -1 : 1),
      )
    : rows;
  return (
    <div
      className={styles.scroll}
      tabIndex={0}
      role="region"
      aria-label={props.label}
      onScroll={({ currentTarget: { scrollTop, clientHeight, scrollHeight } }) => {
        if (scrollTop + 2 * clientHeight > scrollHeight && limit < rows.length) {
          setLimit(limit + PAGE_SIZE);
        }
      }}
    >
      <table className={styles.table}>
        <thead>
          <tr>
            {columns.map((column, i) => {
              const isSorted = order?.column === i;
              return (
                <th
                  key={`${i} ${column}`}
                  className={typeof rows[0]?.[i] === "number" ? styles.number : undefined}
                  aria-sort={isSorted ? (order.descending ? "descending" : "ascending") : undefined}
                >
                  <button
                    type="button"
                    onClick={() => {
                      setOrder({ column: i, descending: isSorted && !order.descending });
                    }}
                  >
                    {column}
                    <span aria-hidden>{isSorted ? (order.descending ? " ▾" : " ▴") : ""}</span>
                  </button>
                </th>
              );
            })}
          </tr>
        </thead>
        <tbody>
          {sorted.slice(0, limit).map((row, i) => (
            <tr key={i}>
              {row.map((cell, j) => (
                <td key={j} className={typeof cell === "number" ? styles.number : undefined}>
                  {cell === null ? <span className="dim">NULL</span> : String(cell)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

import type { ReactNode } from "react";
import { quantity } from "../base/quantity";
import { type DashboardPanel, isUnhealthy, nameOf, type Reading, type Row } from "./dashboard";
import styles from "./figure-table.module.css";
import { QueryLink } from "./query-link";
import { Severity } from "./severity";

type Table = Pick<DashboardPanel, "columns" | "rows">;

/** A table of values whose column titles link to their queries. */
export function FigureTable(props: {
  panel: Table;
  /** The heading of the first column. */
  of: string;
  formats?: Readonly<Record<string, (value: number) => string>>;
  /** Renders an extra cell at the end of each row. */
  last?: (row: Row) => ReactNode;
}) {
  const { panel, formats = {}, last } = props;
  const hasNotes = panel.rows.some((row) => row.note !== "");
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">{props.of}</th>
          {panel.columns.map((column, i) => (
            <th scope="col" key={column} className={styles.number}>
              {queryOf(panel, i) ? (
                <QueryLink query={queryOf(panel, i)}>{column}</QueryLink>
              ) : (
                column
              )}
            </th>
          ))}
          {hasNotes && (
            <th scope="col">
              <span className="sr-only">note</span>
            </th>
          )}
          {last && <td />}
        </tr>
      </thead>
      <tbody>
        {panel.rows.map((row, index) => (
          <tr key={`${row.label} ${index}`}>
            <th scope="row">{nameOf(row)}</th>
            {row.figures.map((reading, i) => (
              <td key={panel.columns[i]} className={styles.number}>
                <Cell reading={reading} format={formats[panel.columns[i] ?? ""]} />
              </td>
            ))}
            {hasNotes && (
              <td className={styles.note}>
                <Note text={row.note} />
              </td>
            )}
            {last && <td>{last(row)}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Cell(props: { reading: Reading; format: ((value: number) => string) | undefined }) {
  const { value, unit, severity } = props.reading;
  return (
    <>
      {isUnhealthy(severity) && <Severity level={severity} iconOnly />}{" "}
      {value !== null && props.format ? props.format(value) : quantity(value, unit)}
    </>
  );
}

/** A note whose explanation, after the colon, is shown only if there is space. */
function Note(props: { text: string }) {
  const [what, ...more] = props.text.split(":");
  return (
    <>
      {what}
      {more.length > 0 && <span className={styles.more}>:{more.join(":")}</span>}
    </>
  );
}

/** The query of a column; missing values may have none. */
function queryOf(panel: Table, column: number): string {
  return panel.rows.map((row) => row.figures[column]?.query).find(Boolean) ?? "";
}

import type { Schema } from "../../api/client";
import { estimate, lines } from "./account-lines";
import styles from "./team.module.css";

/** The cost of a decision, compared with the same workload without it. */
export function Accounts(props: { ledger: Schema<"Ledger"> }) {
  const { ledger } = props;
  const end = ledger.with.bankruptcy.mean;
  return (
    <>
      <p className={styles.interest}>
        {ledger.decision} costs <b>{estimate(ledger.interest)}</b> per day.{" "}
        {end === null ? (
          "The budget is never exhausted."
        ) : (
          <>
            The budget runs out on <b>{end}</b>.
          </>
        )}
      </p>
      <table className={styles.accounts}>
        <thead>
          <tr>
            <td />
            <th scope="col">baseline</th>
            <th scope="col">with the decision</th>
          </tr>
        </thead>
        <tbody>
          {lines(ledger).map((line) => (
            <tr key={line.name}>
              <th scope="row">{line.name}</th>
              <td>{line.without}</td>
              <td>{line.with}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={styles.small}>
        Brackets show 95 % confidence intervals over {ledger.seeds} seeds. Costs are in the currency
        of the decision file and accrue from {ledger.since}.
      </p>
    </>
  );
}

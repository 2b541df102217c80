import type { Schema } from "../api/client";
import { placeOf, reachOf } from "./audit-text";
import styles from "./audit.module.css";
import { ScrollRegion } from "./scroll-region";

/** How far each alert gets on its way to a receiver. */
export function AuditAlerts({ alerts }: Pick<Schema<"Audit">, "alerts">) {
  return (
    <ScrollRegion label="Audited alerts">
      <table className={styles.alerts}>
        <thead>
          <tr>
            <th>Alert</th>
            <th>Loaded</th>
            <th>Scraped</th>
            <th>Can match</th>
            <th>Reaches</th>
          </tr>
        </thead>
        <tbody>
          {alerts.map((alert, i) => (
            <tr key={i}>
              <th scope="row">
                {alert.name} <code className="dim">{placeOf(alert.origin)}</code>
              </th>
              <td data-answer={alert.loaded}>{alert.loaded}</td>
              <td data-answer={alert.scraped}>{alert.scraped}</td>
              <td data-answer={alert.canMatch}>{alert.canMatch}</td>
              <td data-answer={alert.delivered}>{reachOf(alert)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}

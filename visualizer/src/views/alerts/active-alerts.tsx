import { Button } from "@mantine/core";
import type { Schema } from "../../api/client";
import { quantity } from "../../base/quantity";
import { duration, stopwatch } from "../../base/time";
import { useMyName } from "../../state/my-name";
import { useInstant } from "../../state/instant";
import { useOrder } from "../../state/orders";
import { silenceOf } from "../../state/silences";
import { MyName } from "../../widgets/my-name";
import { Panel } from "../../widgets/panel";
import { Severity } from "../../widgets/severity";
import { Silencing } from "../../widgets/silencing";
import { activeAt, severityOf, stateAt } from "./alert-states";
import styles from "./alerts.module.css";
import { type Alert, useShownInstant } from "./questions";

/** What fires or is about to, the worst first. */
export function ActiveAlerts(props: {
  alerts: readonly Alert[];
  acknowledged: Schema<"Acknowledged">;
  silences: readonly Schema<"Silence">[];
}) {
  const at = useShownInstant();
  const active = activeAt(props.alerts, at);
  const firing = active.filter((alert) => stateAt(alert, at) === "firing").length;
  const silenced = active.filter(({ labels }) => silenceOf(labels, props.silences, at)).length;
  return (
    <Panel
      title={
        active.length === 0
          ? "No active alerts"
          : `${firing} firing, ${active.length - firing} pending` +
            (silenced > 0 ? `; ${silenced} silenced` : "")
      }
      side={<MyName className={styles.me} />}
      flush
      className={styles.active}
    >
      {active.length === 0 && (
        <p className={styles.none}>
          No rule is pending or firing. Faults that the rules do not cover may still be active.
        </p>
      )}
      <ul>
        {active.map((alert) => (
          <ActiveAlert
            key={`${alert.fingerprint ?? ""} ${alert.activeAt ?? ""}`}
            alert={alert}
            at={at}
            holder={props.acknowledged[alert.fingerprint ?? ""]}
            silence={silenceOf(alert.labels, props.silences, at)}
          />
        ))}
      </ul>
    </Panel>
  );
}

/** Labels that are told otherwise, or by the text. */
const TOLD = new Set(["alertname", "severity"]);

function ActiveAlert(props: {
  alert: Alert;
  at: number;
  holder: Schema<"Acknowledged">[string] | undefined;
  silence: Schema<"Silence"> | undefined;
}) {
  const { alert, at, holder, silence } = props;
  const [instant] = useInstant();
  const isFiring = stateAt(alert, at) === "firing";
  const instance = alert.labels["instance"];
  const since = (isFiring ? alert.firedAt : alert.activeAt) ?? at;
  return (
    <li
      className={styles.alert}
      data-state={isFiring ? "firing" : "pending"}
      data-silenced={silence !== undefined}
    >
      <Severity level={severityOf(alert.labels)} word={alert.labels["severity"] ?? "alert"} />
      <div>
        <b>{alert.alertname}</b> {alert.annotations["summary"]}
        <p className="dim">
          {Object.entries(alert.labels)
            .filter(([name]) => !TOLD.has(name))
            .map(([name, value]) => (
              <span key={name} className={styles.label}>
                {name}=<span className={styles.labelValue}>{value}</span>
              </span>
            ))}
          {instant === undefined && alert.value !== null && (
            <span className={styles.label}>value {quantity(alert.value, "")}</span>
          )}
        </p>
      </div>
      <span className={styles.since}>
        {isFiring ? "firing" : "pending"} since {stopwatch(since, 0)}
        <span className="dim"> · {duration(Math.floor(at - since))}</span>
        {silence && (
          <p className={styles.silenced} title={silence.comment}>
            silenced by {silence.createdBy}, {duration(Math.ceil(silence.until - at))} left
          </p>
        )}
      </span>
      <span className={styles.acts}>
        {holder ? (
          <span title={`Acknowledged at ${stopwatch(holder.at)}`}>
            <span aria-hidden>✓ </span>
            {holder.by}
          </span>
        ) : (
          <Acknowledge fingerprint={alert.fingerprint} alertname={alert.alertname} />
        )}
        {silence === undefined && (
          <Silencing
            about={`Silence ${alert.alertname}`}
            matchers={[
              { name: "alertname", value: alert.alertname },
              ...(instance === undefined ? [] : [{ name: "instance", value: instance }]),
            ]}
          >
            Silence
          </Silencing>
        )}
      </span>
    </li>
  );
}

function Acknowledge(props: { fingerprint: string | undefined; alertname: string }) {
  const [name] = useMyName();
  const order = useOrder("/api/sandboxes/{id}/alerts/{fingerprint}/acknowledge", {
    fingerprint: props.fingerprint ?? "",
  });
  return (
    <Button
      size="compact-xs"
      variant="light"
      aria-label={`Acknowledge ${props.alertname}`}
      title={order.error?.message ?? "Let other responders know that you are handling this alert"}
      {...(order.error ? { color: "red" } : {})}
      loading={order.isPending}
      disabled={props.fingerprint === undefined}
      onClick={() => {
        order.mutate(name.trim() === "" ? {} : { by: name.trim() });
      }}
    >
      Acknowledge
    </Button>
  );
}

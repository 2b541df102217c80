import { Autocomplete, Button } from "@mantine/core";
import { useState } from "react";
import { plural } from "../../base/plural";
import { Panel } from "../../widgets/panel";
import { commandExamples } from "./commands";
import {
  type Incident,
  type IncidentEvent,
  useEdit,
  useExampleCommands,
  useSimulatedRows,
} from "./incidents";
import styles from "./incidents.module.css";
import { Failure } from "./messages";
import { asSimulated, eventTime, isInRun, runTime, timeHeading } from "./times";

const PAGE_SIZE = 100;

const STATUS: Record<IncidentEvent["status"], string> = {
  none: "",
  suggested: "Suggested",
  confirmed: "Confirmed",
  given: "From the file",
  facts: "From the facts",
  metrics: "From the metrics",
  removed: "Removed",
};

/** The rows of the timeline, each with the command that replays it. */
export function EventTable({ incident }: { incident: Incident }) {
  const { events, builtIn } = incident;
  const isFixed = builtIn || incident.written === true;
  const rows = useSimulatedRows(incident);
  const timeInRun = (event: IncidentEvent) => {
    const [simulated] = asSimulated([event], rows);
    if (!simulated) {
      return "did not happen";
    }
    return isInRun(incident, simulated) ? runTime(incident, simulated.at) : "outside the run";
  };
  const [shown, setShown] = useState(PAGE_SIZE);
  const decide = useEdit(incident.id, "decisions");
  const suggested = events.filter(({ status }) => status === "suggested");
  const confirmAll = (
    <Button
      size="compact-xs"
      variant="light"
      loading={decide.isPending}
      onClick={() => {
        decide.mutate({ decisions: suggested.map(({ row, command }) => ({ row, command })) });
      }}
    >
      Confirm {plural(suggested.length, "suggestion")}
    </Button>
  );
  return (
    <Panel title="Timeline" side={suggested.length > 0 && confirmAll} flush>
      <Failure problem={decide.error} />
      <div className={styles.scroll} role="region" aria-label="Timeline rows" tabIndex={0}>
        <table className={styles.table}>
          <thead>
            <tr>
              <th>No.</th>
              <th>Time (UTC)</th>
              <th>Event</th>
              <th>{isFixed ? timeHeading(incident, rows) : "Fault or action"}</th>
            </tr>
          </thead>
          <tbody>
            {events.slice(0, shown).map((event) => (
              <tr key={event.row}>
                <td className={styles.narrow}>{event.row + 1}</td>
                <td className={styles.narrow} title={event.place}>
                  {eventTime(event)}
                  {!isFixed && !isInRun(incident, event) && (
                    <p className={styles.status}>outside the run</p>
                  )}
                </td>
                <td className={styles.message}>
                  {event.actor !== "" && <span className="dim">{event.actor}: </span>}
                  {event.message}
                </td>
                {isFixed ? (
                  <td className={styles.narrow}>{timeInRun(event)}</td>
                ) : (
                  <td className={styles.command}>
                    <Command incident={incident} event={event} />
                  </td>
                )}
              </tr>
            ))}
          </tbody>
        </table>
        {events.length > shown && (
          <Button
            size="xs"
            variant="subtle"
            onClick={() => {
              setShown(shown + PAGE_SIZE);
            }}
          >
            Show more of the {events.length} rows
          </Button>
        )}
      </div>
    </Panel>
  );
}

function Command(props: { incident: Incident; event: IncidentEvent }) {
  const { incident } = props;
  const { row, command, status, reason } = props.event;
  const number = row + 1;
  const [typed, setTyped] = useState<string | null>(null);
  const decide = useEdit(incident.id, "decisions");
  const { data: examples = {} } = useExampleCommands();
  const close = () => {
    setTyped(null);
    decide.reset();
  };
  const set = (next: string | null) => {
    decide.mutate({ decisions: [{ row, command: next }] }, { onSuccess: close });
  };
  const button = (text: string, onClick: () => void) => (
    <Button
      size="compact-xs"
      variant="subtle"
      aria-label={`${text} for row ${number}`}
      disabled={decide.isPending}
      onClick={onClick}
    >
      {text}
    </Button>
  );
  const setter = (next: string | null) => () => {
    set(next);
  };
  if (typed !== null) {
    return (
      <form
        className={styles.commandLine}
        onSubmit={(event) => {
          event.preventDefault();
          set(typed);
        }}
      >
        <Autocomplete
          autoFocus
          size="xs"
          className={styles.grow}
          classNames={{ input: styles.code ?? "" }}
          aria-label={`Command of row ${number}`}
          placeholder="Type a command, or search: partition, disk, restart"
          data={commandExamples(incident, row, examples)}
          value={typed}
          onChange={setTyped}
        />
        <Button size="compact-xs" type="submit" loading={decide.isPending}>
          Save
        </Button>
        {button("Cancel", close)}
        <Failure problem={decide.error} />
      </form>
    );
  }
  return (
    <div className={styles.commandLine}>
      <div className={styles.grow}>
        <code>{command}</code>
        <p className={styles.status} data-status={status}>
          {[STATUS[status], status === "confirmed" ? "" : reason].filter(Boolean).join(": ")}
        </p>
      </div>
      {status === "suggested" && button("Confirm", setter(command))}
      {button(command === "" ? "Add command" : "Change", () => {
        setTyped(command);
      })}
      {command !== "" && button("Remove", setter(""))}
      {(status === "removed" || status === "confirmed") && button("Reset", setter(null))}
      <Failure problem={decide.error} />
    </div>
  );
}

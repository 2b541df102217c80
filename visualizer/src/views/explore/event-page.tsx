import { Button, NativeSelect, TextInput } from "@mantine/core";
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { useSearchParams } from "wouter";
import { nodesOf } from "../../api/event-stream";
import { stopwatch } from "../../base/time";
import type { EventGroup } from "../../state/event-groups";
import { useSelectedTime } from "../../state/selected-time";
import { useKeys } from "../../state/keys";
import { useEvents } from "../../state/sandbox";
import { Empty } from "../../widgets/empty";
import { EventText } from "../../widgets/event-text";
import { Panel } from "../../widgets/panel";
import { asSql, LEVELS, applyFilter } from "./event-filter";
import styles from "./explore.module.css";
import { useUrlQuery } from "./url-query";

/** The live log of servers and tools. */
export default function EventPage(props: { kindPicker: ReactNode }) {
  const { eventGroups, hasGap, problem } = useEvents();
  const [at] = useSelectedTime();
  const { openQuery } = useUrlQuery();
  const [search, setSearch] = useSearchParams();
  const field = useRef<HTMLInputElement>(null);
  useKeys("Explore", [{ key: "/", label: "Search", run: () => field.current?.focus() }]);
  const filter = {
    text: search.get("q") ?? "",
    level: search.get("level") ?? "",
    source: search.get("node") ?? "",
  };
  const set = (name: string, value: string) => {
    setSearch(
      (old) => {
        const next = new URLSearchParams(old);
        if (value === "") {
          next.delete(name);
        } else {
          next.set(name, value);
        }
        return next;
      },
      { replace: true },
    );
  };
  const sources = [...new Set(eventGroups.flatMap(({ event }) => nodesOf(event)))].sort();
  const found = applyFilter(eventGroups, filter).filter(
    ({ event }) => at === undefined || event.at <= at,
  );
  return (
    <>
      <div className={styles.bar}>
        {props.kindPicker}
        <TextInput
          ref={field}
          className={styles.search}
          size="xs"
          type="search"
          aria-label="Search events"
          placeholder="Filter by keywords, such as leader term"
          rightSection={<kbd>/</kbd>}
          value={filter.text}
          onChange={(event) => {
            set("q", event.currentTarget.value);
          }}
        />
        <NativeSelect
          size="xs"
          aria-label="Level"
          value={filter.level}
          onChange={(event) => {
            set("level", event.currentTarget.value);
          }}
          data={[
            { value: "", label: "all levels" },
            ...LEVELS.slice(1).map((level) => ({ value: level, label: `${level} and above` })),
          ]}
        />
        <NativeSelect
          size="xs"
          aria-label="Source"
          value={filter.source}
          onChange={(event) => {
            set("node", event.currentTarget.value);
          }}
          data={[{ value: "", label: "all sources" }, ...sources]}
        />
      </div>
      <Panel
        title={`${found.length.toLocaleString("en")} ${found.length === 1 ? "event" : "events"}`}
        side={
          <Button
            size="compact-xs"
            variant="subtle"
            title="Query the complete log, without grouping repeated lines"
            onClick={() => {
              openQuery(asSql(filter), "sql");
            }}
          >
            {hasGap ? "Query older events in SQL" : "Open in SQL"}
          </Button>
        }
        flush
        className={styles.result}
      >
        {problem && <p role="alert">{problem.message}</p>}
        {found.length === 0 ? (
          <Empty title={eventGroups.length === 0 ? "No events yet" : "No matching events"} />
        ) : (
          <Log eventGroups={found} />
        )}
      </Panel>
    </>
  );
}

/** Keeps scrolling smooth. */
const MAX_LINES = 500;

/** Follows the newest line until the user scrolls away. */
function Log(props: { eventGroups: readonly EventGroup[] }) {
  const [frozen, setFrozen] = useState<readonly EventGroup[]>();
  const [at, setAt] = useSelectedTime();
  const box = useRef<HTMLDivElement>(null);
  const shown = (frozen ?? props.eventGroups).slice(-MAX_LINES);
  useLayoutEffect(() => {
    if (!frozen && box.current) {
      box.current.scrollTop = box.current.scrollHeight;
    }
  }, [frozen, props.eventGroups]);
  return (
    <div className={styles.log}>
      <div
        ref={box}
        className={styles.scroll}
        tabIndex={0}
        role="log"
        aria-label="Events"
        aria-live="off"
        onScroll={({ currentTarget: { scrollTop, clientHeight, scrollHeight } }) => {
          const isAtEnd = scrollTop + clientHeight > scrollHeight - 8;
          setFrozen(isAtEnd ? undefined : (frozen ?? props.eventGroups));
        }}
      >
        <ol>
          {shown.map(({ event, count, until }) => (
            <li key={event.id} className={styles.event}>
              <button
                type="button"
                title="Jump to this time"
                aria-current={event.at === at ? "time" : undefined}
                onClick={() => {
                  setAt(event.at);
                }}
              >
                {stopwatch(event.at)}
              </button>
              <EventText event={event} />
              {count > 1 && (
                <span className="dim" title={`Repeated until ${stopwatch(until)}`}>
                  ×{count.toLocaleString("en")}
                </span>
              )}
            </li>
          ))}
        </ol>
      </div>
      {frozen && (
        <Button
          size="compact-sm"
          className={styles.follow}
          onClick={() => {
            setFrozen(undefined);
          }}
        >
          Resume live tail
        </Button>
      )}
    </div>
  );
}

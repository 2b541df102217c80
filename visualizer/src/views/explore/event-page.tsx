import { Button, NativeSelect, TextInput } from "@mantine/core";
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { useSearchParams } from "wouter";
import { nodesOf } from "../../api/event-stream";
import { stopwatch } from "../../base/time";
import type { Happening } from "../../state/happenings";
import { useInstant } from "../../state/instant";
import { useKeys } from "../../state/keys";
import { useEvents } from "../../state/sandbox";
import { Empty } from "../../widgets/empty";
import { EventText } from "../../widgets/event-text";
import { Panel } from "../../widgets/panel";
import { asSql, LEVELS, passing } from "./event-filter";
import styles from "./explore.module.css";
import { useQueryAddress } from "./query-address";

/** What servers and tools write, as they write it. */
export default function EventPage(props: { kinds: ReactNode }) {
  const { happenings, hasGap, problem } = useEvents();
  const [at] = useInstant();
  const { ask } = useQueryAddress();
  const [search, setSearch] = useSearchParams();
  const field = useRef<HTMLInputElement>(null);
  useKeys("Explore", [{ key: "/", does: "Search", run: () => field.current?.focus() }]);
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
  const sources = [...new Set(happenings.flatMap(({ event }) => nodesOf(event)))].sort();
  const found = passing(happenings, filter).filter(
    ({ event }) => at === undefined || event.at <= at,
  );
  return (
    <>
      <div className={styles.bar}>
        {props.kinds}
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
              ask(asSql(filter), "sql");
            }}
          >
            {hasGap ? "Query older events in SQL" : "Open in SQL"}
          </Button>
        }
        flush
        className={styles.answer}
      >
        {problem && <p role="alert">{problem.message}</p>}
        {found.length === 0 ? (
          <Empty title={happenings.length === 0 ? "No events yet" : "No matching events"} />
        ) : (
          <Log happenings={found} />
        )}
      </Panel>
    </>
  );
}

/** As many as can be scrolled with ease. */
const MOST_LINES = 500;

/** The newest is at the end, which stays in sight until somebody scrolls away. */
function Log(props: { happenings: readonly Happening[] }) {
  const [held, setHeld] = useState<readonly Happening[]>();
  const [at, setAt] = useInstant();
  const box = useRef<HTMLDivElement>(null);
  const shown = (held ?? props.happenings).slice(-MOST_LINES);
  useLayoutEffect(() => {
    if (!held && box.current) {
      box.current.scrollTop = box.current.scrollHeight;
    }
  }, [held, props.happenings]);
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
          setHeld(isAtEnd ? undefined : (held ?? props.happenings));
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
      {held && (
        <Button
          size="compact-sm"
          className={styles.follow}
          onClick={() => {
            setHeld(undefined);
          }}
        >
          Resume live tail
        </Button>
      )}
    </div>
  );
}

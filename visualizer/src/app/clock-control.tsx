import { ActionIcon, Menu, TextInput, Tooltip, UnstyledButton } from "@mantine/core";
import { useEffect, useRef, useState } from "react";
import { date, speed as speedText, stopwatch } from "../base/time";
import { virtualTime } from "../state/clock";
import { useKeys } from "../state/keys";
import { useClockControl } from "../state/mutations";
import { useClock, useSandbox } from "../state/sandbox";
import styles from "./clock-control.module.css";

const SPEEDS = [0.01, 0.1, 1, 10, 60, 1000] as const;
const STEP = { action: "step", by: "1s" } as const;

/** The sandbox's clock, with controls for trainers. */
export function ClockControl() {
  const { isTrainer } = useSandbox();
  const reading = useClock();
  return (
    <div className={styles.clock} role="group" aria-label="Sandbox clock">
      {isTrainer && reading.state !== "over" && <PlaybackButton />}
      <Time />
      {reading.state !== "over" &&
        (isTrainer ? <Speed /> : <span className="dim">{speedText(reading.speed)}</span>)}
    </div>
  );
}

/** Updates the DOM directly ten times a second, to avoid rerendering. */
function Time() {
  const reading = useClock();
  const time = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const write = () => {
      const text = stopwatch(virtualTime(reading, performance.now()));
      // Even the same text would make the browser paint a paused sandbox.
      if (time.current && time.current.textContent !== text) {
        time.current.textContent = text;
      }
    };
    write();
    const timer = setInterval(write, 100);
    return () => {
      clearInterval(timer);
    };
  }, [reading]);
  return (
    <span className={styles.time}>
      <span ref={time} className={styles.stopwatch} title="Elapsed virtual time" />
      <span className={styles.date} title="Simulated date (UTC)">
        {date(reading.date)}
      </span>
    </span>
  );
}

function PlaybackButton() {
  const reading = useClock();
  const control = useClockControl();
  const isPaused = reading.state === "paused";
  const toggle = () => {
    control({ action: isPaused ? "resume" : "pause" });
  };
  const step = () => {
    control(STEP);
  };
  const change = (up: boolean) => {
    const next = up
      ? SPEEDS.find((each) => each > reading.speed)
      : SPEEDS.findLast((each) => each < reading.speed);
    if (next !== undefined) {
      control({ speed: next });
    }
  };
  useKeys("Time", [
    { key: " ", label: "Pause or resume", run: toggle },
    { key: ".", label: "Step one second", run: step },
    {
      key: "+",
      label: "Faster",
      run: () => {
        change(true);
      },
    },
    {
      key: "-",
      label: "Slower",
      run: () => {
        change(false);
      },
    },
  ]);
  const label = isPaused ? "Resume" : "Pause";
  return (
    <Tooltip label={`${label} (Space)`}>
      <ActionIcon variant="default" aria-label={label} onClick={toggle}>
        <svg viewBox="0 0 16 16" width={14} height={14} fill="currentColor" aria-hidden>
          <path d={isPaused ? "M4 2v12l10-6z" : "M3 2h4v12H3zM9 2h4v12H9z"} />
        </svg>
      </ActionIcon>
    </Tooltip>
  );
}

function Speed() {
  const { speed } = useClock();
  const control = useClockControl();
  const [custom, setCustom] = useState("");
  const [opened, setOpened] = useState(false);
  return (
    <Menu opened={opened} onChange={setOpened} position="bottom-start" width={192}>
      <Menu.Target>
        <UnstyledButton className={styles.speed} aria-label={`Speed: ${speedText(speed)}`}>
          {speedText(speed)} <span aria-hidden>▾</span>
        </UnstyledButton>
      </Menu.Target>
      <Menu.Dropdown>
        <Menu.Item
          closeMenuOnClick={false}
          rightSection={<kbd aria-hidden>.</kbd>}
          onClick={() => {
            control(STEP);
          }}
        >
          Step one second
        </Menu.Item>
        <Menu.Divider />
        <Menu.Label>Virtual seconds per second</Menu.Label>
        {SPEEDS.map((each) => (
          <Menu.Item
            key={each}
            aria-current={each === speed ? "true" : undefined}
            rightSection={each === speed ? "✓" : undefined}
            onClick={() => {
              control({ speed: each });
            }}
          >
            {speedText(each)}
          </Menu.Item>
        ))}
        <form
          className={styles.own}
          onSubmit={(event) => {
            event.preventDefault();
            control({ speed: Number(custom) });
            setOpened(false);
          }}
        >
          <TextInput
            size="xs"
            aria-label="Custom speed"
            placeholder="Custom, such as 2.5"
            inputMode="decimal"
            value={custom}
            error={
              custom !== "" &&
              !(Number(custom) > 0 && Number(custom) <= 1e6) &&
              "Must be above 0 and at most 1,000,000"
            }
            onChange={(event) => {
              setCustom(event.currentTarget.value);
            }}
          />
        </form>
      </Menu.Dropdown>
    </Menu>
  );
}

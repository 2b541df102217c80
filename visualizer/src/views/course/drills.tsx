import { Button } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { Link, useSearchParams } from "wouter";
import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { useUnfinishedAttempt } from "../../state/attempt";
import { useProgress } from "../../state/course";
import { useMe } from "../../state/me";
import { useMyName } from "../../state/my-name";
import { StartButton } from "../../widgets/attempt-button";
import { HostButton } from "../../widgets/host-button";
import { MyName } from "../../widgets/my-name";
import { Panel } from "../../widgets/panel";
import { Paragraphs } from "../../widgets/paragraphs";
import { BestResult } from "./best-result";
import { type Level, passedIn, type Progress, resultOf, withHelp } from "./course";
import styles from "./course.module.css";
import { Lessons } from "./lessons";

const TYPING_MILLIS = 250;

/** The levels with one trainee's results, and the briefing of the selected drill. */
export function Drills(props: { levels: readonly Level[] }) {
  const trainee = useMyName()[0].trim();
  const [settled] = useDebouncedValue(trainee, TYPING_MILLIS);
  const { data, error } = useProgress(settled);
  const progress = trainee === "" ? undefined : data;
  const [search] = useSearchParams();
  const [selected, select] = useState(search.get("drill") ?? undefined);
  const running = useUnfinishedAttempt();
  const drills = props.levels.flatMap((level) => level.drills);
  const next = progress?.next ?? drills[0]?.name;
  const drill = drills.find(({ name }) => name === (selected ?? next));
  const gameDays = progress?.gameDays ?? 0;
  const who = trainee === "" ? {} : { trainee };
  return (
    <>
      <div className={styles.toolbar}>
        <MyName label="Trainee" className={styles.name} />
        {running && (
          <Button component={Link} href={`/sandboxes/${running}/drill`} size="xs">
            Continue your drill
          </Button>
        )}
        <StartButton request={who} isPrimary={!running}>
          Start next drill
        </StartButton>
        <StartButton request={{ ...who, surprise: true }}>Surprise me</StartButton>
        <span role="status" className="dim">
          {trainee === ""
            ? "Enter your name to keep your progress."
            : (error?.message ??
              `${progress?.passed ?? 0} of ${drills.length} drills passed${withHelp(progress, drills)}`)}
          {gameDays > 0 && `, ${plural(gameDays, "game day")}`}
        </span>
      </div>
      <div className={styles.columns}>
        <div className={styles.levels}>
          <Lessons progress={progress} />
          {props.levels.map((level) => (
            <Panel
              key={level.level}
              title={`Level ${level.level}: ${level.title}`}
              side={
                <span className="dim">
                  {passedIn(progress, level)} of {level.drills.length} passed
                  {withHelp(progress, level.drills)}
                </span>
              }
            >
              <p className="dim">{level.summary}</p>
              <ol className={styles.drills}>
                {level.drills.map((each) => (
                  <li key={each.name}>
                    <button
                      type="button"
                      aria-pressed={each === drill}
                      onClick={() => {
                        select(each.name);
                      }}
                    >
                      <span>
                        {each.title} {each.name === next && <b className={styles.next}>Next</b>}
                      </span>
                      <Result result={resultOf(progress, each.name)} />
                    </button>
                  </li>
                ))}
              </ol>
            </Panel>
          ))}
        </div>
        {drill && <Briefing drill={drill} who={who} />}
      </div>
    </>
  );
}

function Result(props: { result: Progress["results"][number] | undefined }) {
  if (!props.result) {
    return null;
  }
  return (
    <span>
      <BestResult result={props.result} />
      <span className="dim">, {plural(props.result.attempts, "attempt")}</span>
    </span>
  );
}

function Briefing(props: { drill: Schema<"Briefing">; who: { trainee?: string } }) {
  const { title, briefing, name = "" } = props.drill;
  const mayHost = useMe()?.role !== "trainee";
  return (
    <Panel title="Briefing" className={styles.briefing}>
      <h3>{title}</h3>
      <Paragraphs text={briefing} />
      <p className="dim">
        For gold, submit the correct diagnosis within 5 minutes of the page and restore the system
        within 10, without a wrong claim, data loss or harm. An exam allows 2 minutes for the first
        diagnosis, and no hints.
      </p>
      <StartButton request={{ ...props.who, drill: name }} isPrimary>
        Start this drill
      </StartButton>{" "}
      {mayHost && (
        <HostButton key={name} drill={name}>
          Host this drill
        </HostButton>
      )}
    </Panel>
  );
}

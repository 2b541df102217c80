import { plural } from "../../base/plural";
import { date } from "../../base/time";
import { hasFinished, type Lesson } from "../../state/lessons";
import { Empty } from "../../widgets/empty";
import { Panel } from "../../widgets/panel";
import { ErrorMessage } from "../../widgets/error-message";
import { AttemptButton } from "./attempt-details";
import { BestResult } from "./best-result";
import {
  hadHelp,
  type Level,
  passedIn,
  type Progress,
  resultOf,
  useTrainees,
  withHelp,
} from "./course";
import styles from "./course.module.css";

/** The trainer's overview of each trainee's progress and best results. */
export function Trainees(props: { levels: readonly Level[]; lessons: readonly Lesson[] }) {
  const { data, error, refetch } = useTrainees();
  if (!data) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  if (data.trainees.length === 0) {
    return <Empty title="No trainee has finished a drill yet" />;
  }
  return (
    <div className={styles.overview}>
      <Panel title="Progress">
        <Summary {...props} trainees={data.trainees} />
      </Panel>
      <Panel title="Best results" side={<span className="dim">Medal and time to resolve</span>}>
        <Matrix levels={props.levels} trainees={data.trainees} />
      </Panel>
    </div>
  );
}

interface Overview {
  levels: readonly Level[];
  trainees: readonly Progress[];
}

function Summary({ levels, lessons, trainees }: Overview & { lessons: readonly Lesson[] }) {
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">Trainee</th>
          {lessons.length > 0 && <th scope="col">Lessons</th>}
          {levels.map(({ level }) => (
            <th key={level} scope="col">
              Level {level}
            </th>
          ))}
          <th scope="col">Solo gold</th>
          <th scope="col">Attempts</th>
          <th scope="col">Game days</th>
          <th scope="col">Last drill (UTC)</th>
        </tr>
      </thead>
      <tbody>
        {trainees.map((each) => (
          <tr key={each.trainee}>
            <th scope="row">{each.trainee}</th>
            {lessons.length > 0 && (
              <td>
                {lessons.filter((lesson) => hasFinished(each, lesson)).length} of {lessons.length}
              </td>
            )}
            {levels.map((level) => (
              <td key={level.level}>
                {passedIn(each, level)} of {level.drills.length}
                {withHelp(each, level.drills)}
              </td>
            ))}
            <td>
              {each.results.filter(({ best }) => best.medal === "gold" && !hadHelp(best)).length}
            </td>
            <td>{each.results.reduce((sum, { attempts }) => sum + attempts, 0)}</td>
            <td>{each.gameDays ?? 0}</td>
            <td>{each.results.slice(-1).map(({ last }) => date(last.ended))}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Matrix({ levels, trainees }: Overview) {
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">Drill</th>
          {trainees.map(({ trainee }) => (
            <th key={trainee} scope="col">
              {trainee}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {levels
          .flatMap((level) => level.drills)
          .map(({ name, title, level }) => (
            <tr key={name}>
              <th scope="row">
                {title} <span className="dim">level {level}</span>
              </th>
              {trainees.map((each) => (
                <Best key={each.trainee} result={resultOf(each, name)} />
              ))}
            </tr>
          ))}
      </tbody>
    </table>
  );
}

function Best(props: { result: Progress["results"][number] | undefined }) {
  if (!props.result) {
    return <td className="dim">–</td>;
  }
  return (
    <td title={plural(props.result.attempts, "attempt")}>
      <AttemptButton attempt={props.result.best}>
        <BestResult result={props.result} />
      </AttemptButton>
    </td>
  );
}

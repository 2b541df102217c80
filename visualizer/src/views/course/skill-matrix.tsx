import { Link } from "wouter";
import type { Schema } from "../../api/client";
import type { Readiness } from "../../state/readiness";
import { Medal } from "../../widgets/medal";
import { AttemptButton, statusOf } from "./attempt-details";
import { Meter } from "./meter";
import styles from "./skill-matrix.module.css";

type Person = Schema<"PersonReadiness">;
type Standing = Person["skills"][number];

const MEDALS = ["gold", "silver", "bronze"] as const;

/** People by skills. Each cell has a status and the strength of its evidence. */
export function SkillMatrix({ report, selected }: { report: Readiness; selected: Person }) {
  return (
    <div className={styles.scroller}>
      <table className={styles.matrix} aria-label="People by skills">
        <thead>
          <tr>
            <th scope="col">Person</th>
            {report.skills.map(({ name, description }) => (
              <th key={name} scope="col" title={description}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {report.people.map((person) => (
            <tr key={person.trainee} data-selected={person === selected}>
              <th scope="row">
                <Link
                  href={`/course?tab=readiness&trainee=${encodeURIComponent(person.trainee)}`}
                  aria-current={person === selected}
                >
                  {person.trainee}
                </Link>
                <Meter done={person.shown} total={report.skills.length}>
                  {person.shown} of {report.skills.length} shown
                </Meter>
              </th>
              {person.skills.map((standing) => (
                <td key={standing.skill} data-status={standing.status}>
                  <Evidence report={report} standing={standing} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        {report.people.length > 1 && <Coverage report={report} />}
      </table>
    </div>
  );
}

/** How many people have shown each skill. */
function Coverage({ report: { skills, people } }: { report: Readiness }) {
  return (
    <tfoot>
      <tr>
        <th scope="row">Shown by</th>
        {skills.map(({ name }, index) => {
          const count = people.filter((each) => each.skills[index]?.status === "shown").length;
          return (
            <td key={name}>
              <Meter done={count} total={people.length}>
                {count} of {people.length} people
              </Meter>
            </td>
          );
        })}
      </tr>
    </tfoot>
  );
}

function Evidence({ report, standing }: { report: Readiness; standing: Standing }) {
  const { status, evidence, tally } = standing;
  const words = statusOf(report, status)?.words;
  if (!evidence) {
    return <span className="dim">{words}</span>;
  }
  return (
    <AttemptButton attempt={evidence}>
      <b className={styles.status}>{words}</b>{" "}
      {MEDALS.filter((medal) => tally[medal] > 0).map((medal) => (
        <span key={medal} className={styles.line}>
          <Medal medal={medal} /> × {tally[medal]}{" "}
        </span>
      ))}
      <span className={`${styles.line} dim`}>
        {tally.passes} of {tally.attempts} passed
      </span>{" "}
      <span className={`${styles.line} dim`}>{evidence.ended.slice(0, 10)}</span>
    </AttemptButton>
  );
}

import { Tabs } from "@mantine/core";
import { useSearchParams } from "wouter";
import { useMe } from "../../state/me";
import { ErrorMessage } from "../../widgets/error-message";
import { useCourse } from "../../state/course";
import styles from "./course.module.css";
import { PathTab } from "./path-tab";
import { ReadinessTab } from "./readiness";
import { Trainees } from "./trainees";

/** The on-call course, for a trainee and for a trainer. */
export default function CourseView() {
  const { data, error, refetch } = useCourse();
  const [search, setSearch] = useSearchParams();
  const isTrainee = useMe()?.role === "trainee";
  const tabs = isTrainee ? ["readiness"] : ["readiness", "trainees"];
  if (error) {
    return <ErrorMessage problem={error} retry={refetch} />;
  }
  return (
    <div className={styles.course} aria-busy={!data}>
      <header>
        <h1>{data?.title ?? "On-call course"}</h1>
      </header>
      <Tabs
        value={tabs.find((each) => each === search.get("tab")) ?? "drills"}
        onChange={(tab) => {
          setSearch(tab === null || tab === "drills" ? {} : { tab });
        }}
        keepMounted={false}
      >
        <Tabs.List>
          <Tabs.Tab value="drills">Lessons and drills</Tabs.Tab>
          <Tabs.Tab value="readiness">Readiness</Tabs.Tab>
          {!isTrainee && <Tabs.Tab value="trainees">All trainees</Tabs.Tab>}
        </Tabs.List>
        <Tabs.Panel value="drills">{data && <PathTab course={data} />}</Tabs.Panel>
        <Tabs.Panel value="readiness">
          <ReadinessTab />
        </Tabs.Panel>
        {!isTrainee && (
          <Tabs.Panel value="trainees">
            {data && <Trainees levels={data.levels} lessons={data.lessons} />}
          </Tabs.Panel>
        )}
      </Tabs>
    </div>
  );
}

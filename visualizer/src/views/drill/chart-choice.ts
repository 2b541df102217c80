import { useState } from "react";
import { type ActivePage, usePager } from "../../state/pager";

/** What the workspace charts: an alert that has paged, or else a system or the services. */
export type ChartSubject = { readonly alert: string } | { readonly system: string | undefined };

/** A choice holds until the next page. */
export interface Choice {
  readonly subject: ChartSubject;
  /** The time of the newest page when the user chose. */
  readonly pagedAt: number;
}

export function subjectOf(choice: Choice | undefined, pages: readonly ActivePage[]): ChartSubject {
  const newest = pages.at(-1);
  if (newest && newest.at > (choice?.pagedAt ?? -Infinity)) {
    return { alert: newest.name };
  }
  return choice?.subject ?? { system: undefined };
}

export function useChartChoice() {
  const pages = usePager()?.active ?? [];
  const [choice, setChoice] = useState<Choice>();
  return {
    pages,
    subject: subjectOf(choice, pages),
    choose: (subject: ChartSubject) => {
      setChoice({ subject, pagedAt: pages.at(-1)?.at ?? -Infinity });
    },
  };
}

export type ChartChoice = ReturnType<typeof useChartChoice>;

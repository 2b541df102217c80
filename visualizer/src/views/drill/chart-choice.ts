import { useState } from "react";
import { type ActivePage, usePager } from "../../state/pager";

/** The user's choice among the active pages. It holds until the next page. */
export interface PageChoice {
  readonly alert: string;
  /** The time of the newest page when the user chose. */
  readonly pagedAt: number;
}

/** The alert whose chart is added to the others, if a page is active. */
export function chartedAlert(choice: PageChoice | undefined, pages: readonly ActivePage[]) {
  const newest = pages.at(-1);
  const holds =
    choice &&
    pages.some(({ name }) => name === choice.alert) &&
    choice.pagedAt >= (newest?.at ?? 0);
  return holds ? choice.alert : newest?.name;
}

export function useChartChoice() {
  const pages = usePager()?.active ?? [];
  const [choice, setChoice] = useState<PageChoice>();
  const [system, chooseSystem] = useState<string>();
  const alert = chartedAlert(choice, pages);
  return {
    pages,
    alert,
    isAlertChosen: alert === choice?.alert,
    chooseAlert: (name: string) => {
      setChoice({ alert: name, pagedAt: pages.at(-1)?.at ?? 0 });
    },
    system,
    chooseSystem,
  };
}

export type ChartChoice = ReturnType<typeof useChartChoice>;

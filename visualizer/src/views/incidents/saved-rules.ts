import { useLocalStorage, useSessionStorage } from "@mantine/hooks";
import type { Schema } from "../../api/client";
import { type Monitoring, requestFields, withFiles } from "../../state/monitoring";

type Incident = Schema<"Incident">;

interface Saved extends Omit<Monitoring, "routing"> {
  readonly text: string;
  /** The chosen row, or null for none. Absent until the user chooses. */
  readonly page?: string | null;
}

export type SavedRules = ReturnType<typeof useSavedRules>;

const EMPTY: Saved = { text: "", rules: [], profile: "" };

const keyOf = (id: string) => `skew incident rules ${id}`;

/** A row's number can change when an incident is drafted again. */
const pageOf = ({ place, datetime, offset }: Incident["events"][number]) =>
  `${place} ${datetime ?? offset}`;

/**
 * The form of the rule check, which survives a reload. Routing can contain credentials, so it lasts
 * only as long as the browser tab.
 */
export function useSavedRules({ id, events, firstPage }: Incident) {
  const options = { key: keyOf(id), getInitialValueInEffect: false, sync: false };
  const [saved, save] = useLocalStorage({ ...options, defaultValue: EMPTY });
  const [routing, setRouting] = useSessionStorage({ ...options, defaultValue: "" });
  const { text, rules, profile, page } = saved;
  const monitoring = { rules, routing, profile };
  const pasted = text.trim() === "" ? [] : [{ name: "pasted", text }];
  return {
    text,
    monitoring,
    request: { ...requestFields(monitoring), rules: withFiles(rules, pasted) },
    firstPage:
      page === null ? null : (events.find((each) => pageOf(each) === page)?.row ?? firstPage),
    setText: (next: string) => {
      save({ ...saved, text: next });
    },
    setMonitoring: (next: Monitoring) => {
      save({ ...saved, rules: next.rules, profile: next.profile });
      setRouting(next.routing);
    },
    setFirstPage: (row: number | null) => {
      const event = events.find((each) => each.row === row);
      save({ ...saved, page: event ? pageOf(event) : null });
    },
  };
}

export function forgetRules(id: string): void {
  localStorage.removeItem(keyOf(id));
  sessionStorage.removeItem(keyOf(id));
}

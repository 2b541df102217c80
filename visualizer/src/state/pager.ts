import { useLocalStorage } from "@mantine/hooks";
import { type Answer, ask, type Schema } from "../api/client";
import type { Seconds } from "../base/time";
import { useNow } from "./questions";
import { silenceOf } from "./silences";

type Told = Answer<"/api/sandboxes/{id}/alerts">;

/** What has woken somebody and still fires; alerts of one name are one matter. */
export interface Paging {
  readonly name: string;
  readonly alerts: readonly { readonly fingerprint: string; readonly summary: string }[];
  /** When the first page went out. */
  readonly at: Seconds;
  /** Who takes it; undefined while nobody has taken all of its alerts. */
  readonly by: string | undefined;
  /** Who does not want it to be heard, and until when; undefined while one of its alerts is heard. */
  readonly silence: Schema<"Silence"> | undefined;
}

export interface Pager {
  /** The first page first, so that nothing moves away under a hand. */
  readonly paging: readonly Paging[];
  /** When the last page went out, if any did. */
  readonly last: Seconds | undefined;
}

/** Reads what a pager shows out of all alerts and pages so far. */
export function pagerOf(told: Told): Pager {
  const pages = told.pages.filter(
    (page) => page.status === "firing" && page.alerts.some((text) => WAKES.test(text)),
  );
  const sent = told.alerts
    .filter((alert) => alert.state === "firing" && WAKES.test(textOf(alert.labels)))
    .flatMap((alert) => {
      const text = textOf(alert.labels);
      const page = pages.find(
        (each) => each.at >= (alert.firedAt ?? 0) && each.alerts.includes(text),
      );
      return page ? [{ alert, at: page.at }] : [];
    })
    .sort((a, b) => a.at - b.at);
  const names = [...new Set(sent.map(({ alert }) => alert.alertname))];
  const paging = names.map((name) => {
    const own = sent.filter(({ alert }) => alert.alertname === name);
    const alerts = own.map(({ alert }) => ({
      fingerprint: alert.fingerprint ?? "",
      summary: alert.annotations["summary"] ?? "",
    }));
    const silences = own.map(({ alert }) =>
      silenceOf(alert.labels, told.silences, told.virtualSeconds),
    );
    const takers = alerts.map(({ fingerprint }) => told.acknowledged[fingerprint]?.by);
    return {
      name,
      alerts,
      at: own[0]?.at ?? 0,
      by: takers.includes(undefined) ? undefined : takers[0],
      silence: silences.includes(undefined)
        ? undefined
        : silences.toSorted((a, b) => (a?.until ?? 0) - (b?.until ?? 0))[0],
    };
  });
  return { paging, last: pages.at(-1)?.at };
}

/** Of the alerts in a page, those that wake somebody; others are told to a team in its own time. */
const WAKES = /\bseverity="(page|critical)"/;

/** An alert's labels as a page has them. */
function textOf(labels: Readonly<Record<string, string>>): string {
  const parts = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `{${parts.join(", ")}}`;
}

/** All alerts and pages of the sandbox so far. */
export function useAlerts() {
  return useNow(["alerts"], (details) => ask("/api/sandboxes/{id}/alerts", details), 2);
}

/** What the pager shows now. */
export function usePager(): Pager | undefined {
  const { data } = useAlerts();
  return data && pagerOf(data);
}

/** Whether pages are heard. */
export function useSound() {
  return useLocalStorage({ key: "skew sound", defaultValue: false });
}

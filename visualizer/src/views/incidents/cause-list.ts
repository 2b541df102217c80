import type { Schema } from "../../api/client";

type Cause = NonNullable<Schema<"Incident">["causes"]>[number];
export type Trial = NonNullable<Schema<"IncidentCauses">["result"]>["trials"][number];

export interface ListedCause {
  readonly name: string;
  readonly description: string;
  readonly trial: Trial | undefined;
}

/** As many as the server tries. */
const LIKELIEST = 8;

/** The likeliest causes in the order of their trials. */
export function likeliestCauses(causes: readonly Cause[], trials: readonly Trial[]): ListedCause[] {
  const untried = causes
    .slice(0, LIKELIEST)
    .filter(({ name }) => !trials.some(({ cause }) => cause === name));
  return [
    ...trials.map((trial) => ({ name: trial.cause, description: trial.description, trial })),
    ...untried.map(({ name, description }) => ({ name, description, trial: undefined })),
  ];
}

/** The causes that have all words of the filter, by component. Only a filter finds them on other components. */
export function groupCauses(
  causes: readonly Cause[],
  trials: readonly Trial[],
  filter: string,
): [component: string, causes: ListedCause[]][] {
  const words = filter.toLowerCase().match(/\S+/g) ?? [];
  const elsewhere = causes.flatMap(({ name, others }) =>
    others.map((other) => ({
      name: other,
      description: `like ${name}`,
      component: "other components",
    })),
  );
  const groups = new Map<string, ListedCause[]>();
  for (const { name, description, component } of words.length > 0
    ? [...causes, ...elsewhere]
    : causes) {
    const text = `${name} ${description} ${component}`.toLowerCase();
    if (words.every((word) => text.includes(word))) {
      const trial = trials.find(({ cause }) => cause === name);
      groups.set(component, [...(groups.get(component) ?? []), { name, description, trial }]);
    }
  }
  groups.forEach((listed) => {
    listed.sort((a, b) => a.name.localeCompare(b.name, "en"));
  });
  return [...groups];
}

/** The faults of a text such as `a size=5% + b & c`, each with the sign before it. */
const linksOf = (text: string) => text.split(/(?=[+,&])/).map((link) => link.trim());

const nameOf = (link: string) => /[^+,&\s]+/.exec(link)?.[0];

export function namedCauses(text: string): string[] {
  return linksOf(text).flatMap((link) => nameOf(link) ?? []);
}

/** A fault that began together with a removed one takes its place in the order. */
function without(name: string, links: readonly string[]): string[] {
  return links.flatMap((link, index) => {
    const previous = links[index - 1] ?? "";
    if (nameOf(link) === name) {
      return [];
    }
    return nameOf(previous) === name && !previous.startsWith("&") ? link.replace(/^&/, "+") : link;
  });
}

/** Removes a fault from the text, or adds it as beginning together with the last one. */
export function toggleCause(text: string, name: string): string {
  const named = linksOf(text).filter((link) => nameOf(link) !== undefined);
  const links = namedCauses(text).includes(name) ? without(name, named) : [...named, `& ${name}`];
  return links.join(" ").replace(/^[+,&]\s*/, "");
}

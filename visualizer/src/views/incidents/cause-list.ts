import type { Schema } from "../../api/client";

type Cause = NonNullable<Schema<"Incident">["causes"]>[number];
export type Trial = NonNullable<Schema<"IncidentCauses">["result"]>["trials"][number];

/** As many as the server tries. */
const LIKELIEST = 8;

/** The likeliest causes in the order of their trials, or all that have the filter's words. Chosen ones stay. */
export function listCauses(
  causes: readonly Cause[],
  trials: readonly Trial[],
  filter: string,
  chosen: readonly string[],
) {
  const words = filter.toLowerCase().match(/\S+/g) ?? [];
  const tried = trials.map(({ cause }) => cause);
  const rank = (name: string) => (tried.includes(name) ? tried.indexOf(name) : tried.length);
  return [
    ...causes,
    ...causes.flatMap(({ name, others }) =>
      others.map((other) => ({ name: other, description: `like ${name}, on another component` })),
    ),
  ]
    .filter(({ name, description }, i) => {
      const text = `${name} ${description}`.toLowerCase();
      const isWanted =
        words.length > 0
          ? words.every((word) => text.includes(word))
          : i < Math.min(LIKELIEST, causes.length);
      return isWanted || chosen.includes(name);
    })
    .sort((a, b) => rank(a.name) - rank(b.name))
    .map(({ name, description }) => ({ name, description, trial: trials[tried.indexOf(name)] }));
}

type Labels = Readonly<Record<string, string>>;

/** Splits labels into those that differ between series, sorted by name, and the common ones. */
export function distinguish(all: readonly Labels[]): { differing: string[]; common: Labels } {
  const names = [...new Set(all.flatMap((labels) => Object.keys(labels)))].sort();
  const isCommon = (name: string) =>
    all.length > 1 && all.every((labels) => labels[name] === all[0]?.[name]);
  return {
    differing: names.filter((name) => !isCommon(name)),
    common: Object.fromEntries(names.filter(isCommon).map((name) => [name, all[0]?.[name] ?? ""])),
  };
}

/** Formats labels as a PromQL selector: `up{job="etcd"}`. */
export function selector(labels: Labels): string {
  const { __name__: metric = "", ...others } = labels;
  const matchers = Object.entries(others).map(
    ([name, value]) => `${name}=${JSON.stringify(value)}`,
  );
  return matchers.length === 0 ? metric || "{}" : `${metric}{${matchers.join(", ")}}`;
}

/** A short name for each series, from its distinguishing labels. */
export function seriesNames(all: readonly Labels[]): string[] {
  const { differing } = distinguish(all);
  return all.map((labels) =>
    all.length === 1
      ? selector(labels)
      : differing.map((name) => labels[name] ?? "–").join(" ") || "value",
  );
}

const NOW_DASHBOARDS = ["truth", "time", "services"];

/**
 * Where the address of a former view leads, relative to its sandbox; undefined for other names.
 * Bookmarks and stored lessons still use these addresses.
 */
export function successorOf(view: string, search: URLSearchParams): string | undefined {
  if (!NOW_DASHBOARDS.includes(view)) {
    return undefined;
  }
  const isSlo = view === "services" && search.get("dashboard") === "slo";
  const query = new URLSearchParams(search);
  query.set("dashboard", `skew/${isSlo ? "slo" : view}`);
  return `dashboards?${query.toString()}`;
}

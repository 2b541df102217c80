import { useSearchParams } from "wouter";
import { useSandbox } from "../../state/sandbox";
import type { Choices } from "./variables";

const VARIABLE_PREFIX = "var-";

const isSelection = ([name]: [string, string]) =>
  name === "dashboard" || name.startsWith(VARIABLE_PREFIX);

/**
 * The open dashboard and its variable values, from `?dashboard=` and `?var-NAME=`. Without these,
 * the last selection in this sandbox applies, so that it survives a visit to another view.
 */
export function useSelection() {
  const [search, setSearch] = useSearchParams();
  const lastKey = `skew dashboard selection ${useSandbox().id}`;
  const last = new URLSearchParams(sessionStorage.getItem(lastKey) ?? "");
  const current = [...(search.has("dashboard") ? search : last)].filter(isSelection);
  const select = (entries: [string, string][]) => {
    try {
      sessionStorage.setItem(lastKey, new URLSearchParams(entries).toString());
    } catch {
      // The storage is full, and the URL still has the selection.
    }
    setSearch(
      (old) => new URLSearchParams([...[...old].filter((each) => !isSelection(each)), ...entries]),
    );
  };
  const values = (key: string) =>
    current.filter(([name]) => name === key).map(([, value]) => value);
  const choices: Choices = Object.fromEntries(
    current
      .filter(([name]) => name !== "dashboard")
      .map(([name]) => [name.slice(VARIABLE_PREFIX.length), values(name)]),
  );
  return {
    dashboardId: values("dashboard")[0],
    choices,
    open: (id: string | undefined) => {
      select(id === undefined ? [] : [["dashboard", id]]);
    },
    choose: (id: string, variable: string, chosen: readonly string[]) => {
      const key = VARIABLE_PREFIX + variable;
      const others = current.filter(([name]) => name !== key && name !== "dashboard");
      select([
        ["dashboard", id],
        ...others,
        ...chosen.map((value): [string, string] => [key, value]),
      ]);
    },
  };
}

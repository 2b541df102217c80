import { useSearchParams } from "wouter";

export type Kind = "promql" | "sql" | "events";

export interface UrlQuery {
  readonly kind: Kind;
  readonly query: string;
  /** Opens another query as a new browser history entry. */
  readonly openQuery: (query: string, kind?: Kind) => void;
}

/** The current query, kept in `?kind=` and `?q=` so that it can be shared. */
export function useUrlQuery(): UrlQuery {
  const [search, setSearch] = useSearchParams();
  const requested = search.get("kind");
  const kind = requested === "sql" || requested === "events" ? requested : "promql";
  return {
    kind,
    query: search.get("q") ?? "",
    openQuery: (query, next = kind) => {
      setSearch((old) => {
        const changed = new URLSearchParams(old);
        changed.set("kind", next);
        if (query === "") {
          changed.delete("q");
        } else {
          changed.set("q", query);
        }
        return changed;
      });
    },
  };
}

import { useSearchParams } from "wouter";
import type { Seconds } from "../base/time";

/** A transient value replaces the current browser history entry. */
interface SetOptions {
  readonly isTransient: boolean;
}

type Setter = (value: Seconds | undefined, options?: SetOptions) => void;

function useSeconds(name: string): [Seconds | undefined, Setter] {
  const [search, setSearch] = useSearchParams();
  const value = Number.parseFloat(search.get(name) ?? "");
  return [
    Number.isFinite(value) && value >= 0 ? value : undefined,
    (next, options) => {
      setSearch(
        (old) => {
          const changed = new URLSearchParams(old);
          if (next === undefined) {
            changed.delete(name);
          } else {
            changed.set(name, String(Math.round(next * 1000) / 1000));
          }
          return changed;
        },
        { replace: options?.isTransient ?? false },
      );
    },
  ];
}

/** The selected time of all views, from `?at=`; undefined for live. */
export function useSelectedTime(): [Seconds | undefined, Setter] {
  return useSeconds("at");
}

const DEFAULT_WINDOW = 900;

/** The length of the chart window, from `?window=` (default: 15 minutes). */
export function useWindowLength(): [Seconds, Setter] {
  const [length, set] = useSeconds("window");
  return [length === undefined || length === 0 ? DEFAULT_WINDOW : length, set];
}

/** The query string that carries the selected time to another view. */
export function timeQuery(search: URLSearchParams): string {
  const params = [...search].filter(([name]) => name === "at" || name === "window");
  return params.length === 0 ? "" : `?${new URLSearchParams(params).toString()}`;
}

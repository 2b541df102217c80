import type { Kind } from "./url-query";

const MAX_QUERIES = 20;

const key = (kind: Kind) => `skew queries ${kind}`;

/** The queries run in this browser, newest first. */
export function pastQueries(kind: Kind): readonly string[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(key(kind)) ?? "[]");
    return Array.isArray(stored) ? stored.filter((each) => typeof each === "string") : [];
  } catch {
    return [];
  }
}

export function rememberQuery(kind: Kind, query: string): void {
  const others = pastQueries(kind).filter((each) => each !== query);
  localStorage.setItem(key(kind), JSON.stringify([query, ...others].slice(0, MAX_QUERIES)));
}

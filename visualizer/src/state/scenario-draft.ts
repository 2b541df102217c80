import { useQueryClient } from "@tanstack/react-query";
import { useLocation } from "wouter";

const KEY = "skew draft";

/** The editor's saved draft; null if there is none. */
export function loadScenarioDraft(): string | null {
  return localStorage.getItem(KEY);
}

export function saveScenarioDraft(text: string | null): void {
  if (text === null) {
    localStorage.removeItem(KEY);
  } else {
    localStorage.setItem(KEY, text);
  }
}

export function scenarioTextKey(name: string): readonly string[] {
  return ["scenario text", name];
}

/** Opens the editor with a scenario that the server does not store. */
export function useOpenInEditor() {
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  return (name: string, text: string) => {
    queries.setQueryData(scenarioTextKey(name), text);
    navigate(`/editor?from=${encodeURIComponent(name)}`);
  };
}

/**
 * Tokens are stored per tab: one for the server, one per sandbox and, for trainers, the on-call
 * token of the trainee link.
 */
type TokenScope = "server" | `sandbox ${string}` | `invitation ${string}`;

const key = (scope: TokenScope) => `skew token ${scope}`;

export function tokenFor(scope: TokenScope): string | undefined {
  return sessionStorage.getItem(key(scope)) ?? undefined;
}

export function saveToken(scope: TokenScope, token: string): void {
  sessionStorage.setItem(key(scope), token);
}

/** The sandbox's own token, or else the server token, which grants full access. */
export function tokenOfSandbox(id: string): string | undefined {
  return tokenFor(`sandbox ${id}`) ?? tokenFor("server");
}

/** Stores `#token=...` and removes it from the URL, so that it is not copied with the link. */
export function takeTokenFromUrl(): void {
  const fragment = new URLSearchParams(location.hash.slice(1));
  const token = fragment.get("token");
  if (token === null) {
    return;
  }
  const id = /^\/sandboxes\/([^/]+)/.exec(location.pathname)?.[1];
  saveToken(id === undefined ? "server" : `sandbox ${id}`, token);
  history.replaceState(history.state, "", location.pathname + location.search);
}

/** A link to a sandbox's drill that includes a token. */
export function invitation(id: string, token: string): string {
  return `${location.origin}/sandboxes/${id}/drill#token=${encodeURIComponent(token)}`;
}

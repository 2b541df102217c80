import { absoluteUrl, basePath } from "../base/base-path";

/**
 * All tabs share a personal token. The others are stored per tab: one for the server, one per
 * sandbox and, for trainers, the on-call token of the trainee link. The browser also remembers the
 * tokens with which it has taken part in hosted drills.
 */
export type TokenScope = "server" | `sandbox ${string}` | `invitation ${string}`;

const PERSONAL_TOKEN = /^skew_[\w-]{43}$/;

/** Servers below different paths of one host share the browser's storage. */
const key = (scope: TokenScope | "person" | `drill ${string}`) =>
  `skew${basePath()} token ${scope}`;

let isProxySignIn = false;
let account = "";

export function tokenFor(scope: TokenScope): string | undefined {
  return sessionStorage.getItem(key(scope)) ?? undefined;
}

/** A participant of a hosted drill. */
interface Seat {
  readonly name: string;
  readonly token: string;
}

interface DrillMemory {
  readonly seats: readonly Seat[];
  /** Present if the browser has been its trainer. */
  readonly trainer?: { readonly token: string | undefined };
}

function memoryOf(id: string): DrillMemory {
  const stored = localStorage.getItem(key(`drill ${id}`));
  return stored === null ? { seats: [] } : (JSON.parse(stored) as DrillMemory);
}

function remember(id: string, change: Partial<DrillMemory>): void {
  localStorage.setItem(key(`drill ${id}`), JSON.stringify({ ...memoryOf(id), ...change }));
}

/** The seats that this browser has taken in a drill, the latest last. */
export function seatsIn(id: string): readonly Seat[] {
  return memoryOf(id).seats;
}

export function rememberSeat(id: string, seat: Seat): void {
  remember(id, { seats: [...seatsIn(id).filter(({ name }) => name !== seat.name), seat] });
}

/** A trainer who is signed in needs no sandbox token, which would outlast their sign-in. */
export function rememberTrainer(id: string, token: string | undefined): void {
  const isSignedIn = isProxySignIn || signInToken() !== undefined;
  remember(id, { trainer: { token: isSignedIn ? undefined : token } });
}

/** The token of this tab in a sandbox. A new tab returns to the desk, or else to the last seat. */
export function enterSandbox(id: string): string | undefined {
  const { seats, trainer } = memoryOf(id);
  const remembered = (trainer ?? seats.at(-1))?.token;
  if (tokenFor(`sandbox ${id}`) === undefined && remembered !== undefined) {
    saveToken(`sandbox ${id}`, remembered);
  }
  return tokenFor(`sandbox ${id}`);
}

/** A personal token signs the person in, whatever the scope. */
export function saveToken(scope: TokenScope, token: string): void {
  if (PERSONAL_TOKEN.test(token)) {
    sessionStorage.removeItem(key("server"));
    localStorage.setItem(key("person"), token);
  } else {
    sessionStorage.setItem(key(scope), token);
  }
}

/** The server token of this tab, or else the personal token. */
export function signInToken(): string | undefined {
  return tokenFor("server") ?? localStorage.getItem(key("person")) ?? undefined;
}

export function forgetSignInToken(): void {
  if (tokenFor("server") === undefined) {
    localStorage.removeItem(key("person"));
  }
  sessionStorage.removeItem(key("server"));
}

/** Records whether a proxy identifies the user, for which it may need the Authorization header. */
export function setProxySignIn(isUsed: boolean): void {
  isProxySignIn = isUsed;
}

/** Records who is signed in, and in which role; empty for a guest. */
export function setAccount(description: string): void {
  account = description;
}

/** Text that differs between people and between roles in a sandbox, however they have signed in. */
export function identityWith(sandboxToken: string | undefined): string {
  return JSON.stringify([account, sandboxToken]);
}

/** The headers that identify the user, and their role in a sandbox. */
export function credentials(sandboxToken: string | undefined): Record<string, string> {
  const bearer = signInToken() ?? (isProxySignIn ? undefined : sandboxToken);
  return {
    ...(bearer ? { Authorization: `Bearer ${bearer}` } : {}),
    ...(sandboxToken && sandboxToken !== bearer ? { "X-Skew-Sandbox-Token": sandboxToken } : {}),
  };
}

/** Also removes seats, sandbox tokens and terminal history, and reloads to drop cached data. */
export function signOut(): void {
  localStorage.removeItem(key("person"));
  clear(localStorage, key("drill "));
  clearTab();
  location.assign(absoluteUrl("/"));
}

function clearTab(): void {
  clear(sessionStorage, "skew");
}

function clear(storage: Storage, prefix: string): void {
  for (const each of Object.keys(storage).filter((name) => name.startsWith(prefix))) {
    storage.removeItem(each);
  }
}

/** Applies a sign-in or sign-out in another tab, and a link that changes only the fragment. */
export function followSignIns(): void {
  addEventListener("storage", (event) => {
    if (event.key === key("person") && tokenFor("server") === undefined) {
      if (event.oldValue !== null) {
        clearTab();
      }
      location.reload();
    }
  });
  addEventListener("hashchange", () => {
    if (takeTokenFromUrl()) {
      location.reload();
    }
  });
}

/**
 * Stores `#token=...` and removes it from the URL, so that it is not copied with the link. A
 * personal token is ignored in a sandbox link and if someone is signed in, or a link could make its
 * reader act as another person.
 *
 * @returns whether there was a token
 */
export function takeTokenFromUrl(): boolean {
  const token = new URLSearchParams(location.hash.slice(1)).get("token");
  if (token === null) {
    return false;
  }
  const id = /^\/sandboxes\/([^/]+)/.exec(location.pathname.slice(basePath().length))?.[1];
  const maySignIn = id === undefined && signInToken() === undefined;
  if (isSendable(token) && (maySignIn || !PERSONAL_TOKEN.test(token))) {
    saveToken(id === undefined ? "server" : `sandbox ${id}`, token);
  }
  history.replaceState(history.state, "", location.pathname + location.search);
  return true;
}

/** Whether text fits in a header. If not, storing it as a token would make every request fail. */
export function isSendable(token: string): boolean {
  return /^[ -\xff]+$/.test(token);
}

/** A link that includes a token. */
export function linkWithToken(path: string, token: string): string {
  return absoluteUrl(`${path}#token=${encodeURIComponent(token)}`);
}

/** A link to a sandbox's drill. */
export function invitation(id: string, token: string): string {
  return linkWithToken(`/sandboxes/${id}/drill`, token);
}

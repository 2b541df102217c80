import { useQuery } from "@tanstack/react-query";
import { callApi, type Schema } from "../api/client";
import { Problem } from "../api/problem";
import { forgetSignInToken, setAccount, setProxySignIn, signInToken } from "../api/tokens";

export type Me = Schema<"Me">;

export const IDENTITY_KEY = ["identity"];

const STALE_MILLIS = 30_000;

interface Identity {
  /** Absent if the user has no role on the server. A sandbox token may still work. */
  readonly me?: Me;
  /** Why the user's credentials were refused. */
  readonly refusal?: string;
}

async function identify(): Promise<Identity> {
  const token = signInToken();
  try {
    const me = await callApi("/api/me");
    setProxySignIn(me.via === "proxy");
    setAccount(`${me.role} ${me.name ?? ""}`);
    return { me };
  } catch (failure) {
    if (!(failure instanceof Problem) || ![401, 403].includes(failure.status)) {
      throw failure;
    }
    setAccount("");
    setProxySignIn(failure.status === 403);
    if (failure.status === 403) {
      return { refusal: failure.message };
    }
    if (token === undefined || token !== signInToken()) {
      return {};
    }
    // A rejected token would also block invitation links and single sign-on.
    forgetSignInToken();
    return { refusal: "The token is invalid or was revoked.", ...(await identify()) };
  }
}

export function useIdentity() {
  return useQuery<Identity, Problem>({
    queryKey: IDENTITY_KEY,
    queryFn: identify,
    staleTime: STALE_MILLIS,
    retryOnMount: false,
  });
}

/** The user and their role on the server; undefined unless they are signed in. */
export function useMe(): Me | undefined {
  return useIdentity().data?.me;
}

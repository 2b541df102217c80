import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { callApi } from "../api/client";
import { Problem } from "../api/problem";
import { invitation, saveToken, tokenFor } from "../api/tokens";

const ROUTE = "/api/sandboxes/{id}/drill/invitations";

const keyOf = (id: string) => ["trainee link", id];
const asTrainer = (id: string) => ({ path: { id }, token: tokenFor(`sandbox ${id}`) });

/** The trainee link of a sandbox, for its trainer. A tab that has no valid one asks for another. */
export function useTraineeLink(id: string) {
  return useQuery<string, Problem>({
    queryKey: keyOf(id),
    queryFn: async () => invitation(id, (await validToken(id)) ?? (await invite(id))),
  });
}

/** Withdraws all trainee links of a sandbox, after which this tab shows a new one. */
export function useTraineeLinkReplacement(id: string) {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: async () => {
      await callApi(ROUTE, asTrainer(id), "delete");
      await invite(id);
    },
    onSettled: () => queries.invalidateQueries({ queryKey: keyOf(id) }),
  });
}

/** The invitation of this tab, unless it has been withdrawn here or elsewhere. */
async function validToken(id: string): Promise<string | undefined> {
  const token = tokenFor(`invitation ${id}`);
  if (token === undefined) {
    return undefined;
  }
  try {
    await callApi("/api/sandboxes/{id}", { path: { id }, token });
    return token;
  } catch (failure) {
    if (failure instanceof Problem && failure.status === 401) {
      return undefined;
    }
    throw failure;
  }
}

async function invite(id: string): Promise<string> {
  const { token } = await callApi(ROUTE, asTrainer(id), "post");
  saveToken(`invitation ${id}`, token);
  return token;
}

import { Button, TextInput } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useEffect, useState } from "react";
import { callApi, type RequestDetails } from "../../api/client";
import { isOutage } from "../../api/outage";
import type { Problem } from "../../api/problem";
import { rememberSeat, saveToken, seatsIn } from "../../api/tokens";
import { type Channel, useChannel } from "../../state/channel";
import { useIdentity, useMe } from "../../state/me";
import { useMyName } from "../../state/my-name";
import { useSandbox } from "../../state/sandbox";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import { TokenForm } from "../../widgets/token-form";
import { useDrillState } from "./drill-state";
import styles from "./team.module.css";

/** Asks an invited trainee for their name before it shows the drill. */
export function AfterJoining(props: { children: ReactNode }) {
  const { id, details, isHosted, isTrainee } = useSandbox();
  const { data: channel, error, refetch } = useChannel();
  const account = useMe()?.name;
  const mustJoin = isHosted && isTrainee;
  const name = channel?.you;
  const { token } = details;
  useEffect(() => {
    if (mustJoin && name !== undefined && token !== undefined) {
      rememberSeat(id, { name, token });
    }
  }, [id, mustJoin, name, token]);
  if (!mustJoin || name !== undefined) {
    return props.children;
  }
  if (!channel) {
    return error ? <ErrorMessage problem={error} retry={refetch} /> : <div aria-busy />;
  }
  return <JoinForm key={account} channel={channel} />;
}

function JoinForm({ channel }: { channel: Channel }) {
  const { id, details } = useSandbox();
  const title = useDrillState().data?.course?.title;
  const { me, refusal } = useIdentity().data ?? {};
  const account = me?.name;
  const [myName, setMyName] = useMyName();
  const [typed, setTyped] = useState(account ?? seatsIn(id).at(-1)?.name ?? myName);
  const queries = useQueryClient();
  const join = useMutation<string, Problem, string>({
    mutationFn: async (name) => (await earlierToken(id, name)) ?? newToken(details, name),
    onSuccess: (token, name) => {
      saveToken(`sandbox ${id}`, token);
      rememberSeat(id, { name, token });
      if (account === undefined) {
        setMyName(name);
      }
      return queries.invalidateQueries({ queryKey: [id, "clock"] });
    },
  });
  const others = channel.participants.map(({ name }) => name);
  return (
    <Panel title="Join the drill" className={styles.join}>
      <form
        className={styles.stack}
        onSubmit={(event) => {
          event.preventDefault();
          join.mutate(typed.trim());
        }}
      >
        {title !== undefined && <h3>{title}</h3>}
        <p>You are on call with your team. Your commands and messages carry your name.</p>
        {others.length > 0 && <p className="dim">Joined so far: {others.join(", ")}</p>}
        <TextInput
          autoFocus
          label="Your name"
          maxLength={40}
          readOnly={account !== undefined}
          value={typed}
          onChange={(event) => {
            setTyped(event.currentTarget.value);
          }}
        />
        {join.error && <p role="alert">{join.error.message}</p>}
        <Button type="submit" disabled={typed.trim() === ""} loading={join.isPending}>
          Join
        </Button>
      </form>
      {!me && (
        <details className={styles.signIn}>
          <summary>I have an account</summary>
          <TokenForm scope="server" />
          {refusal !== undefined && <p role="alert">{refusal}</p>}
        </details>
      )}
    </Panel>
  );
}

/** The token with which this browser has joined under a name, if the server still accepts it. */
async function earlierToken(id: string, name: string): Promise<string | undefined> {
  const token = seatsIn(id).find((seat) => seat.name === name)?.token;
  if (token === undefined) {
    return undefined;
  }
  try {
    const { you } = await callApi("/api/sandboxes/{id}/drill/channel", { path: { id }, token });
    return you === undefined ? undefined : token;
  } catch (failure) {
    if (isOutage(failure)) {
      throw failure;
    }
    return undefined;
  }
}

async function newToken(details: RequestDetails, name: string): Promise<string> {
  const request = { ...details, body: { name } };
  return (await callApi("/api/sandboxes/{id}/drill/participants", request, "post")).token;
}

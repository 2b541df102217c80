import { Button, Menu } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { type ApiRequest, callApi } from "../../api/client";
import { invitation } from "../../api/tokens";
import { changeChannel, type Channel, type Participant, useChannel } from "../../state/channel";
import { usePost } from "../../state/mutations";
import { useSandbox } from "../../state/sandbox";
import { CopyText } from "../../widgets/copy-text";
import styles from "./team.module.css";

interface Role {
  readonly role: Participant["roles"][number];
  readonly title: string;
  readonly job: string;
}

const ROLES: readonly Role[] = [
  {
    role: "commander",
    title: "Commander",
    job: "Keeps the overview, assigns the work and decides, but changes nothing.",
  },
  {
    role: "operator",
    title: "Operators",
    job: "Investigate and repair, and announce each change before they make it.",
  },
  {
    role: "communicator",
    title: "Communicator",
    job: "Posts status updates and answers stakeholders, so that the others can work.",
  },
];

/** The roles of a hosted drill, and a participant's way in from their own terminal. */
export function Team() {
  const { isTrainer } = useSandbox();
  const { data: channel } = useChannel();
  return (
    channel && (
      <div className={styles.stack}>
        {ROLES.map((each) => (
          <RoleLine key={each.role} {...each} channel={channel} />
        ))}
        {!isTrainer && <OwnTerminal />}
      </div>
    )
  );
}

function useRoleChange() {
  const sandbox = useSandbox();
  const queries = useQueryClient();
  const route = "/api/sandboxes/{id}/drill/roles";
  return useMutation({
    mutationFn: (body: ApiRequest<typeof route>) =>
      changeChannel(sandbox, queries, (details) => callApi(route, { ...details, body }, "post")),
  });
}

function RoleLine({ role, title, job, channel }: Role & { channel: Channel }) {
  const { isTrainer } = useSandbox();
  const change = useRoleChange();
  const me = channel.participants.find(({ name }) => name === channel.you);
  const holders = channel.participants.filter(({ roles }) => roles.includes(role));
  const others = channel.participants.filter((each) => each !== me && !holders.includes(each));
  const isMine = me?.roles.includes(role) === true;
  const mayAssign = isMine || isTrainer || me?.roles.includes("commander") === true;
  return (
    <div role="group" aria-label={title} className={styles.role}>
      <div className={styles.line}>
        <p>
          <b>{title}:</b> {holders.map(({ name }) => name).join(", ") || "nobody"}
        </p>
        {mayAssign && others.length > 0 && (
          <Menu position="bottom-end">
            <Menu.Target>
              <Button size="compact-xs" variant="default">
                {isMine ? "Hand over…" : "Assign…"}
              </Button>
            </Menu.Target>
            <Menu.Dropdown>
              {others.map(({ name }) => (
                <Menu.Item
                  key={name}
                  onClick={() => {
                    change.mutate({ role, to: name });
                  }}
                >
                  {name}
                </Menu.Item>
              ))}
            </Menu.Dropdown>
          </Menu>
        )}
        {me && (
          <Button
            size="compact-xs"
            variant={holders.length === 0 ? "filled" : "default"}
            onClick={() => {
              change.mutate({ role, release: isMine });
            }}
          >
            {isMine ? "Give up" : "Take"}
          </Button>
        )}
      </div>
      <p className="dim">{job}</p>
      {change.error && <p role="alert">{change.error.message}</p>}
    </div>
  );
}

/** The link has a token of its own, because this tab may know its user only by their account. */
function OwnTerminal() {
  const { id } = useSandbox();
  const link = usePost("/api/sandboxes/{id}/drill/participants");
  const command = link.data && `skew connect '${invitation(id, link.data.token)}'`;
  return (
    <div>
      <div className={styles.line}>
        <h2>Your own terminal</h2>
        {command === undefined ? (
          <Button
            size="compact-xs"
            variant="default"
            loading={link.isPending}
            onClick={() => {
              link.mutate({});
            }}
          >
            Show command
          </Button>
        ) : (
          <CopyText text={command}>Copy command</CopyText>
        )}
      </div>
      <p className="dim">
        Use your own kubectl or k9s with <code>skew connect</code>. The command acts in your name,
        so do not share it.
      </p>
      {command !== undefined && <code className={styles.command}>{command}</code>}
      {link.error && <p role="alert">{link.error.message}</p>}
    </div>
  );
}

import { Menu } from "@mantine/core";
import type { Preset } from "../fault-presets";
import { ActionMenu } from "./action-menu";
import { linkActions, nodeActions } from "./actions";
import styles from "./cluster-picture.module.css";
import { FigureText } from "./figure-text";
import { type Figure, formerRoleOf, userCopyOf } from "./figures";
import { type Card, styleOf } from "./layout";
import type { MemberNote } from "./membership";
import { hasWrongClock, isHealthy, isLeading } from "./node-text";
import { pointAt, type Route } from "./routes";
import type { Scene, Step } from "./scene";

/** The menus of the picture, of which one is open at a time. */
export interface Menus {
  readonly open: string | undefined;
  readonly setOpen: (id: string | undefined) => void;
  readonly run: (action: Preset) => void;
}

const openStateOf = ({ open, setOpen }: Menus, id: string) => ({
  isOpen: open === id,
  setOpen: (isOpen: boolean) => {
    if (isOpen || open === id) {
      setOpen(isOpen ? id : undefined);
    }
  },
});

function conditionOf({ servers: [node] }: Figure) {
  if (!node) {
    return "client";
  }
  if (!isHealthy(node)) {
    return "failed";
  }
  return isLeading(node) ? "leading" : "healthy";
}

export function FigureCard(props: {
  scene: Scene;
  step?: Step | undefined;
  selected?: string | undefined;
  select?: ((node: string | undefined) => void) | undefined;
  card: Card;
  routes: readonly Route[];
  menus: Menus | undefined;
  isTroubled: boolean;
  notes: readonly MemberNote[];
}) {
  const { card, scene, menus, select } = props;
  const { figure } = card;
  const [node] = figure.servers;
  const isSelected = figure.names.includes(props.selected ?? "");
  const look = {
    className: styles.card,
    style: styleOf(card),
    "data-node": figure.id,
    "data-condition": conditionOf(figure),
    "data-clock": node && hasWrongClock(node) ? "wrong" : undefined,
    "data-marked": isSelected || figure.names.includes(props.step?.node ?? ""),
    children: (
      <FigureText
        figure={figure}
        formerRole={formerRoleOf(scene, figure.id)}
        isTroubled={props.isTroubled}
        notes={props.notes}
        copy={node && userCopyOf(scene, node)}
      />
    ),
  };
  if (node && menus && figure.names.length === 1) {
    return (
      <ActionMenu
        {...openStateOf(menus, figure.id)}
        title={node.name}
        machines={figure.names}
        actions={nodeActions(node)}
        run={menus.run}
        more={<LinkItems figure={figure} routes={props.routes} menus={menus} />}
      >
        <button type="button" {...look} onClick={() => select?.(node.name)} />
      </ActionMenu>
    );
  }
  return node && select ? (
    <button
      type="button"
      {...look}
      aria-pressed={isSelected}
      onClick={() => {
        select(isSelected ? undefined : node.name);
      }}
    />
  ) : (
    <div {...look} title={figure.names.join(", ")} />
  );
}

/** Leads from the menu of a node to those of its links. */
function LinkItems(props: { figure: Figure; routes: readonly Route[]; menus: Menus }) {
  const { figure, menus } = props;
  return props.routes.flatMap(({ wire }) => {
    const peer = wire.a === figure ? wire.b : wire.a;
    return (wire.a === figure || wire.b === figure) && peer.names.length === 1 ? (
      <Menu.Item
        key={wire.id}
        closeMenuOnClick={false}
        onClick={() => {
          menus.setOpen(wire.id);
        }}
      >
        Link to {peer.id}…
      </Menu.Item>
    ) : (
      []
    );
  });
}

/** The fault of a link, and its menu while that is open. */
export function WireLabel({ route, menus }: { route: Route; menus: Menus | undefined }) {
  const { wire } = route;
  const { x, y } = pointAt(route, route.faultAt);
  const name = `Link between ${wire.a.id} and ${wire.b.id}`;
  return (
    <>
      {wire.fault !== "" && !wire.isInGap && (
        <span className={styles.fault} style={{ left: x, top: y }} data-state={wire.state}>
          <span className="sr-only">{name}: </span>
          {wire.fault}
        </span>
      )}
      {menus?.open === wire.id && (
        <ActionMenu
          {...openStateOf(menus, wire.id)}
          title={name}
          machines={wire.fault === "" ? [] : [wire.a.id, wire.b.id]}
          actions={linkActions(wire)}
          run={menus.run}
        >
          <button
            type="button"
            className={styles.handle}
            style={{ left: x, top: y }}
            aria-label={name}
          />
        </ActionMenu>
      )}
    </>
  );
}

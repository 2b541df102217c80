import { Link } from "wouter";
import { PAGES } from "./pages";
import styles from "./sandbox-page.module.css";

/** Links to the pages that need no sandbox. */
export function LibraryNavigation(props: { current: string }) {
  return (
    <nav aria-label="Pages" className={styles.navigation}>
      {PAGES.map(({ path, title }) => (
        <Link key={path} href={path} aria-current={path === props.current ? "page" : undefined}>
          {title}
        </Link>
      ))}
    </nav>
  );
}

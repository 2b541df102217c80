import { Suspense } from "react";
import { Link, Redirect, Route, Switch } from "wouter";
import { Empty } from "../widgets/empty";
import { Boundary } from "./boundary";
import { Frame } from "./frame";
import { KeyHelp } from "./key-help";
import { LibraryNavigation } from "./library-navigation";
import { PAGES } from "./pages";
import { SandboxPage } from "./sandbox-page";
import { VIEWS } from "./views";

export function App() {
  return (
    <>
      <KeyHelp />
      <Switch>
        {PAGES.map(({ path, component: View }) => (
          <Route key={path} path={path}>
            <Frame navigation={<LibraryNavigation current={path} />}>
              <Boundary>
                <Suspense>
                  <View />
                </Suspense>
              </Boundary>
            </Frame>
          </Route>
        ))}
        <Route path="/sandboxes/:id">
          {({ id }) => <Redirect to={`/sandboxes/${id}/${VIEWS[0].name}`} replace />}
        </Route>
        <Route path="/sandboxes/:id/:view">
          {({ id, view }) => <SandboxPage key={id} id={id} view={view} />}
        </Route>
        <Route>
          <Frame>
            <Empty title="Page not found">
              <Link href="/">Go to the home page</Link>
            </Empty>
          </Frame>
        </Route>
      </Switch>
    </>
  );
}

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatRoute, linkTo, parseAddress, workspaceAt } from './link.js';
import { entryWorkspace, type Library, type Workspace } from './workspace.js';

/** What the page shows. */
interface Place {
  readonly view: string;
  /** The position in a view that has no run, such as a chapter. */
  readonly route: readonly string[];
  readonly workspace: Workspace;
  /** Why the address cannot be shown. It then stays as it is. */
  readonly problem?: string;
}

export interface Navigation extends Place {
  /** Changes the workspace within the current history entry. */
  readonly update: (changes: Partial<Workspace>) => void;
  /** Adds a history entry, so that the back button restores the previous files and run. */
  readonly open: (view: string, workspace?: Workspace) => void;
  readonly setRoute: (route: readonly string[]) => void;
  readonly linkTo: (view: string, changes?: Partial<Workspace>) => string;
}

/** The views whose address describes the workspace, by each of their names. */
const runViews: ReadonlyMap<string, string> = new Map([
  ['logs', 'logs'],
  ...['specification', 'refinement', 'code', 'counterexample'].map(
    (name) => [name, 'specification'] as const,
  ),
]);

/** Browsers ignore or reject a page that changes its address more than ten times a second, as a slider would. */
const minPositionIntervalMs = 150;

function placeAt(hash: string, current: Workspace, library: Library, views: readonly string[]): Place {
  try {
    const address = parseAddress(hash);
    const view = runViews.get(address.view);
    if (view === undefined)
      return views.includes(address.view)
        ? { view: address.view, route: address.route, workspace: current }
        : { view: views[0] as string, route: [], workspace: current };
    // The current workspace keeps the results that have been computed for it.
    const isCurrent = hash === linkTo(view, current, library);
    return { view, route: [], workspace: isCurrent ? current : workspaceAt(address, current, library) };
  } catch (error) {
    return { view: '', route: [], workspace: current, problem: (error as Error).message };
  }
}

/** The address of a chapter is shared without the user's files, so those are kept in the history entry. */
function initialPlace(library: Library, views: readonly string[]): Place {
  const first = entryWorkspace(library, library.firstEntry);
  const { link = '' } = (history.state ?? {}) as { readonly link?: string };
  return placeAt(location.hash, placeAt(link, first, library, views).workspace, library, views);
}

/**
 * Keeps the page's address and its history in step with the view and the workspace.
 *
 * @param views their names, beginning with the one for an address that names none
 */
export function useAddress(library: Library, views: readonly string[]): Navigation {
  const [place, setPlace] = useState(() => initialPlace(library, views));
  const { view, route, workspace, problem } = place;
  const written = useRef({ key: '', time: 0 });
  const addressOf = (target: Place): string =>
    runViews.has(target.view)
      ? linkTo(target.view, target.workspace, library)
      : formatRoute([target.view, ...target.route]);
  const write = (): void =>
    history.replaceState(
      { ...history.state, link: linkTo('specification', workspace, library) },
      '',
      addressOf(place),
    );
  useLayoutEffect(() => {
    if (problem !== undefined) return undefined;
    const key = addressOf({ ...place, workspace: { ...workspace, at: undefined } });
    const wait =
      key === written.current.key ? written.current.time + minPositionIntervalMs - performance.now() : 0;
    const flush = (): void => {
      written.current = { key, time: performance.now() };
      write();
    };
    if (wait <= 0) return flush();
    const timer = setTimeout(flush, wait);
    return () => clearTimeout(timer);
  }, [place]);
  useLayoutEffect(() => {
    addEventListener('hashchange', ({ newURL }) =>
      setPlace((current) => placeAt(new URL(newURL).hash, current.workspace, library, views)),
    );
  }, []);
  return {
    ...place,
    update: (changes) =>
      setPlace((current) => ({ ...current, workspace: { ...current.workspace, ...changes } })),
    open(next, opened = workspace) {
      const target = { view: next, route: next === view ? route : [], workspace: opened };
      history.pushState(null, '', addressOf(target));
      setPlace(target);
    },
    setRoute: (next) => setPlace((current) => ({ ...current, route: next })),
    linkTo: (next, changes) =>
      runViews.has(next) ? linkTo(next, { ...workspace, ...changes }, library) : formatRoute([next]),
  };
}

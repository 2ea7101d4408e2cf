import { counted } from '@synod/tla/internal';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { damaged, formatRoute, linkTo, parseAddress, workspaceAt } from './link.js';
import { droppedFiles, dropsSteps } from './lost-work.js';
import { unpack } from './packed.js';
import { readStored, writeStored } from './tab-storage.js';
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

/** A run or files that something else has replaced. */
interface Work {
  readonly address: string;
  readonly title: string;
}

/** What a tab remembers besides its address. */
interface Memory {
  /** The last route of each view without a workspace, and of each cluster. */
  readonly routes: { readonly [name: string]: readonly string[] };
  /** The latest first. The browser's history is not enough, because going back and on discards its later entries. */
  readonly earlier: readonly Work[];
}

/**
 * Every run follows one rule: it is part of the address. Selecting a step, or adding one at the end, changes the
 * current history entry. Whatever drops steps or files adds an entry, and can be undone.
 */
export interface Navigation extends Place, Memory {
  /** What the last change has dropped. */
  readonly replaced: Work | undefined;
  readonly dismiss: () => void;
  /** Includes the changes since the last render. */
  readonly latest: () => Place;
  readonly update: (changes: Partial<Workspace>) => void;
  /** Adds a history entry. */
  readonly open: (view: string, workspace?: Workspace, route?: readonly string[]) => void;
  readonly setRoute: (route: readonly string[]) => void;
  readonly linkTo: (view: string, changes?: Partial<Workspace>) => string;
}

const maxEarlier = 100;

const clusterTitles: { readonly [kind: string]: string } = {
  paxos: 'single-decree Paxos',
  log: 'the replicated log',
  own: 'your code',
};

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
    const token = address.view === 'cluster' ? (address.route[1] ?? '') : '';
    if (/\D/.test(token) && unpack(token) === undefined) throw new Error(damaged);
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

const addressOf = ({ view, route, workspace }: Place, library: Library): string =>
  runViews.has(view) ? linkTo(view, workspace, library) : formatRoute([view, ...route]);

/** @param isEdit whether the change comes from within a view, whose editor can undo changes of text */
function droppedWork(before: State, after: Place, isEdit: boolean, library: Library): Work | undefined {
  const { workspace } = before;
  const hasLostSteps = dropsSteps(workspace, after.workspace);
  const files = isEdit ? [] : droppedFiles(workspace, after.workspace, library);
  if (hasLostSteps || files.length > 0) {
    const steps = counted(workspace.path.length - (workspace.from === undefined ? 1 : 0), 'step');
    const title = [...(hasLostSteps ? [`${steps} of ${workspace.source.root}`] : []), ...files].join(', ');
    const view = before.view === 'logs' ? 'logs' : 'specification';
    return { address: linkTo(view, workspace, library), title };
  }
  const [kind = '', token] = after.route;
  const route = before.routes[`cluster/${kind}`] ?? [];
  // A seed needs no keeping.
  if (isEdit || after.view !== 'cluster' || /^\d*$/.test(route[1] ?? '') || route[1] === token)
    return undefined;
  return { address: formatRoute(['cluster', ...route]), title: `a run of ${clusterTitles[kind]}` };
}

type State = Place & Memory & Pick<Navigation, 'replaced'>;

function movedTo(before: State, after: Place, isEdit: boolean, library: Library): State {
  const { view, workspace, problem } = after;
  const route = view === 'cluster' && !after.route[0] ? (before.routes[view] ?? ['paxos']) : after.route;
  const dropped = droppedWork(before, { ...after, route }, isEdit, library);
  const others = before.earlier.filter(({ address }) => address !== dropped?.address);
  return {
    view,
    route,
    workspace,
    ...(problem !== undefined && { problem }),
    routes: {
      ...before.routes,
      [view]: route,
      ...(view === 'cluster' && { [`cluster/${route[0]}`]: route }),
    },
    earlier: dropped === undefined ? before.earlier : [dropped, ...others].slice(0, maxEarlier),
    replaced: dropped ?? (isEdit ? before.replaced : undefined),
  };
}

/** Keeps the current history entry in step with the state. */
function useHistoryEntry(state: State, library: Library): void {
  const written = useRef({ key: '', time: 0 });
  const { route, workspace, routes, earlier } = state;
  useLayoutEffect(() => writeStored('memory', { routes, earlier }), [routes, earlier]);
  useLayoutEffect(() => {
    if (state.problem !== undefined) return undefined;
    const unplaced = {
      route: route.slice(0, 2),
      workspace: { ...workspace, at: undefined, event: undefined },
    };
    const key = addressOf({ ...state, ...unplaced }, library);
    const wait =
      key === written.current.key ? written.current.time + minPositionIntervalMs - performance.now() : 0;
    const flush = (): void => {
      written.current = { key, time: performance.now() };
      const link = linkTo('specification', workspace, library);
      history.replaceState({ ...history.state, link }, '', addressOf(state, library));
    };
    if (wait <= 0) return flush();
    const timer = setTimeout(flush, wait);
    return () => clearTimeout(timer);
  }, [state]);
}

/** @param views their names, beginning with the one for an address that names none */
export function useAddress(library: Library, views: readonly string[]): Navigation {
  const [state, setState] = useState(() => {
    const place = initialPlace(library, views);
    const memory = readStored<Memory>('memory', { routes: {}, earlier: [] });
    return movedTo({ ...place, ...memory, replaced: undefined }, place, false, library);
  });
  const latest = useRef(state);
  const go = (changes: Partial<Place>, kind: 'edit' | 'open' | 'link'): void => {
    const before = latest.current;
    const { view, route, workspace } = before;
    const next = movedTo(before, { view, route, workspace, ...changes }, kind === 'edit', library);
    if (kind === 'open' || (kind === 'edit' && next.earlier !== before.earlier))
      history.pushState(null, '', addressOf(next, library));
    setState((latest.current = next));
  };
  useHistoryEntry(state, library);
  useLayoutEffect(() => {
    addEventListener('hashchange', ({ newURL }) =>
      go(placeAt(new URL(newURL).hash, latest.current.workspace, library, views), 'link'),
    );
  }, []);
  return {
    ...state,
    latest: () => latest.current,
    dismiss: () => setState((latest.current = { ...latest.current, replaced: undefined })),
    update: (changes) => go({ workspace: { ...latest.current.workspace, ...changes } }, 'edit'),
    open: (view, workspace = latest.current.workspace, route = []) => go({ view, workspace, route }, 'open'),
    setRoute: (route) => go({ route }, 'edit'),
    linkTo: (view, changes) =>
      addressOf(
        { view, route: state.routes[view] ?? [], workspace: { ...state.workspace, ...changes } },
        library,
      ),
  };
}

import { readLogSchedule, readSchedule } from '@synod/simulator';
import { type JSX, render } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { Bundled, type BundledFiles } from './bundled-files.js';
import { type ClusterPlace, ClusterView, newCluster } from './cluster-view.js';
import { CodeView } from './code-view.js';
import { CoverageView } from './coverage-view.js';
import { type LogsPlace, LogsView } from './logs-view.js';
import { OpenFiles, readFiles } from './page-files.js';
import { pressed } from './page-keys.js';
import { FaultText } from './page-parts.js';
import type { GivenFile, PageContent, SpecificationPlace } from './page-types.js';
import { SpecificationView } from './specification-view.js';
import { StartView } from './start-view.js';
import { StoriesView } from './stories-view.js';

const views = {
  stories: 'Stories',
  cluster: 'Cluster',
  specification: 'Specification',
  code: 'Code',
  logs: 'Logs',
};

type ViewName = keyof typeof views | 'start' | 'coverage';

/** Data that the page holds as JSON; null if it does not. */
function held(id: string): unknown {
  return JSON.parse(document.getElementById(id)?.textContent ?? 'null');
}

const bundled = new Bundled(held('files') as BundledFiles);
/** The things that a command has put into the page. */
const given = (held('given') ?? {}) as PageContent;

if (given.place !== undefined && location.hash === '') history.replaceState(null, '', `#${given.place}`);

/** The view that a command wants to be seen first. */
const firstView: ViewName =
  given.coverage !== undefined
    ? 'coverage'
    : given.judged !== undefined
      ? 'logs'
      : given.specification !== undefined
        ? 'specification'
        : 'start';

const firstLogs: LogsPlace =
  given.judged !== undefined ? { judged: given.judged } : { files: [bundled.log], judged: [bundled.judged] };

/** The view that the address names, and the place in it. */
function placeOf(hash: string): readonly [ViewName, readonly string[]] {
  try {
    const [view = '', ...place] = hash.replace(/^#/, '').split('/').map(decodeURIComponent);
    return [Object.hasOwn(views, view) ? (view as ViewName) : firstView, place];
  } catch {
    // A link may have been cut in the middle of a sign.
    return [firstView, []];
  }
}

/** The specification that a command has given, or that an address names. */
function firstSpecification(view: ViewName, place: readonly string[]): SpecificationPlace {
  const [root = 'MCPaxosTiny', ...path] = view === 'specification' ? place : [];
  return given.specification ?? { source: bundled.source(root), path };
}

/** The place that a link leads to in a page that is open. No address holds a text of one's own, or an edited one: these stay. */
function linked(now: SpecificationPlace, [root = '', ...path]: readonly string[]): SpecificationPlace {
  const source = root === now.source.root ? now.source : bundled.source(root);
  return source.cfg === '' ? now : { source, path };
}

interface Plays {
  readonly cluster: ClusterPlace;
  /** The play before this one, if there was one. */
  readonly earlier: ClusterPlace | undefined;
}

interface PlayedCluster extends Plays {
  readonly go: (next: ClusterPlace | ((now: ClusterPlace) => ClusterPlace)) => void;
  /** Begins something else, and keeps what was played. */
  readonly begin: (next: ClusterPlace) => void;
}

function usePlays(): PlayedCluster {
  const [plays, setPlays] = useState<Plays>({ cluster: newCluster, earlier: undefined });
  return {
    ...plays,
    go: (next) =>
      setPlays((now) => ({ ...now, cluster: typeof next === 'function' ? next(now.cluster) : next })),
    begin: (next) =>
      setPlays(({ cluster, earlier }) => ({
        cluster: next,
        earlier: cluster.moves.length > 0 ? cluster : earlier,
      })),
  };
}

function Page(): JSX.Element {
  const [[view, place], setPlace] = useState(() => placeOf(location.hash));
  const plays = usePlays();
  const [specification, setSpecification] = useState(() => firstSpecification(view, place));
  const [logs, setLogs] = useState(firstLogs);
  const [wrong, setWrong] = useState<string>();
  const keep = (next: readonly string[]): void => {
    history.replaceState(null, '', `#${[view, ...next].map(encodeURIComponent).join('/')}`);
  };
  const go = (next: readonly string[]): void => {
    keep(next);
    setPlace([view, next]);
  };
  const play = (next: ClusterPlace): void => {
    plays.begin(next);
    location.hash = 'cluster';
  };
  const specify = (next: SpecificationPlace): void => {
    setSpecification(next);
    location.hash = 'specification';
  };
  const open = (files: readonly GivenFile[]): void => {
    try {
      setWrong(undefined);
      if (/^\ufeff?\s*\{"schedule"/.test(files[0]?.text ?? '')) play(playOf(files[0]?.text ?? ''));
      else if (files.every(({ name }) => /\.(?:tla|cfg)$/.test(name)))
        specify({ source: bundled.sourceOf(files), path: [] });
      else {
        setLogs({ files });
        location.hash = 'logs';
      }
    } catch (error) {
      setWrong(`${files[0]?.name}: ${(error as Error).message}`);
    }
  };
  useWindow(({ newURL }) => {
    const next = placeOf(new URL(newURL).hash);
    setPlace(next);
    if (next[0] === 'specification') setSpecification((now) => linked(now, next[1]));
  }, open);
  const fail = (root: string): void => specify({ source: bundled.source(root), path: [], find: true });
  return (
    <>
      <Views view={view} open={open} />
      <main class="frame">
        {wrong !== undefined && <FaultText fault={{ message: wrong }} />}
        {view === 'start' && <StartView judged={bundled.judged} />}
        {view === 'stories' && <StoriesView {...{ bundled, place, go, fail }} leave={play} />}
        {view === 'cluster' && <ClusterView {...plays} fail={fail} />}
        {view === 'specification' && (
          <SpecificationView
            {...{ bundled }}
            place={specification}
            keep={({ source, path }) => keep([source.root, ...path])}
            go={setSpecification}
          />
        )}
        {view === 'code' && <CodeView actions={bundled.actions} {...{ place, go }} />}
        {view === 'coverage' && given.coverage !== undefined && (
          <CoverageView coverage={given.coverage} follow={followIn(given.coverage.against, specify)} />
        )}
        {view === 'logs' && <LogsView {...{ bundled, specify }} place={logs} />}
      </main>
      <KeysDialog />
    </>
  );
}

function Views({ view, open }: { view: ViewName; open: (files: readonly GivenFile[]) => void }): JSX.Element {
  return (
    <nav class="frame bar" aria-label="Views">
      <a class="name" href="#">
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d="M1 0h3v16H1z" />
          <circle cx="11" cy="8" r="4.5" />
        </svg>
        Synod
      </a>
      {Object.entries(views).map(([name, title]) => (
        <a key={name} href={`#${name}`} aria-current={name === view ? 'page' : undefined}>
          {title}
        </a>
      ))}
      <OpenFiles label="Open files" open={open} />
      <button type="button" class="theme" onClick={changeTheme}>
        Dark or light
      </button>
      <button type="button" onClick={() => document.querySelector('dialog')?.showModal()}>
        Keys
      </button>
    </nav>
  );
}

/** Shows behaviours of a model, if it comes with the page. */
function followIn(
  model: string,
  specify: (place: SpecificationPlace) => void,
): ((behaviour: readonly string[]) => void) | undefined {
  const source = bundled.source(model);
  return source.cfg === '' ? undefined : (behaviour) => specify({ source, path: ['', ...behaviour] });
}

/** Follows the address, the keys, and the files that are dropped anywhere. */
function useWindow(
  follow: (event: HashChangeEvent) => void,
  open: (files: readonly GivenFile[]) => void,
): void {
  // At once: a key or a file that comes before the first picture is not lost.
  useLayoutEffect(() => {
    addEventListener('hashchange', follow);
    addEventListener('keydown', (event) => {
      if (pressed(event)) event.preventDefault();
    });
    addEventListener('dragover', (event) => event.preventDefault());
    addEventListener('drop', (event) => {
      event.preventDefault();
      void readFiles(event.dataTransfer?.files ?? []).then(open);
    });
    if (given.files !== undefined) open(given.files);
  }, []);
}

/** A saved play of either kind. @throws ScheduleError */
function playOf(text: string): ClusterPlace {
  const isLog = /^[^\n]*"log"/.test(text);
  return isLog ? { of: 'log', ...readLogSchedule(text) } : { of: 'value', ...readSchedule(text) };
}

function KeysDialog(): JSX.Element {
  return (
    <dialog aria-labelledby="keys">
      <h2 id="keys">Keys</h2>
      <dl>
        <dt>← →</dt>
        <dd>one step back or forward</dd>
        <dt>↑ ↓</dt>
        <dd>within a list</dd>
        <dt>Enter</dt>
        <dd>take the step, deliver the message, or open the fold</dd>
        <dt>Delete</dt>
        <dd>lose the message</dd>
        <dt>Tab</dt>
        <dd>everything else</dd>
      </dl>
      <form method="dialog">
        <button type="submit" class="do">
          Close
        </button>
      </form>
    </dialog>
  );
}

function changeTheme(): void {
  const { dataset } = document.documentElement;
  const isDark =
    (dataset['theme'] ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : '')) === 'dark';
  dataset['theme'] = isDark ? 'light' : 'dark';
}

render(<Page />, document.body);

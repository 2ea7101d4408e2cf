import { readLogSchedule, readSchedule } from '@synod/simulator';
import { type JSX, render } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { BundledContent, type BundledFiles } from './bundled-files.js';
import { ErrorBoundary, ErrorMessage } from './components/common.js';
import { OpenFiles, readFiles } from './components/files.js';
import { handleKey } from './keyboard.js';
import { markPath } from './mark.js';
import { groupFiles } from './opened-files.js';
import type { OpenedFile, PageContent, SpecificationViewState } from './types.js';
import { ClusterView, initialPaxosScenario, type Scenario } from './views/cluster.js';
import { CodeView } from './views/code.js';
import { CounterexampleView } from './views/counterexample.js';
import { CoverageView } from './views/coverage.js';
import { LearnView } from './views/learn.js';
import { RefinementView } from './views/refinement.js';
import { SpecificationView } from './views/specification.js';
import { StartView } from './views/start.js';
import { StoriesView } from './views/stories.js';
import { type TraceSelection, TracesView } from './views/traces.js';

/** Parses the JSON that is embedded under an element id. Returns null if there is no such element. */
function readEmbeddedJson(id: string): unknown {
  return JSON.parse(document.getElementById(id)?.textContent ?? 'null');
}

const bundled = new BundledContent(readEmbeddedJson('files') as BundledFiles);
/** The content that a CLI command has embedded in the page. */
const content = (readEmbeddedJson('content') ?? {}) as PageContent;

/** The views in the navigation bar. An embedded coverage report or counterexample comes first. */
const views = {
  ...(content.coverage !== undefined && { coverage: 'Coverage' }),
  ...(content.specification?.violation !== undefined && { counterexample: 'Counterexample' }),
  learn: 'Learn',
  stories: 'Scenarios',
  cluster: 'Cluster',
  specification: 'Specification',
  refinement: 'Refinement',
  code: 'Code',
  logs: 'Traces',
};

type ViewName = keyof typeof views | 'start';

const { place: initialRoute, judged: embeddedResults } = content;

if (initialRoute !== undefined && location.hash === '') history.replaceState(null, '', `#${initialRoute}`);

/** The view to show first, which depends on the embedded content. */
function firstView({ coverage, judged: results, specification }: PageContent): ViewName {
  if (coverage !== undefined) return 'coverage';
  if (results !== undefined) return 'logs';
  if (specification === undefined) return 'start';
  return specification.violation === undefined ? 'specification' : 'counterexample';
}

const initialView = firstView(content);

const initialTraces: TraceSelection =
  embeddedResults !== undefined
    ? { results: embeddedResults }
    : { files: [bundled.exampleTrace], results: [bundled.exampleResult] };

/** Parses a URL fragment into a view and the route within it. */
function parseRoute(hash: string): readonly [ViewName, readonly string[]] {
  try {
    const [view = '', ...route] = hash.replace(/^#/, '').split('/').map(decodeURIComponent);
    return [Object.hasOwn(views, view) ? (view as ViewName) : initialView, route];
  } catch {
    // The link may have been truncated inside a percent escape.
    return [initialView, []];
  }
}

/** The specification that a command has embedded, or else the one named in the URL. */
function initialSpecification(view: ViewName, route: readonly string[]): SpecificationViewState {
  const [root = 'MCPaxosTiny', ...path] = view === 'specification' ? route : [];
  const { specification } = content;
  if (specification === undefined)
    return path[0] === 'find' ? counterexampleSearch(root) : { source: bundled.source(root), path };
  return specification.violation === undefined ? specification : { source: specification.source, path: [] };
}

/**
 * Applies a route to the open specification view. If the route names the same root module, the current source is kept,
 * because a URL cannot hold files that the user has opened or edited.
 */
function applyRoute(
  current: SpecificationViewState,
  [root = '', ...path]: readonly string[],
): SpecificationViewState {
  const source = root === current.source.root ? current.source : bundled.source(root);
  return source.cfg === '' ? current : { source, path };
}

interface Scenarios {
  /** The current simulation. */
  readonly cluster: Scenario;
  /** The previous simulation, if any. */
  readonly previous: Scenario | undefined;
}

interface ScenarioControls extends Scenarios {
  readonly setScenario: (next: Scenario | ((current: Scenario) => Scenario)) => void;
  /** Starts another simulation, and keeps the current one as `previous`. */
  readonly startScenario: (next: Scenario) => void;
}

function useScenarios(): ScenarioControls {
  const [scenarios, setScenarios] = useState<Scenarios>({
    cluster: initialPaxosScenario,
    previous: undefined,
  });
  return {
    ...scenarios,
    setScenario: (next) =>
      setScenarios((current) => ({
        ...current,
        cluster: typeof next === 'function' ? next(current.cluster) : next,
      })),
    startScenario: (next) =>
      setScenarios(({ cluster, previous }) => ({
        cluster: next,
        previous: cluster.moves.length > 0 ? cluster : previous,
      })),
  };
}

function updateUrl(view: ViewName, route: readonly string[]): void {
  history.replaceState(null, '', `#${[view, ...route].map(encodeURIComponent).join('/')}`);
}

function counterexampleSearch(root: string): SpecificationViewState {
  return { source: bundled.source(root), path: [], find: true };
}

function Page(): JSX.Element {
  const [[view, route], setRoute] = useState(() => parseRoute(location.hash));
  const scenarios = useScenarios();
  const [specification, setSpecification] = useState(() => initialSpecification(view, route));
  const [traces, setTraces] = useState(initialTraces);
  const navigate = (next: readonly string[]): void => {
    updateUrl(view, next);
    setRoute([view, next]);
  };
  const openScenario = (next: Scenario): void => {
    scenarios.startScenario(next);
    location.hash = 'cluster';
  };
  const openSpecification = (next: SpecificationViewState): void => {
    setSpecification(next);
    location.hash = location.hash.startsWith('#refinement')
      ? `refinement/${next.source.root}`
      : 'specification';
  };
  const { open, openError, openCount } = useFileOpener({ openScenario, openSpecification, setTraces });
  useWindowEvents(({ newURL }) => {
    const next = parseRoute(new URL(newURL).hash);
    setRoute(next);
    if (next[0] === 'specification') setSpecification((current) => applyRoute(current, next[1]));
  }, open);
  const showCounterexample = (root: string): void => openSpecification(counterexampleSearch(root));
  return (
    <>
      <NavigationBar view={view} open={open} />
      <main class="frame">
        {openError !== undefined && <ErrorMessage problem={{ message: openError }} />}
        {(view === 'coverage' || (view === 'logs' && traces === initialTraces)) &&
          content.problems?.map((message) => <ErrorMessage key={message} problem={{ message }} />)}
        <ErrorBoundary key={`${view} ${openCount}`}>
          {view === 'start' && <StartView result={bundled.exampleResult} />}
          {view === 'learn' && <LearnView {...{ route, openSpecification }} />}
          {view === 'stories' && (
            <StoriesView {...{ bundled, route, navigate, showCounterexample, openScenario }} />
          )}
          {view === 'cluster' && <ClusterView {...scenarios} showCounterexample={showCounterexample} />}
          {view === 'specification' && (
            <SpecificationView
              {...{ bundled }}
              viewState={specification}
              onPathChange={({ source, path }) => updateUrl(view, [source.root, ...path])}
              setViewState={setSpecification}
            />
          )}
          {view === 'refinement' && (
            <RefinementView
              key={route}
              {...{ bundled, route }}
              opened={specification.source}
              onRouteChange={(next) => updateUrl(view, next)}
            />
          )}
          {view === 'code' && <CodeView actions={bundled.actions} {...{ route, navigate }} />}
          <CommandReport {...{ view, openSpecification }} />
          {view === 'logs' && <TracesView {...{ bundled, openSpecification }} selection={traces} />}
        </ErrorBoundary>
      </main>
      <ShortcutsDialog />
    </>
  );
}

interface FileTargets {
  readonly openScenario: (scenario: Scenario) => void;
  readonly openSpecification: (viewState: SpecificationViewState) => void;
  readonly setTraces: (selection: TraceSelection) => void;
}

/** Opens files in the appropriate view. `openCount` is incremented on every open, which resets that view's state. */
function useFileOpener({ openScenario, openSpecification, setTraces }: FileTargets): {
  readonly open: (files: readonly OpenedFile[]) => void;
  readonly openError: string | undefined;
  readonly openCount: number;
} {
  const [openError, setOpenError] = useState<string>();
  const [openCount, setOpenCount] = useState(0);
  const open = (files: readonly OpenedFile[]): void => {
    const [first] = files;
    if (first === undefined) return;
    try {
      setOpenError(undefined);
      const { traces, mapping } = groupFiles(files);
      if (/^\ufeff?\s*\{"schedule"/.test(first.text)) openScenario(parseScenario(first.text));
      else if (traces.length > 0) {
        setTraces({ files });
        location.hash = 'logs';
      } else if (mapping === undefined)
        openSpecification({ source: bundled.sourceForFiles(files), path: [] });
      else throw new Error('Open the mapping file together with the log file that it applies to.');
      setOpenCount((count) => count + 1);
    } catch (error) {
      setOpenError(`${files.map(({ name }) => name).join(', ')}: ${(error as Error).message}`);
    }
  };
  return { open, openError, openCount };
}

/** Shows the report of `synod coverage` or `synod explore`, if that is the current view. */
function CommandReport({
  view,
  openSpecification,
}: { view: ViewName } & Pick<FileTargets, 'openSpecification'>): JSX.Element | null {
  const { coverage, specification } = content;
  if (view === 'coverage' && coverage !== undefined)
    return (
      <CoverageView
        coverage={coverage}
        openBehaviour={behaviourOpener(coverage.against, openSpecification)}
      />
    );
  if (view === 'counterexample' && specification?.violation !== undefined)
    return (
      <CounterexampleView
        viewState={specification}
        violation={specification.violation}
        openSpecification={openSpecification}
      />
    );
  return null;
}

function NavigationBar({
  view,
  open,
}: {
  view: ViewName;
  open: (files: readonly OpenedFile[]) => void;
}): JSX.Element {
  return (
    <nav class="frame bar" aria-label="Views">
      <a class="name" href="#">
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d={markPath} />
        </svg>
        Synod
      </a>
      <div class="views">
        {Object.entries(views).map(([name, title]) => (
          <a key={name} href={`#${name}`} aria-current={name === view ? 'page' : undefined}>
            {title}
          </a>
        ))}
      </div>
      <OpenFiles label="Open files" open={open} />
      <button type="button" class="theme" onClick={toggleTheme}>
        Theme
      </button>
      <button type="button" class="keys" onClick={() => document.querySelector('dialog')?.showModal()}>
        Shortcuts
      </button>
    </nav>
  );
}

/** Returns a function that opens a behaviour of the model, or undefined if the model is not bundled. */
function behaviourOpener(
  model: string,
  openSpecification: (viewState: SpecificationViewState) => void,
): ((behaviour: readonly string[]) => void) | undefined {
  const source = bundled.source(model);
  return source.cfg === ''
    ? undefined
    : (behaviour) => openSpecification({ source, path: ['', ...behaviour] });
}

/** Listens for URL changes, key presses and files dropped anywhere in the window. */
function useWindowEvents(
  onHashChange: (event: HashChangeEvent) => void,
  open: (files: readonly OpenedFile[]) => void,
): void {
  // Use a layout effect, so that a key press or a drop before the first paint is not lost.
  useLayoutEffect(() => {
    addEventListener('hashchange', onHashChange);
    addEventListener('keydown', (event) => {
      if (handleKey(event)) event.preventDefault();
    });
    addEventListener('dragover', (event) => event.preventDefault());
    addEventListener('drop', (event) => {
      event.preventDefault();
      void readFiles(event.dataTransfer?.files ?? []).then(open);
    });
    if (content.files !== undefined) open(content.files);
  }, []);
}

/**
 * Parses a saved simulator schedule, for either single-decree Paxos or the replicated log.
 *
 * @throws ScheduleError
 */
function parseScenario(text: string): Scenario {
  const isLog = /^[^\n]*"log"/.test(text);
  return isLog ? { kind: 'log', ...readLogSchedule(text) } : { kind: 'paxos', ...readSchedule(text) };
}

function ShortcutsDialog(): JSX.Element {
  return (
    <dialog aria-labelledby="keys">
      <h2 id="keys">Keyboard shortcuts</h2>
      <dl>
        <dt>← →</dt>
        <dd>go one step back or forward</dd>
        <dt>↑ ↓</dt>
        <dd>move within a list</dd>
        <dt>Enter</dt>
        <dd>take the step, deliver the message, or expand the collapsed steps</dd>
        <dt>Delete</dt>
        <dd>drop the message</dd>
        <dt>Tab</dt>
        <dd>move to the next control</dd>
      </dl>
      <form method="dialog">
        <button type="submit" class="btn">
          Close
        </button>
      </form>
    </dialog>
  );
}

function toggleTheme(): void {
  const { dataset } = document.documentElement;
  const isDark =
    (dataset['theme'] ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : '')) === 'dark';
  dataset['theme'] = isDark ? 'light' : 'dark';
}

// `synod check` puts its table of models and traces in the page. Rendering would take it for an old part of the tree.
const overview = document.getElementById('overview');
overview?.remove();
render(<Page />, document.body);
if (overview !== null) document.querySelector('main')?.before(overview);

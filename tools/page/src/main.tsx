import './require-browser.js';
import { formatError, InputError } from '@synod/tla';
import { type JSX, render } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { BundledContent, type BundledFiles } from './bundled-files.js';
import { ErrorBoundary, ErrorMessage, ViewHeader } from './components/common.js';
import { readFiles } from './components/files.js';
import { NavigationBar, restoreTheme, ShortcutsDialog } from './components/navigation-bar.js';
import { handleKey, keepFocusInLists } from './keyboard.js';
import { groupFiles, isSchedule } from './opened-files.js';
import { withSharedTexts } from './shared-texts.js';
import { parseScenario, useScenarios } from './simulation/use-scenarios.js';
import type { OpenedFile, SpecificationViewState } from './types.js';
import { ClusterView, type Scenario } from './views/cluster.js';
import { CoverageView } from './views/coverage.js';
import { LearnView } from './views/learn.js';
import { SpecificationView } from './views/specification.js';
import { StartView } from './views/start.js';
import { StoriesView } from './views/stories.js';
import { TracesView } from './views/traces.js';
import { useTask } from './worker/use-task.js';
import { FileNotices } from './workspace/file-notices.js';
import { libraryOf } from './workspace/library.js';
import { withFiles } from './workspace/open-files.js';
import { type Navigation, useAddress } from './workspace/use-address.js';
import { useValidation } from './workspace/use-validation.js';
import { newWorkspace } from './workspace/workspace.js';

/** Parses the JSON that is embedded under an element id. Returns null if there is no such element. */
function readEmbeddedJson(id: string): unknown {
  return JSON.parse(document.getElementById(id)?.textContent ?? 'null');
}

const bundled = new BundledContent(readEmbeddedJson('files') as BundledFiles);
/** The content that a CLI command has embedded in the page. */
const content = withSharedTexts(readEmbeddedJson('content') ?? {});
const library = libraryOf(content, bundled);

/** The table of `synod check`. It is plain HTML, so that it can be read where scripts are blocked. */
const overview = document.getElementById('overview');

const showOverview = (parent: HTMLElement | null): void => parent?.replaceChildren(overview ?? '');

/** The views in the navigation bar. A command's report comes first. */
const views: { readonly [name: string]: string } = {
  ...(overview !== null && { report: 'Report' }),
  ...(content.coverage !== undefined && { coverage: 'Coverage' }),
  learn: 'Learn',
  stories: 'Scenarios',
  cluster: 'Cluster',
  specification: 'Specification',
  logs: 'Traces',
};

/** The view to show first, which depends on the embedded content. */
function firstView(): string {
  const entry = library.entries[library.firstEntry];
  if (overview !== null) return 'report';
  if (content.coverage !== undefined) return 'coverage';
  if (content.judged !== undefined || (entry?.traces.length ?? 0) > 0) return 'logs';
  return entry === undefined ? 'start' : 'specification';
}

function Page(): JSX.Element {
  const navigation = useAddress(library, [firstView(), ...Object.keys(views)]);
  const { view, route, workspace, problem, setRoute } = navigation;
  const { source, off, find, traces } = workspace;
  const validation = useValidation(library, workspace);
  const search = useTask(
    find === true ? (worker) => worker.call('findCounterexample', source, off) : undefined,
    [source, off.join()],
  );
  const scenarios = useScenarios();
  const openScenario = (next: Scenario): void => {
    scenarios.startScenario(next);
    navigation.open('cluster');
    setRoute([]);
  };
  const openSpecification = ({
    source: opened,
    says: summary,
    verdict = 'inconclusive',
    ...run
  }: SpecificationViewState): void =>
    navigation.open(
      'specification',
      newWorkspace(opened, { ...run, caption: summary === undefined ? undefined : { verdict, summary } }),
    );
  const showCounterexample = (root: string): void =>
    openSpecification({ source: bundled.source(root), path: [], find: true });
  const { open, openError, openCount } = useFileOpener(navigation, openScenario);
  const subject = { specification: bundled.modelInfo(source).title, logs: traces[0]?.name }[view];
  useLayoutEffect(() => {
    document.title = [subject, views[view], 'Synod'].filter(Boolean).join(' – ');
  });
  const showsProblems = view === 'coverage' || (view === 'logs' && traces.length === 0);
  return (
    <>
      <NavigationBar {...{ views, navigation, open }} />
      <main class="frame">
        {[openError ?? [], (showsProblems && content.problems) || []].flat().map((message) => (
          <ErrorMessage key={message} problem={{ message }} />
        ))}
        {problem !== undefined && (
          <ViewHeader headline="This link cannot be shown." description={problem} isViolation />
        )}
        {['specification', 'logs'].includes(view) && <FileNotices {...{ library, workspace }} />}
        <ErrorBoundary key={`${view} ${workspace.entry} ${source.root} ${openCount}`}>
          {view === 'start' && <StartView result={bundled.exampleResult} />}
          {view === 'report' && <div ref={showOverview} />}
          {view === 'coverage' && <CommandCoverage {...{ openSpecification }} />}
          {view === 'learn' && <LearnView {...{ route, openSpecification }} figures={bundled.figures} />}
          {view === 'stories' && (
            <StoriesView {...{ bundled, route, showCounterexample, openScenario }} navigate={setRoute} />
          )}
          {view === 'cluster' && (
            <ClusterView
              {...scenarios}
              {...{ route, setRoute, showCounterexample }}
              answers={content.answers}
            />
          )}
          {view === 'specification' && <SpecificationView {...{ library, navigation, search, validation }} />}
          {view === 'logs' && (
            <TracesView {...{ library, navigation, validation }} isReport={content.judged !== undefined} />
          )}
        </ErrorBoundary>
      </main>
      <ShortcutsDialog />
    </>
  );
}

/** Opens files in the appropriate view: those that are chosen or dropped, and an embedded schedule. `openCount` resets the view. */
function useFileOpener(
  navigation: Navigation,
  openScenario: (scenario: Scenario) => void,
): {
  readonly open: (files: readonly File[]) => void;
  readonly openError: string | undefined;
  readonly openCount: number;
} {
  const [openError, setOpenError] = useState(library.problem);
  const [openCount, setOpenCount] = useState(0);
  const open = (files: readonly OpenedFile[]): void => {
    const [first] = files;
    if (first === undefined) return;
    try {
      setOpenError(undefined);
      setOpenCount((count) => count + 1);
      if (isSchedule(first.text)) return openScenario(parseScenario(first.text));
      const workspace = withFiles(navigation.workspace, files, bundled);
      const { traces, mapping } = groupFiles(files);
      const showsTrace =
        traces.length > 0 ||
        mapping !== undefined ||
        (navigation.view === 'logs' && workspace.traces.length > 0);
      navigation.open(showsTrace ? 'logs' : 'specification', workspace);
    } catch (error) {
      setOpenError(`${files.map(({ name }) => name).join(', ')}: ${(error as Error).message}`);
    }
  };
  const latest = useRef(open);
  latest.current = open;
  const read = (files: readonly File[]): void =>
    void readFiles(files).then(
      (texts) => latest.current(texts),
      (error: unknown) => setOpenError(error instanceof InputError ? formatError(error) : String(error)),
    );
  // Use a layout effect, so that a drop before the first paint is not lost.
  useLayoutEffect(() => {
    addEventListener('dragover', (event) => event.preventDefault());
    addEventListener('drop', (event) => {
      event.preventDefault();
      read([...(event.dataTransfer?.files ?? [])]);
    });
    if (isSchedule(content.files?.[0]?.text ?? '') && navigation.view === 'start') open(content.files ?? []);
  }, []);
  return { open: read, openError, openCount };
}

/** The report of `synod coverage`. Its behaviours can be opened if its model is bundled. */
function CommandCoverage(props: {
  openSpecification: (viewState: SpecificationViewState) => void;
}): JSX.Element | null {
  const { coverage } = content;
  if (coverage === undefined) return null;
  const source = bundled.source(coverage.against);
  const openBehaviour = (behaviour: readonly string[]): void =>
    props.openSpecification({ source, path: ['', ...behaviour] });
  return <CoverageView coverage={coverage} openBehaviour={source.cfg === '' ? undefined : openBehaviour} />;
}

if (content.place !== undefined && location.hash === '') history.replaceState(null, '', `#${content.place}`);
restoreTheme();
addEventListener('keydown', (event) => {
  if (handleKey(event)) event.preventDefault();
});
// Rendering would take the overview for an old part of the tree.
overview?.remove();
render(<Page />, document.body);
keepFocusInLists();

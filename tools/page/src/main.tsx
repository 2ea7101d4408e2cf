import './require-browser.js';
import { type JSX, render } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { BundledContent, type BundledFiles } from './bundled-files.js';
import { ErrorBoundary, ErrorMessage, ViewHeader } from './components/common.js';
import { EarlierWork, Messages } from './components/messages.js';
import { NavigationBar, restoreTheme, ShortcutsDialog } from './components/navigation-bar.js';
import { handleKey, keepFocusInLists } from './keyboard.js';
import { withSharedTexts } from './shared-texts.js';
import { type Scenario, scenarioRoute } from './simulation/scenario.js';
import type { SpecificationViewState } from './types.js';
import { ClusterView } from './views/cluster.js';
import { CoverageView } from './views/coverage.js';
import { LearnView } from './views/learn.js';
import { SpecificationView } from './views/specification.js';
import { StartView } from './views/start.js';
import { StoriesView } from './views/stories.js';
import { TracesView } from './views/traces.js';
import { useTask } from './worker/use-task.js';
import { FileNotices } from './workspace/file-notices.js';
import { libraryOf } from './workspace/library.js';
import { useAddress } from './workspace/use-address.js';
import { useFileOpener } from './workspace/use-file-opener.js';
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
  const openScenario = (next: Scenario): void => navigation.open('cluster', workspace, scenarioRoute(next));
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
  const { open, rejection, dismiss, openCount } = useFileOpener(navigation, library, content.files ?? []);
  const subject = { specification: bundled.modelInfo(source).title, logs: traces[0]?.name }[view];
  useLayoutEffect(() => {
    document.title = [subject, views[view], 'Synod'].filter(Boolean).join(' – ');
  });
  const showsProblems = view === 'coverage' || (view === 'logs' && traces.length === 0);
  return (
    <>
      <NavigationBar {...{ views, navigation, open }} />
      <main class="frame">
        {((showsProblems && content.problems) || []).map((message) => (
          <ErrorMessage key={message} problem={{ message }} />
        ))}
        {problem !== undefined && (
          <ViewHeader headline="This link cannot be shown." description={problem} isViolation />
        )}
        {view === 'logs' && <FileNotices {...{ library, workspace }} />}
        <ErrorBoundary key={`${view} ${workspace.entry} ${source.root} ${openCount}`}>
          {view === 'start' && (
            <StartView result={bundled.exampleResult} isPaxosOpen={source.root === 'MCPaxosTiny'} />
          )}
          {view === 'report' && <div ref={showOverview} />}
          {view === 'coverage' && <CommandCoverage {...{ openSpecification }} />}
          {view === 'learn' && (
            <LearnView {...{ route, setRoute, openSpecification }} figures={bundled.figures} />
          )}
          {view === 'stories' && (
            <StoriesView {...{ bundled, route, showCounterexample, openScenario }} navigate={setRoute} />
          )}
          {view === 'cluster' && (
            <ClusterView {...{ navigation, showCounterexample }} answers={content.answers} />
          )}
          {view === 'specification' && <SpecificationView {...{ library, navigation, search, validation }} />}
          {view === 'logs' && (
            <TracesView {...{ library, navigation, validation }} isReport={content.judged !== undefined} />
          )}
        </ErrorBoundary>
        <Messages {...{ navigation, rejection, dismiss }} />
      </main>
      <EarlierWork {...{ navigation }} />
      <ShortcutsDialog />
    </>
  );
}

/** The report of `synod coverage`. Its behaviours can be opened if the page has its model. */
function CommandCoverage(props: {
  openSpecification: (viewState: SpecificationViewState) => void;
}): JSX.Element | null {
  const { coverage } = content;
  if (coverage === undefined) return null;
  const source = content.specification?.source ?? bundled.source(coverage.against);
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

import { counted, thousands } from '@synod/tla/internal';
import type { JSX } from 'preact';
import { ErrorMessage, Progress, ViewHeader } from '../components/common.js';
import { GroupedMenu } from '../components/grouped-menu.js';
import { VerdictMessage, Warnings } from '../components/verdict.js';
import { isViolation, verdictText } from '../describe/trace.js';
import { maxSearchStates } from '../limits.js';
import { newWorkspace, type Workspace } from '../workspace/workspace.js';
import { Consequences } from './consequences.js';
import { disagreement, firstFailure, levelTitle, runSummary } from './describe.js';
import { exampleRun } from './examples.js';
import type { Scene, SceneProps } from './use-scene.js';

export function ModelMenu({
  library: { bundled },
  navigation,
}: Pick<SceneProps, 'library' | 'navigation'>): JSX.Element {
  return (
    <GroupedMenu
      label="All specifications"
      groups={bundled.modelGroups.map(({ group, models }) => ({
        group,
        entries: models.map(({ root, title }) => ({ name: root, title })),
      }))}
      current={navigation.workspace.source.root}
      onSelect={(root) => navigation.open('specification', newWorkspace(bundled.source(root)))}
    />
  );
}

/** The worst that is known about the run, or else a summary of it. */
function headlineOf(scene: Scene, title: string): { readonly text: string; readonly isViolation: boolean } {
  const { model, run, explanations, violation, details, consensus } = scene;
  const failure = model && firstFailure(model, explanations);
  const [invariant] = details.violated ?? [];
  const text =
    disagreement(consensus, explanations[run.steps.length - 1]) ??
    (failure?.isViolation === true ? failure.text : violation?.headline) ??
    (invariant && `${invariant.label} is violated.`);
  if (text !== undefined) return { text, isViolation: true };
  return (
    failure ?? {
      text: (model && runSummary(model, explanations)) ?? `${title}, step by step.`,
      isViolation: false,
    }
  );
}

export function RunHeader({ scene }: { scene: Scene }): JSX.Element {
  const { library, navigation, workspace, search, run } = scene;
  const { source, entry, traces, expressions } = workspace;
  const { title, description } = library.bundled.modelInfo(source);
  const { text, isViolation: isRed } = headlineOf(scene, title);
  const subject =
    library.entries[entry ?? -1]?.name ?? (description === undefined ? title : `${title}: ${description}`);
  const stopped = `Inconclusive: the search was stopped after ${thousands(search.states ?? 0)} states, so nothing was decided.`;
  const toggleSearch = (): void =>
    navigation.update(
      search.isRunning
        ? { find: false, caption: { verdict: 'inconclusive', summary: stopped } }
        : { find: true, at: undefined, action: undefined, caption: undefined },
    );
  const restart = (fields: Partial<Workspace>): void =>
    navigation.open('specification', newWorkspace(source, { entry, traces, expressions, ...fields }));
  const [first] = run.steps;
  const reset = { path: [''], states: first?.label === '' ? [first.state] : undefined };
  const example = library.bundled.isBundled(source, source.root) ? exampleRun(source.root) : [];
  const hasExample = run.steps.length < 2 && example.length > 0;
  return (
    <ViewHeader
      headline={text}
      isViolation={isRed}
      description={text.startsWith(`${subject},`) ? undefined : subject}
    >
      <ModelMenu {...{ library, navigation }} />
      <button type="button" class="btn" onClick={toggleSearch}>
        {search.isRunning ? 'Stop search' : 'Find counterexample'}
      </button>
      <button type="button" class="btn" onClick={() => restart(hasExample ? { path: example } : reset)}>
        {hasExample ? 'Example run' : 'Reset'}
      </button>
    </ViewHeader>
  );
}

/** Errors, progress, verdicts, and what the view leaves out. */
export function RunNotices({ scene }: { scene: Scene }): JSX.Element {
  const { workspace, model, run, search, validation, checked, navigation } = scene;
  const { result } = search;
  const problem = scene.problem ?? search.problem ?? validation.problem ?? run.problem;
  const { report } = validation.result ?? {};
  const caption =
    workspace.caption ??
    (checked?.says !== undefined && checked.violation === undefined
      ? { verdict: checked.verdict ?? 'inconclusive', summary: checked.says }
      : undefined);
  return (
    <>
      {problem !== undefined && result?.summary.includes(problem.message) !== true && (
        <ErrorMessage problem={problem} />
      )}
      {scene.isCompiling && model === undefined && <Progress>Compiling {workspace.source.root}…</Progress>}
      {validation.isRunning && <Progress>Validating the trace…</Progress>}
      {search.isRunning && (
        <Progress>
          Searching for a counterexample: {thousands(search.states ?? 0)} states, of at most{' '}
          {thousands(maxSearchStates)}…
        </Progress>
      )}
      {result !== undefined && (
        <VerdictMessage {...result} summary={[result.summary, ...remarks(scene)].join(' ')} />
      )}
      {result?.states !== undefined && result.states.length > 0 && workspace.path.length > 1 && (
        <p>
          <a href={navigation.linkTo('specification', { find: false })}>Back to your own run</a>
        </p>
      )}
      {result === undefined && caption !== undefined && <VerdictMessage {...caption} unchecked={[]} />}
      {run.steps[0]?.isObserved === true && report !== undefined && (
        <p class={isViolation(report) ? 'error' : 'notice'}>
          {verdictText(report)} This run follows the events that are allowed.{' '}
          <a href={navigation.linkTo('logs')}>Show the trace</a>
        </p>
      )}
      {checked?.omittedStates !== undefined && result === undefined && run.steps[0]?.isObserved === true && (
        <p class="notice">
          To stay small, this report leaves out the first {counted(checked.omittedStates, 'state')}. State 1
          here is state {thousands(checked.omittedStates + 1)} of the behaviour.
        </p>
      )}
      <Warnings warnings={result?.warnings ?? model?.warnings ?? []} />
      <Consequences scene={scene} />
    </>
  );
}

/** What a pass does not cover. */
function remarks({ search: { result }, model, switches: { guards, off } }: Scene): readonly string[] {
  if (result?.verdict !== 'passed' || model === undefined) return [];
  const removed = guards.filter(({ id }) => off.includes(id)).map(({ text }) => text);
  const unsearched = model.levels
    .filter(({ properties }) => properties.length === 0)
    .map((level) => levelTitle(level, model));
  return [
    removed.length > 0 ? `Switched off: ${removed.join(', ')}.` : [],
    unsearched.length > 0 ? `Not searched, because no PROPERTY names it: ${unsearched.join(', ')}.` : [],
  ].flat();
}

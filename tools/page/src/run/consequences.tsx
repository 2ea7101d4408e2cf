import { counted } from '@synod/tla/internal';
import type { JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { ErrorMessage, Progress } from '../components/common.js';
import { maxSearchStates } from '../limits.js';
import type { EnabledStep } from '../types.js';
import { useTask } from '../worker/use-task.js';
import {
  changedFiles,
  hasRootModule,
  newWorkspace,
  originalOf,
  type Workspace,
} from '../workspace/workspace.js';
import { disagreement } from './describe.js';
import type { Scene } from './use-scene.js';

/** Offers to show what a weaker specification leads to. */
export function Consequences({ scene }: { scene: Scene }): JSX.Element | null {
  const { library, navigation, workspace, model, run, explanations, consensus, search } = scene;
  const { source, off, entry } = workspace;
  const [request, setRequest] = useState<readonly EnabledStep[]>();
  const agreement = consensus.map((level) => `${model?.levels[level]?.name}!Inv`).join(' /\\ ');
  const task = useTask(
    request === run.steps
      ? (worker) =>
          worker.call(
            'continueToViolation',
            source,
            off,
            request.map(({ state }) => state),
            agreement,
          )
      : undefined,
    [source, off],
  );
  const { result } = task;
  useLayoutEffect(() => {
    if (typeof result === 'object') run.branch(result.from, result);
  }, [result]);
  const original = originalOf(library, source.root, entry).source;
  const isWeakened = off.length > 0 || (hasRootModule(original) && changedFiles(source, original).length > 0);
  const canContinue =
    isWeakened && consensus.length > 0 && disagreement(consensus, explanations.at(-1)) === undefined;
  const isHarmless = search.result?.verdict === 'passed' || result === 'unreachable';
  const three: Workspace = newWorkspace(
    { ...library.bundled.source('MCPaxosThree'), files: source.files },
    { off, find: true },
  );
  const isTiny = source.root === 'MCPaxosTiny' && entry === undefined && source.cfg === original.cfg;
  const hasLarger = isHarmless && isWeakened && isTiny;
  if (!canContinue && !hasLarger) return null;
  return (
    <div class="toolbar damage">
      {task.isRunning && <Progress>Searching for two chosen values…</Progress>}
      {task.problem !== undefined && <ErrorMessage problem={task.problem} />}
      {result === 'unreachable' && (
        <p role="status">
          No continuation of this run, or of a part of it, chooses two values in this model.
        </p>
      )}
      {result === 'limit' && (
        <p role="status">Inconclusive: the search stopped after {counted(maxSearchStates, 'state')}.</p>
      )}
      {canContinue && !isHarmless && result === undefined && (
        <button
          type="button"
          class="btn primary"
          onClick={() => setRequest(task.isRunning ? undefined : run.steps)}
        >
          {task.isRunning ? 'Stop' : 'Continue until two values are chosen'}
        </button>
      )}
      {hasLarger && <p>With two ballots, no quorum reports two different votes.</p>}
      {hasLarger && (
        <button type="button" class="btn primary" onClick={() => navigation.open('specification', three)}>
          Search with three ballots
        </button>
      )}
    </div>
  );
}

import { useMemo } from 'preact/hooks';
import { diagramExtent } from '../state/ballot-state.js';
import type { SearchResult, ValidatedTrace, Violation } from '../types.js';
import { type Task, useTask } from '../worker/use-task.js';
import type { Navigation } from '../workspace/use-address.js';
import { hasGivenRun, type Library, type Workspace } from '../workspace/workspace.js';
import { checkedRun, observedRun } from './given-run.js';
import type { Switches } from './guards.js';
import type { ExpressionValues } from './types.js';
import {
  type Explained,
  type ModelStatus,
  type StateDetails,
  useExplanations,
  useModel,
  useStateDetails,
} from './use-model.js';
import { type Run, useRun } from './use-run.js';

/** The searches and validations outlive a change of view, so the page runs them. */
export interface SceneProps {
  readonly library: Library;
  readonly navigation: Navigation;
  readonly search: Task<SearchResult>;
  readonly validation: Task<ValidatedTrace>;
}

/** Everything that the panels of the specification view draw on. */
export interface Scene extends SceneProps, ModelStatus, ReturnType<typeof diagramExtent> {
  readonly workspace: Workspace;
  readonly run: Run;
  /** Set if the run is a counterexample. */
  readonly violation: Violation | undefined;
  /** What the command said about this model, until the user changes it. */
  readonly checked: Library['entries'][number]['checked'];
  readonly details: StateDetails;
  readonly explanations: readonly (Explained | undefined)[];
  readonly expressionValues: Task<readonly ExpressionValues[]>;
  readonly switches: Switches;
  /** The indexes of the levels that are the bundled Consensus. */
  readonly consensus: readonly number[];
  /** Changes the specification, and keeps the run as far as it stays possible. */
  readonly change: (changes: Partial<Workspace>) => void;
}

export function useScene(props: SceneProps): Scene {
  const { library, navigation, search, validation } = props;
  const { workspace, update } = navigation;
  const { source, off, expressions } = workspace;
  const entry = library.entries[workspace.entry ?? -1];
  const checked = entry?.source === source && off.length === 0 ? entry.checked : undefined;
  const found = useMemo(() => checkedRun(search.result), [search.result]);
  const reported = useMemo(() => checkedRun(checked), [checked]);
  const observed = useMemo(() => observedRun(validation.result), [validation.result]);
  const forked = useMemo(() => reported?.positions && { ...reported, violation: undefined }, [reported]);
  const given =
    found ??
    (hasGivenRun(workspace)
      ? (observed ?? reported)
      : workspace.from === undefined
        ? undefined
        : (observed ?? forked));
  const status = useModel(source, off);
  const { model } = status;
  const run = useRun(model, workspace, update, given);
  const { steps, index } = run;
  const states = useMemo(() => steps.map(({ state }) => state), [steps]);
  const change = (changes: Partial<Workspace>): void => {
    // An edit may change what a step does, so the user's own steps are then found by their labels.
    const byLabels = changes.source !== undefined &&
      given === undefined &&
      run.problem === undefined && { states: undefined };
    // A guard is known by its number, which an edit of a module may change.
    const isRenumbered = changes.source !== undefined && changes.source.files !== source.files;
    update({
      ...run.portable(),
      ...byLabels,
      ...(isRenumbered && { off: [] }),
      find: false,
      caption: undefined,
      ...changes,
    });
  };
  const toggle = (id: string): void =>
    change({ off: off.includes(id) ? off.filter((other) => other !== id) : [...off, id] });
  const isConsensus = (module: string): boolean =>
    module === 'Consensus' && library.bundled.isBundled(source, module);
  return {
    ...props,
    ...status,
    ...useMemo(() => diagramExtent(states), [states]),
    workspace,
    run,
    checked,
    change,
    violation:
      given?.violation ?? (search.result ?? (hasGivenRun(workspace) ? checked : undefined))?.violation,
    explanations: useExplanations(model, steps, index),
    details: useStateDetails(model, steps[index]),
    expressionValues: useTask(
      expressions.length === 0
        ? undefined
        : (worker) => worker.call('evaluateAlong', source, expressions, states),
      [source, expressions, states],
    ),
    switches: {
      guards: model?.guards ?? [],
      off,
      toggle,
      isPaxos: model?.module === 'Paxos' && library.bundled.isBundled(model.source, 'Paxos'),
    },
    consensus: model?.levels.flatMap(({ module }, level) => (isConsensus(module) ? level : [])) ?? [],
  };
}

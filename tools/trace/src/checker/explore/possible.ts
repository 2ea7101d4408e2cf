import { type CompiledModel, compileModel, inTime } from '@synod/compiler/explore';
import { named, operatorColumn, stepGraphOf } from '@synod/conformance/internal';
import { findDeadEnd } from '@synod/liveness';
import type { Label } from '@synod/spec';
import { InputError } from '@synod/tla';
import type { PathStep } from './counterexample.js';
import type { ExploreOptions, Possible } from './explore-result.js';
import type { Opened } from './open-module.js';

/** Searches a compiled model, as far as there is time. */
export type SearchPossible = (deadline: number | undefined) => Possible;

/**
 * Prepares the search for states from which no steps lead to one where a definition is TRUE.
 *
 * @throws InputError if there is no such definition or action, or the cfg file has a VIEW or SYMMETRY
 */
export function possibleSearch(
  { modules, root, config }: Opened,
  {
    alwaysPossible: name = '',
    without = [],
    memo,
  }: Pick<ExploreOptions, 'alwaysPossible' | 'without' | 'memo'>,
): SearchPossible {
  const bare = { ...config, invariants: [], properties: [] };
  const model = compileModel({ modules, root, config: bare, labels: true, memo });
  refuseUnknown(without, model.engine.actions);
  // Of no states, it refuses what it would refuse of many.
  const few = operatorColumn(model, stepGraphOf(model.engine, { limit: 0 }).states, name);
  for (const text of few.texts) truthOf(name, text);
  return (deadline) =>
    inTime({ deadline })(() => searched(model, name, without))?.value ??
    couldNotTell(name, without, 'the time was over');
}

/** A search that has no result. */
export function couldNotTell(name: string, without: readonly string[], why: string): Possible {
  return { name, without, verdict: 'could not tell', why, deadEnds: 0, path: [] };
}

function searched(model: CompiledModel, name: string, without: readonly string[]): Possible {
  const { graph, states, isCut } = stepGraphOf(model.engine);
  if (graph.initial.length === 0) return couldNotTell(name, without, 'there is no initial state');
  const { texts, numbers } = operatorColumn(model, states, name);
  const isTrue = texts.map((text) => truthOf(name, text));
  const left = graph.labels.map(({ action }) => !without.includes(action));
  const goal = (state: number): boolean => isTrue[numbers[state] as number] === true;
  const allowed = (step: number): boolean => left[graph.stepLabels[step] as number] === true;
  const verdict = findDeadEnd({ graph, goal, allowed });
  if (verdict.holds) return { name, without, verdict: 'holds', deadEnds: 0, path: [] };
  // What a constraint has cut off may have led there.
  const surely = findDeadEnd({ graph, goal: (state) => goal(state) || isCut(state), allowed });
  if (surely.holds)
    return couldNotTell(name, without, 'the constraints of the cfg file cut off steps that may lead there');
  const valuesOf = (state: number): PathStep['state'] => named(graph.variables, graph.values(state));
  const steps = surely.steps.map((step) => ({
    label: (graph.labels[graph.stepLabels[step] as number] as Label).key,
    state: valuesOf(graph.targets[step] as number),
  }));
  const path = [{ label: undefined, state: valuesOf(surely.start) }, ...steps];
  return { name, without, verdict: 'false', deadEnds: surely.deadEnds, path };
}

/** A set counts as TRUE when it has elements. */
function truthOf(name: string, text: string): boolean {
  if (text === 'TRUE' || text === 'FALSE') return text === 'TRUE';
  if (text.startsWith('{')) return text !== '{}';
  throw new InputError(
    'always-possible',
    `--always-possible takes a definition that is TRUE or FALSE, or a set. ${name} can be ${text}.`,
  );
}

function refuseUnknown(without: readonly string[], actions: readonly { readonly name: string }[]): void {
  const names = actions.map(({ name }) => name);
  const unknown = without.find((name) => !names.includes(name));
  if (unknown === undefined) return;
  throw new InputError('without', `there is no action ${unknown}: there are ${names.join(', ')}`);
}

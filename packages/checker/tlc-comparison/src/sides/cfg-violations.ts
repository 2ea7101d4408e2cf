// Violations of the cfg file's checks in the state graph of a compiled specification.
import type { Engine } from '@synod/compiler';
import { forEachSuccessor } from '@synod/compiler/internal';
import type { Label, Paths } from '@synod/spec';
import { namedValues, type StepGraph, stateValues } from '@synod/state-space/internal';
import { type InvariantDivergence, type Path, type PropertyDivergence, pathTo } from '../divergence.js';
import { deadlockFreedom } from '../violation-names.js';

type Violation = InvariantDivergence | PropertyDivergence;

/** Finds the states without a successor. A step that a constraint excludes counts as a successor, as in TLC. */
export function deadlocks(
  { graph, expanded, isCut }: StepGraph,
  paths: Paths,
): readonly InvariantDivergence[] {
  const stuck = paths.order.filter(
    (state) => state < expanded && graph.offsets[state] === graph.offsets[state + 1] && !isCut(state),
  );
  const [first] = stuck;
  if (first === undefined) return [];
  const path = pathTo(graph, paths, first);
  return [{ type: 'invariant', invariant: deadlockFreedom, side: 'compiled', path, count: stuck.length }];
}

/** Checks the states and steps that a constraint excludes from the graph, because TLC checks them too. */
export function violationsBeyondConstraints(
  engine: Engine,
  { graph, states, isCut }: StepGraph,
  paths: Paths,
  properties: Engine['properties'],
): readonly Violation[] {
  const { invariants, successor } = engine;
  const target = () => namedValues(graph.variables, engine.decode(successor, 0));
  const found = new Map<string, Violation>();
  const record = (name: string, violation: () => Violation): void => {
    const first = found.get(name) ?? violation();
    found.set(name, { ...first, count: first.count + 1 });
  };
  for (const state of [undefined, ...paths.order.filter(isCut)]) {
    const from = state === undefined ? undefined : states.words(state).slice();
    forEachSuccessor(engine, from, (labelId, excludedBy) => {
      if (excludedBy === undefined) return;
      const path = (): Path => {
        if (state === undefined) return { initial: target(), steps: [] };
        const { initial, steps } = pathTo(graph, paths, state);
        return { initial, steps: [...steps, { label: engine.label(labelId), state: target() }] };
      };
      for (const { name, holds } of invariants) {
        if (holds(successor, 0)) continue;
        record(name, () => ({
          type: 'invariant',
          invariant: name,
          side: 'compiled',
          path: path(),
          count: 0,
        }));
      }
      for (const { name, initial, always, step } of properties) {
        const violation = { type: 'property', property: name, count: 0 } as const;
        if (always?.(successor, 0) === false || (from === undefined && !initial(successor, 0)))
          record(name, () => ({ ...violation, path: path() }));
        else if (state !== undefined && from !== undefined && step?.(from, 0, successor, 0) === false) {
          const label = engine.label(labelId);
          record(name, () => ({ ...violation, path: pathTo(graph, paths, state), label, target: target() }));
        }
      }
    });
  }
  return [...found.values()];
}

export function propertyViolations(
  { properties, width }: Pick<Engine, 'properties' | 'width'>,
  { graph, states }: StepGraph,
  paths: Paths,
): readonly PropertyDivergence[] {
  const from = new Int32Array(width);
  return properties.flatMap(({ name, initial, always, step }): PropertyDivergence[] => {
    let first: { readonly state: number; readonly step?: number } | undefined;
    let count = 0;
    const record = (position: NonNullable<typeof first>): void => {
      first ??= position;
      count++;
    };
    for (const state of graph.initial) if (!initial(states.words(state), 0)) record({ state });
    for (const state of paths.order) {
      from.set(states.words(state));
      if (always?.(from, 0) === false) record({ state });
      if (step === undefined) continue;
      for (
        let position = graph.offsets[state] as number;
        position < (graph.offsets[state + 1] as number);
        position++
      ) {
        if (!step(from, 0, states.words(graph.targets[position] as number), 0))
          record({ state, step: position });
      }
    }
    if (first === undefined) return [];
    const position = first.step;
    const violatingStep =
      position === undefined
        ? {}
        : {
            label: graph.labels[graph.stepLabels[position] as number] as Label,
            target: stateValues(graph, graph.targets[position] as number),
          };
    return [
      { type: 'property', property: name, path: pathTo(graph, paths, first.state), ...violatingStep, count },
    ];
  });
}

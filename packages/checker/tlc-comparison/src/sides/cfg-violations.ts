// Violations of the cfg file's checks in the state graph of a compiled specification.
import type { Engine, Lowered } from '@synod/compiler';
import { forEachSuccessor } from '@synod/compiler/internal';
import type { Label, Paths, StateGraph } from '@synod/spec';
import {
  engineProperties,
  namedValues,
  Obligations,
  type SpaceProperty,
  type StepGraph,
  stateValues,
} from '@synod/state-space/internal';
import { type InvariantDivergence, type Path, type PropertyDivergence, pathTo } from '../divergence.js';
import { deadlockFreedom, violatedName } from '../violation-names.js';
import type { CompiledResult } from './result.js';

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

/** Checks the safety properties that depend on earlier states, such as `[](P => []Q)`. `decided` omits those with liveness. */
export function monitorProperties(
  engine: Engine,
  lowered: Lowered,
  { graph, expanded, broken }: CompiledResult,
): { readonly violations: readonly PropertyDivergence[]; readonly decided: readonly string[] } {
  const encoded: Int32Array[] = [];
  const encode = (state: number): Int32Array => {
    engine.encode(graph.values(state));
    return engine.successor.slice(0, engine.width);
  };
  const open = new Set(expanded < graph.size ? [] : lowered.unchecked.map(({ name }) => name));
  for (const violation of broken) open.delete(violatedName(violation));
  const words = (state: number): Int32Array => (encoded[state] ??= encode(state));
  const properties = (open.size === 0 ? [] : engineProperties(engine, lowered, words)).filter(({ name }) =>
    open.has(name),
  );
  return {
    violations: properties.flatMap((property) => monitoredViolation(property, graph) ?? []),
    decided: properties.filter(({ monitor }) => monitor?.isComplete).map(({ name }) => name),
  };
}

/** Searches the product of the graph and the property's monitor, breadth first. */
function monitoredViolation(
  { name, monitor }: SpaceProperty,
  graph: StateGraph,
): PropertyDivergence | undefined {
  if (monitor === undefined) return undefined;
  type Node = { readonly state: number; readonly memory: Obligations; readonly via?: readonly [Node, Label] };
  const pathOf = (end: Node): Path => {
    const steps: Path['steps'][number][] = [];
    let node = end;
    for (; node.via !== undefined; node = node.via[0])
      steps.push({ label: node.via[1], state: stateValues(graph, node.state) });
    return { initial: stateValues(graph, node.state), steps: steps.toReversed() };
  };
  const queue = Array.from(graph.initial, (state): Node => ({ state, memory: monitor.start(state) }));
  const seen = new Map<string, Obligations[]>();
  for (const node of queue) {
    const { state, memory, via } = node;
    if (memory === Obligations.violated) {
      const last = via && { label: via[1], target: stateValues(graph, state) };
      return { type: 'property', property: name, path: pathOf(via?.[0] ?? node), ...last, count: 1 };
    }
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      const to = graph.targets[step] as number;
      const next = to === state ? memory : monitor.next(memory, state, to);
      const known = seen.getOrInsertComputed(`${to} ${next.hash}`, () => []);
      if (known.some((other) => other.equals(next))) continue;
      known.push(next);
      queue.push({
        state: to,
        memory: next,
        via: [node, graph.labels[graph.stepLabels[step] as number] as Label],
      });
    }
  }
  return undefined;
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

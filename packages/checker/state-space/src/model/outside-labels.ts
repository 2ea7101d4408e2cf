// A range is a guard if the action could take a step with a value outside it. Otherwise it is the parameter's type, as in
// `\E s \in Server : Restart(s)` for a variable whose domain is Server, and a program need not check it.
import type { Engine, Lowered } from '@synod/compiler';
import { type ConfigWithEvents, compileLowered, widerRanges } from '@synod/compiler/internal';
import type { Label } from '@synod/spec';
import { EvaluationError, TlaSet, type TlaValue } from '@synod/tla';
import { entriesOf } from '../space/pattern.js';
import type { LabelledStates, NextLabels, OutsideLabel } from '../space/state-space.js';
import type { OpenedModule } from './module.js';

/** Each wider range is tried in this many states, spread over the graph. */
const maxSampledStates = 2000;

/** The labels that only a range disables. */
export function outsideLabels(
  { modules, root, config }: OpenedModule & { readonly config: ConfigWithEvents },
  lowered: Lowered,
  graph: LabelledStates,
  { labels, unenumerated }: NextLabels,
): readonly OutsideLabel[] {
  const known = new Set(labels.map(({ key }) => key));
  const byAction = Map.groupBy(labels, ({ action }) => action);
  const valuesOf = (action: string, parameter: number): readonly TlaValue[] =>
    byAction.get(action)?.flatMap(({ parameters }) => parameters.slice(parameter, parameter + 1)) ?? [];
  const outside: OutsideLabel[] = [];
  const initial = contentsOf(graph.size === 0 ? [] : graph.values(0));
  for (const { action, text, parameter, use, model } of widerRanges(lowered, valuesOf)) {
    if (unenumerated.some((other) => other.action === action)) continue;
    const { engine } = compileLowered(model, { modules, root, config, labels: true });
    for (const label of effectiveLabels(engine, graph)) {
      const value = label.parameters[parameter] as TlaValue;
      // An initial value such as "none" is a placeholder, and EXCEPT ignores a key outside the domain.
      const isType = use === 'key' ? !initial.keys.has(value) : use === 'value' && initial.values.has(value);
      if (known.has(label.key) || typeof value === 'object' || isType) continue;
      known.add(label.key);
      outside.push({ ...label, range: text });
    }
  }
  return outside;
}

/** The keys and the values of a state's functions, records and tuples, at any depth. */
function contentsOf(state: readonly TlaValue[]): Record<'keys' | 'values', ReadonlySet<TlaValue>> {
  const keys = new Set<TlaValue>();
  const values = new Set(state);
  for (const value of values) {
    if (typeof value !== 'object' || value instanceof TlaSet) continue;
    const entries = entriesOf(value);
    for (const key of entries.domain) keys.add(key);
    for (const item of entries.values) values.add(item);
  }
  return { keys, values };
}

/** The labels of the steps that change a state of the sample. */
function effectiveLabels(engine: Engine, graph: LabelledStates): readonly Label[] {
  const columns = engine.variables.map((name) => graph.variables.indexOf(name));
  const found = new Set<number>();
  for (let state = 0; state < graph.size; state += Math.ceil(graph.size / maxSampledStates)) {
    const values = graph.values(state);
    engine.encode(columns.map((column) => values[column] as TlaValue));
    const from = engine.successor.slice(0, engine.width);
    try {
      engine.next(from, 0, (label) => {
        if (from.some((word, index) => word !== engine.successor[index])) found.add(label);
      });
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
    }
  }
  return Array.from(found, (label) => engine.label(label));
}

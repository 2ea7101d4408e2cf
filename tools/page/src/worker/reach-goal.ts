import { compileModel, type Engine } from '@synod/compiler';
import { defineExpression, engineStates, forEachSuccessor } from '@synod/compiler/internal';
import { key, parseValue } from '@synod/tla';
import { maxSearchStates } from '../limits.js';
import type { Behaviour, ModelSource, StateText } from '../types.js';
import { Explainer } from './explain.js';
import { withModel } from './load.js';

/** The steps that reach the goal from the state of the run with the index `from`. */
export type Continuation = (Behaviour & { readonly from: number }) | 'unreachable' | 'limit';

/**
 * Continues a run until an invariant is violated. If that is impossible from its last state, it tries each earlier one.
 *
 * @throws InputError if the model does not compile
 */
export async function continueToViolation(
  source: ModelSource,
  off: readonly string[],
  run: readonly StateText[],
  invariant: string,
): Promise<Continuation> {
  const engine = await withModel((await Explainer.open(source, off)).weakened, (model) => {
    const { modules, name } = defineExpression(model, { text: invariant, label: 'goal', maxLevel: 1 });
    const config = { ...model.config, invariants: [name], properties: [] };
    return compileModel({ modules, root: model.root, config, labels: true }).engine;
  });
  return search(engine, run);
}

function search(engine: Engine, run: readonly StateText[]): Continuation {
  const states = engineStates(engine);
  const parents = new Map<number, readonly [parent: number, label: number]>();
  const textOf = (id: number): StateText =>
    Object.fromEntries(states.values(id).map((value, index) => [engine.variables[index], key(value)]));
  const stepsTo = (id: number): Behaviour => {
    const [parent, label] = parents.get(id) ?? [];
    if (parent === undefined || label === undefined) return { path: [], states: [] };
    const before = stepsTo(parent);
    return { path: [...before.path, engine.label(label).key], states: [...before.states, textOf(id)] };
  };
  // A state that an earlier attempt has visited cannot reach the goal, so the attempts share one queue.
  let id = 0;
  for (const [from, start] of [...run.entries()].toReversed()) {
    engine.encode(engine.variables.map((name) => parseValue(start[name] ?? '')));
    for (states.add(); id < states.size; id++) {
      if (id >= maxSearchStates) return 'limit';
      const parent = id;
      const words = states.words(id).slice();
      if (engine.invariants.some(({ holds }) => !holds(words, 0))) return { from, ...stepsTo(id) };
      forEachSuccessor(engine, words, (label, excludedBy) => {
        const { size } = states;
        if (excludedBy === undefined && states.add() === size) parents.set(size, [parent, label]);
      });
    }
  }
  return 'unreachable';
}

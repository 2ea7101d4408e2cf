import { isTuple, key, parseValue, type TlaValue } from '@synod/tla';
import { random } from '../../../tla/fuzz/random.js';
import { type Evaluator, evaluator, type State } from '../../src/index.js';
import { configOf, modulesOf } from './compiler-results.js';
import { type Specification, variableNames } from './generate/specification.js';
import { standaloneModel } from './modules.js';
import type { Behaviour } from './verdict.js';

/**
 * The differences between the evaluator and TLC on a specification, one per line. The evaluator cannot generate states,
 * so it is run on those that TLC found: TLC's steps must satisfy Next, other pairs must not, and the invariants must
 * agree.
 */
export async function evaluatorMismatches(
  specification: Specification,
  behaviour: Behaviour,
): Promise<readonly string[]> {
  const model = standaloneModel(specification);
  // Here the evaluator is not given the strings of the cfg file, so it orders strings as TLC does only if the cfg
  // file has none.
  if (model.cfg.includes('"')) return [];
  const { constants, substitutions } = configOf(model);
  const spec = evaluator(await modulesOf(model), model.root, constants, { substitutions });
  const { number } = specification;
  return [...stepMismatches(spec, number, behaviour), ...stateMismatches(spec, number, behaviour)];
}

function stepMismatches(spec: Evaluator, number: number, { steps }: Behaviour): readonly string[] {
  const tlcSteps = new Map<
    string,
    { readonly from: TlaValue; readonly to: TlaValue; readonly allowed: boolean }
  >();
  for (const text of steps) {
    const [from, to, allowed] = parts(text);
    tlcSteps.set(key([from as TlaValue, to as TlaValue]), {
      from: from as TlaValue,
      to: to as TlaValue,
      allowed: allowed === true,
    });
  }
  const mismatches: string[] = [];
  for (const [text, { from, to, allowed }] of tlcSteps) {
    if (!spec.holds(`Next_${number}`, [], stateOf(from), stateOf(to)))
      mismatches.push(`rejects a step of TLC: ${text}`);
    const isStep = spec.holds(`Step_${number}`, [], stateOf(from), stateOf(to)) || key(from) === key(to);
    if (isStep !== allowed) mismatches.push(`Step is ${isStep}: ${text}`);
  }
  const all = [...tlcSteps.values()];
  const rng = random(1, number);
  for (let i = 0; i < 20 && all.length > 0; i++) {
    const [from, to] = [rng.pick(all).from, rng.pick(all).to];
    const text = key([from, to]);
    if (!tlcSteps.has(text) && spec.holds(`Next_${number}`, [], stateOf(from), stateOf(to)))
      mismatches.push(`accepts a step that TLC does not have: ${text}`);
  }
  return mismatches;
}

function stateMismatches(spec: Evaluator, number: number, { states }: Behaviour): readonly string[] {
  return states.flatMap((text) => {
    const [state, a, b] = parts(text);
    const actual = ['InvA', 'InvB'].map((name) =>
      spec.evaluate(`${name}_${number}`, stateOf(state as TlaValue)),
    );
    return key(actual) === key([a as TlaValue, b as TlaValue])
      ? []
      : [`the invariants are ${key(actual)}: ${text}`];
  });
}

function parts(text: string): readonly TlaValue[] {
  const value = parseValue(text);
  return isTuple(value) ? value : [];
}

function stateOf(values: TlaValue): State {
  const list = isTuple(values) ? values : [];
  return Object.fromEntries(variableNames.map((name, index) => [name, list[index] as TlaValue]));
}

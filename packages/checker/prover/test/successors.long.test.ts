// The encoding of the bundled modules agrees with the explicit engine on small instances. No solver is involved.
import { compileModel, type Engine } from '@synod/compiler';
import { key, parseConfig, type TlaValue } from '@synod/tla';
import { expect, test } from 'vitest';
import { withEncoding } from '../dist/encode/encoding.js';
import { scopeOf } from '../dist/encode/evaluate.js';
import type { Value } from '../dist/encode/value.js';
import { splitTheorem } from '../dist/proof/claim.js';
import { distinctConjuncts } from '../dist/proof/conjuncts.js';
import { encodeConstants } from '../dist/proof/constants.js';
import { translate } from '../dist/proof/obligation.js';
import type { Path } from '../dist/proof/paths.js';
import { reify } from '../dist/proof/reify.js';
import { encodeSystem } from '../dist/proof/transition-system.js';
import { interpret, type Model } from '../dist/smt/finite-model.js';
import { allOf, bindings, cartesianProduct, freeIn } from '../dist/smt/term.js';
import { modelOf } from './finite-state.js';
import { bundled, createPicker, type Pick, runs, sourceOf } from './support.js';

type Values = readonly TlaValue[];

const common = 'Acceptor = {a1, a2} Quorum = {{a1}, {a1, a2}} Ballot = {0, 1}';

const instances = [
  { module: 'Voting', constants: `${common} Value = {v1, v2}`, invariant: 'Inv' },
  { module: 'Paxos', constants: `${common} Value = {v1, v2} None = None`, invariant: 'InductiveInv' },
  {
    module: 'MultiPaxos',
    constants: `${common} Command = {c1, c2} Slot = {1, 2} None = None`,
    invariant: 'InductiveInv',
  },
];

function explicitSuccessors(engine: Engine, state: Values | undefined): readonly Values[] {
  const states: Values[] = [];
  const emit = (): void => void states.push(engine.decode(engine.successor.slice(), 0));
  if (state === undefined) engine.init(emit);
  else if (engine.encode(state)) engine.next(engine.successor.slice(), 0, emit);
  else throw new Error(`the engine cannot represent ${key(state)}`);
  return states;
}

function encodedSuccessors(paths: readonly Path[], end: 'now' | 'next', model: Model): readonly Values[] {
  return paths.flatMap((path) => {
    const guard = allOf(path.guards);
    const witnesses = freeIn(guard);
    return cartesianProduct(witnesses.map(({ sort }) => model.domains(sort)))
      .map((values) => bindings(witnesses, values))
      .filter((environment) => interpret(guard, model, environment) === true)
      .map((environment) => path[end].map((value) => reify(value as Value, model, new Map(), environment)));
  });
}

/**
 * The final states of random behaviours, plus states that take each variable from a random one of those. The mixed
 * states are well typed but often violate the invariant.
 */
function sampleStates(engine: Engine, count: number, pick: Pick): readonly Values[] {
  const walk = (steps: number): Values => {
    const state = steps === 0 ? undefined : walk(steps - 1);
    const successors = explicitSuccessors(engine, state).filter((next) => key(next) !== key(state ?? []));
    return successors.length === 0 && state ? state : pick(successors);
  };
  const reachable = Array.from({ length: count }, () => walk(pick([1, 2, 4, 6, 8, 12])));
  return [
    ...reachable,
    ...reachable.map((state) => state.map((_, index) => pick(reachable)[index] as TlaValue)),
  ];
}

const keysOf = (states: readonly Values[]): readonly string[] =>
  [...new Set(states.map((state) => key(state)))].sort();

test.for(instances)(
  'the encoding of $module has the same steps and invariants as the explicit engine',
  async ({ module, constants, invariant }) => {
    const names = [module, 'Voting', 'Consensus', 'Log'];
    const { modules, root, theory } = await sourceOf(
      Object.fromEntries(names.map((name) => [`${name}.tla`, bundled(name)])),
    );
    const config = parseConfig(`CONSTANTS ${constants} SPECIFICATION Spec`);
    const { engine } = compileModel({ modules, root, config });
    const constantValues = theory.constants.map(({ name }) => config.constants[name] as TlaValue);
    const [claim] = splitTheorem(theory, await theory.parse(`Spec => []${invariant}`));
    if (claim?.kind !== 'safety') throw new Error('expected a safety claim');
    const conjuncts = distinctConjuncts(claim.safety.always, invariant);
    const uses = { sets: new Set<string>(), integers: new Set<string>(), finite: new Set<string>() };
    const { background, system, facts } = withEncoding(uses, (encoding) => {
      const encoded = encodeConstants(encoding, theory, []);
      const transitions = encodeSystem(encoded, claim.system, conjuncts);
      return {
        background: encoded,
        system: transitions,
        facts: translate(encoded, conjuncts, scopeOf(transitions.now)),
      };
    });
    const modelFor = (state: Values): Model =>
      modelOf([...background.constants, ...system.now], [...constantValues, ...state], [-1, 0, 1, 2]);
    const seenValues = new Set<TlaValue>();
    expect(
      keysOf(
        encodedSuccessors(
          system.init.paths,
          'now',
          modelOf(background.constants, constantValues, [-1, 0, 1, 2]),
        ),
      ),
    ).toEqual(keysOf(explicitSuccessors(engine, undefined)));
    for (const state of sampleStates(engine, runs(8, 8), await createPicker())) {
      const model = modelFor(state);
      expect(keysOf(encodedSuccessors(system.next.paths, 'next', model)), key(state)).toEqual(
        keysOf(explicitSuccessors(engine, state)),
      );
      for (const { name, formula, term } of facts) {
        const expected = theory.evaluate(
          formula,
          [...state, ...constantValues],
          [...state, ...constantValues],
        );
        expect(interpret(term, model), `${name} in ${key(state)}`).toBe(expected);
        seenValues.add(expected);
      }
    }
    expect(seenValues).toEqual(new Set([true, false]));
  },
);

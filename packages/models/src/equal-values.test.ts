import { readFileSync } from 'node:fs';
import { instantiate, type TransitionSystem } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import { fromJson, key, parseConfig, product, toJson } from '@synod/tla';
import { expect, it } from 'vitest';
import { constantsOf } from './model.js';
import { transcriptionOf } from './transcriptions.js';

/** The steps and operator values of a state, and of its images under the refinement mappings. */
function behaviour(system: TransitionSystem, state: unknown): unknown {
  return [
    Array.from(
      system.next(state),
      (step) => labelKey(step.action, step.parameters) + key(system.decode(step.state)),
    ),
    system.operators.map((operator) =>
      Array.from(product(operator.formals.map(({ domain }) => domain)), (tuple) =>
        key(operator.value(state, tuple)),
      ),
    ),
    system.refinements.map((refinement) => behaviour(refinement.above, refinement.map(state))),
  ];
}

it.each([
  ['Consensus', 'MCConsensus'],
  ['Voting', 'MCVoting'],
  ['Paxos', 'MCPaxosTiny'],
  ['Log', 'MCLog'],
  ['MultiPaxos', 'MCMultiPaxos'],
  ['MultiPaxosLeader', 'MCMultiPaxosLeader'],
  ['ReplicatedLog', 'MCReplicatedLogBehind'],
])(
  'a state of %s behaves alike after JSON has turned its functions into records and tuples',
  (module, model) => {
    const cfg = readFileSync(new URL(`../../../specs/${model}.cfg`, import.meta.url), 'utf8');
    // The model values become strings.
    const constants = Object.entries(constantsOf(parseConfig(cfg))).map(
      ([name, value]) => [name, fromJson(toJson(value))] as const,
    );
    const system = instantiate(transcriptionOf(module).specification, Object.fromEntries(constants));
    const seen = new Set<string>();
    // Depth first, to reach the late actions within a few states.
    const stack = [...system.init()];
    while (stack.length > 0 && seen.size < 40) {
      const state = stack.pop();
      const values = system.decode(state);
      if (seen.has(key(values))) continue;
      seen.add(key(values));
      const restored = system.encode?.(values.map((value) => fromJson(toJson(value))));
      expect(behaviour(system, restored)).toEqual(behaviour(system, state));
      for (const step of system.next(state)) stack.push(step.state);
    }
    expect(seen.size).toBeGreaterThan(3);
  },
);

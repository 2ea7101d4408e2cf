import { describe, expect, it } from 'vitest';
import { clusterOf, type Effect, type Input, type NodeId, type NodeState, node } from '../src/index.js';
import { propose } from './inputs.js';

const nodes = ['n1', 'n2', 'n3'];
const cluster = clusterOf(nodes, { timing: { retry: 10, tries: 2, backoff: { least: 5, most: 1000 } } });
const roles = new Map(nodes.map((id) => [id, node(id, cluster)]));

interface ScheduledInput {
  readonly time: number;
  readonly node: NodeId;
  readonly input: Input;
}

/**
 * Proposes a value at n1, with a delay of `delay` milliseconds for every message.
 *
 * @returns the time at which a learner learns the value, or undefined if none does within 20,000 steps
 */
function decidedAt(delay: number): number | undefined {
  let randomState = 1;
  const chance = (): number => {
    randomState = (randomState * 48_271) % 2_147_483_647;
    return randomState / 2_147_483_647;
  };
  const states = new Map<NodeId, NodeState>();
  const queue: ScheduledInput[] = [{ time: 0, node: 'n1', input: propose('A') }];
  const learns = (next: ScheduledInput): boolean => step(next).some(({ type }) => type === 'learned');
  const step = ({ time, node: id, input }: ScheduledInput): readonly Effect[] => {
    const role = roles.get(id);
    if (role === undefined) return [];
    const { state, effects } = role.step(states.get(id) ?? role.initial, input);
    states.set(id, state);
    for (const effect of effects) {
      if (effect.type === 'send') {
        const { to, message } = effect;
        queue.push({
          time: time + delay,
          node: to,
          input: { type: 'message', from: id, message, chance: chance() },
        });
      }
      if (effect.type === 'timer') {
        const { timer, delay: wait } = effect;
        queue.push({ time: time + wait, node: id, input: { type: 'timeout', timer, chance: chance() } });
      }
    }
    return effects;
  };
  for (let steps = 0; steps < 20_000; steps += 1) {
    queue.sort((a, b) => a.time - b.time);
    const next = queue.shift();
    if (next === undefined) return undefined;
    if (learns(next)) return next.time;
  }
  return undefined;
}

describe('a cluster whose replies are slower than the retry interval', () => {
  it.each([1, 10, 30, 100])('decides with a message delay of %d ms', (delay) => {
    expect(decidedAt(delay)).toBeDefined();
  });
});

import type { EffectQueue, Input, ReportedVote } from '@synod/roles';
import type { Roles } from './patch.js';

/**
 * Tests the claim that a seeded bug is an equivalent mutant, by comparing the patched code with the production code
 * on every input within small bounds.
 */
export type EquivalenceCheck = (
  mutated: Roles,
  production: Roles,
) => { readonly tried: number; readonly difference?: string };

/** Keyed by the id of the seeded bug. */
export const equivalenceChecks: ReadonlyMap<string, EquivalenceCheck> = new Map<string, EquivalenceCheck>([
  ['acceptor/votes-twice', compare(acceptorVoteCases)],
  ['proposer/last-of-the-highest', compare(safeValueCases)],
  ['host/picks-what-is-ready', compare(effectQueueCases)],
]);

/** Runs a fixed sequence of test cases against an implementation, and yields the name and result of each. */
type Cases = (roles: Roles) => Iterable<readonly [name: string, result: unknown]>;

function compare(cases: Cases): EquivalenceCheck {
  return (mutated, production) => {
    const expected = [...cases(production)];
    let count = 0;
    for (const [name, result] of cases(mutated)) {
      const [, expectedResult] = expected[count++] ?? [];
      if (JSON.stringify(result) !== JSON.stringify(expectedResult))
        return { tried: count, difference: name };
    }
    return { tried: count };
  };
}

const ballots = [0, 1, 2, 3];

/** All assignments of one value to each ballot. */
function* valueAssignments(): Iterable<readonly string[]> {
  for (let bits = 0; bits < 2 ** ballots.length; bits += 1) {
    yield ballots.map((ballot) => ((bits >> ballot) % 2 === 0 ? 'A' : 'B'));
  }
}

/** An acceptor's responses to a 2a message, in every state that is consistent with one value per ballot. */
function* acceptorVoteCases(roles: Roles): Iterable<readonly [string, unknown]> {
  const acceptor = roles.acceptor('n1', roles.clusterOf(['n1', 'n2', 'n3']));
  for (const valueAt of valueAssignments()) {
    for (const maxBal of [-1, ...ballots]) {
      for (let maxVBal = -1; maxVBal <= maxBal; maxVBal += 1) {
        const state = { maxBal, maxVBal, maxVal: valueAt[maxVBal] };
        for (const bal of ballots) {
          const message = { type: '2a', bal, val: valueAt[bal] ?? '' } as const;
          const input: Input = { type: 'message', from: 'n2', message, chance: 0 };
          yield [`${JSON.stringify(message)} in ${JSON.stringify(state)}`, acceptor.step(state, input)];
        }
      }
    }
  }
}

/** The value that a proposer picks for any three reported votes that are consistent with one value per ballot. */
function* safeValueCases({ safeValue }: Roles): Iterable<readonly [string, unknown]> {
  for (const valueAt of valueAssignments()) {
    const reports = [-1, ...ballots].map((mbal): ReportedVote => ({ mbal, mval: valueAt[mbal] }));
    for (const first of reports) {
      for (const second of reports) {
        for (const third of reports) {
          const reported = [first, second, third];
          yield [JSON.stringify(reported), safeValue(reported, 'C') ?? null];
        }
      }
    }
  }
}

/**
 * The effects that a queue releases, for every short sequence drawn from four operations: persist a record (0), send a
 * message (1), sync one record (2) and sync all records (3).
 */
function* effectQueueCases(roles: Roles): Iterable<readonly [string, unknown]> {
  const length = 7;
  for (let code = 0; code < 4 ** length; code += 1) {
    const operations = Array.from({ length }, (_, i) => Math.floor(code / 4 ** i) % 4);
    yield [operations.join(' '), runOperations(roles, operations)];
  }
}

function runOperations(roles: Roles, operations: readonly number[]): unknown {
  let written = 0;
  let durable = 0;
  const queue: EffectQueue<number> = roles.effectQueue<number>(() => (written += 1));
  const send = { type: 'send', to: 'n1', message: { type: 'ask' } } as const;
  return operations.map((operation, i) => {
    if (operation === 0) queue.push(i, [{ type: 'persist', record: { type: 'promise', bal: i } }]);
    if (operation === 1) queue.push(i, [send]);
    if (operation < 2) return queue.size;
    durable = operation === 2 ? Math.min(durable + 1, written) : written;
    return queue.release(durable).map(({ of }) => of);
  });
}

import type { EffectQueue, Input, ReportedVote } from '@synod/roles';
import type { Roles } from './patch.js';

/** Compares the patched code with the production code in all cases for which the proof claims that they are equal. */
export type EquivalenceCheck = (
  mutated: Roles,
  production: Roles,
) => { readonly tried: number; readonly difference?: string };

/** Keyed by the id of the seeded bug. */
export const equivalenceChecks: ReadonlyMap<string, EquivalenceCheck> = new Map<string, EquivalenceCheck>([
  ['acceptor/votes-twice', compare(votes)],
  ['proposer/last-of-the-highest', compare(choices)],
  ['host/picks-what-is-ready', compare(releases)],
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
function* values(): Iterable<readonly string[]> {
  for (let bits = 0; bits < 2 ** ballots.length; bits += 1) {
    yield ballots.map((ballot) => ((bits >> ballot) % 2 === 0 ? 'A' : 'B'));
  }
}

/** An acceptor's responses to a 2a message, in every state that is consistent with one value per ballot. */
function* votes(roles: Roles): Iterable<readonly [string, unknown]> {
  const acceptor = roles.acceptor('n1', roles.clusterOf(['n1', 'n2', 'n3']));
  for (const value of values()) {
    for (const maxBal of [-1, ...ballots]) {
      for (let maxVBal = -1; maxVBal <= maxBal; maxVBal += 1) {
        const state = { maxBal, maxVBal, maxVal: value[maxVBal] };
        for (const bal of ballots) {
          const message = { type: '2a', bal, val: value[bal] ?? '' } as const;
          const input: Input = { type: 'message', from: 'n2', message, chance: 0 };
          yield [`${JSON.stringify(message)} in ${JSON.stringify(state)}`, acceptor.step(state, input)];
        }
      }
    }
  }
}

/** The value that a proposer picks for any three reported votes that are consistent with one value per ballot. */
function* choices({ safeValue }: Roles): Iterable<readonly [string, unknown]> {
  for (const value of values()) {
    const reports = [-1, ...ballots].map((mbal): ReportedVote => ({ mbal, mval: value[mbal] }));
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
 * The effects that a queue releases, for every short sequence of four operations: persist a record (0), send a
 * message (1), sync one record (2) and sync all records (3).
 */
function* releases(roles: Roles): Iterable<readonly [string, unknown]> {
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

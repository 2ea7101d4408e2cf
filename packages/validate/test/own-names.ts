// Runs of Consensus, Voting and Paxos under names and ballots that no bundled model has.
import { join } from 'node:path';
import { majorities, transcriptionOf } from '@synod/models/internal';
import { instantiate } from '@synod/spec';
import { writeFiles } from '@synod/testing';
import { interval, set, type TlaValue, toJson } from '@synod/tla';
import { type ValidateTracesOptions, validateTraces } from '../src/index.js';

export const step = (action: string, ...params: unknown[]) => ({ action, params });

export function round(ballot: unknown, value: unknown, acceptors: unknown[]) {
  return [
    step('Phase1a', ballot),
    ...acceptors.map((a) => ({ ...step('Phase1b', a), state: { maxBal: { '#map': [[a, ballot]] } } })),
    step('Phase2a', ballot, value),
    ...acceptors.map((a) => ({ ...step('Phase2b', a), state: { maxVBal: { '#map': [[a, ballot]] } } })),
  ];
}

export async function reportsOf(runs: object[][], options: Partial<ValidateTracesOptions>) {
  const files = runs.map(([header, ...events], i) => {
    const lines = [{ trace: 1, spec: 'Paxos', ...header }, ...events].map((line) => JSON.stringify(line));
    return [`${1000 + i}.ndjson`, `${lines.join('\n')}\n`] as const;
  });
  const dir = writeFiles(Object.fromEntries(files));
  const paths = files.map(([name]) => join(dir, name));
  return (await validateTraces(paths, { ...options })).executions;
}

export async function verdictsOf(runs: object[][], options: Partial<ValidateTracesOptions>) {
  const reports = await reportsOf(runs, options);
  return reports.map(({ verdict, divergence, reason }) => ({
    verdict,
    line: divergence?.first.line,
    reason,
  }));
}

export const namings = [
  { acceptors: ['node-3', 'node-1', 'bal'], values: ['日本', 2 ** 40] },
  { acceptors: [1, 2, 3], values: [1, 11] },
  { acceptors: ['a3', 'a4', 'v1'], values: ['v2', 'a1'] },
];

const ballotSets = [
  [1, 2, 3, 11],
  [0, 11, 12, 40],
  [2 ** 40, 2 ** 41, 2 ** 42, { '#bigint': '1772442847030000001' }],
];

/** A random behaviour that logs some of its state. Half of them then lose, repeat or move an event. */
export function randomRun(
  spec: string,
  naming: { acceptors: unknown[]; values: unknown[]; ballots?: unknown[] },
  ballots: number,
  random: () => number,
) {
  const below = (n: number) => Math.floor(random() * n);
  const pick = <T>(items: readonly T[]) => items[below(items.length)] as T;
  const { specification } = transcriptionOf(spec);
  const all = Object.entries({
    Acceptor: set(['@a0', '@a1', '@a2']),
    Quorum: set(majorities(['@a0', '@a1', '@a2']).map((quorum) => set(quorum))),
    Value: set(['@v0', '@v1']),
    Ballot: interval(0, ballots - 1),
    None: 'None',
  });
  const declared = all.filter(([name]) => specification.constantNames.includes(name));
  const system = instantiate(specification, Object.fromEntries(declared));
  const events: object[] = [];
  let [state] = system.init();
  for (let enabled = [...system.next(state)]; enabled.length > 0 && events.length < 8 * ballots;) {
    const action = pick([...new Set(enabled.map((next) => next.action))]);
    const next = pick(enabled.filter((other) => other.action === action));
    state = next.state;
    const values = system.decode(state).map((value: TlaValue, i) => [system.variables[i], toJson(value)]);
    const logged = Object.fromEntries(values.filter(() => random() < 0.3));
    events.push({ ...step(action, ...next.parameters), state: logged });
    enabled = [...system.next(state)];
  }
  if (random() < 0.5) {
    const i = below(events.length);
    const taken = events.length > 1 && random() < 0.7 ? events.splice(i, 1) : events.slice(i, i + 1);
    if (random() < 0.7) events.splice(below(events.length), 0, ...taken);
  }
  const picked = pick(ballotSets);
  const own = naming.ballots ?? picked;
  const nameOf = (kind: string, i: string) => (kind === 'a' ? naming.acceptors : naming.values)[Number(i)];
  // So far, the only numbers are ballots.
  const text = JSON.stringify(events, (_, json) =>
    typeof json === 'number' && json >= 0 ? `@b${json}` : json,
  )
    .replaceAll(/"@b(\d)"/g, (_, i) => JSON.stringify(own[Number(i)]))
    .replaceAll(/"@a(\d)":/g, (_, i) => `"${String(nameOf('a', i))}":`)
    .replaceAll(/"@([av])(\d)"/g, (_, kind, i) => JSON.stringify(nameOf(kind, i)));
  const constants = { Value: naming.values, ...(spec !== 'Consensus' && { Acceptor: naming.acceptors }) };
  return [{ spec, constants }, ...(JSON.parse(text) as object[])];
}

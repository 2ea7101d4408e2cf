import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Members } from './members.js';
import type { FaultTestOptions, Findings } from './report.js';
import { eventually } from './supervisor.js';
import { type CheckedTrace, validateMembers } from './validate.js';

/** The outcomes that clients received for their commands. All commands are distinct. */
export interface Outcomes {
  /** The acknowledged commands, each with its log index. */
  readonly executed: ReadonlyMap<string, number>;
  /** The commands that were rejected, and so must never execute. */
  readonly rejected: ReadonlySet<string>;
}

const noOutcomes: Outcomes = { executed: new Map(), rejected: new Set() };

interface CheckOptions<StartOptions> extends Pick<FaultTestOptions, 'progress'> {
  readonly findings: Findings;
  /** The options of each member's first start. */
  readonly startOptions?: StartOptions;
}

/**
 * Starts the members and runs `runWorkload`. Afterwards all members must have the same commands (for a log) or
 * keys (for a store), these must match the responses that clients received, and the members' traces must conform to
 * the specification.
 *
 * @param runWorkload may resolve with the outcomes of individual commands
 * @returns the number of commands or keys, and the result of trace validation
 */
export async function withCheckedMembers<StartOptions>(
  members: Members<StartOptions>,
  { findings, progress, startOptions }: CheckOptions<StartOptions>,
  runWorkload: () => Promise<Outcomes | void>,
): Promise<{ readonly length: number; readonly traces: CheckedTrace }> {
  const { failures, inconclusive } = findings;
  const { ids } = members;
  try {
    await Promise.all(ids.map((id) => members.start(id, startOptions)));
    const outcomes = (await runWorkload()) ?? noOutcomes;
    failures.push(...(members.failures.length > 0 ? members.failures : await awaitConvergence(members)));
    await members.stop();
    const logs = new Map<string, readonly string[]>();
    for (const id of ids) {
      const finalContents = members.linesOf(id);
      if (finalContents !== undefined) logs.set(id, finalContents);
    }
    const missing = ids.filter((id) => !logs.has(id));
    if (missing.length === 0) failures.push(...compareLogs(logs, outcomes));
    // If the member crashed, that has already been reported as a failure.
    else
      inconclusive.push(
        `${missing.join(' and ')} did not stop in time, so the final state could not be checked`,
      );
    const traces = await validateTraces(members, progress);
    findings.events += traces.events;
    if (traces.failure !== undefined) failures.push(traces.failure);
    return { length: logs.get('a1')?.length ?? 0, traces };
  } finally {
    await members.stop();
  }
}

/** The time that members have to converge after the last fault. */
const convergenceTimeoutMs = 30_000;

/**
 * Waits until all members have applied the same slots.
 *
 * @returns a failure message if they do not converge in time
 */
async function awaitConvergence({
  ids,
  status,
}: Pick<Members, 'ids' | 'status'>): Promise<readonly string[]> {
  let previous = '';
  const poll = async (): Promise<true | undefined> => {
    const statuses = await Promise.all(ids.map(status));
    const states = statuses.map(
      (member) => member && `${member.slot} slots, ${member.applied} of ${member.index} commands`,
    );
    const current = ids.map((id, i) => `${id}: ${states[i] ?? 'no response'}`).join('; ');
    // Two equal polls in a row show that nothing is in flight.
    const isSettled = states[0] !== undefined && new Set(states).size === 1 && current === previous;
    previous = current;
    return isSettled || undefined;
  };
  if (await eventually(poll, convergenceTimeoutMs, 200)) return [];
  return [`the members' logs did not converge within ${convergenceTimeoutMs / 1000} s: ${previous}.`];
}

/**
 * Compares the logs of all members with each other and with the outcomes that clients received.
 *
 * @param logs the commands of each member, in order
 * @returns one message per problem
 */
export function compareLogs(
  logs: ReadonlyMap<string, readonly string[]>,
  { executed, rejected }: Outcomes,
): readonly string[] {
  const problems: string[] = [];
  const [first] = logs;
  if (first === undefined) return ['no member has a log.'];
  const [firstId, log] = first;
  for (const [id, other] of logs) {
    const length = Math.max(log.length, other.length);
    let i = 0;
    while (i < length && log[i] === other[i]) i += 1;
    if (i === length) continue;
    const [expected, actual] = [log[i] ?? 'nothing', other[i] ?? 'nothing'];
    problems.push(`at index ${i + 1}, ${firstId} has ${expected} but ${id} has ${actual}.`);
  }
  const indexes = new Map<string, number>();
  for (const [i, command] of log.entries()) {
    const earlierIndex = indexes.get(command);
    if (earlierIndex !== undefined)
      problems.push(`${command} appears twice in the log, at indexes ${earlierIndex} and ${i + 1}.`);
    indexes.set(command, i + 1);
  }
  for (const [command, index] of executed) {
    const actual = indexes.get(command);
    if (actual === index) continue;
    const actualText = actual === undefined ? 'it is not in the log' : `it is at index ${actual}`;
    problems.push(`${command} was acknowledged at index ${index}, but ${actualText}.`);
  }
  for (const command of rejected) {
    const actual = indexes.get(command);
    if (actual !== undefined)
      problems.push(`${command} was reported as not executed, but it is at index ${actual}.`);
  }
  return problems;
}

/** Validates the members' traces against ReplicatedLog.tla, one configuration at a time. */
async function validateTraces(
  { ids, folder }: Pick<Members, 'ids' | 'folder'>,
  progress: FaultTestOptions['progress'],
): Promise<CheckedTrace> {
  const traces = relative(process.cwd(), join(folder, 'traces'));
  const firstConfiguration = ids.map((id) => join(traces, `${id}.ndjson`));
  const missing = firstConfiguration.find((file) => !existsSync(file));
  if (missing !== undefined) return { events: 0, seconds: 0, failure: `the trace ${missing} is missing.` };
  const laterConfigurations = readdirSync(traces)
    .filter((name) => /^configuration\.\d+$/.test(name))
    .map((name) => join(traces, name))
    .map((dir) => readdirSync(dir).map((name) => join(dir, name)))
    .map((paths) => paths.filter((file) => file.endsWith('.ndjson')));
  let total: CheckedTrace = { events: 0, seconds: 0, failure: undefined };
  for (const files of [firstConfiguration, ...laterConfigurations]) {
    if (files.length === 0) continue;
    const { events, seconds, failure } = await validateMembers(files, progress);
    total = {
      events: total.events + events,
      seconds: total.seconds + seconds,
      failure: total.failure ?? failure,
    };
  }
  return total;
}

import { join } from 'node:path';
import { openProject } from '@synod/models/internal';
import { writeFiles } from '@synod/testing';
import { expect } from 'vitest';
import type { TraceReport, ValidateTracesOptions } from '../../src/index.js';
import { concludeTraces } from '../../src/validate-traces.js';

/** An action, its node and its other parameters. */
export type Line = readonly [action: string, node: unknown, ...unknown[]];

export const acceptors = ['a', 'b', 'c'];

export const ndjson = (values: readonly unknown[]) =>
  values.map((value) => `${JSON.stringify(value)}\n`).join('');

export const eventOf = ([action, ...params]: Line) => ({ action, params });

export function trace(lines: readonly Line[], constants = {}, header = {}) {
  const first = {
    trace: 1,
    spec: 'ObservedPaxos',
    constants: { Acceptor: acceptors, ...constants },
    ...header,
  };
  return ndjson([first, ...lines.map(eventOf)]);
}

/** One file per node, and per acceptor without lines. */
export function split(lines: readonly Line[], constants = {}): Record<string, string> {
  const added = lines.flatMap(([action, , , members]) =>
    action === 'Configure' ? (members as string[]) : [],
  );
  const nodes = [...acceptors, ...added, ...lines.map(([, node]) => String(node))];
  return Object.fromEntries(
    nodes.map((node) => [
      `${node}.ndjson`,
      trace(
        lines.filter((line) => line[1] === node),
        constants,
      ),
    ]),
  );
}

/** One file in which each node has heard all earlier lines. The clocks do not count a line marked `Torn`. */
export const clocked =
  (order: string) =>
  (lines: readonly Line[], constants = {}) => {
    const clock: Record<string, number> = {};
    const events = lines.map((line) => {
      const process = String(line[1]);
      const seq = clock[process] ?? 0;
      if (!line[0].startsWith('Torn')) clock[process] = seq + 1;
      return { ...eventOf(line), process, seq, clock: { ...clock } };
    });
    return trace([], constants, { order }) + ndjson(events);
  };

function parseWord(word: string) {
  if (word.includes(',')) return word.split(',');
  return /^\d+$/.test(word) ? Number(word) : word;
}

/** Parses `Promise a 1; Propose p 1 x; Configure p 7 a,b,d`. */
export function parse(text: string): readonly Line[] {
  return text.split('; ').map((line) => {
    const [action = '', node, ...rest] = line.split(' ');
    return [action, node, ...rest.map(parseWord)];
  });
}

/** Compiling the module takes far longer than a check. Calls with the same host share it. */
const host = { openProject: () => openProject(undefined) };

export async function check(input: string | Record<string, string>, options: ValidateTracesOptions = {}) {
  const files = typeof input === 'string' ? { 'run.ndjson': input } : input;
  const dir = writeFiles(files);
  const settings: ValidateTracesOptions = {
    // Most scripts end before a decision.
    allow: ['nothing-to-check'],
    together: typeof input !== 'string',
    map: 'map.json' in files ? join(dir, 'map.json') : undefined,
    ...options,
  };
  const { executions } = await concludeTraces([dir], settings, host);
  expect(executions).toHaveLength(1);
  return executions[0] as TraceReport;
}

export const outcomeOf = ({ divergence, reason, verdict }: TraceReport) =>
  divergence?.rule?.name ?? reason ?? verdict;

export const messageOf = ({ divergence }: TraceReport) => divergence?.prefixes[0]?.next[0]?.message;

export const proposed = 'Promise a 1; Promise b 1; Propose p 1 x';
export const chosen = `${proposed}; Accept a 1 x; Accept b 1 x`;

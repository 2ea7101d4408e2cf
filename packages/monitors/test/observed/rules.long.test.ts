// No rule is redundant: each has a trace in traces/executions that only it rejects.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from '@synod/tla';
import { beforeAll, describe, expect, it } from 'vitest';
import { observedLog } from '../../src/observed/log/specification.js';
import { observedRaft } from '../../src/observed/raft/specification.js';
import { root } from '../root.js';
import { type CompiledModule, compileModule, type Line } from './module.js';
import { validateTexts } from './validator.js';

const cluster = {
  servers: ['s1', 's2', 's3', 's4'],
  voters: ['s1', 's2', 's3'],
  firstIndex: 1,
  quorums: [],
  adoptsOnAppend: true,
};

// Compiling a mutant per rule is slow. Instead, rule k is off once there is a digest at index 100 + k.
const isOff = (k: number): string => `${100 + k} \\in DOMAIN machine.digests`;
const switchOff = (k: number): Line => ['Digest', 's4', 100 + k, 'x'];

const cases = [
  { name: observedRaft.name, directory: 'observed-raft', names: Object.keys(observedRaft.rules) },
  {
    name: observedLog.name,
    directory: 'observed-log',
    names: Object.keys(observedLog.rules).filter((rule) => !(rule in observedRaft.rules)),
  },
];

/** MCObservedLog shows that the other rules imply Agreement, so no trace violates it alone. */
const alsoViolated = new Map([['Agreement', ['DecidedOnMajority']]]);

describe.each(cases)('$name', ({ name: spec, names, directory }) => {
  const numberOf = (rule: string): number => names.indexOf(rule) + 1;
  let module: CompiledModule;
  beforeAll(async () => {
    const definitions = new RegExp(`^(${names.join('|')})\\(.*?\\) ==`, 'gm');
    // The body keeps its column, because indentation is significant.
    module = await compileModule(spec, cluster, (text) =>
      text.replaceAll(
        definitions,
        (head, rule: string) =>
          `${head} IF ${isOff(numberOf(rule))} THEN TRUE ELSE\n${' '.repeat(head.length)}`,
      ),
    );
  });

  /** The number of lines that the module accepts with some rules switched off. */
  function accepted(lines: readonly Line[], off: readonly string[]): number {
    let state = module.initial;
    for (const [at, line] of [...off.map((rule) => switchOff(numberOf(rule))), ...lines].entries()) {
      const next = module.next(state, line);
      if (next === undefined) return at - off.length;
      state = next;
    }
    return lines.length;
  }

  it.each(names)('only %s rejects its trace, and the validator names it', async (rule) => {
    const text = readFileSync(join(root, 'traces/executions', directory, `${rule}.ndjson`), 'utf8');
    const [, ...events] = text.trim().split('\n');
    const lines = events.map((event): Line => {
      const { action, params } = JSON.parse(event) as { action: string; params: [string, ...Json[]] };
      return [action, ...params];
    });
    const others = alsoViolated.get(rule) ?? [];
    expect(accepted(lines, others)).toBe(lines.length - 1);
    expect(accepted(lines, [rule, ...others])).toBe(lines.length);
    expect(await validateTexts(spec, [text])).toMatchObject({
      verdict: 'diverges',
      matched: lines.length - 1,
      divergence: {
        rule: { name: rule, loggingHint: expect.any(String) },
        prefixes: [{ next: [{ conjuncts: [{ line: expect.toSatisfy((line: number) => line > 0) }] }] }],
      },
    });
  });
});

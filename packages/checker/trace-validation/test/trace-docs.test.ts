// @module-tag python
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readExecution } from '../src/read/any-format.js';
import { joinTraces } from '../src/read/join.js';
import { readTrace } from '../src/read/parser.js';
import type { Trace } from '../src/trace.js';
import { traceSchema } from './trace-schema.js';
import { observedJson, rejectionOf } from './traces.js';

const page = readFileSync(new URL('../../../../docs/reference/trace-format.md', import.meta.url), 'utf8');

/** The page's code blocks, in order. */
const blocks = Array.from(page.matchAll(/^```(.*)\n([^]*?)^```$/gm), ([, kind = '', text = '']) => ({
  kind,
  text,
}));
const blocksOf = (...kinds: readonly string[]): typeof blocks =>
  blocks.filter(({ kind }) => kinds.includes(kind));

const read = (text: string): Promise<Trace> => readExecution({ chunks: [text], file: 'run.ndjson' });

describe('the trace format reference', () => {
  it.each(blocksOf('ndjson').map(({ text }) => [text]))('shows a valid trace (%#)', async (text) => {
    const { header, events, warnings } = await read(text);
    expect([header.format, events.length, warnings]).toEqual([
      'synod',
      text.trim().split('\n').length - 1,
      [],
    ]);
  });

  it('shows a trace of each order', async () => {
    const orders = await Promise.all(
      blocksOf('ndjson').map(async ({ text }) => (await read(text)).header.order),
    );
    expect(new Set(orders)).toEqual(new Set(['total', 'causal', 'interval']));
  });

  const wrong = blocks.flatMap(({ kind, text }, index) =>
    kind === 'ndjson wrong' ? [[text, blocks[index + 1]] as const] : [],
  );

  it.each(wrong)('shows the actual error for an invalid trace (%#)', async (text, message) => {
    expect(message).toEqual({ kind: 'text', text: `${await rejectionOf(() => read(text))}\n` });
  });

  it('shows an invalid trace, and no untested kind of block', () => {
    expect(wrong.length).toBeGreaterThan(0);
    expect(blocksOf('text')).toHaveLength(wrong.length);
    const known = new Set(['sh', 'ndjson', 'ndjson wrong', 'text', 'python', 'json']);
    expect(blocks.filter(({ kind }) => !known.has(kind))).toEqual([]);
    expect(page.match(/^```/gm)).toHaveLength(2 * blocks.length);
  });

  it('shows valid ITF and TLC traces', async () => {
    const [itf, tlc, ...rest] = await Promise.all(blocksOf('json').map(({ text }) => read(text)));
    expect(rest).toEqual([]);
    expect(itf?.header).toMatchObject({ format: 'itf', spec: 'Paxos' });
    expect(tlc?.header).toMatchObject({ format: 'tlc', spec: undefined });
    expect(tlc?.events).toMatchObject([{ action: 'Phase1a', parameters: { by: 'name' } }]);
  });

  it('lists every field of a header and of an event', () => {
    const { $defs } = traceSchema() as unknown as { $defs: Record<string, { properties: object }> };
    for (const [heading, name] of [
      ['Header', 'header'],
      ['Events', 'event'],
    ] as const) {
      const section = page.slice(page.indexOf(`\n## ${heading}\n`) + 1).split(/\n## /)[0] ?? '';
      const rows = Array.from(section.matchAll(/^\| (`\w+`(?:, `\w+`)*) \|/gm), ([, names = '']) => names);
      const fields = rows.flatMap((names) => names.replaceAll('`', '').split(', '));
      expect(fields).toEqual(Object.keys($defs[name]?.properties ?? {}));
    }
  });
});

const hasPython = spawnSync('python3', ['--version']).status === 0;

it.skipIf(!hasPython)('the Python logger on the page writes two traces of one execution', async () => {
  const [logger, ...rest] = blocksOf('python');
  expect(rest).toEqual([]);
  const dir = mkdtempSync(join(tmpdir(), 'synod-logger-'));
  try {
    execFileSync('python3', ['-c', logger?.text ?? ''], { cwd: dir });
    const parts = ['p0.ndjson', 'a1.ndjson'].map((file) =>
      readTrace({ chunks: [readFileSync(join(dir, file))], file, part: true }),
    );
    const { header, events } = joinTraces(await Promise.all(parts));
    expect([header.spec, header.order]).toEqual(['Paxos', 'causal']);
    expect(
      events.map(({ action, clock, state }) => [
        action,
        Object.fromEntries(clock ?? []),
        observedJson(state),
      ]),
    ).toEqual([
      ['Phase1a', { p0: 1 }, {}],
      ['Phase1b', { p0: 1, a1: 1 }, { maxBal: { a1: 0 } }],
    ]);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});

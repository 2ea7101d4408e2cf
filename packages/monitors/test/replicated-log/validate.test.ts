import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { divergenceText } from '@synod/conformance/text';
import { openProject } from '@synod/models/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { type LogContext, validateLog } from '../../src/replicated-log/validate.js';
import { root } from '../root.js';
import { generatedRun, header, lineOf } from './generate.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-log-runs-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

type Change = (lines: string[], process: string) => readonly string[] | string | Uint8Array | undefined;

/** Writes a run with changes applied, and validates it. */
async function validateChanged(
  change: Change,
  options: Parameters<typeof validateLog>[2] = {},
  limits: Partial<LogContext> = {},
): ReturnType<typeof validateLog> {
  const written: string[] = [];
  for (const process of ['a1', 'a2', 'a3']) {
    const events = [...generatedRun({ slots: 12, slotsPerLeader: 6, slotsPerSnapshot: 5 })];
    const ownLines = events.filter((event) => event.process === process).map(lineOf);
    const content = change([JSON.stringify(header), ...ownLines], process);
    if (content === undefined) continue;
    const file = join(dir, `${process}.ndjson`);
    const isRaw = typeof content === 'string' || content instanceof Uint8Array;
    writeFileSync(file, isRaw ? content : `${content.join('\n')}\n`);
    written.push(file);
  }
  const context = { expired: () => false, progress: () => {}, ...limits };
  return validateLog(() => openProject(root), written, options, context);
}

/** Changes the lines of one process. */
function forProcess(target: string, change: (lines: string[]) => ReturnType<Change>): Change {
  return (lines, process) => (process === target ? change(lines) : lines);
}

/** Edits the first event of a2, which is its promise for ballot 0. */
function inPromise(from: string | RegExp, to: string): Change {
  return forProcess('a2', (lines) => lines.with(1, (lines[1] ?? '').replace(from, to)));
}

/** Removes the temporary directory from a message. */
function plain(text: string | undefined): string | undefined {
  return text?.replaceAll(`${dir}/`, '');
}

describe('a run of the replicated log', () => {
  it('conforms in every encoding and layout', async () => {
    const clean = await validateChanged((lines) => lines);
    expect([clean.verdict, clean.events, clean.matched]).toEqual(['conforms', 98, 98]);
    const irregular = await validateChanged((lines, process) => {
      if (process === 'a1') return `\ufeff${lines.join('\r\n\r\n')}\r\n`;
      if (process === 'a2') return Buffer.from(`\ufeff${lines.join('\n')}\n`, 'utf16le');
      return JSON.stringify(
        lines.map((line) => JSON.parse(line) as unknown),
        null,
        '\t',
      );
    });
    expect({ ...irregular, seconds: 0 }).toEqual({ ...clean, seconds: 0 });
  });

  it('is refused as "causal", unless another file says "clock"', async () => {
    const causal = (lines: string[]) => lines.with(0, JSON.stringify({ ...header, order: 'causal' }));
    expect(await validateChanged(causal)).toMatchObject({
      verdict: 'could not tell',
      reason: expect.stringMatching(/cannot check "causal".*--engine/),
    });
    expect(await validateChanged(forProcess('a1', causal))).toMatchObject({
      verdict: 'conforms',
      order: 'clock',
      warnings: [expect.stringContaining('counts as "clock"')],
    });
  });

  it.each<[string, Change, string]>([
    [
      'a missing line',
      forProcess('a2', (lines) => lines.toSpliced(6, 1)),
      'a2.ndjson:7: seq: process a2 jumps from 4 (line 6) to 6; expected 5',
    ],
    [
      'a missing file',
      forProcess('a3', () => undefined),
      'a1.ndjson:8: clock: this event depends on event 1 of a3, but that process has no events',
    ],
    [
      'a truncated line',
      forProcess('a1', (lines) => lines.with(4, '{"process":"a1","se')),
      'a1.ndjson:5: this line is not JSON',
    ],
    [
      'another configuration',
      forProcess('a3', ([first = '', ...lines]) => [
        first.replace('"configuration":1', '"configuration":2'),
        ...lines,
      ]),
      'a3.ndjson:1: meta.configuration: 2 here, but 1 in a1.ndjson',
    ],
    [
      'an unknown member',
      forProcess('a3', (lines) => lines.map((line) => line.replace('"a":"a3"', '"a":"a4"'))),
      'a3.ndjson:2: params.a: not a member listed in constants.Acceptor',
    ],
    [
      'a state observation',
      forProcess('a1', (lines) =>
        lines.with(3, (lines[3] ?? '').replace('"params"', '"state":{"maxBal":{"a1":0}},"params"')),
      ),
      'a1.ndjson:4: --engine window does not support events that record state: use another engine',
    ],
    [
      'an unknown action',
      forProcess('a1', (lines) => lines.map((line) => line.replace('Snapshot', 'Snapshop'))),
      'a1.ndjson:20: action: ReplicatedLog has no action Snapshop (did you mean Snapshot?); expected one of Phase1a, Phase1b, Phase2a, Phase2b, Execute, Snapshot, Install.',
    ],
    [
      'a missing parameter',
      forProcess('a1', (lines) => lines.map((line) => line.replace('"a":"a1",', ''))),
      'a1.ndjson:3: params: Phase1b requires the parameters a, b (',
    ],
    [
      'another module',
      (lines) => lines.map((line) => line.replace('"ReplicatedLog"', '"Paxos"')),
      'a1.ndjson:1: spec: --engine window supports only ReplicatedLog, got Paxos',
    ],
    [
      'repeated steps',
      (lines) => lines.map((line) => line.replace('"order"', '"repeatable":["Phase2a"],"order"')),
      'a1.ndjson:1: repeatable: not supported by --engine window',
    ],
    [
      'hidden steps',
      (lines) => lines.map((line) => line.replace('"order"', '"hidden":["Phase2a"],"order"')),
      'a1.ndjson:1: hidden: not supported by --engine window',
    ],
    [
      'no quorums',
      (lines) => lines.map((line) => line.replace('"Quorum"', '"Ballot"')),
      'a1.ndjson:1: constants.Quorum: the header must list the quorums',
    ],
    [
      "a member's steps recorded by another process",
      forProcess('a2', (lines) => lines.map((line) => line.replace('"a":"a2"', '"a":"a1"'))),
      'a1.ndjson:3: params.a: a2 also records steps of a1',
    ],
    ['a repeated key', inPromise('"b":0', '"b":7,"b":0'), 'a2.ndjson:2: '],
    ['a negative sequence number', inPromise('"seq":0', '"seq":-1'), 'a2.ndjson:2: seq'],
    ['an array as a clock', inPromise(/"clock":{.*?}/, '"clock":[1]'), 'a2.ndjson:2: clock'],
    ['a negative clock entry', inPromise(/"a1":\d+/, '"a1":-1'), 'a2.ndjson:2: clock'],
    ['a clock without its own process', inPromise(/"clock":{.*?}/, '"clock":{"a1":1}'), 'a2.ndjson:2: clock'],
    ['an unknown parameter', inPromise('"b":0', '"c":0'), 'a2.ndjson:2: params: Phase1b requires'],
    ['a string as a ballot', inPromise('"b":0', '"b":"0"'), 'a2.ndjson:2: params: Phase1b requires'],
    ['a line that is null', inPromise(/.+/, 'null'), 'a2.ndjson:2: '],
    ['no action', inPromise(/"action".*/, '"state":{"maxBal":{"a2":0}}}'), 'events without an action'],
    [
      'a file that ends early',
      forProcess('a2', (lines) => lines.slice(0, 3)),
      'its last recorded event is 2',
    ],
    [
      'a causal cycle',
      (lines) =>
        lines.slice(0, 2).map((line) => line.replace(/"clock":{.*?}/, '"clock":{"a1":1,"a2":1,"a3":1}')),
      'form a causal cycle',
    ],
    [
      'intervals instead of clocks',
      (lines) => lines.map((line) => line.replace('"order":"clock"', '"order":"interval"')),
      'requires vector clocks or a total order',
    ],
    [
      'a trace in ITF',
      () => '{"#meta":{},"vars":["x"],"states":[{"x":1}]}',
      "reads only Synod's trace format",
    ],
  ])('is inconclusive with %s', async (_, change, expected) => {
    const { verdict, reason } = await validateChanged(change);
    expect([verdict, plain(reason)]).toEqual(['could not tell', expect.stringContaining(expected)]);
  });

  it('is inconclusive after the deadline', async () => {
    const { verdict, reason } = await validateChanged((lines) => lines, {}, { expired: () => true });
    expect([verdict, reason]).toEqual(['could not tell', expect.stringContaining('timed out')]);
  });

  it('is inconclusive if too many events wait for one process', async () => {
    const endEarly = forProcess('a2', (lines) => lines.slice(0, 2));
    const { verdict, reason } = await validateChanged(endEarly, {}, { maxPending: 10 });
    expect([verdict, reason]).toEqual(['could not tell', expect.stringContaining('events are waiting')]);
  });

  it('may end in a truncated line, which is reported', async () => {
    const truncate = forProcess('a3', (lines) => lines.join('\n').slice(0, -20));
    const { verdict, matched, events, skippedLines, unchecked } = await validateChanged(truncate);
    expect([verdict, events - matched, skippedLines?.[0]?.reason]).toEqual([
      'conforms',
      0,
      expect.stringContaining('truncated'),
    ]);
    expect(unchecked).toMatchObject([{ waiver: 'skipped-lines', status: 'undecided' }]);
  });

  it('diverges at the first event that is disabled, and reports the false guard', async () => {
    const report = await validateChanged(
      forProcess('a2', (lines) =>
        lines.map((line) => line.replace('"b":0,"s":4,"v":"0.4"', '"b":0,"s":4,"v":"0.3"')),
      ),
    );
    const text = plain(divergenceText(report))?.replace(/tla:\d+/, 'tla:LINE');
    expect(text?.split('\n').slice(0, 3)).toEqual([
      'a2.ndjson:6: ReplicatedLog does not allow Phase2b(a2, 0, 4, 0.3) here (process a2, seq 4; 28 of 98 events match)',
      '  parameter mismatch: Phase2b is not enabled with these parameters',
      '  false: [type |-> "2a", bal |-> b, slot |-> s, val |-> v] \\in msgs  (ballot 0 proposed command 0.4 for slot 4)  at specs/ReplicatedLog.tla:LINE',
    ]);
  });

  it('is inconclusive if an event refers to a slot that the window has dropped', async () => {
    const { verdict, reason } = await validateChanged(
      (lines) => lines,
      {},
      { limits: { spare: 0, most: 1 } },
    );
    expect([verdict, plain(reason)]).toEqual([
      'could not tell',
      expect.stringMatching(/^a1\.ndjson:8: the trace conforms up to this event, .*slot 1\b.*\b2\b/),
    ]);
  });

  it('is not read to the end if it diverges early', async () => {
    const corruptVote = forProcess('a2', (lines) =>
      lines.map((line) => line.replace('"b":0,"s":4', '"b":0,"s":5')),
    );
    const { verdict, warnings } = await validateChanged(corruptVote, {}, { maxPending: 10 });
    expect([verdict, warnings.map(plain)]).toEqual([
      'diverges',
      ['a1.ndjson', 'a2.ndjson', 'a3.ndjson'].map(
        (file) => `${file}: the rest of the file was not read, because the trace diverges much earlier.`,
      ),
    ]);
  });
});

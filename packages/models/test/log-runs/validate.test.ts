import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { divergenceText } from '@synod/conformance/text';
import { afterAll, describe, expect, it } from 'vitest';
import { type LogContext, validateLog } from '../../src/log-runs/validate.js';
import { openProject } from '../../src/project.js';
import { generatedRun, header, lineOf } from './generate.js';
import { root } from './root.js';

const folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-log-runs-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

type Change = (lines: string[], process: string) => readonly string[] | string | Uint8Array | undefined;

/** Writes a run with changes applied, and validates it. */
async function validateChanged(
  change: Change,
  options: { readonly strict?: boolean } = {},
  limits: Partial<LogContext> = {},
): ReturnType<typeof validateLog> {
  const written: string[] = [];
  for (const process of ['a1', 'a2', 'a3']) {
    const events = [...generatedRun({ slots: 12, leadership: 6, snapshots: 5 })];
    const own = events.filter((event) => event.process === process).map(lineOf);
    const content = change([JSON.stringify(header), ...own], process);
    if (content === undefined) continue;
    const file = join(folder, `${process}.ndjson`);
    const isRaw = typeof content === 'string' || content instanceof Uint8Array;
    writeFileSync(file, isRaw ? content : `${content.join('\n')}\n`);
    written.push(file);
  }
  const context = { expired: () => false, progress: () => {}, ...limits };
  return validateLog(() => openProject(root), written, options, context);
}

/** Changes the lines of one process. */
function of(whose: string, change: (lines: string[]) => ReturnType<Change>): Change {
  return (lines, process) => (process === whose ? change(lines) : lines);
}

/** Removes the temporary directory from a text. */
function plain(text: string | undefined): string | undefined {
  return text?.replaceAll(`${folder}/`, '');
}

describe('a run of the replicated log', () => {
  it('conforms in every encoding and layout', async () => {
    const clean = await validateChanged((lines) => lines);
    expect([clean.verdict, clean.events, clean.matched]).toEqual(['conforms', 98, 98]);
    const odd = await validateChanged((lines, process) => {
      if (process === 'a1') return `\ufeff${lines.join('\r\n\r\n')}\r\n`;
      if (process === 'a2') return Buffer.from(`\ufeff${lines.join('\n')}\n`, 'utf16le');
      return JSON.stringify(
        lines.map((line) => JSON.parse(line) as unknown),
        null,
        '\t',
      );
    });
    expect({ ...odd, seconds: 0 }).toEqual({ ...clean, seconds: 0 });
  });

  it.each<[string, Change, string]>([
    [
      'a missing line',
      of('a2', (lines) => lines.toSpliced(6, 1)),
      'a2.ndjson:7: seq: process a2 goes from 4 (line 6) to 6; expected is 5, for a log is numbered from 0 without gaps or repeats.',
    ],
    [
      'a missing file',
      of('a3', () => undefined),
      'a1.ndjson:8: clock: this event knows of event 1 of a3, and there is none of them: a file was cut, or is missing (--together takes all files of a run).',
    ],
    [
      'a truncated line',
      of('a1', (lines) => lines.with(4, '{"process":"a1","se')),
      'a1.ndjson:5: this line is not JSON, or it was cut: a trace has one JSON object a line.',
    ],
    [
      'another configuration',
      of('a3', ([first = '', ...lines]) => [
        first.replace('"configuration":1', '"configuration":2'),
        ...lines,
      ]),
      'a3.ndjson:1: meta.configuration: it is 2 here and 1 in a1.ndjson: each configuration of members is a run of its own.',
    ],
    [
      'an unknown member',
      of('a3', (lines) => lines.map((line) => line.replace('"a":"a3"', '"a":"a4"'))),
      'a3.ndjson:2: params.a: this is none of the members that constants.Acceptor names: the acceptors are a1, a2, a3.',
    ],
    [
      'a state observation',
      of('a1', (lines) =>
        lines.with(3, (lines[3] ?? '').replace('"params"', '"state":{"maxBal":{"a1":0}},"params"')),
      ),
      'a1.ndjson:4: this event tells a part of the state: another engine can judge it, such as --engine spec with the module and a cfg file.',
    ],
    [
      'an unknown action',
      of('a1', (lines) => lines.map((line) => line.replace('Snapshot', 'Snapshop'))),
      'a1.ndjson:20: action: ReplicatedLog has no action Snapshop (did you mean Snapshot?); it has Phase1a, Phase1b, Phase2a, Phase2b, Execute, Snapshot, Install.',
    ],
    [
      'a missing parameter',
      of('a1', (lines) => lines.map((line) => line.replace('"a":"a1",', ''))),
      'a1.ndjson:3: params: Phase1b has the parameters a, b: a and v are names, and b and s are whole numbers. If some are not known, another engine can judge it, such as --engine spec with the module and a cfg file.',
    ],
    [
      'another module',
      (lines) => lines.map((line) => line.replace('"ReplicatedLog"', '"Paxos"')),
      'a1.ndjson:1: spec: it is Paxos, and --engine window judges ReplicatedLog only: leave --engine out.',
    ],
    [
      'hidden steps',
      (lines) => lines.map((line) => line.replace('"order"', '"hidden":["Phase2a"],"order"')),
      "a1.ndjson:1: hidden: --engine window doesn't take this into account: name the module with --spec, and its cfg file with --cfg.",
    ],
    [
      'no quorums',
      (lines) => lines.map((line) => line.replace('"Quorum"', '"Ballot"')),
      'a1.ndjson:1: constants.Quorum: the header must have the sets of members that can choose.',
    ],
    [
      "a member's steps logged by another process",
      of('a2', (lines) => lines.map((line) => line.replace('"a":"a2"', '"a":"a1"'))),
      "a1.ndjson:3: params.a: a2 logs steps of a1 too, and the clocks don't say which came first: the steps of a member are logged by its own process.",
    ],
  ])('is inconclusive with %s', async (_, change, expected) => {
    const { verdict, reason } = await validateChanged(change);
    expect([verdict, plain(reason)]).toEqual(['could not tell', expected]);
  });

  it('may end in a truncated line, which is reported', async () => {
    const cut = of('a3', (lines) => lines.join('\n').slice(0, -20));
    const { verdict, matched, events, leftOut } = await validateChanged(cut);
    expect([verdict, events - matched, leftOut?.[0]?.reason]).toEqual([
      'conforms',
      0,
      'cut while it was written',
    ]);
    const strict = await validateChanged(cut, { strict: true });
    expect([strict.verdict, plain(strict.reason)]).toEqual([
      'could not tell',
      'a3.ndjson: line 29 was left out (cut while it was written), and --strict allows nothing to be left out',
    ]);
  });

  it('diverges at the first event that is disabled, and reports the false guard', async () => {
    const report = await validateChanged(
      of('a2', (lines) =>
        lines.map((line) => line.replace('"b":0,"s":4,"v":"0.4"', '"b":0,"s":4,"v":"0.3"')),
      ),
    );
    const text = plain(divergenceText(report))?.replace(/tla:\d+/, 'tla:LINE');
    expect(text?.split('\n').slice(0, 3)).toEqual([
      'a2.ndjson:6: ReplicatedLog does not allow Phase2b(a2, 0, 4, 0.3) here (process a2, seq 4; 28 of 98 events match)',
      '  parameters not possible: Phase2b is not possible here with these parameters',
      '  false: [type |-> "2a", bal |-> b, slot |-> s, val |-> v] \\in msgs  (ballot 0 has the command 0.4 for slot 4)  at specs/ReplicatedLog.tla:LINE',
    ]);
  });

  it('is inconclusive if it returns to a slot outside the window', async () => {
    const { verdict, reason } = await validateChanged(
      (lines) => lines,
      {},
      { limits: { spare: 0, most: 1 } },
    );
    expect([verdict, plain(reason)]).toEqual([
      'could not tell',
      "a1.ndjson:8: the run matches up to here, and of this event it can't be told: it is about slot 1, and only the slots from 2 on are still known.",
    ]);
  });

  it('is not read to the end if it diverges early', async () => {
    const wrong = of('a2', (lines) => lines.map((line) => line.replace('"b":0,"s":4', '"b":0,"s":5')));
    const { verdict, warnings } = await validateChanged(wrong, {}, { maxPending: 10 });
    expect([verdict, warnings.map(plain)]).toEqual([
      'diverges',
      ['a1.ndjson', 'a2.ndjson', 'a3.ndjson'].map(
        (file) => `${file}: the end was not read, because the run diverges long before it.`,
      ),
    ]);
  });
});

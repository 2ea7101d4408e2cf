import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { TraceReport } from '@synod/conformance';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { synod } from '../../synod.js';
import { ids, tracedMembers, validate } from './traced-members.js';

interface Segment {
  readonly name: string;
  readonly text: string;
}

/** The segments of each member, in order. */
type Traces = readonly (readonly Segment[])[];

/** A run with rotations, snapshots, elections and a restart of each member. */
async function record(hasMembershipChange: boolean): Promise<Traces> {
  const members = tracedMembers(262_144);
  await Promise.all(ids.map((id) => members.start(id)));
  await members.write(20);
  for (const id of ids) {
    await members.stop(id);
    await members.write(25);
    await members.start(id);
    await members.write(5);
  }
  if (hasMembershipChange) await members.removeFollower();
  await members.write(40);
  await members.stop(...ids);
  const all = members.files().map((file) => ({ name: basename(file), text: readFileSync(file, 'utf8') }));
  return ids.map((id) => all.filter(({ name }) => name.startsWith(`${id}.`)));
}

/** Three seeded random numbers from 0 to 1 for each round. */
const rounds = await fc.sample(
  fc.noBias(
    fc.array(
      fc.nat(999_999).map((n) => n / 1e6),
      { minLength: 3, maxLength: 3 },
    ),
  ),
  { numRuns: Math.ceil((fc.readConfigureGlobal().numRuns ?? 100) / 2) },
);

/** Keeps a fraction of a member's bytes. The cut is usually in the middle of a line. */
function cut(segments: readonly Segment[], fraction: number): readonly Segment[] {
  let left = Math.ceil(fraction * segments.reduce((sum, { text }) => sum + text.length, 0));
  return segments.flatMap(({ name, text }) => {
    const kept = text.slice(0, Math.max(left, 0));
    left -= text.length;
    return kept === '' ? [] : { name, text: kept };
  });
}

/** Makes the headers say that the member never wrote more than the files contain. */
function asWritten(segments: readonly Segment[]): readonly Segment[] {
  let previousBytes = 0;
  return segments.map(({ name, text }) => {
    const changed = text.replace(/"previousBytes":\d+/, `"previousBytes":${previousBytes}`);
    previousBytes = changed.length;
    return { name, text: changed };
  });
}

async function withCopy<T>(
  traces: Traces,
  use: (files: string[], directory: string) => T,
): Promise<Awaited<T>> {
  const directory = mkdtempSync(join(tmpdir(), 'synod-copy-'));
  try {
    for (const { name, text } of traces.flat()) writeFileSync(join(directory, name), text);
    return await use(
      traces.flat().map(({ name }) => join(directory, name)),
      directory,
    );
  } finally {
    rmSync(directory, { recursive: true });
  }
}

const validateCopy = (traces: Traces): Promise<TraceReport> => withCopy(traces, validate);

const summary = ({ verdict, reason, divergence }: TraceReport): string =>
  reason ?? (divergence === undefined ? verdict : JSON.stringify(divergence.prefixes[0]?.next));

interface Line {
  readonly clock: readonly number[];
  readonly action?: string;
  readonly s?: number;
}

function linesOf(segments: readonly Segment[]): readonly Line[] {
  return segments.flatMap(({ text }) =>
    text
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line) as Line),
  );
}

/** The events of the longest consistent prefix, computed by removing events until none depends on a missing one. */
function consistentPrefix(traces: Traces): readonly Line[] {
  const kept = traces.map((segments) => [...linesOf(segments)]);
  const isKept = ({ clock }: Line): boolean =>
    clock.every((entry, i) => entry <= (kept[i]?.at(-1)?.clock[i] ?? 0));
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false;
    for (const lines of kept) {
      const first = lines.findIndex((line) => line.action !== undefined && !isKept(line));
      if (first >= 0) hasChanged = lines.splice(first).length > 0;
    }
  }
  return kept.flat().filter(({ action }) => action !== undefined);
}

test('any cut of a run conforms up to its longest consistent prefix, and shows a wrong digest anywhere', async () => {
  const traces = await record(false);
  for (const random of rounds) {
    const fractions = random.map((r) => 0.1 + 0.9 * r);
    const copy = traces.map((segments, i) => cut(segments, fractions[i] as number));
    const report = await validateCopy(copy);
    const prefix = consistentPrefix(copy);
    const events = copy.flatMap(linesOf).filter(({ action }) => action !== undefined);
    expect([summary(report), report.events, report.covered?.omitted?.events ?? 0], String(fractions)).toEqual(
      ['conforms', prefix.length, events.length - prefix.length],
    );
    const executed = prefix.map(({ action, s = 0 }) => (action === 'Execute' ? s : 0));
    expect(report.covered?.slots).toEqual({ from: 1, to: Math.max(...executed) });

    // The last slot for which two members have a digest is usually after the prefix.
    const applied = copy.map((segments) => linesOf(segments).filter(({ action }) => action === 'Applied'));
    const slots = applied.flatMap((lines) => [...new Set(lines.map(({ s = 0 }) => s))]);
    const slot = Math.max(...slots.filter((s, i) => slots.indexOf(s) !== i));
    const wrong = copy.map((segments, i) =>
      segments.map(({ name, text }) => ({
        name,
        text: text.replaceAll(new RegExp(`("Applied","s":${slot},"digest":)\\d+`, 'g'), `$1${i}`),
      })),
    );
    expect(summary(await validateCopy(wrong)), String(fractions)).toContain('SameResults');
  }

  const copy = traces.map((segments, i) => cut(segments, 0.3 + 0.3 * i));
  const { status, stdout } = await withCopy(copy, (_, directory) =>
    synod(['validate', '--together', directory]),
  );
  expect(stdout).toMatch(
    /covered {2}slots 1 to \d+\n {2}omitted {2}[\d,]+ later events left out, because .* a1/,
  );
  expect(status).toBe(0);
});

test('a half-written segment and a crash that loses events conform, but a truncated older segment is a gap', async () => {
  const traces = await record(false);
  const seen = new Set<boolean>();
  for (const [which = 0, where = 0, fraction = 0] of rounds) {
    const member = Math.floor(which * ids.length);
    const segments = [...(traces[member] as readonly Segment[])];
    const at = Math.floor(where * (segments.length - 1));
    const [{ name, text }, next] = segments.slice(at) as [Segment, Segment];
    // The header stays, and so do the first slots of the run.
    const kept = text.indexOf('\n', at === 0 ? text.indexOf('"Applied","s":2,') : 0) + 1;
    if (kept === text.length) continue;
    const length = kept + Math.floor(fraction * (text.length - kept));
    segments[at] = { name, text: text.slice(0, length) };
    const isRestart = next.text.includes('"cause":"start"');
    seen.add(isRestart);
    const outcome = async (own: readonly Segment[]): Promise<string> =>
      summary(await validateCopy(traces.with(member, own)));
    const harmless = isRestart ? asWritten(segments) : segments.slice(0, at + 2);
    expect(await outcome(harmless), `${name} ${length}`).toBe('conforms');
    const isGap = isRestart || at + 2 < segments.length;
    expect(await outcome(segments)).toContain(isGap ? 'a file was deleted or truncated' : 'conforms');
  }
  expect(seen.size).toBe(2);
});

test('any cut of a run with a membership change conforms, unless it has the change and nothing after it', async () => {
  const traces = await record(true);
  expect(summary(await validateCopy(traces))).toBe('conforms');
  for (const random of rounds) {
    const fractions = random.map((r) => 0.5 + 0.5 * r);
    const copy = traces.map((segments, i) => cut(segments, fractions[i] as number));
    const hasSuccessor = copy.flat().some(({ name, text }) => name.includes('.c2.') && text.includes('\n'));
    expect(summary(await validateCopy(copy)), String(fractions)).toMatch(
      hasSuccessor ? /^conforms$/ : /^conforms$|configuration 2 .* are missing|expected the header/,
    );
  }
});

import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test, vi } from 'vitest';
import { ids, tracedMembers, validate } from './traced-members.js';

/** The files of running members are written with a delay. */
const eventually = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 120_000 });

const filesOf = (files: readonly string[], id: string): readonly string[] =>
  files.filter((file) => basename(file).startsWith(`${id}.`));

test('a run with restarts and snapshots conforms, whichever of its oldest files are deleted', async () => {
  const members = tracedMembers(196_608);
  for (const id of ids) await members.start(id);
  await members.write(20);
  for (const id of ids) {
    await members.stop(id);
    await members.write(70);
    await members.start(id);
    await members.write(5);
  }
  await members.write(20);
  // The members are still running.
  expect(await validate(members.files())).toMatchObject({ verdict: 'conforms' });
  for (const id of ids) await members.stop(id);
  const files = members.files();
  const text = files.map((file) => readFileSync(file, 'utf8')).join('');
  expect(text).toContain('"Install"');
  expect(text).not.toContain('secret');
  expect((await validate(files)).covered).toMatchObject({
    slots: { from: 1 },
    trusted: [],
    assumedEvents: 0,
  });

  const { checked } = (await validate(files)).covered ?? {};
  expect(checked?.reads).toBeGreaterThan(250);
  expect(checked?.resultDigests).toBeGreaterThan(250);
  expect(checked?.snapshotInstalls).toBeGreaterThan(0);

  // Each base-3 digit of `choice` is the number of oldest files to omit for one member.
  for (let choice = 1; choice < 27; choice += 1) {
    const kept = ids.flatMap((id, i) => {
      const memberFiles = filesOf(files, id);
      return memberFiles.slice(Math.min(Math.floor(choice / 3 ** i) % 3, memberFiles.length - 1));
    });
    const { verdict, covered, reason, divergence } = await validate(kept);
    expect({ choice, verdict, reason, divergence }).toEqual({ choice, verdict: 'conforms' });
    expect(covered?.slots?.from).toBeGreaterThan(1);
    expect(covered?.trusted).not.toEqual([]);
  }

  const withoutMiddle = await validate(files.filter((file) => file !== filesOf(files, 'a1')[1]));
  expect(withoutMiddle.verdict).toBe('could not tell');
  expect(withoutMiddle.reason).toContain('events of a1 are missing');
  const withoutMember = await validate([...filesOf(files, 'a1'), ...filesOf(files, 'a2')]);
  expect(withoutMember).toMatchObject({ verdict: 'could not tell', reason: 'the trace of a3 is missing.' });
});

test('tracing can be switched on by a rolling restart, and a member that later runs without it leaves a gap', async () => {
  const members = tracedMembers();
  for (const id of ids) await members.start(id, false);
  await members.write(60);
  for (const id of ids) {
    await members.stop(id);
    await members.start(id);
    await members.write(10);
  }
  await eventually(async () =>
    expect(await validate(members.files())).toMatchObject({ verdict: 'conforms' }),
  );
  const report = await validate(members.files());
  expect(report.covered?.trusted.map(({ member }) => member)).toEqual(ids);
  expect(report.covered?.slots?.from).toBeGreaterThan(60);

  await members.stop('a1');
  await members.start('a1', false);
  await members.write(10);
  const reason = async (): Promise<string | undefined> => (await validate(members.files())).reason;
  await eventually(async () => expect(await reason()).toContain('a1 is running without recording a trace'));
  await members.stop('a1');
  await members.start('a1');
  await members.write(10);
  await eventually(async () => expect(await reason()).toContain('events of a1 are missing'));
});

test('the files stay within their size limit', async () => {
  const members = tracedMembers(65_536);
  for (const id of ids) await members.start(id);
  await members.write(400);
  for (const id of ids) await members.stop(id);
  const files = members.files();
  for (const id of ids) {
    expect(filesOf(files, id)[0]).not.toContain('000001');
    // Each file may exceed its share of the size limit by one write.
    expect(filesOf(files, id).reduce((sum, file) => sum + statSync(file).size, 0)).toBeLessThan(
      65_536 + 9000,
    );
  }
  expect(await validate(files)).toMatchObject({ verdict: 'conforms' });
});

test('members keep running when their trace directory is unusable', async () => {
  const events: string[] = [];
  const members = tracedMembers(65_536, { log: ({ event }) => void events.push(event) });
  for (const id of ids) await members.start(id);
  await eventually(() => expect(members.files()).toHaveLength(3));
  rmSync(members.directory, { recursive: true });
  writeFileSync(members.directory, '');
  await members.write(100);
  await eventually(() => expect(events.filter((event) => event === 'trace-gap')).toHaveLength(3));
});

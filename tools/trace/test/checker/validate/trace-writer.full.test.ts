import { type ChildProcess, execFileSync } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ids, type TracedMembers, tracedMembers, validate } from './traced-members.js';

const waitOptions = { timeout: 120_000 };

/** Members, their log events, and the trace writer processes in the order in which they were started. */
function setup(): {
  readonly members: TracedMembers;
  readonly count: (event: string) => number;
  readonly writers: readonly ChildProcess[];
} {
  const events: string[] = [];
  const writers: ChildProcess[] = [];
  const onSpawn = (message: unknown): void =>
    void writers.push((message as { process: ChildProcess }).process);
  subscribe('child_process', onSpawn);
  onTestFinished(() => void unsubscribe('child_process', onSpawn));
  const members = tracedMembers(undefined, { log: ({ event }) => void events.push(event) });
  return { members, writers, count: (name) => events.filter((event) => event === name).length };
}

test('a member whose trace writer hangs keeps serving, and the traces show a gap both during and after the hang', async () => {
  const { members, count, writers } = setup();
  for (const id of ids) await members.start(id);
  await members.write(5);
  const reason = async (): Promise<string | undefined> => (await validate(members.files())).reason;
  await vi.waitFor(async () => expect(await reason()).toBeUndefined(), waitOptions);
  writers[0]?.kill('SIGSTOP');
  await members.write(20);
  await vi.waitFor(() => expect(count('trace-gap')).toBe(1), waitOptions);
  await members.write(20);
  await vi.waitFor(
    async () => expect(await reason()).toContain('a1 is running without recording'),
    waitOptions,
  );
  writers[0]?.kill('SIGCONT');
  await vi.waitFor(() => expect(count('trace-resumed')).toBe(1), waitOptions);
  await members.write(20);
  await members.stop(...ids);
  const { covered } = await validate(members.files());
  expect(covered?.gaps).toEqual([expect.stringContaining('the disk has not responded')]);
  expect(covered?.slots).toBeDefined();
  // Without the segments before the gap, the traces conform again.
  rmSync(join(members.directory, 'a1.c1.000001.ndjson'));
  expect(await reason()).toBeUndefined();
});

test('members start, serve and stop while opening a trace file hangs, and leave no process behind', async () => {
  const { members, count, writers } = setup();
  // Opening a named pipe blocks until it has a writer.
  execFileSync(
    'mkfifo',
    ids.map((id) => join(members.directory, `${id}.c1.000001.ndjson`)),
  );
  await Promise.all(ids.map((id) => members.start(id)));
  await members.write(10);
  await vi.waitFor(() => expect(count('trace-gap')).toBe(3), waitOptions);
  await members.stop(...ids);
  await vi.waitFor(
    () => expect(writers.map(({ signalCode }) => signalCode)).toEqual(ids.map(() => 'SIGKILL')),
    waitOptions,
  );
});

test('a restarted member continues its clock even if the system clock was set back', async () => {
  const { members } = setup();
  await Promise.all(ids.map((id) => members.start(id)));
  await members.write(3);
  await members.stop('a1');
  const now = Date.now;
  const spy = vi.spyOn(Date, 'now').mockImplementation(() => now() - 3_600_000);
  await members.start('a1').finally(() => spy.mockRestore());
  await members.write(3);
  await members.stop(...ids);
  expect(readFileSync(join(members.directory, 'a1.c1.000002.ndjson'), 'utf8')).toMatch(
    /"previousBytes":[1-9]/,
  );
  expect(await validate(members.files())).toMatchObject({ verdict: 'conforms' });
});

import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openProject } from '@synod/models/internal';
import { stories } from '@synod/simulator';
import { storySchedules } from '@synod/simulator/internal';
import { formatError, InputError } from '@synod/tla';
import { afterAll, describe, expect, it } from 'vitest';
import {
  findStory,
  type StoryOptions,
  storyCommand,
  storyScheduleText,
} from '../../src/paxos/story/handler.js';
import { root, synod } from '../synod.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-story-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const leaderDies = findStory('leader-dies');

/** Runs the command, expects it to fail, and returns its one-line error. */
async function errorLine(name: string | undefined, options: Omit<StoryOptions, 'color'>): Promise<string> {
  const error: unknown = await storyCommand(() => openProject(undefined), name, {
    ...options,
    color: false,
  }).then(
    () => undefined,
    (cause: unknown) => cause,
  );
  expect(error).toBeInstanceOf(InputError);
  const line = formatError(error as InputError);
  expect(line).not.toContain('\n');
  return line;
}

describe('synod story', () => {
  it('lists the stories, one per line', async () => {
    const { status, stdout, stderr } = await synod(['story']);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    const lines = stdout.split('\n');
    for (const [index, { name, summary }] of stories.entries()) {
      expect(lines[index]).toMatch(new RegExp(`^${name} +`, 'u'));
      expect(lines[index]?.endsWith(`  ${summary}`)).toBe(true);
    }
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(100);
  });

  it('prints a story exactly as in its golden file, without colours in a pipe', async () => {
    const { status, stdout } = await synod(['story', 'duel'], { env: { FORCE_COLOR: '1', CI: '1' } });
    expect(status).toBe(0);
    expect(stdout).toBe(readFileSync(join(root, 'packages/cluster/simulator/stories/duel.txt'), 'utf8'));
  });

  it('prints a schedule that can be narrated again and that conforms when replayed', async () => {
    const { status, stdout } = await synod(['story', 'chosen-before-known', '--schedule']);
    expect(status).toBe(0);
    const file = join(dir, 'chosen.ndjson');
    writeFileSync(file, stdout);
    expect((await synod(['story', '--narrate', file])).stdout).toContain('p2 times out and starts ballot 7');
    const replayed = await synod(['simulate', '--replay', file]);
    expect({ status: replayed.status, stderr: replayed.stderr }).toEqual({ status: 0, stderr: '' });
    expect(replayed.stdout).toContain('conforms');
  });

  it('narrates in the terms of the Part-Time Parliament', async () => {
    const file = join(dir, 'bill.ndjson');
    writeFileSync(file, storyScheduleText(findStory('parliament'), undefined));
    const { stdout } = await synod(['story', '--narrate', file, '--terminology', 'parliament']);
    expect(stdout).toContain('Ben wants to pass "Build a bridge", and calls an election: NextBallot(1).');
  });
});

describe('synod story rejects with a one-line error', () => {
  it('an unknown story', async () => {
    const { status, stdout, stderr } = await synod(['story', 'duell']);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toBe('synod: unknown story "duell" (did you mean duel?); run "synod story" for a list\n');
  });

  it('an unknown branch (alternative ending), or no branch if the story has several', async () => {
    const names = storySchedules(leaderDies).map(({ name }) => name);
    expect(names).toContain('two-met');
    expect(await errorLine('leader-dies', { schedule: true })).toContain(names.join(', '));
    expect(await errorLine('leader-dies', { schedule: 'two-mett' })).toContain('did you mean two-met?');
    expect(await errorLine('duel', { schedule: 'long' })).toContain('--schedule with one of duel');
  });

  it('a file that is not a schedule, naming the invalid line', async () => {
    const file = join(dir, 'bad.ndjson');
    writeFileSync(file, `${storyScheduleText(leaderDies, 'two-met').split('\n')[0]}\n{"move":"jump"}\n`);
    expect(await errorLine(undefined, { narrate: file })).toContain(`${file}:2: `);
    expect(await errorLine(undefined, { narrate: join(dir, 'none') })).toContain('cannot read the schedule');
    expect(await errorLine(undefined, { narrate: dir })).toContain('not a regular file');
  });

  it('conflicting options', async () => {
    expect(await errorLine('duel', { narrate: 'x' })).toContain('not both');
    expect(await errorLine(undefined, { schedule: true })).toContain('requires a story name');
    expect(await errorLine(undefined, { schedule: true, narrate: 'x' })).toContain(
      'cannot be used with --narrate',
    );
    expect(await errorLine('duel', { terminology: 'paxos' })).toContain('--terminology requires --narrate');
  });
});

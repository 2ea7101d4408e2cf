import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { validateTraces } from '@synod/validate';
import { afterEach, describe, expect, it, onTestFinished } from 'vitest';
import { baseEnv, main } from '../../synod.js';
import { createFixture, linesOf, rows, slow } from './fixtures.js';

const { dir, write } = createFixture();

interface ProcessResult {
  readonly status: number | null;
  readonly signal: string | null;
  readonly stdout: string;
  readonly stderr: string;
}

// Tracked so that a failing test leaves no process behind.
const running = new Set<ChildProcess>();
afterEach(() => {
  for (const child of running) child.kill('SIGKILL');
});

/** Starts `synod validate … --follow`, and returns the process and a promise of its result. */
function follow(args: readonly string[]): {
  readonly child: ChildProcess;
  readonly ended: Promise<ProcessResult>;
} {
  const child = spawn(process.execPath, [main, 'validate', ...args, '--follow'], {
    cwd: dir,
    env: { ...process.env, ...baseEnv },
  });
  running.add(child);
  let [stdout, stderr] = ['', ''];
  child.stdout.on('data', (data: Buffer) => (stdout += data.toString()));
  child.stderr.on('data', (data: Buffer) => (stderr += data.toString()));
  const ended = new Promise<ProcessResult>((resolve) => {
    child.on('close', (status, signal) => {
      running.delete(child);
      resolve({ status, signal, stdout, stderr });
    });
  });
  return { child, ended };
}

/**
 * Runs the command and interrupts it. If SIGINT arrives before its handler is installed, retries with a longer wait.
 */
async function interrupted(args: readonly string[]): Promise<ProcessResult> {
  for (let waitMs = 1000; ; waitMs *= 2) {
    const { child, ended } = follow(args);
    await pause(waitMs);
    child.kill('SIGINT');
    const end = await ended;
    if (end.signal === null) return end;
  }
}

const diverging = linesOf('paxos-forgotten-promise.ndjson');
// The Consensus model loads faster than the Paxos model.
const chosen = linesOf('consensus.ndjson');
const chosenTwice = linesOf('consensus-two-values.ndjson');

describe('a growing trace', () => {
  it.each([
    ['graph', 'grow.ndjson Paxos MCPaxosTiny 9 8 graph diverges'],
    ['model', 'grow.ndjson Paxos MCPaxosTiny in TypeScript 9 8 model, ballots 0..1 diverges'],
  ])('is followed until it diverges, with the %s engine', slow, async (engine, verdict) => {
    // Nothing is written after the diverging line, so that line alone must trigger the report.
    const file = write('grow.ndjson', diverging.slice(0, 4));
    const { ended } = follow([file, '--engine', engine]);
    for (const line of diverging.slice(4, 10)) {
      appendFileSync(join(dir, file), line.slice(0, 20));
      await pause(50);
      appendFileSync(join(dir, file), `${line.slice(20)}\n`);
    }
    const { status, stdout, stderr } = await ended;
    expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
    expect(stdout.split('\n')[0]).toBe(
      'grow.ndjson:10: Paxos does not allow Phase2b(a2) here (8 of 9 events match)',
    );
    expect(rows(stdout)).toEqual([verdict]);
  });

  it('is followed into the new file after a rotation', slow, async () => {
    const caseFolder = join(import.meta.dirname, '../../cases/logfmt-lines');
    const file = write('desk.log', ['msg=sat user=ann']);
    const stop = new AbortController();
    const { promise: isRead, resolve: onProgress } = Promise.withResolvers<string>();
    const options = { map: join(caseFolder, 'map.json'), spec: join(caseFolder, 'Desk.tla') };
    const ended = validateTraces([join(dir, file)], {
      ...options,
      follow: true,
      signal: stop.signal,
      onProgress,
    });
    onTestFinished(() => stop.abort());
    await isRead;
    renameSync(join(dir, file), join(dir, `${file}.1`));
    write(file, ['msg=sat user=ben']);
    expect((await ended).executions).toMatchObject([
      { divergence: { first: { line: 1, text: 'Sit(ben)' } } },
    ]);
  });

  it('gets a verdict on everything written so far when interrupted', slow, async () => {
    const file = write('open.ndjson', `${chosen.join('\n')}\n{"action":"Ne`);
    const { status, stdout, stderr } = await interrupted([file, '--allow', 'skipped-lines']);
    expect(rows(stdout)).toEqual([
      'open.ndjson Consensus MCConsensus, compiled 3 3 spec conforms, 1 line skipped',
    ]);
    expect(stderr).toBe(
      'synod: warning: open.ndjson:5: skipped the last line, which was truncated by an incomplete write: it has no newline and is not JSON.\n',
    );
    expect(status).toBe(0);
  });

  it('is inconclusive if the events that its clocks refer to never arrive', slow, async () => {
    const clocks = write('clocks.ndjson', linesOf('paxos-clock-forgotten-promise/a1.ndjson'));
    const { status, stderr } = await interrupted([clocks]);
    // Until the interrupt, the other processes' events may still arrive.
    expect(stderr).toMatch(/^synod: clocks\.ndjson:2: clock: this event depends on event 1 of process "p\d"/);
    expect(status).toBe(2);
  });

  it('is inconclusive if the timeout expires first', slow, async () => {
    const file = write('late.ndjson', chosen);
    const { status, stdout, stderr } = await follow([file, '--timeout', '1']).ended;
    // On a busy machine, the timeout can expire while the model is opened.
    expect(stderr).toMatch(/^synod: (?:late\.ndjson: )?timed out .*[iI]ncrease --timeout\.?\n$/);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  });

  it('is inconclusive if it diverges after a corrupt line', slow, async () => {
    const map = write('map.json', '{"map":1,"spec":"Paxos","lines":[{"action":"$.step"}]}');
    const file = write('damaged.log', ['{"step":"Phase1a","took":NaN}', '{"step":"Phase1b"}']);
    const { status, stderr } = await follow([file, '--map', map, '--model', 'MCPaxosTiny']).ended;
    expect(stderr).toContain('damaged.log:1 was skipped');
    expect(status).toBe(2);
  });

  it('is rejected at an invalid line', slow, async () => {
    const file = write('bad.ndjson', chosen);
    const { ended } = follow([file]);
    appendFileSync(join(dir, file), '{"action":"Nxt"}\n');
    const { status, stdout, stderr } = await ended;
    expect(stderr).toBe(
      'synod: bad.ndjson:5: action: MCConsensus has no action Nxt (did you mean Next?); its only action is Next.\n',
    );
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  });
});

describe('standard input that stays open', () => {
  it('is followed until it diverges', slow, async () => {
    const { child, ended } = follow(['-']);
    child.stdin?.write(`${chosenTwice.join('\n')}\n`);
    const { status, stdout } = await ended;
    expect(rows(stdout)).toEqual(['- Consensus MCConsensus, compiled 2 1 spec diverges']);
    expect(status).toBe(1);
  });

  it('is abandoned when the timeout expires', slow, async () => {
    const { child, ended } = follow(['-', '--timeout', '4']);
    child.stdin?.write(`${chosen.join('\n')}\n`);
    const { status, stderr } = await ended;
    expect(stderr).toMatch(/^synod: standard input: timed out after \d events?; increase --timeout\n$/);
    expect(status).toBe(2);
  });
});

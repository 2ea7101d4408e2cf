// @module-tag linux
import { ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { supervise } from '../../src/supervise.js';
import { main, spawnSynod } from '../synod.js';

function write(files: Record<string, string>): string {
  const dir = mkdtempSync(join(tmpdir(), 'synod-long-run-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(dir, name), content);
  return dir;
}

function model(definitions: string, cfg: string): string {
  const module = `---- MODULE M ----\nEXTENDS Naturals, Sequences, TLC\nVARIABLE x\n${definitions}\n====\n`;
  return join(write({ 'M.tla': module, 'M.cfg': `INIT Init NEXT Next ${cfg}` }), 'M.tla');
}

describe('running out of memory', () => {
  const withHeap = (megabytes: number, ...args: string[]) => {
    const run = spawnSynod(['explore', ...args, '--json'], {
      env: { NODE_OPTIONS: `--max-old-space-size=${megabytes}` },
    });
    return { ...run, result: JSON.parse(run.stdout) };
  };
  const onlyTheReason = expect.stringMatching(
    /^(?:synod: progress .*\n)*synod: M: inconclusive: out of memory\n$/,
  );
  const tripling = "Init == x = <<0>>\nNext == x' = x \\o x \\o x\nLong == Len(x) > 0\nShort == Len(x) < 9";

  it.each(['1', '2'])('reports the counts when many small values fill the heap (%s threads)', (workers) => {
    const file = model(
      "Init == x = <<>>\nNext == \\E v \\in 1..4 : x' = Append(x, v)\nInv == Len(x) < 99",
      'INVARIANT Inv',
    );
    const { status, stderr, result } = withHeap(64, file, '--workers', workers);
    expect({ status, stderr }).toEqual({ status: 2, stderr: onlyTheReason });
    expect(result).toMatchObject({ outcome: 'memory', exitCode: 2 });
    expect(result.distinct).toBeGreaterThan(10_000);
    expect(result.depth).toBeGreaterThan(6);
    expect(result.unchecked).toContainEqual(expect.objectContaining({ name: 'Inv' }));
    expect(result.memoryLimit).toEqual({ kind: 'heap', bytes: 64 * 2 ** 20 });
    expect(result.instead[0].command).toMatch(/^NODE_OPTIONS=--max-old-space-size=\d+ synod check /);
  });

  it('names the share that the states have filled, and offers only what gets further', () => {
    const dials =
      "Init == x = [i \\in 1..12 |-> 0]\nNext == \\E i \\in 1..12 : x' = [x EXCEPT ![i] = (@ + 1) % 8]";
    const file = model(dials, '');
    const dir = write({ 'small.cjs': "require('node:os').totalmem = () => 16 * 2 ** 20;" });
    const env = { NODE_OPTIONS: `--require "${join(dir, 'small.cjs')}"` };
    const run = (...flags: string[]) =>
      spawnSynod(['explore', file, '--workers', '1', ...flags], { env }).stdout;
    const half = JSON.parse(run('--json'));
    expect(half).toMatchObject({
      exitCode: 2,
      memoryLimit: { kind: 'states', bytes: 8 * 2 ** 20 },
      instead: [/ --workers 1 --memory 80$/, / --engine tlc$/].map((end) => ({
        command: expect.stringMatching(end),
      })),
    });
    expect(JSON.parse(run('--json', '--memory', '80')).distinct).toBeGreaterThan(half.distinct);
    const all = run('--memory', '100');
    expect(all).toMatch(/limit .* 16 MiB/);
    expect(all).not.toContain('--memory');
  });

  it('reports the counts when one value makes V8 abort', () => {
    const { status, stderr, result } = withHeap(500, model(tripling, 'INVARIANT Long'));
    expect({ status, stderr }).toEqual({ status: 2, stderr: onlyTheReason });
    expect(result).toMatchObject({ outcome: 'memory', checked: { invariants: [] } });
    expect(result.distinct).toBeGreaterThan(0);
  });

  it('keeps the violation that --continue has found', () => {
    const { status, result } = withHeap(100, model(tripling, 'INVARIANTS Long Short'), '--continue');
    expect(status).toBe(1);
    expect(result.violations).toMatchObject([{ name: 'Short', path: { length: 3 } }]);
    expect(result.warnings).toContain('there may be more violations: the search ran out of memory');
  });

  it('keeps the checks that were decided before a later phase', () => {
    const definitions = `Init == x = 0\nNext == x' = 1 - x\nInv == x < 2
      RECURSIVE Grow(_)\nGrow(s) == IF s = <<>> THEN TRUE ELSE Grow(s \\o s \\o s)\nPost == Grow(<<TLCGet("distinct")>>)`;
    const { status, result } = withHeap(100, model(definitions, 'INVARIANT Inv POSTCONDITION Post'));
    expect(status).toBe(2);
    expect(result).toMatchObject({ distinct: 2, checked: { invariants: ['Inv'], postconditions: [] } });
    expect(result.unchecked).toMatchObject([{ name: 'Post', reason: 'out of memory' }]);
  });
});

describe.runIf(process.platform === 'linux')('a signal', () => {
  const endless = `Init == x = 0\nNext == x' = x + 1 /\\ (x = 9 => PrintT("begun"))`;
  const forever = `PrintT("begun") /\\ \\A a, b, c \\in 1..100000 : a + b + c > least`;

  /** Resolves once the specification has printed its line. */
  async function start(file: string) {
    const command = spawn(process.execPath, [main, 'explore', file, '--json'], { detached: true });
    const pid = command.pid as number;
    const stdout = text(command.stdout);
    const closed = once(command, 'close');
    await once(command.stderr, 'data');
    const search = Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'));
    onTestFinished(() => void (existsSync(`/proc/${search}`) && process.kill(search, 'SIGKILL')));
    const end = async () => ({ status: (await closed)[0], ...JSON.parse((await stdout) || '{}') });
    return { pids: { command: pid, group: -pid, search }, end };
  }

  it.each([
    ['SIGINT', 'command'],
    ['SIGINT', 'group'],
    ['SIGTERM', 'command'],
    ['SIGTERM', 'group'],
    ['SIGTERM', 'search'],
  ] as const)('%s to the %s ends the search with its counts', async (signal, target) => {
    const { pids, end } = await start(model(endless, ''));
    process.kill(pids[target], signal);
    expect(await end()).toMatchObject({
      status: 130,
      exitCode: 130,
      outcome: 'cancelled',
      distinct: expect.any(Number),
    });
  });

  it('to the command and then to its group, as from timeout, lets the search print its own result', async () => {
    const { pids, end } = await start(model(endless, ''));
    // The search must not finish between the two signals.
    process.kill(pids.search, 'SIGSTOP');
    for (const target of [pids.command, pids.group]) {
      process.kill(target, 'SIGTERM');
      // Signals that are pending together would merge.
      while (/^ShdPnd:.*[1-9a-f]/m.test(readFileSync(`/proc/${pids.command}/status`, 'utf8')));
    }
    process.kill(pids.search, 'SIGCONT');
    expect(await end()).toMatchObject({ status: 130, outcome: 'cancelled', warnings: [] });
  });

  it('interrupts a phase after the search, and keeps what the search decided', async () => {
    const definitions = `Init == x = 0\nNext == x' = 1 - x\nInv == x < 2\nPost == LET least == TLCGet("distinct") IN ${forever}`;
    const { pids, end } = await start(model(definitions, 'INVARIANT Inv POSTCONDITION Post'));
    process.kill(pids.command, 'SIGTERM');
    expect(await end()).toMatchObject({
      status: 130,
      distinct: 2,
      checked: { invariants: ['Inv'], postconditions: [] },
      unchecked: [{ name: 'Post', reason: 'interrupted' }],
    });
  });

  it.each([
    ['INVARIANT Inv POSTCONDITION Post', 'Inv'],
    ['PROPERTY Live POSTCONDITION Post', 'Live'],
  ])('keeps a violation that was found before it (%s)', async (cfg, name) => {
    const definitions = `Init == x = 0\nNext == x' = 1 - x\nInv == x < 1\nLive == <>(x = 2)
Post == LET least == TLCGet("distinct") IN ${forever}`;
    const { pids, end } = await start(model(definitions, cfg));
    process.kill(pids.command, 'SIGTERM');
    expect(await end()).toMatchObject({ status: 1, name, checked: { postconditions: [] } });
  });

  it('that kills the search still leaves a result', async () => {
    const { pids, end } = await start(model(endless, ''));
    process.kill(pids.search, 'SIGKILL');
    expect(await end()).toMatchObject({
      status: 2,
      outcome: 'memory',
      memoryLimit: { kind: 'machine' },
      instead: [{ command: expect.stringMatching(/--engine tlc$/) }],
    });
  });

  it('that crashes the search is an internal error, never a verdict', async () => {
    const { pids, end } = await start(model(endless, ''));
    process.kill(pids.search, 'SIGUSR2');
    expect(await end()).toMatchObject({ status: 2, error: expect.stringContaining('internal error') });
  });

  it('that kills the command ends the search too, even in an endless evaluation', async () => {
    const { pids, end } = await start(
      model(`Init == x = 0\nNext == LET least == x IN x' = x /\\ ${forever}`, ''),
    );
    process.kill(pids.command, 'SIGKILL');
    // The search shares the command's output, which closes only when both have ended.
    expect(await end()).toEqual({ status: null });
  });
});

it.runIf(process.platform === 'linux').each(['/dev/fd/3 3<"$3"', '/proc/self/fd/4 4<"$3"', '<(cat "$3")'])(
  'reads the cfg file from %s, and is still supervised',
  (source) => {
    const file = model("Init == x = <<0>>\nNext == x' = x \\o x \\o x", '');
    const script = `"$0" --max-old-space-size=100 "$1" explore "$2" --json --config ${source}`;
    const args = ['-c', script, process.execPath, main, file, file.replace(/tla$/, 'cfg')];
    const { stdout } = spawnSync('bash', args, { encoding: 'utf8' });
    expect(JSON.parse(stdout)).toMatchObject({ exitCode: 2, outcome: 'memory' });
  },
);

it('saves a counterexample to a pipe', () => {
  const file = model("Init == x = 0\nNext == x' = 41\nInv == x = 0", 'INVARIANT Inv');
  const script = '"$0" "$1" explore "$2" --save-trace >(cat) >/dev/null';
  const run = spawnSync('bash', ['-c', script, process.execPath, main, file], { encoding: 'utf8' });
  expect(run).toMatchObject({ status: 1, stdout: expect.stringContaining('"x":41') });
});

describe('the supervisor', () => {
  const send = (message: object) => `fs.writeSync(4, ${JSON.stringify(`${JSON.stringify(message)}\n`)});`;
  const script = (code: string) => ({
    entry: join(write({ 'child.cjs': `const fs = require('fs');\n${code}` }), 'child.cjs'),
  });
  const captureStderr = () => {
    const spy = vi.spyOn(process.stderr, 'write').mockImplementation(() => true);
    onTestFinished(() => spy.mockRestore());
    return () => spy.mock.calls.map(([chunk]) => String(chunk));
  };

  it('logs the last status every minute, although the command is silent', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const lines = captureStderr();
    const done = join(write({}), 'done');
    const ended = supervise(
      script(`${send({ type: 'progress', status: 'depth 7' })}
        const timer = setInterval(() => {
          if (!fs.existsSync(${JSON.stringify(done)})) return;
          clearInterval(timer);
          ${send({ type: 'exit', exitCode: 1 })}
        }, 5);`),
    );
    while (!lines().at(-1)?.endsWith(' s: depth 7\n')) {
      const { length } = lines();
      vi.advanceTimersByTime(60_000);
      expect(lines().length).toBeGreaterThan(length);
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    writeFileSync(done, '');
    expect(await ended).toBe(1);
  });

  it.each<[NodeJS.Signals, NodeJS.Signals, number, NodeJS.Signals[]]>([
    ['SIGTERM', 'SIGTERM', 0, ['SIGTERM']],
    ['SIGTERM', 'SIGTERM', 2000, ['SIGTERM']],
    ['SIGINT', 'SIGINT', 0, ['SIGINT']],
    ['SIGINT', 'SIGINT', 600, ['SIGINT', 'SIGHUP']],
    ['SIGTERM', 'SIGINT', 600, ['SIGTERM', 'SIGHUP']],
  ])('given %s, and %s after %i ms, sends %j', async (first, second, delayMs, expected) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] });
    const kill = vi.spyOn(ChildProcess.prototype, 'kill').mockReturnValue(true);
    onTestFinished(() => {
      vi.useRealTimers();
      kill.mockRestore();
    });
    const ended = supervise(script(send({ type: 'exit', exitCode: 130 })));
    const deliver = (signal: NodeJS.Signals) => process.listeners(signal).at(-1)?.(signal);
    deliver(first);
    vi.advanceTimersByTime(delayMs);
    deliver(second);
    vi.advanceTimersByTime(1000);
    expect(kill.mock.calls.flat()).toEqual(expected);
    expect(await ended).toBe(130);
  });

  it.each([0, 1])('does not take exit code %i without a result for a verdict', async (code) => {
    const error = vi.spyOn(console, 'error').mockImplementation(() => {});
    onTestFinished(() => error.mockRestore());
    expect(await supervise(script(`process.exit(${code})`))).toBe(2);
  });
});

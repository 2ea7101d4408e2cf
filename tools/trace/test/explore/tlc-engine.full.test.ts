// @module-tag tlc
// @module-tag linux
import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freeAddress } from '@synod/testing';
import { findTlc } from '@synod/tlc';
import { describe, expect, it, onTestFinished } from 'vitest';
import { expectOneLine, main, synod, withFolder } from '../synod.js';

const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);

const ring = `Init == n = 0
Next == n' = (n + 1) % 50
Spec == Init /\\ [][Next]_n /\\ WF_n(Next)
Small == n < 3
Returns == []<>(n = 0)
Settles == <>[](n = 0)
Rises == [][n' > n]_n`;

function write(dir: string, definitions: string, cfg: string, modules = ''): void {
  const text = `---- MODULE M ----\nEXTENDS Integers, TLC${modules}\nVARIABLE n\n${definitions}\n====\n`;
  writeFileSync(join(dir, 'M.tla'), text);
  writeFileSync(join(dir, 'M.cfg'), cfg);
}

const onTlc = ['explore', 'M.tla', '--engine', 'tlc'];

interface Started {
  readonly child: ChildProcessWithoutNullStreams;
  readonly output: { stdout: string; stderr: string };
  readonly exit: Promise<unknown[]>;
  /** Resolves once the stream has had the text. */
  readonly until: (stream: 'stdout' | 'stderr', text: RegExp) => Promise<void>;
  /** Kills the command and its Java process. */
  readonly kill: () => void;
}

function start(dir: string, args: readonly string[]): Started {
  const child = spawn(process.execPath, [main, ...args], {
    cwd: dir,
    detached: true,
    env: { ...process.env, TMPDIR: dir },
  });
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].on('data', (data: Buffer) => (output[name] += data.toString()));
  const exit = once(child, 'close');
  const kill = (): void => {
    if (child.exitCode === null && child.signalCode === null) process.kill(-(child.pid as number), 'SIGKILL');
  };
  onTestFinished(kill);
  const until: Started['until'] = async (stream, text) => {
    const ended = exit.then(() => 'ended');
    while (!text.test(output[stream]))
      if ((await Promise.race([once(child[stream], 'data'), ended])) === 'ended') break;
    expect(output[stream]).toMatch(text);
  };
  return { child, output, exit, until, kill };
}

it.each([
  [['--limit', '9'], /does not support --limit/],
  [['--memory', '80'], /does not support --memory/],
  [['--no-memo'], /does not support --no-memo/],
  [['--recover'], /requires --checkpoint/],
  [['--distributed', '0.0.0.0'], /every interface/],
  [['--distributed', '127.0.0.1'], /does not support ACTION_CONSTRAINT/],
])('refuses %j', (flags, message) =>
  withFolder(async (cwd) => {
    write(cwd, `${ring}\nUp == n' > n`, 'SPECIFICATION Spec ACTION_CONSTRAINT Up');
    expectOneLine(await synod([...onTlc, ...flags], { cwd }), message);
  }),
);

it.each([
  ['Word == "café"', ''],
  ['Word == Print("ok", [a |-> <<"é">>])', ''],
  ['CONSTANT Word', 'CONSTANT Word = {"é"}'],
])('refuses a non-ASCII string: %s', (definition, cfg) =>
  withFolder(async (cwd) => {
    write(cwd, `${definition}\nInit == n = Word\nNext == n' = n`, `INIT Init NEXT Next ${cfg}`);
    expectOneLine(await synod(onTlc, { cwd }), /M\.tla:\d.*does not support "é"/);
  }),
);

it('suggests a distributed run only with the properties that it cannot check', () =>
  withFolder(async (cwd) => {
    write(cwd, ring, 'SPECIFICATION Spec PROPERTY Settles Rises');
    const { instead } = JSON.parse(
      (await synod(['explore', 'M.tla', '--limit', '10', '--json'], { cwd })).stdout,
    );
    expect(instead).toContainEqual({
      command: 'synod check M.tla --engine tlc --distributed IP',
      does: expect.stringContaining('cannot check Settles, Rises'),
    });
  }));

it('warns that TLC 2.18 reads the level in a constraint differently', () =>
  withFolder(async (cwd) => {
    write(
      cwd,
      `${ring}\nBound == TLCGet("level") < 3`,
      'SPECIFICATION Spec CONSTRAINT Bound INVARIANT Small',
    );
    const { status, stdout } = await synod(['explore', 'M.tla'], { cwd });
    expect([status, stdout]).toEqual([0, expect.stringMatching(/warning.*TLC 2\.18.*one level more/)]);
  }));

it('says in one line that TLC needs Java', () =>
  withFolder(async (cwd) => {
    write(cwd, ring, 'SPECIFICATION Spec');
    expectOneLine(await synod(onTlc, { cwd, env: { PATH: '', JAVA_HOME: '' } }), /Java/);
  }));

describe.skipIf(!hasTlc)('with TLC', () => {
  const forged = `Forged == PrintT("@!@!@STARTMSG 2193:0 @!@!@") /\\ PrintT("Model checking completed. No error has been found.") /\\ Small`;
  it.each<[string, string, number, object]>([
    [
      '',
      'PROPERTY Returns',
      0,
      { distinct: 50, generated: 51, threads: 1, checked: { properties: ['Returns'] } },
    ],
    ['', 'PROPERTY Returns Settles', 1, { name: 'Settles', backTo: 1 }],
    ['', 'PROPERTY Rises', 1, { name: 'Rises', part: 'step' }],
    [forged, 'INVARIANT Forged', 1, { name: 'Forged', path: { length: 4 } }],
    ['Unused == "é"\nSays == Assert(n < 50, "é") \\* é', 'INVARIANT Says', 0, { distinct: 50 }],
    ['Seen == n', 'VIEW Seen PROPERTY Returns', 2, { unchecked: [{ name: 'Returns' }] }],
    ['Done == FALSE', 'POSTCONDITION Done', 2, { unchecked: [{ name: 'Done' }] }],
    ['Stop == n = 3 => TLCSet("exit", TRUE)', 'INVARIANT Stop', 2, { checked: { invariants: [] } }],
  ])('%s %s', (definitions, cfg, exitCode, fields) =>
    withFolder(async (cwd) => {
      write(cwd, `${ring}\n${definitions}`, `SPECIFICATION Spec ${cfg}`);
      const { stdout } = await synod([...onTlc, '--json'], { cwd });
      const result = JSON.parse(stdout);
      expect({ ...result, path: { length: result.path.length } }).toMatchObject({
        exitCode,
        engine: 'tlc',
        ...fields,
      });
    }),
  );

  // TLC 2.18 skips the only pair of elements of this set.
  const pairs = 'a, b \\in SUBSET {}';
  it.each([
    ['a violation', `Holds == \\A ${pairs} : Small`, 'SPECIFICATION Spec INVARIANT Holds', 1, /missed this/],
    [
      'states, of which there are too many for the cross-check',
      `Climb == n' = IF \\E ${pairs} : n >= 0 THEN n + 1 ELSE n`,
      'INIT Init NEXT Climb',
      2,
      /TLC found 1 distinct states, but Synod finds at least 100,00/,
    ],
  ])('does not pass if TLC misses %s', (_, definitions, cfg, exitCode, message) =>
    withFolder(async (cwd) => {
      write(cwd, `${ring}\n${definitions}`, cfg);
      const { status, stdout, stderr } = await synod(onTlc, { cwd });
      expect([status, stdout + stderr]).toEqual([exitCode, expect.stringMatching(message)]);
    }),
  );

  it('lists what lies beyond the cross-check, and calls no premise unreached that may be true there', () =>
    withFolder(async (cwd) => {
      const tree = `Init == n = 1\nNext == n' \\in {(2 * n) % 110000, (2 * n + 1) % 110000}\nLate == n = 109999 => n > 0`;
      write(cwd, tree, 'INIT Init NEXT Next INVARIANT Late');
      expect(JSON.parse((await synod([...onTlc, '--json'], { cwd })).stdout)).toMatchObject({
        exitCode: 0,
        unchecked: [
          { kind: 'search', name: expect.stringContaining('vacuity') },
          { kind: 'comparison', status: 'waived' },
        ],
      });
    }));

  it('confirms a temporal property that an unknown jar of TLC 2.18 checked with two threads', () =>
    withFolder(async (cwd) => {
      write(cwd, ring, 'SPECIFICATION Spec PROPERTY Returns');
      const jar = Buffer.concat([readFileSync((await findTlc({ offline: true })).jar), Buffer.of(0)]);
      writeFileSync(join(cwd, 'tlc.jar'), jar);
      const env = {
        TLA2TOOLS_JAR: 'tlc.jar',
        SYNOD_TLC_SHA256: createHash('sha256').update(jar).digest('hex'),
      };
      const { status, stdout } = await synod([...onTlc, '--workers', '2'], { cwd, env });
      expect([status, stdout]).toEqual([0, expect.stringContaining('properties Returns')]);
    }));

  it('prints the JSON fields of the default engine', () =>
    withFolder(async (cwd) => {
      write(cwd, ring, 'SPECIFICATION Spec');
      const own = JSON.parse((await synod(['explore', 'M.tla', '--json'], { cwd })).stdout);
      const external = JSON.parse((await synod([...onTlc, '--json'], { cwd })).stdout);
      expect([own.engine, external.engine]).toEqual(['synod', 'tlc']);
      expect(Object.keys(external)).toEqual(Object.keys(own));
    }));

  const proofs =
    'USE FS_Subset\nTHEOREM IsFiniteSet({})\n<1>1 TRUE OBVIOUS\n<1> QED BY FS_EmptySet\nLEMMA TRUE';
  it('reads a cfg section of the module, and proofs that cite a bundled library', () =>
    withFolder(async (cwd) => {
      write(cwd, `${ring}\n${proofs}`, '', ', FiniteSetTheorems');
      appendFileSync(join(cwd, 'M.tla'), '---- CONFIG M ----\nSPECIFICATION Spec INVARIANT Small\n====\n');
      expect((await synod([...onTlc, '--cfg', 'M.tla'], { cwd })).status).toBe(1);
    }));

  it('never evaluates the placeholder of a native operator', () =>
    withFolder(async (cwd) => {
      write(
        cwd,
        `${ring}\nWritten == JsonSerialize("n.json", <<n>>)`,
        'SPECIFICATION Spec INVARIANT Written',
        ', Json',
      );
      const { status, stderr } = await synod(onTlc, { cwd });
      expect([status, stderr]).toEqual([
        2,
        expect.stringContaining('JsonSerialize of Json needs a Java override'),
      ]);
    }));

  it('gives TLC the bundled modules and --library', () =>
    withFolder(async (cwd) => {
      mkdirSync(join(cwd, 'lib'));
      writeFileSync(join(cwd, 'lib/Items.tla'), '---- MODULE Items ----\nItems == {1, 2, 3}\n====\n');
      const queue = "Init == n = SetToSeq(Items)\nNext == n' = Reverse(n)\nSame == ToSet(n) = Items";
      write(cwd, queue, 'INIT Init NEXT Next INVARIANT Same', ', SequencesExt, Items');
      for (const args of [['tlc', 'M.tla'], onTlc]) {
        const { exit, output } = start(cwd, [...args, '--library', 'lib']);
        expect([(await exit)[0], output.stdout]).toEqual([0, expect.stringContaining(' 2 distinct')]);
      }
    }));

  it('ends when TLC runs out of memory', () =>
    withFolder(async (cwd) => {
      write(cwd, "Init == n = <<0>>\nNext == n' = n \\o n \\o n", 'INIT Init NEXT Next', ', Sequences');
      const { stdout } = await synod([...onTlc, '--json'], { cwd, env: { JDK_JAVA_OPTIONS: '-Xmx32m' } });
      expect(JSON.parse(stdout)).toMatchObject({
        exitCode: 2,
        outcome: 'memory',
        memoryLimit: { kind: 'java-heap', bytes: 32 * 2 ** 20 },
        instead: [{ command: 'JDK_JAVA_OPTIONS=-Xmx64m synod check M.tla --engine tlc' }],
      });
    }));

  it.runIf(process.platform === 'linux')('gives TLC a cfg file that comes from a pipe', () =>
    withFolder(async (cwd) => {
      write(cwd, ring, 'SPECIFICATION Spec INVARIANT Small');
      const args = ['-c', '"$@" --json --cfg <(cat M.cfg)', 'bash', process.execPath, main, ...onTlc];
      const { stdout } = spawnSync('bash', args, { cwd, encoding: 'utf8' });
      expect(JSON.parse(stdout)).toMatchObject({ exitCode: 1, name: 'Small' });
    }),
  );

  it.runIf(process.platform === 'linux')('ends TLC and removes its states if the search process dies', () =>
    withFolder(async (cwd) => {
      const childrenOf = (pid: string | number | undefined): string[] =>
        readdirSync(`/proc/${pid}/task`).flatMap(
          (task) => readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8').match(/\d+/g) ?? [],
        );
      // A long queue has pool files, and the next checkpoint may keep arriving before they are complete.
      write(cwd, "Init == n = 1\nNext == n' = n + 1 /\\ \\A i \\in 1..999 : i > -n", 'INIT Init NEXT Next');
      const run = start(cwd, [...onTlc, '--checkpoint', 'saved', '--checkpoint-every', '0.001']);
      await run.until('stderr', /checkpoint written/);
      const [search] = childrenOf(run.child.pid);
      const [java] = childrenOf(search);
      const commandLine = (): Promise<string> => readFile(`/proc/${java}/cmdline`, 'utf8').catch(() => '');
      onTestFinished(
        async () => void ((await commandLine()) !== '' && process.kill(Number(java), 'SIGKILL')),
      );
      expect(await commandLine()).toContain('tlc2.TLC');
      process.kill(Number(search), 'SIGKILL');
      expect((await run.exit)[0]).toBe(2);
      expect(readdirSync(cwd).filter((name) => /^synod-\w+$/.test(name))).toEqual([]);
      await expect.poll(commandLine, { timeout: 30_000 }).toBe('');
    }),
  );

  it('recovers from a checkpoint of the same files and checks, and from no other', () =>
    withFolder(async (cwd) => {
      const endless = `Init == n = 0
Next == n' = n + 1 /\\ \\A i \\in 1..999 : i > -n
Spec == Init /\\ [][Next]_n /\\ WF_n(Next)
Ends == <>(n < 0)
Natural == n >= 0`;
      const cfg = 'SPECIFICATION Spec INVARIANT Natural PROPERTY Ends';
      write(cwd, endless, cfg);
      const args = [...onTlc, '--checkpoint', 'saved'];
      const first = start(cwd, [...args, '--checkpoint-every', '0.001']);
      await first.until('stderr', /leaves Ends unchecked.*checkpoint written/s);
      expectOneLine(await synod([...args, '--recover'], { cwd }), /is using this directory/);
      // If TLC outlived the command, it would keep the directory locked.
      first.child.kill('SIGKILL');
      await first.exit;
      expect(await synod(args, { cwd })).toMatchObject({
        status: 2,
        stderr: expect.stringContaining('continue with --recover'),
      });
      expectOneLine(await synod([...args, '--recover', '--check', 'none'], { cwd }), /--check/);
      write(cwd, `${endless} /\\ n # 1`, cfg);
      expectOneLine(await synod([...args, '--recover'], { cwd }), /differs in: M\.tla/);
      write(cwd, endless, cfg);
      const second = start(cwd, [...args, '--recover']);
      await second.until('stderr', /Recovery completed\. [1-9]\d* states examined\. 1 states on queue/);
      second.child.kill('SIGINT');
      expect((await second.exit)[0]).toBe(130);
      expect(second.output.stdout).toMatch(/property Ends: after a recovery/);
      expect(second.output.stdout).toMatch(/[1-9][\d,]* distinct/);
    }));

  it.runIf(process.platform === 'linux')(
    'refuses a damaged checkpoint, and keeps one after a write error',
    () =>
      withFolder(async (cwd) => {
        write(cwd, "Init == n \\in 1..30000\nNext == n' = n + 30000", 'INIT Init NEXT Next');
        const args = [...onTlc, '--checkpoint', 'saved'];
        const first = start(cwd, [...args, '--checkpoint-every', '0.001', '--workers', '1']);
        await first.until('stderr', /checkpoint written/);
        first.child.kill('SIGINT');
        await first.exit;
        const snapshots = join(cwd, 'saved/tlc-snapshots');
        const snapshot = join(snapshots, readdirSync(snapshots).join());
        const [pool = ''] = readdirSync(snapshot).toSorted((a, b) =>
          a.localeCompare(b, 'en', { numeric: true }),
        );
        expect(pool).toMatch(/^\d+$/);
        for (const name of [pool, 'queue.chkpt', 'vars.chkpt', 'M-0.chkpt', 'M-0.st']) {
          const bytes = readFileSync(join(snapshot, name));
          writeFileSync(join(snapshot, name), bytes.with(7, bytes.readUInt8(7) ^ 1));
          expectOneLine(await synod([...args, '--recover'], { cwd }), /incomplete or damaged/);
          writeFileSync(join(snapshot, name), bytes);
        }
        // TLC gets through a million more states first, and so deletes the pool files of the checkpoint.
        const kilobytes = Math.ceil(statSync(join(snapshot, 'M-0.st')).size / 1024) + 14_000;
        const limited = [
          '-c',
          `ulimit -f ${kilobytes}; "$@" --recover`,
          'bash',
          process.execPath,
          main,
          ...args,
        ];
        const failed = spawnSync('bash', limited, { cwd, encoding: 'utf8' });
        expect([failed.status, failed.stderr]).toEqual([
          2,
          expect.stringMatching(/add --recover.*File too large/s),
        ]);
        const again = spawnSync('bash', limited, { cwd, encoding: 'utf8' });
        expect(again.stderr).toMatch(/Recovery completed.*File too large/s);
      }),
  );

  it('finds every state although one of two workers is killed, and passes no property', () =>
    withFolder(async (cwd) => {
      // The worker that reaches this state prints more than a pipe holds, and blocks while nobody reads.
      const gate = `Gate == n = 9 => \\A i \\in 1..9000 : PrintT("gate ${'.'.repeat(500)}")`;
      write(cwd, `${ring}\n${gate}`, 'SPECIFICATION Spec INVARIANT Gate PROPERTY Settles Rises');
      const address = await freeAddress();
      const worker = ['tlc-worker', address, '--bind', '127.0.0.1', '--workers', '1'];
      const server = start(cwd, [...onTlc, '--distributed', address, '--json']);
      await server.until('stderr', /waiting for workers/);
      const first = start(cwd, worker);
      await first.until('stdout', /"gate/);
      first.child.stdout.pause();
      const second = start(cwd, worker);
      await server.until('stderr', /joined.*joined/s);
      first.kill();
      await server.exit;
      expect(server.output.stderr).toMatch(/without authentication.*was lost/s);
      expect(JSON.parse(server.output.stdout)).toMatchObject({
        exitCode: 2,
        distinct: 50,
        checked: { invariants: ['Gate'], properties: [], deadlock: true },
        unchecked: [
          ...['Settles', 'Rises'].map((name) => ({ name, status: 'undecided' })),
          { kind: 'search', name: expect.stringContaining('vacuity') },
        ],
      });
      expect((await second.exit)[0]).toBe(0);
    }));

  it.each([
    ['exit', 'Typed', { exitCode: 0, distinct: 3125 }],
    ['getCacheRateRatio', 'Typed', { exitCode: 0, distinct: 3125 }],
    ['exit', 'NotTop', { exitCode: 1, name: 'NotTop' }],
    ['getNextStates', 'Typed', { exitCode: 130, checked: { invariants: [] } }],
  ])('keeps only a finished result if its worker dies in %s (%s)', (method, invariant, expected) =>
    withFolder(async (cwd) => {
      const dials = `Init == n = [i \\in 1..5 |-> 0]
Next == \\E i \\in 1..5 : n' = [n EXCEPT ![i] = (@ + 1) % 5]
Typed == n \\in [1..5 -> 0..4]
NotTop == \\E i \\in 1..5 : n[i] # 4`;
      write(cwd, dials, `INIT Init NEXT Next INVARIANT ${invariant}`);
      const address = await freeAddress();
      const server = start(cwd, [...onTlc, '--distributed', address, '--json']);
      await server.until('stderr', /waiting for workers/);
      const { java, jar } = await findTlc({ offline: true });
      const opens = ['server', 'transport'].map((name) => `--add-opens=java.rmi/sun.rmi.${name}=ALL-UNNAMED`);
      const source = fileURLToPath(new URL('DyingWorker.java', import.meta.url));
      const args = [...opens, `-Djava.io.tmpdir=${cwd}`, '-cp', jar, source, address, method];
      const worker = spawn(java, args, { stdio: ['ignore', 'ignore', 'inherit'] });
      onTestFinished(() => void worker.kill('SIGKILL'));
      expect((await once(worker, 'close'))[0]).toBe(9);
      if (method === 'getNextStates') {
        // States remain, so the server waits for another worker.
        await server.until('stderr', /was lost/);
        server.child.kill('SIGINT');
      }
      await server.exit;
      expect(JSON.parse(server.output.stdout)).toMatchObject(expected);
    }),
  );

  it('admits a worker that starts before the server, and ends one that starts after the run', () =>
    withFolder(async (cwd) => {
      write(cwd, ring, 'SPECIFICATION Spec');
      const address = await freeAddress();
      const worker = ['tlc-worker', address, '--bind', '127.0.0.1', '--workers', '1'];
      const early = start(cwd, worker);
      await early.until('stdout', /TLC Worker/);
      const server = start(cwd, [...onTlc, '--distributed', address]);
      expect([(await server.exit)[0], (await early.exit)[0]]).toEqual([0, 0]);
      const late = start(cwd, [...worker, '--wait', '0.1']);
      expect([(await late.exit)[0], late.output.stderr]).toEqual([2, expect.stringContaining('--wait')]);
    }));

  it('reports the violation that a worker finds, with its whole path', () =>
    withFolder(async (cwd) => {
      write(cwd, ring, 'SPECIFICATION Spec INVARIANT Small');
      const address = await freeAddress();
      const server = start(cwd, [...onTlc, '--distributed', address, '--json']);
      await server.until('stderr', /waiting for workers/);
      await Promise.all([server.exit, start(cwd, ['tlc-worker', address, '--bind', '127.0.0.1']).exit]);
      const { exitCode, name, path } = JSON.parse(server.output.stdout);
      expect([exitCode, name, path.length]).toEqual([1, 'Small', 4]);
    }));
});

it.skipIf(!hasTlc).each([
  ['n = 7', 49, 0],
  ['n = 50', 49, 1],
  ['n = -1', 100_100, 2],
])('decides _POSSIBLE %s only if the cross-check covers 0..%i', (goal, last, status) =>
  withFolder(async (dir) => {
    write(
      dir,
      `Init == n \\in 0..${last}\nNext == n' = n\nGoal == ${goal}`,
      'INIT Init NEXT Next _POSSIBLE Goal',
    );
    expect(await synod(onTlc, { cwd: dir })).toMatchObject({
      status,
      stdout: expect.stringMatching(/possible Goal/i),
    });
  }),
);

// The twins of option-twins.long.test.ts that need the solver, TLC, threads or a patched copy of the command.
// @module-tag tlc
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { temporaryDir, writeFiles } from '@synod/testing';
import { findTlc } from '@synod/tlc';
import { describe, expect, it, onTestFinished } from 'vitest';
import { main, type Run, synod, synodWith } from './synod.js';

const hasTlc = await findTlc({ offline: true }).then(Boolean, () => false);
const slow = { timeout: 240_000 };

const tla = (name: string, body: string): string =>
  `---- MODULE ${name} ----\nEXTENDS Naturals\n${body}\n====\n`;
const lines = (...values: readonly unknown[]): string =>
  values.map((value) => `${JSON.stringify(value)}\n`).join('');

function expectRun({ status, stdout, stderr }: Run, expected: number, cause: string): void {
  expect(status, stdout + stderr).toBe(expected);
  expect(stdout + stderr).toContain(cause);
}

/** Appends of different values, all at once, and a read that no order of them explains. */
const appends = (count: number): string =>
  lines(
    ...['invoke', 'ok'].flatMap((type) =>
      Array.from({ length: count }, (_, value) => ({ process: value, type, f: 'append', value })),
    ),
    ...['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'read', value: 'none' })),
  );

const files = {
  'Pair.tla': tla(
    'Pair',
    String.raw`VARIABLES a, b
Init == a = FALSE /\ b = FALSE
Next == (a' = TRUE /\ b' = b) \/ (a /\ b' = TRUE /\ a' = a)
Spec == Init /\ [][Next]_<<a, b>>
Ordered == b => a
Never == ~b
THEOREM Right == Spec => []Ordered
THEOREM Wrong == Spec => []Never`,
  ),
  // `Mutex` holds, but is not inductive.
  'Lock.tla': tla(
    'Lock',
    String.raw`CONSTANT Client
VARIABLES free, holders
TypeOK == free \in BOOLEAN /\ holders \subseteq Client
Init == free = TRUE /\ holders = {}
Take(c) == free /\ free' = FALSE /\ holders' = holders \cup {c}
Drop(c) == c \in holders /\ free' = TRUE /\ holders' = holders \ {c}
Next == \E c \in Client : Take(c) \/ Drop(c)
Spec == Init /\ [][Next]_<<free, holders>>
Mutex == \A c, d \in holders : c = d
Unused == holders = {}`,
  ),
  'Lock.cfg': 'CONSTANT Client = {c1, c2, c3} SPECIFICATION Spec',
  'specs/Dial.tla': tla(
    'Dial',
    String.raw`VARIABLE n
Init == n = 0
Up == n < 2 /\ n' = n + 1
Reset == n = 2 /\ n' = 0
Next == Up \/ Reset`,
  ),
  'specs/Dial.cfg': 'INIT Init NEXT Next',
  'lap.ndjson': lines({ trace: 1, spec: 'Dial' }, { action: 'Up' }, { action: 'Up' }, { action: 'Reset' }),
  'early.ndjson': lines({ trace: 1, spec: 'Dial' }, { action: 'Up' }, { action: 'Reset' }),
  'list.js': `export default {
  name: 'list',
  init: '',
  step: (list, f, value, result) => (f === 'append' ? list + ' ' + value : result === list ? list : undefined),
};`,
  'package.json': '{"type":"module"}',
  'one.json': lines(...['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'append', value: 1 }))),
  // No search gets through the 40! orders.
  'endless.json': appends(40),
};

const run = (command: string, cwd = writeFiles(files)): Promise<Run> => synod(command.split(' '), { cwd });

describe('synod prove', slow, () => {
  it('--theorem', async () => {
    expectRun(await run('prove Pair.tla --theorem Right'), 0, '1 theorem proved');
    expectRun(await run('prove Pair.tla --theorem Wrong'), 1, 'Never');
  });

  it('--deny', async () => {
    expectRun(await run('prove Pair.tla --theorem Right --deny suspicious'), 0, '1 theorem proved');
    expectRun(
      await run('prove Pair.tla --theorem Right --allow no-steps --deny suspicious'),
      2,
      'not allow unused-allowance',
    );
  });

  it('--infer', async () => {
    expectRun(await run('prove Lock.tla --invariant Mutex'), 1, 'Mutex');
    expectRun(await run('prove Lock.tla --invariant Mutex --infer'), 0, '1 theorem proved');
    expectRun(await run('prove Lock.tla --invariant Unused --infer'), 1, 'Unused');
  });
});

it('synod validate --models', slow, async () => {
  expectRun(await run('validate lap.ndjson --models specs'), 0, '2 passed');
  expectRun(await run('validate early.ndjson --models specs'), 1, 'Reset');
});

it('synod history --timeout', slow, async () => {
  const history = 'history --object list.js --max-configurations 999999999 --timeout';
  expectRun(await run(`${history} 9999 one.json --allow no-responses`), 0, 'no violation');
  expectRun(await run(`${history} 0.001 endless.json`), 2, 'timed out');
});

describe('synod drive', slow, () => {
  const args = ['drive', '--model', 'MCPaxosOne', '--roles'];
  /** No flag selects faulty roles, so the command is patched to replace a method of the acceptors. */
  const withAcceptors = (method: string) => ({
    package: 'trace',
    file: 'checker/drive/implementation.js',
    from: 'rolesAdapter(paxosModel(constants), { restart })',
    to: `rolesAdapter(paxosModel(constants), { restart, roles: await import('@synod/roles').then(
      ({ acceptor, proposer }) => ({ proposer, acceptor: (...args) => ({ ...acceptor(...args), ${method} }) })) })`,
  });

  it('--roles and --fresh', async () => {
    const deaf = withAcceptors('step: (state) => ({ state, effects: [] })');
    expectRun(await synod([...args, '--fresh']), 0, 'conforms');
    expectRun(await synodWith(deaf, [...args, '--fresh']), 1, 'Phase1b');
  });

  // drive-roles.long.test.ts has the passing twin.
  it('--restart', async () => {
    const forgetful = withAcceptors('restore: (state) => state');
    expectRun(await synodWith(forgetful, args), 0, 'conforms');
    expectRun(await synodWith(forgetful, [...args, '--restart']), 1, 'diverges');
  });
});

it.each(['validate', 'coverage'])('synod %s --fresh', slow, async (command) => {
  const check = (name: string) =>
    synod([command, `traces/executions/${name}.ndjson`, '--model', 'MCConsensus', '--fresh']);
  expectRun(await check('consensus'), 0, 'MCConsensus');
  expectRun(await check('consensus-two-values'), 1, 'diverges');
});

/** The transcription forbids a vote in the promised ballot. */
const strictVote = { package: 'paxos', file: 'Phase2b.js', from: 'm.bal >= at(', to: 'm.bal > at(' };

it('synod check --fresh', slow, async () => {
  const args = ['conform', 'MCPaxosOne', '--fresh'];
  expectRun(await synod(args), 0, 'MCPaxosOne');
  expectRun(await synodWith(strictVote, args), 1, 'Phase2b');
});

it('synod simulate --nodes and --workers', slow, async () => {
  // A second thread starts only for more than 50 seeds.
  const options = '--seeds 1..51 --faults none --nodes 2 --workers 2 --json'.split(' ');
  const args = ['simulate', ...options, '--save', join(temporaryDir(), 'failing.ndjson')];
  const [passing, failing] = [await synod(args), await synodWith(strictVote, args)];
  expectRun(passing, 0, 'conforms');
  expectRun(failing, 1, 'Phase2b');
  for (const { stdout } of [passing, failing]) expect(JSON.parse(stdout)).toMatchObject({ workers: 2 });
});

describe.skipIf(!hasTlc)('with TLC', slow, () => {
  /** Each of the states 1 to 199 costs `Work`. The state 201 is the last that the search finds. */
  const fan = (invariant: string): string =>
    writeFiles({
      'Fan.tla': tla(
        'Fan',
        String.raw`CONSTANT Work
VARIABLE n
Init == n = 0
Next == CASE n = 0 -> n' \in 1..200
          [] n >= 200 -> n' = 201
          [] OTHER -> n' = IF \A i \in 1..Work, j \in 1..1000 : i + j + n > 0 THEN n ELSE 0
Fits == n <= 201
Small == n <= 200`,
      ),
      'Fan.cfg': `CONSTANT Work = 1 INIT Init NEXT Next INVARIANT ${invariant}`,
    });
  const explore = 'explore Fan.tla --engine tlc --workers 1 --checkpoint saved';
  const verdicts = [
    ['Fits', 0, '202 distinct'],
    ['Small', 1, 'Small is violated'],
  ] as const;

  it.each(verdicts)('synod explore --checkpoint: %s', async (invariant, status, cause) => {
    expectRun(await run(explore, fan(invariant)), status, cause);
  });

  /** Interrupts the search at its first checkpoint. Returns false if it has finished by then. */
  async function interrupt(command: string, cwd: string): Promise<boolean> {
    const child = spawn(process.execPath, [main, ...command.split(' '), '--checkpoint-every', '0.001'], {
      cwd,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    onTestFinished(() => void child.kill());
    let stderr = '';
    child.stderr.on('data', (data: Buffer) => {
      stderr += data.toString();
      if (!child.killed && stderr.includes('checkpoint written')) child.kill('SIGINT');
    });
    const [status] = await once(child, 'close');
    expect(status, stderr).not.toBe(2);
    return stderr.includes('add --recover');
  }

  it.each(verdicts)('synod explore --recover: %s', async (invariant, status, cause) => {
    // TLC's first checkpoint comes after some seconds, so the model grows until the search lasts that long.
    const command = (work: number): string => `${explore} --constant Work=${work}`;
    let [work, cwd] = [20, fan(invariant)];
    while (!(await interrupt(command(work), cwd))) [work, cwd] = [work * 2, fan(invariant)];
    const recovered = await run(`${command(work)} --recover`, cwd);
    expectRun(recovered, status, cause);
    expect(recovered.stderr).toContain('Recovery completed');
  });
});

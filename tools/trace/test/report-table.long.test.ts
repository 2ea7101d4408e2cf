// Each kind of failure, through each report format.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createFixture, slow } from './checker/validate/fixtures.js';
import { baseEnv, main, type Run, synod } from './synod.js';

const { dir, write, read } = createFixture();

const stock = `---- MODULE Stock ----
EXTENDS Integers
CONSTANT Item
VARIABLES shelf, reserved

Init == shelf = [i \\in Item |-> 1] /\\ reserved = [i \\in Item |-> 0]
Reserve(i) == shelf[i] > 0 /\\ reserved' = [reserved EXCEPT ![i] = @ + 1] /\\ UNCHANGED shelf
Ship(i) == /\\ reserved[i] > 0
           /\\ reserved' = [reserved EXCEPT ![i] = @ - 1]
           /\\ shelf' = [shelf EXCEPT ![i] = @ - 1]
Next == \\E i \\in Item : Reserve(i) \\/ Ship(i)

Sound == \\A i \\in Item : /\\ shelf[i] >= 0
                         /\\ reserved[i] >= 0
                         /\\ reserved[i] <= shelf[i]
Kept == [][\\A i \\in Item : reserved'[i] >= reserved[i]]_reserved
====`;
const model = 'CONSTANT Item = {bolt, nut}\nINIT Init\nNEXT Next\n';
write('Stock.tla', stock);
write('Stock.cfg', `${model}INVARIANT Sound`);
write('Kept.cfg', `${model}PROPERTY Kept`);
write('Endless.cfg', `${model}CHECK_DEADLOCK FALSE`);
write('Typo.cfg', `${model}INVARIANT Sond`);
write('Broken.tla', stock.replace('Stock', 'Broken').replace('Next ==', 'Next ='));
write('Broken.cfg', model);
write('broken.map.json', '{"map":1,"spec":"Stock","lins":[]}');
const trace = (name: string, ...actions: readonly string[]) =>
  write(name, [
    '{"trace":1,"spec":"Stock"}',
    ...actions.map((action) => JSON.stringify({ action, params: { i: 'nut' } })),
  ]);
trace('good.ndjson', 'Reserve', 'Ship');
trace('twice.ndjson', 'Reserve', 'Reserve');
trace('early.ndjson', 'Ship');
write('corrupt.ndjson', ['{"trace":1,"spec":"Stock"}', '{"action":"Reserve","colour":"red"}']);

const flip = (name: string, guard = 'TRUE') => {
  const definitions = `Init == x = 0\nFlip == x = 0 /\\ x' = 1 /\\ ${guard}\nNext == Flip\nSpec == Init /\\ [][Next]_x`;
  const invariants = 'IsBit == x \\in {0, 1}\nIsZero == x \\in {0}';
  write(
    `${name}.tla`,
    `---- MODULE ${name} ----\nEXTENDS Integers\nVARIABLE x\n${definitions}\n${invariants}\n====`,
  );
  write(`${name}.cfg`, 'INIT Init NEXT Next CHECK_DEADLOCK FALSE');
  write(`${name}.ndjson`, [`{"trace":1,"spec":"${name}"}`, '{"action":"Flip"}']);
};
flip('Bit');
write('stutter.ndjson', ['{"trace":1,"spec":"Bit"}', '{"state":{"x":0}}']);
flip('Slow', '(\\A a, b, c \\in 1..100000 : a + b + c > x) = TRUE');
write(
  'bit.mjs',
  `import { createInterface } from 'node:readline';
  const [mode] = process.argv.slice(2);
  let x = 0;
  for await (const line of createInterface({ input: process.stdin })) {
    const request = JSON.parse(line);
    const isRefused = 'step' in request && x === 1 && mode !== 'faulty';
    if ('reset' in request) x = 0;
    if ('step' in request) x = 1;
    if (mode !== 'silent') console.log(JSON.stringify({ ok: !isRefused, state: { x } }));
  }`,
);
const history = (name: string, value: number) =>
  write(name, [
    '{:process 0 :type :invoke :f :write :value 1}',
    '{:process 0 :type :ok :f :write :value 1}',
    '{:process 0 :type :invoke :f :read}',
    `{:process 0 :type :ok :f :read :value ${value}}`,
  ]);
history('good.edn', 1);
history('stale.edn', 3);

const env = { GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: dir, GITHUB_STEP_SUMMARY: join(dir, 'summary.md') };
const hasHtml = (call: string) => /^(?:check|validate|explore|coverage) /.test(call);

function withReports(call: string, ...more: readonly string[]): readonly string[] {
  const [name = '', ...args] = call.split(' ');
  return [
    name,
    '--junit',
    'report.xml',
    ...(hasHtml(call) ? ['--html', 'report.html'] : []),
    ...more,
    ...args,
  ];
}

beforeEach(() => {
  for (const file of ['report.xml', 'report.html']) write(file, 'STALE');
  write('summary.md', '');
});

const decode = (markup: string) =>
  markup
    .replaceAll(/&lt;|\\u003c/g, '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&quot;', '"')
    .replaceAll('&amp;', '&');
const errorAnnotations = ({ stderr }: Pick<Run, 'stderr'>) => stderr.match(/^::error .*/gm)?.join('\n') ?? '';

/** The HTML report without the web UI, whose own files could contain anything. */
function htmlContent(): string {
  const html = read('report.html');
  return decode(/id="content">(.*?)<\/script>/s.exec(html)?.[1] ?? html);
}

function expectInFiles(call: string, element: 'failure' | 'error', facts: readonly string[]): void {
  expect(read('report.xml')).toContain(`<${element} `);
  const reports = [decode(read('report.xml')), read('summary.md'), ...(hasHtml(call) ? [htmlContent()] : [])];
  for (const report of reports) {
    expect(report).not.toMatch(/STALE|has not (?:started|finished)/);
    for (const fact of facts) expect(report).toContain(fact);
  }
}

describe.each([
  [
    'a rejected step',
    'check early.ndjson --spec Stock.tla',
    1,
    ['Ship', 'reserved[i] > 0'],
    'Stock.tla,line=8',
  ],
  [
    'a violated invariant',
    'check twice.ndjson --spec Stock.tla',
    1,
    ['Reserve(nut)', 'reserved[i] <= shelf[i]'],
    'Stock.tla,line=15',
  ],
  [
    'a violated property',
    'check good.ndjson --spec Stock.tla --cfg Kept.cfg',
    1,
    ['Ship(nut)', "reserved'[i] >= reserved[i]"],
    'Stock.tla,line=16',
  ],
  ['a counterexample', 'check Stock.tla', 1, ['reserved[i] <= shelf[i]'], 'Stock.tla,line=15'],
  ['a corrupt trace', 'check corrupt.ndjson --spec Stock.tla', 2, ['colour'], 'corrupt.ndjson'],
  ['a missing trace', 'check none.ndjson --spec Stock.tla', 2, ['No such file'], 'none.ndjson'],
  ['an error in a module', 'check good.ndjson --spec Broken.tla', 2, ['expected `==`'], 'Broken.tla,line=11'],
  ['an error in an explored module', 'check Broken.tla', 2, ['expected `==`'], 'Broken.tla,line=11'],
  [
    'an error in a cfg file',
    'check good.ndjson --spec Stock.tla --cfg Typo.cfg',
    2,
    ['Sond'],
    'Typo.cfg,line=4',
  ],
  [
    'an error in a mapping',
    'check good.ndjson --spec Stock.tla --map broken.map.json',
    2,
    ['lins'],
    'broken.map.json',
  ],
  ['an unknown option', 'check good.ndjson --spec Stock.tla --stritc', 2, ['--stritc'], ''],
  [
    'a swallowed option',
    'validate twice.ndjson --spec Stock.tla --cfg --together',
    2,
    ['--cfg needs a file name'],
    '',
  ],
  [
    'an overridden cfg file',
    'check Stock.tla --cfg Stock.cfg --cfg Kept.cfg',
    2,
    ['overrides --cfg Stock.cfg'],
    '',
  ],
  ['a timeout', 'check Slow.ndjson --spec Slow.tla --timeout 0.2', 2, ['timed out'], ''],
  ['a timeout of a search', 'check Slow.tla --timeout 0.2', 2, ['timed out'], ''],
  ['a faulty program', 'drive --spec Bit.tla -- node bit.mjs faulty', 1, ['Flip', 'x = 0'], 'Bit.tla,line=5'],
  [
    'an error in a driven module',
    'drive --spec Broken.tla -- node bit.mjs',
    2,
    ['expected `==`'],
    'Broken.tla,line=11',
  ],
  ['a stale read', 'history good.edn stale.edn', 1, ['not linearizable'], 'stale.edn,line='],
  ['a missing history', 'history good.edn none.edn', 2, ['none.edn'], 'none.edn'],
  [
    'a missed threshold',
    'coverage stutter.ndjson --spec Bit.tla --min-steps 100',
    1,
    ['below the threshold'],
    '',
  ],
  ['nothing to measure', 'coverage none.ndjson --spec Bit.tla', 2, ['No such file'], ''],
  [
    'an error in a covered module',
    'coverage good.ndjson --spec Broken.tla',
    2,
    ['expected `==`'],
    'Broken.tla,line=11',
  ],
  ['a false theorem', 'prove Bit.tla --invariant IsZero', 1, ['IsZero'], 'Bit.tla,line='],
  ['an error in a proved module', 'prove Broken.tla', 2, ['expected `==`'], 'Broken.tla,line=11'],
] as const)('%s', (_, call, exitCode, facts, place) => {
  it('reaches every report', slow, async () => {
    const run = await synod(withReports(call), { cwd: dir, env });
    expect(run.status, run.stderr).toBe(exitCode);
    expectInFiles(call, exitCode === 1 ? 'failure' : 'error', facts);
    expect(errorAnnotations(run)).toContain(place === '' ? '::error ' : `::error file=${place}`);
    const json = await synod(withReports(call, '--json'), { cwd: dir });
    expect(JSON.parse(json.stdout)).toMatchObject({ exitCode });
    for (const fact of facts) {
      expect(run.stdout + run.stderr.replaceAll(/^::.*/gm, '')).toContain(fact);
      expect(errorAnnotations(run)).toContain(fact);
      expect(json.stdout).toContain(fact);
    }
  });
});

it.each([
  'check good.ndjson --spec Stock.tla',
  'check Bit.tla',
  'drive --spec Bit.tla -- node bit.mjs',
  'history good.edn',
  'coverage Bit.ndjson --spec Bit.tla --min-steps 100',
  'prove Bit.tla --invariant IsBit',
])('synod %s passes in every report', slow, async (call) => {
  const run = await synod(withReports(call), { cwd: dir, env });
  expect([run.status, errorAnnotations(run)], run.stderr).toEqual([0, '']);
  expect(read('report.xml')).toMatch(/tests="[1-9]" failures="0" errors="0"/);
  expect(read('summary.md')).toMatch(/^### synod \w+: \d passed$/m);
  expect(read('report.html').includes('id="content"')).toBe(hasHtml(call));
});

it.each([
  'validate Bit.ndjson --spec Bit.tla',
  'explore Bit.tla',
  'drive --spec Bit.tla -- node bit.mjs',
  'coverage Bit.ndjson --spec Bit.tla',
  'prove Bit.tla --invariant IsBit',
])('synod %s refuses a second cfg file', slow, async (call) => {
  const run = await synod(withReports(call, '--cfg', 'Stock.cfg', '--cfg', 'Bit.cfg'), { cwd: dir });
  expect(run.status).toBe(2);
  expect(read('report.xml')).toContain('--cfg Bit.cfg overrides --cfg Stock.cfg');
});

describe('a signal', () => {
  /** Sends the signal once the command has begun. Its standard input stays open. */
  async function interrupt(call: string, signal: NodeJS.Signals) {
    const options = { cwd: dir, env: { ...process.env, ...baseEnv, ...env } };
    const child = spawn(process.execPath, [main, ...withReports(call, '--json')], options);
    onTestFinished(() => void child.kill('SIGKILL'));
    const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
    const last = hasHtml(call) ? 'report.html' : 'report.xml';
    await vi.waitFor(() => expect(read(last)).toContain('has not finished'), slow);
    child.kill(signal);
    const [stdout, stderr, [status, endSignal]] = await ended;
    return { stdout, stderr, end: endSignal ?? status };
  }

  it.each([
    ['check - --spec Stock.tla', 'SIGTERM', 'SIGTERM'],
    ['check Slow.ndjson --spec Slow.tla', 'SIGINT', 'SIGINT'],
    ['check Stock.tla --cfg Endless.cfg', 'SIGTERM', 130],
    ['check Stock.tla --cfg Endless.cfg', 'SIGHUP', 130],
    ['coverage - --spec Bit.tla', 'SIGHUP', 'SIGHUP'],
    ['history -', 'SIGTERM', 'SIGTERM'],
    ['drive --spec Bit.tla --timeout 600 -- node bit.mjs silent', 'SIGTERM', 'SIGTERM'],
  ] as const)('reaches every report of synod %s: %s', slow, async (call, signal, end) => {
    const run = await interrupt(call, signal);
    expect(run.end, run.stderr).toBe(end);
    expectInFiles(call, 'error', ['interrupted']);
    expect(errorAnnotations(run)).toContain('interrupted');
    expect(JSON.parse(run.stdout)).toMatchObject({ verdict: 'could not tell' });
  });

  it('during the start-up leaves no earlier report', slow, () => {
    write('kill.cjs', "process.on('worker', () => process.kill(process.pid, 'SIGKILL'));");
    const args = ['--require', './kill.cjs', main, ...withReports('check - --spec Stock.tla')];
    expect(spawnSync(process.execPath, args, { cwd: dir }).signal).toBe('SIGKILL');
    expect(read('report.xml')).toContain('has not started');
  });

  it('that cannot be caught leaves an error, and no earlier report', slow, async () => {
    await interrupt('check - --spec Stock.tla', 'SIGKILL');
    expect(read('report.xml')).toMatch(/<error message="[^"]*was killed/);
  });
});

describe('a report file', () => {
  it.each(['twice.ndjson', 'absent.ndjson', 'broken.map.json'])(
    'never replaces the input %s',
    async (file) => {
      const content = () => existsSync(join(dir, file)) && read(file);
      const before = content();
      for (const rest of [[], ['good.ndjson', '--spec', 'Stock.tla'], ['--spec', 'Stock.tla']])
        expect((await synod(['check', '--junit', file, ...rest], { cwd: dir })).status).toBe(2);
      expect(content()).toBe(before);
    },
  );

  it.each([
    ['coverage --spec Bit.tla --out app.log Bit.ndjson', 'app.log'],
    ['coverage --spec Bit.tla --out broken.map.json Bit.ndjson', 'broken.map.json'],
    ['history --picture stale.edn good.edn', 'stale.edn'],
    ['check Stock.tla --save-trace Stock.cfg', 'Stock.cfg'],
  ])('of synod %s is refused', async (call, file) => {
    write('app.log', 'a line of a log');
    const before = read(file);
    const { status, stderr } = await synod(call.split(' '), { cwd: dir });
    expect([status, stderr, read(file)]).toEqual([2, expect.stringContaining('would overwrite'), before]);
  });

  it.each(['check Stock.tla --save-trace none/t.ndjson', 'history stale.edn --picture none/p.svg'])(
    'keeps the violation if synod %s cannot write its other file',
    async (call) => {
      expect((await synod(withReports(call), { cwd: dir })).status).toBe(2);
      expect(read('report.xml')).toContain('failures="1" errors="1"');
    },
  );

  it('may have any name, in one run after another', async () => {
    for (const _ of [1, 2])
      expect(
        (await synod(['check', 'Bit.tla', '--junit=--odd', '--html', 'page'], { cwd: dir })).status,
      ).toBe(0);
    expect(read('--odd')).toContain('errors="0"');
  });

  it('is not touched by --help', async () => {
    await synod(withReports('validate --help'), { cwd: dir });
    expect(read('report.xml')).toBe('STALE');
  });

  it('of coverage is replaced after an error, unless it is also merged', async () => {
    const coverage = (...args: readonly string[]) =>
      synod(['coverage', ...args, '--out', 'all.json'], { cwd: dir });
    await coverage('Bit.ndjson', '--spec', 'Bit.tla');
    symlinkSync('all.json', join(dir, 'link.json'));
    await coverage('--spec', 'Broken.tla', '--merge', 'link.json');
    expect((await coverage('--spec', 'Bit.tla', '--merge', './all.json')).status).toBe(0);
    await coverage('Bit.ndjson', '--spec', 'Broken.tla');
    expect(JSON.parse(read('all.json'))).toMatchObject({ exitCode: 2 });
  });
});

describe("users' text", () => {
  const hostile = '```` </pre></failure><script>alert(1)</script> 🙂 ]]> 100%0A';

  it('cannot become a workflow command', async () => {
    const file = history('x\n::warning::name ##[error].edn', 3);
    for (const args of [[file], [`${file}.missing`], [file, '--json']]) {
      const { stdout, stderr } = await synod(['history', ...args], { cwd: dir, env });
      const log = (stdout + stderr).replaceAll(/^::error .*/gm, '');
      expect(log).toContain('warning::name');
      expect(log).not.toMatch(/^\s*::|##\[/m);
    }
  });

  it('stays text in each format', async () => {
    write('Odd.tla', `---- MODULE Odd ----\nInit = "${hostile}"\n====`);
    write('Odd.cfg', '');
    const run = await synod(withReports('check Odd.tla'), { cwd: dir, env });
    for (const file of ['report.xml', 'report.html']) {
      expect(read(file)).not.toMatch(/<script|]]>/);
      expect(decode(read(file))).toContain(hostile);
    }
    const [, , inside] = /^(`{5,})text\n(.*?)\n\1$/ms.exec(read('summary.md')) ?? [];
    expect(inside).toContain(hostile);
    expect(errorAnnotations(run)).toContain('100%250A');
  });
});

describe('the job summary', () => {
  it('is appended, and stays below the limit of a step', async () => {
    write('summary.md', 'x'.repeat(999_900));
    await synod(['check', 'early.ndjson', '--spec', 'Stock.tla'], { cwd: dir, env });
    expect(read('summary.md')).toMatch(/^x+\n### synod validate: 1 failed\n\nNot shown: 1 more section/);
  });

  it('cannot fail a job, and is written only on GitHub', async () => {
    const args = ['check', 'good.ndjson', '--spec', 'Stock.tla'];
    const run = await synod(args, { cwd: dir, env: { ...env, GITHUB_STEP_SUMMARY: dir } });
    expect(run).toMatchObject({ status: 0, stderr: expect.stringContaining('cannot write the job summary') });
    rmSync(env.GITHUB_STEP_SUMMARY);
    await synod(args, { cwd: dir, env: { GITHUB_STEP_SUMMARY: env.GITHUB_STEP_SUMMARY } });
    expect(existsSync(env.GITHUB_STEP_SUMMARY)).toBe(false);
  });
});

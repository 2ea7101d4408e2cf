// One small module, one planted fault per row, and every front end. A cell may pass only if it names what it did not check.
// @module-tag tlc
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Specification } from '@synod/spec';
import { findTlc } from '@synod/tlc';
import { describe, expect, it, vi } from 'vitest';
import { assertEquivalent } from '../../../packages/checker/conformance/src/assert-equivalent.js';
import { toCover } from '../../../packages/checker/conformance/src/vitest/to-cover.js';
import { toConformTo } from '../../../packages/checker/conformance/src/vitest/trace-matchers.js';
import { assertConforms } from '../../../packages/checker/model-testing/src/drive/assert-conforms.js';
import { openSpecification } from '../../../packages/checker/state-space/src/model/open-specification.js';
import { checkTranscription } from '../../../packages/checker/tlc-comparison/src/transcription/check.js';
import { assertSchedules } from '../../../packages/schedules/src/index.js';
import { findCounterexample } from '../../page/src/worker/find-counterexample.js';
import { runAction } from './docs/workflow.js';
import { main, root, synod, withFolder } from './synod.js';

const hasTlc = (await findTlc({ offline: true }).catch(() => undefined)) !== undefined;

const dialModule = String.raw`---- MODULE Dial ----
EXTENDS Naturals, TLC
CONSTANTS Start, Wraps, Knobs
ASSUME Sane == Start \in 0..1
VARIABLE n
Init == n = Start
Up == n < 3 /\ n' = n + 1
Wrap == Wraps /\ n = 3 /\ n' = 0
Next == Up \/ Wrap
Spec == Init /\ [][Next]_n
TypeOK == n \in 0..3
Small == n < 3
AlwaysSmall == []Small
NeverFull == [][n' < 3]_n
Rests == <>[](n = 0)
Gentle == n' # 3
Done == TLCGet("distinct") = 99
Perms == Permutations(Knobs)
Parity == n % 2
THEOREM Safe == Spec => []TypeOK
====
`;

/** Only the rows of `doubts` have these, because the transcription lacks them. */
const doubtDefinitions = String.raw`Full == n = 3
Fills == <>Full
Fair == Spec /\ WF_n(Up)
Unfair == Fair /\ WF_n(n' = 7)
HighIsFull == n > 2 => Full
BeyondIsFull == n > 3 => Full
Blinks == ~Full /\ [][Full' = ~Full]_Full
Broken == n = 7
Dark == ~Broken /\ [][Broken' = ~Broken]_Broken
AlwaysTypeOK == []TypeOK
Whole == <<n>>
Draws == Init /\ [][n' = RandomElement(0..3)]_n
Picks == Init /\ [][n' \in 0..3]_n
`;

const program = `import { createInterface } from 'node:readline';
let n = 0;
for await (const line of createInterface({ input: process.stdin })) {
  const { reset, step, observe } = JSON.parse(line);
  const isEnabled = step === undefined || (step === 'Up' ? n < 3 : n === 3 && process.argv[2] === 'true');
  if (isEnabled) n = reset?.n ?? (step === undefined ? n : (n + 1) % 4);
  console.log(JSON.stringify(observe === undefined ? { ok: isEnabled } : { state: { n } }));
}`;

function* successors(action: string, n: number, wraps: boolean) {
  if (action === 'Up' ? n < 3 : wraps && n === 3) yield { n: (n + 1) % 4 };
}

type Constants = { readonly Start: number; readonly Wraps: boolean };

const transcription: Specification<Constants, { readonly n: number }> = {
  name: 'Dial',
  constantNames: ['Start', 'Wraps', 'Knobs'],
  variables: ['n'],
  constants: (assignment) => assignment as unknown as Constants,
  Init: (k) => [{ n: k.Start }],
  Next: (k, { n }) =>
    ['Up', 'Wrap'].flatMap((action) =>
      Array.from(successors(action, n, k.Wraps), (state) => ({ action, parameters: [], state })),
    ),
  actions: {
    Up: { formals: {}, next: (k, { n }) => successors('Up', n, k.Wraps) },
    Wrap: { formals: {}, next: (k, { n }) => successors('Wrap', n, k.Wraps) },
  },
  operators: {
    TypeOK: { formals: {}, value: (_, { n }) => n <= 3 },
    Small: { formals: {}, value: (_, { n }) => n < 3 },
    Parity: { formals: {}, value: (_, { n }) => n % 2 },
  },
  invariants: ['TypeOK'],
  refinements: [],
};

interface Fault {
  readonly cfg?: string;
  readonly specification?: string;
  /** Added to the module. */
  readonly definitions?: string;
  readonly start?: number;
  readonly wraps?: boolean;
  readonly file?: string;
  readonly hasLimit?: boolean;
  readonly hasUnknownOption?: boolean;
  readonly deny?: readonly string[];
  /** The model has no states, the trace no events, and the module no theorem. */
  readonly isEmpty?: boolean;
}

interface Cell {
  readonly passed: boolean;
  readonly text: string;
}

function writeFiles(
  dir: string,
  { cfg = '', specification = 'Spec', definitions = '', start = 0, wraps = true, file, isEmpty }: Fault,
): void {
  const events = isEmpty ? [] : Array.from({ length: 3 - start }, () => ({ action: 'Up' }));
  const files = {
    'Dial.tla': isEmpty
      ? dialModule.replace('n = Start', String.raw`n \in {}`).replace(/THEOREM.*/, '')
      : dialModule.replace('THEOREM', `${definitions}THEOREM`),
    'Dial.cfg': `CONSTANTS Start = ${start} Wraps = ${String(wraps).toUpperCase()} Knobs = {a, b} SPECIFICATION ${specification} INVARIANT TypeOK ${cfg}`,
    'run.ndjson': [{ trace: 1, spec: 'Dial' }, ...events].map((line) => `${JSON.stringify(line)}\n`).join(''),
    'dial.mjs': program,
    'runner/synod/node_modules/.bin/synod': `#!/bin/sh\nexec '${process.execPath}' '${main}' "$@"\n`,
    ...(file === undefined ? {} : { [file]: '' }),
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text, { mode: 0o755 });
  }
}

/** Runs a command for its text, and again for its JSON, which must agree on what was not checked. */
async function command(
  dir: string,
  fault: Fault,
  [name = '', ...args]: string[],
  limit: string[],
): Promise<Cell> {
  const options = [
    ...(fault.hasLimit ? limit : []),
    ...(fault.hasUnknownOption ? ['--invariantz'] : []),
    ...(fault.deny ? ['--deny', fault.deny.join()] : []),
  ];
  const { status, stdout, stderr } = await synod([name, ...options, ...args], { cwd: dir });
  // A denied warning must give exit code 2, and no other.
  if (fault.deny !== undefined) return { passed: status !== 2, text: stdout + stderr };
  const json = JSON.parse((await synod([name, '--json', ...options, ...args], { cwd: dir })).stdout);
  expect(json.exitCode).toBe(status);
  const listed = status === 0 ? json.unchecked : [];
  for (const check of listed) {
    expect([check.status, stdout.replaceAll(/\s+/g, ' ')]).toEqual([
      'waived',
      expect.stringContaining(check.name),
    ]);
  }
  return { passed: status === 0, text: stdout + stderr };
}

/** Runs an assertion, and collects what it throws or prints. */
async function assertion(run: () => Promise<{ pass: boolean; message: () => string } | void>): Promise<Cell> {
  const lines: string[] = [];
  const spies = (['warn', 'info'] as const).map((level) =>
    vi.spyOn(console, level).mockImplementation((line) => lines.push(line)),
  );
  try {
    const result = await run();
    return {
      passed: result?.pass ?? true,
      text: [...lines, result?.pass === false ? result.message() : ''].join('\n'),
    };
  } catch (error) {
    return { passed: false, text: (error as Error).message };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

const open = (dir: string, { hasLimit }: Fault) =>
  openSpecification({ spec: join(dir, 'Dial.tla'), maxStates: hasLimit ? 1 : undefined });
const optionsOf = ({ hasUnknownOption, deny }: Fault): object =>
  hasUnknownOption ? { invariantz: true } : { deny };
const spec = ['--spec', 'Dial.tla'];

const frontEnds = {
  explore: (dir, fault) => command(dir, fault, ['explore', 'Dial.tla'], ['--limit', '1']),
  validate: (dir, fault) => command(dir, fault, ['validate', 'run.ndjson', ...spec], ['--max-frontier', '0']),
  async action(dir, { deny = [] }) {
    const inputs = { traces: '**/*.ndjson', spec: 'Dial.tla', deny: deny.join() };
    const job = { dir, env: { RUNNER_TEMP: join(dir, 'runner') }, inputs, skippedStep: 'Install synod' };
    const { status, output } = runAction(join(root, 'action.yml'), job);
    return { passed: status === 0, text: output };
  },
  coverage: (dir, fault) => command(dir, fault, ['coverage', 'run.ndjson', ...spec], ['--max-frontier', '0']),
  drive: (dir, fault) =>
    command(
      dir,
      fault,
      ['drive', ...spec, '--', process.execPath, 'dial.mjs', String(fault.wraps ?? true)],
      ['--max-length', '1'],
    ),
  toConformTo: (dir, fault) =>
    assertion(async () =>
      toConformTo(join(dir, 'run.ndjson'), await open(dir, fault), {
        ...optionsOf(fault),
        ...(fault.hasLimit ? { maxFrontier: 0 } : {}),
      }),
    ),
  toCover: (dir, fault) =>
    assertion(async () =>
      toCover([join(dir, 'run.ndjson')], await open(dir, fault), { states: 100, ...optionsOf(fault) }),
    ),
  assertConforms: (dir, fault) =>
    assertion(async () => {
      let n = 0;
      const adapter = {
        reset: () => void (n = 0),
        step(action: string) {
          const [next] = successors(action, n, fault.wraps ?? true);
          n = next?.n ?? n;
          return next !== undefined;
        },
        observe: () => ({ n }),
      };
      await assertConforms(await open(dir, fault), adapter, optionsOf(fault));
    }),
  async page(dir, { hasLimit }) {
    const [tla, cfg] = ['Dial.tla', 'Dial.cfg'].map((name) => readFileSync(join(dir, name), 'utf8')) as [
      string,
      string,
    ];
    const result = await findCounterexample(
      { root: 'Dial', files: { 'Dial.tla': tla }, cfg },
      undefined,
      hasLimit ? 1 : undefined,
    );
    return { passed: result.verdict === 'passed', text: JSON.stringify([result.summary, result.unchecked]) };
  },
  check: (dir, fault) =>
    assertion(async () => {
      const code = fault.isEmpty ? { ...transcription, Init: () => [] } : transcription;
      const options = { ...optionsOf(fault), maxStates: fault.hasLimit ? 1 : undefined };
      const { verdict, text } = await checkTranscription(code as never, join(dir, 'Dial.tla'), options);
      console.info(text);
      return { pass: verdict === 'conforms', message: () => '' };
    }),
  prove: (dir, fault) => command(dir, fault, ['prove', 'Dial.tla'], ['--timeout', '0.000001']),
  tlc: (dir, fault) =>
    command(dir, fault, ['explore', 'Dial.tla', '--engine', 'tlc'], ['--timeout', '0.000001']),
  assertEquivalent: (dir, fault) =>
    assertion(async () => {
      const code = {
        initialStates: fault.isEmpty ? [] : [{ n: 0 }],
        successors: ({ n }: { n: number }, { type }: { type: string }) =>
          successors(type, n, fault.wraps ?? true),
      };
      await assertEquivalent(join(dir, 'Dial.tla'), code, {
        ...optionsOf(fault),
        maxStates: fault.hasLimit ? 1 : undefined,
      });
    }),
  assertSchedules: (dir, fault) =>
    assertion(async () => {
      await assertSchedules(
        join(dir, 'Dial.tla'),
        ({ choose, log }) => {
          for (let steps = fault.isEmpty ? 0 : choose([1, 3]); steps > 0; steps--) log('Up');
        },
        { ...optionsOf(fault), maxSchedules: fault.hasLimit ? 1 : undefined },
      );
    }),
} satisfies Record<string, (dir: string, fault: Fault) => Promise<Cell>>;

// One letter per front end, in the order above:
//   F  does not pass, and names the cause
//   W  passes, and names what it did not check
//   P  passes: it applies the entry as TLC does, or there is no fault
//   -  does not apply: the front end has no such option, reads no files, or shares the code with another
const table: readonly [string, string, Fault, RegExp][] = [
  ['P P P P P P P P P P P P P P', 'no fault', {}, /./],
  ['F F F F F F F F F F W F F F', 'a false ASSUME', { start: 2 }, /Sane/],
  ['F F F F F F F F F F W F F F', 'a violated INVARIANT', { cfg: 'INVARIANT Small' }, /Small/],
  ['F F F F F F F F F F W F F F', 'a violated []P', { cfg: 'PROPERTY AlwaysSmall' }, /AlwaysSmall/],
  ['F F F F F F F F F F W F F F', 'a violated [][A]_v', { cfg: 'PROPERTY NeverFull' }, /NeverFull/],
  ['F W W W W W W W F F W F F W', 'violated liveness', { cfg: 'PROPERTY Rests' }, /Rests/],
  [
    'P F F F W F F W P P P P W F',
    'a step beyond a CONSTRAINT',
    { cfg: 'CONSTRAINT Small' },
    /CONSTRAINT Small/,
  ],
  [
    'P F F F W F F W P P P P W F',
    'a step beyond an ACTION_CONSTRAINT',
    { cfg: 'ACTION_CONSTRAINT Gentle' },
    /ACTION_CONSTRAINT Gentle/,
  ],
  ['F W W W W W W W F F W F F W', 'a deadlock', { wraps: false, cfg: 'CHECK_DEADLOCK TRUE' }, /deadlock/i],
  ['F W W W W W W W F W W F W W', 'a false POSTCONDITION', { cfg: 'POSTCONDITION Done' }, /Done/],
  ['P P P F F P F F P P P P P P', 'a SYMMETRY', { cfg: 'SYMMETRY Perms' }, /SYMMETRY/],
  ['P P P F F P F F P P P P F P', 'a VIEW', { cfg: 'VIEW Parity' }, /VIEW/i],
  ['F F F F F F F F - F F F F F', 'a Java override', { file: 'Dial.class' }, /Dial\.class/],
  ['F F - F W F F F F F F F F F', 'a limit', { hasLimit: true }, /limit|more than|max-length|timed out/],
  [
    'F F F F F F F F - F F - F F',
    'a denied warning',
    { cfg: '\n\\* synod: allow no-translator\n', deny: ['suspicious'] },
    /denied\s+warning\s+unused-allowance|"deniedWaiver": "unused-allowance"/,
  ],
  ['F F - F F F F F - F F F F F', 'an unknown option', { hasUnknownOption: true }, /invariantz/],
  [
    'F F F F F F F F F F F F F F',
    'nothing to check',
    { isEmpty: true },
    /no (?:initial state|states|events|step|transitions|safety theorem)|nothing was examined/,
  ],
];

describe.each(table)('%s: %s', (letters, _, fault, cause) => {
  const cells = Object.entries(frontEnds).map(
    ([name, run], i) => [name, letters.split(' ')[i], run] as const,
  );
  it.for(cells.filter(([, letter]) => letter !== '-'))('%s: %s', ([name, letter, run], { skip }) =>
    withFolder(async (dir) => {
      skip(name === 'tlc' && !hasTlc);
      writeFiles(dir, fault);
      const { passed, text } = await run(dir, fault);
      expect(passed, text).toBe(letter !== 'F');
      const reported = letter === 'W' ? text.slice(text.search(/not checked|warning|"waived"/i)) : text;
      expect(reported).toMatch(letter === 'P' ? /^/ : cause);
    }),
  );
});

// Passes that show less than they seem to: the letters of `explore`, `page` and `tlc`, the fault, and its correct twin.
const doubts: readonly [string, string, Fault, Fault, RegExp][] = [
  [
    'F F F',
    'no fair behaviour',
    { specification: 'Unfair', cfg: 'PROPERTY Fills' },
    { specification: 'Fair', cfg: 'PROPERTY Fills' },
    /no fair behaviour.*WF_n\(n' = 7\)/,
  ],
  [
    'W W W',
    'an unreached premise',
    { cfg: 'INVARIANT BeyondIsFull' },
    { cfg: 'INVARIANT HighIsFull' },
    /premise `n > 3`/,
  ],
  ['F F F', 'no abstract step', { cfg: 'PROPERTY Dark' }, { cfg: 'PROPERTY Blinks' }, /every step stutters/],
  [
    'F F F',
    'a state predicate as a PROPERTY',
    { cfg: 'PROPERTY Small' },
    { cfg: 'PROPERTY AlwaysTypeOK' },
    /only in the initial states/,
  ],
  [
    'F F F',
    'a VIEW that hides a variable',
    { cfg: 'VIEW Parity INVARIANT Small' },
    { cfg: 'VIEW Whole' },
    /Small is violated/,
  ],
  ['F F F', 'a random choice', { specification: 'Draws' }, { specification: 'Picks' }, /RandomElement/],
];

describe.each(doubts)('%s: %s', (letters, _, fault, twin, cause) => {
  const cells = (['explore', 'page', 'tlc'] as const).map(
    (name, i) => [name, letters.split(' ')[i]] as const,
  );
  it.for(cells)('%s: %s', ([name, letter], { skip }) =>
    withFolder(async (dir) => {
      skip(name === 'tlc' && !hasTlc);
      const run = async (model: Fault): Promise<Cell> => {
        writeFiles(dir, { ...model, definitions: doubtDefinitions });
        if (name !== 'tlc') return frontEnds[name](dir, model);
        // The JSON does not depend on the engine, so one start of Java is enough.
        const { status, stdout } = await synod(['explore', 'Dial.tla', '--engine', 'tlc'], { cwd: dir });
        return { passed: status === 0, text: stdout };
      };
      expect(await run(fault)).toEqual({ passed: letter === 'W', text: expect.stringMatching(cause) });
      expect(await run(twin)).toEqual({
        passed: true,
        text: expect.not.stringMatching(/not checked|waived|warning/),
      });
    }),
  );
});

const inner = (body: string): string => `---- MODULE Inner ----\n${body}\n====\n`;
const refinement = (k: number): Fault => ({
  definitions: `${inner("CONSTANT K ASSUME Positive == K > 0 Moves == [][n' # n + 5]_n")}I == INSTANCE Inner WITH K <- ${k}\nP == I!Moves\n`,
  cfg: 'PROPERTY P',
});
const property = (formula: string): Fault => ({ definitions: `P == ${formula}\n`, cfg: 'PROPERTY P' });
const statement = (text: string): Fault => ({ definitions: `${text}\n` });
const terminating = (last: number): Fault =>
  statement(
    `(* PlusCal options (termination) --algorithm A { { skip } } *) Termination == []<>(n = 3) => <>(n = ${last})`,
  );

type Letters = Partial<Record<keyof typeof frontEnds, 'W' | 'F'>>;

// Input that is easy to drop: the letters of some front ends, the fault, and its correct twin.
const omissions: readonly [string, Letters, Fault, Fault, RegExp][] = [
  [
    'a false ASSUME of a refined instance',
    {
      explore: 'F',
      page: 'F',
      validate: 'F',
      toConformTo: 'F',
      assertEquivalent: 'F',
      ...(hasTlc && { tlc: 'F' }),
    },
    refinement(0),
    refinement(1),
    /Positive/,
  ],
  [
    'an override that matches nothing',
    { explore: 'F', page: 'F', validate: 'F' },
    { cfg: 'CONSTANT Smal = TRUE' },
    { cfg: 'CONSTANT Small = TRUE' },
    /CONSTANT Smal/,
  ],
  ["PlusCal's termination option", { page: 'F' }, terminating(7), terminating(2), /Termination is violated/],
  [
    'an ASSUME over an infinite set',
    { page: 'F', validate: 'W', assertConforms: 'W' },
    statement(String.raw`ASSUME \A k \in Nat : k >= 0`),
    statement(String.raw`ASSUME \A k \in 0..3 : k >= 0`),
    /infinite set/,
  ],
  [
    'a state predicate as a PROPERTY',
    { validate: 'F', assertEquivalent: 'F', assertConforms: 'F' },
    property('Small'),
    property('[]TypeOK'),
    /only in the initial states/,
  ],
  [
    'a violated [](P => []Q)',
    { validate: 'F' },
    property('[](n = 1 => []Small)'),
    property('[](n = 1 => [](n > 0))'),
    /property P/,
  ],
  [
    'a state predicate as a theorem',
    { prove: 'F' },
    statement('THEOREM Spec => Small'),
    statement('THEOREM Spec => [](n < 4)'),
    /only in the initial states/,
  ],
  [
    'a theorem of another module',
    { prove: 'W' },
    statement(`${inner('THEOREM Wrong == 1 = 2')}INSTANCE Inner`),
    statement(`${inner('Wrong == 1 = 2')}INSTANCE Inner`),
    /theorem Wrong/,
  ],
];

describe.each(omissions)('omission: %s', (_, letters, fault, twin, cause) => {
  it.each(Object.entries(letters))('%s: %s', (name, letter) =>
    withFolder(async (dir) => {
      const run = async (model: Fault): Promise<Cell> => {
        writeFiles(dir, model);
        if (name !== 'prove') return frontEnds[name as keyof typeof frontEnds](dir, model);
        // Starting the solver again for the JSON would double the time.
        const { status, stdout } = await synod(['prove', 'Dial.tla'], { cwd: dir });
        return { passed: status === 0, text: stdout };
      };
      expect(await run(fault)).toEqual({ passed: letter === 'W', text: expect.stringMatching(cause) });
      const doubt = new RegExp(`${cause.source}|warning`);
      expect(await run(twin)).toEqual({ passed: true, text: expect.not.stringMatching(doubt) });
    }),
  );
});

it.each([
  ['does not know the action', 'false', true],
  ['has a guard', "step === 'Add' && params.k === 1 && ++n > 0", false],
])('a replay against a program that %s', (_, accepts, isUnknown) =>
  withFolder(async (dir) => {
    const definitions = String.raw`Add(k) == n' = n + k Adds == Init /\ [][\E k \in {1, 4} : Add(k)]_n `;
    writeFiles(dir, { definitions, specification: 'Adds' });
    writeFileSync(join(dir, 'run.ndjson'), '{"trace":1,"spec":"Dial"}\n{"action":"Add","params":[4]}\n');
    const adapter = program
      .replace('step, observe', 'step, params, observe')
      .replace(/const isEnabled.*\n.*/, `if (reset) n = 0; const isEnabled = !step || (${accepts});`);
    writeFileSync(join(dir, 'dial.mjs'), adapter);
    const args = ['drive', ...spec, '--replay', 'run.ndjson', '--', process.execPath, 'dial.mjs'];
    const { passed, text } = await command(dir, {}, args, []);
    expect([passed, text.includes('never seen to perform Add')], text).toEqual([!isUnknown, isUnknown]);
  }),
);

it('reports a skipped file as a JUnit error if its waiver is denied', () =>
  withFolder(async (dir) => {
    writeFiles(dir, { file: 'traces/notes.txt' });
    renameSync(join(dir, 'run.ndjson'), join(dir, 'traces/run.ndjson'));
    writeFileSync(join(dir, 'traces/other.json'), '{"name":"not a trace"}');
    const args = ['validate', 'traces', ...spec, '--deny', 'skipped-lines', '--junit', 'report.xml'];
    expect((await synod(args, { cwd: dir })).status).toBe(2);
    expect(readFileSync(join(dir, 'report.xml'), 'utf8')).toMatch(/"skipped files".*\s*<error/);
  }));

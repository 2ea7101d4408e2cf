// @module-tag tlc
// Runs each row of docs/start/from-tlc.md, and checks the effect that the row promises.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { findTlc } from '@synod/tlc';
import { describe, expect, it } from 'vitest';
import { type Run, root, spawnSynod, synod, withFolder } from '../synod.js';

type Files = Readonly<Record<string, string>>;

interface Outcome extends Run {
  readonly dir: string;
  /** Runs the row's command again, with a part of it replaced or removed. */
  readonly rerun: (part?: string, replacement?: string) => Promise<Run>;
}

interface Expectation {
  /** Files besides, or in place of, Dock.tla and Dock.cfg. */
  readonly files?: Files;
  /** The exit code, by default 0. */
  readonly status?: number;
  /** Matches standard output and standard error together. */
  readonly prints: RegExp;
  readonly also?: (outcome: Outcome) => void | Promise<void>;
}

const page = readFileSync(join(root, 'docs/start/from-tlc.md'), 'utf8');
const rows = page.split(/^## /m).flatMap((section) =>
  Array.from(section.matchAll(/^\| .*/gm), ([line]) => {
    const [name = '', second = '', third = ''] = line.split(/ *\| */).slice(1);
    return { heading: section.slice(0, section.indexOf('\n')), name, second, third };
  }).slice(1),
);
const commandRows = rows.filter(({ heading, second }) => heading !== 'Exit codes' && second !== '');
const exitCodeRows = rows.filter(({ heading }) => heading === 'Exit codes');
const unmatchedRows = rows.filter(({ heading }) => heading === 'What has no counterpart');

const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);

const dock = (definitions = '', modules = 'TLC'): string => `---- MODULE Dock ----
EXTENDS Naturals, ${modules}
CONSTANTS Limit, Ship
VARIABLES n, captain
Init == n = 0 /\\ captain \\in Ship
Arrive == n < Limit /\\ n' = n + 1 /\\ UNCHANGED captain
Leave == n > 0 /\\ n' = n - 1 /\\ UNCHANGED captain
Next == Arrive \\/ Leave
Small == n < 2
Smaller == n < 1
${definitions}
====`;
const cfg = (rest = 'NEXT Next', limit = 3): string =>
  `CONSTANTS Limit = ${limit} Ship = {a, b}\nINIT Init\n${rest}\n`;
const model = (definitions: string, rest: string, modules?: string): Files => ({
  'Dock.tla': dock(definitions, modules),
  'Dock.cfg': cfg(rest),
});

const violated = { 'Dock.cfg': cfg('NEXT Next INVARIANT Small') };
const huge = { 'Dock.cfg': cfg('NEXT Next', 2_000_000_000) };
const read = (dir: string, file: string): string => readFileSync(join(dir, file), 'utf8');
const counterexample = ({ stdout }: Run): string => stdout.slice(0, stdout.indexOf('\nDock: '));
const failsWithout =
  (option: string) =>
  async ({ rerun }: Outcome) =>
    expect((await rerun(option)).status).not.toBe(0);

const expectations: Readonly<Record<string, Expectation>> = {
  '`java tlc2.TLC Dock`': {
    prints: /states +8 distinct/,
    also: async ({ rerun }) => expect((await rerun('Dock.tla', 'Dock')).status).toBe(2),
  },
  '`-config DockLarge.cfg`': { files: { 'DockLarge.cfg': cfg('NEXT Next', 9) }, prints: /20 distinct/ },
  '`-deadlock`': {
    files: { 'Dock.cfg': cfg('NEXT Arrive') },
    prints: /no violation found/,
    also: failsWithout('--no-deadlock'),
  },
  '`-workers 2`': {
    files: { 'Dock.cfg': cfg('NEXT Next', 1000) },
    prints: /engine +2 threads/,
  },
  '`-continue`': {
    files: { 'Dock.cfg': cfg('NEXT Next INVARIANTS Small Smaller') },
    status: 1,
    prints: /Dock: 2 violations found/,
  },
  '`-coverage 1`': { prints: /steps per action:\n +6 +Arrive\n +6 +Leave/ },
  '`-tool`': {
    prints: /^\{/,
    also: ({ stdout }) => expect(JSON.parse(stdout)).toMatchObject({ distinct: 8 }),
  },
  '`-DTLA-Library=lib`': {
    files: { 'Dock.tla': dock('', 'Tide'), 'lib/Tide.tla': '---- MODULE Tide ----\n====' },
    prints: /8 distinct/,
    also: failsWithout('--library lib'),
  },
  '`-cp CommunityModules-deps.jar`': {
    files: model('ASSUME Reverse(<<1, 2>>) = <<2, 1>>', 'NEXT Next', 'SequencesExt'),
    prints: /8 distinct/,
  },
  '`-Dtlc2.TLC.stopAfter=2`': { files: huge, status: 2, prints: /timed out after 2 seconds/ },
  '`-Dtlc2.tool.queue.IStateQueue=StateDeque`': { prints: /longest path/ },
  '`-Dtlc2.tool.impl.Tool.cdot=true`': {
    files: model('Visit == Arrive \\cdot Leave', 'NEXT Visit'),
    prints: /states +2 distinct/,
  },
  'A shell loop over cfg files': {
    files: { 'specs/Dock.tla': dock(), 'specs/Dock.cfg': cfg(), 'specs/a/DockBad.cfg': violated['Dock.cfg'] },
    status: 1,
    prints: /1 failed, 1 passed/,
  },
  'A script that expects a violation': {
    files: { 'specs/Dock.tla': dock(), 'specs/Dock.cfg': `\\* synod: expect Small\n${violated['Dock.cfg']}` },
    prints: /violates Small, as expected/,
  },
  '`-simulate num=50`': {
    prints: /walks +50,/,
    also: async ({ rerun }) => expect((await rerun('--walks 50')).stdout).toMatch(/walks +1,000,/),
  },
  '`-depth 20`': {
    prints: /longest 20 states/,
    also: async ({ rerun }) => expect((await rerun('--depth 20')).stdout).toMatch(/longest 100 states/),
  },
  '`-seed 7`, `-aril`': {
    files: { 'Dock.tla': dock('Below == n < 9'), 'Dock.cfg': cfg('NEXT Next INVARIANT Below', 9) },
    status: 1,
    prints: /--seed 7/,
    async also(outcome) {
      expect(counterexample(await outcome.rerun())).toBe(counterexample(outcome));
      expect((await outcome.rerun('--seed 7')).stdout).toContain('--seed 0');
    },
  },
  '`-simulate -workers auto`, stopped after a while': {
    files: huge,
    prints: new RegExp(`no violation found on random walks.*engine +${availableParallelism()} thread`, 's'),
  },
  '`-difftrace`': { files: violated, status: 1, prints: /2\. Arrive\n +\/\\ n' = 1\n +3\. / },
  '`-dumpTrace json FILE`': {
    files: violated,
    status: 1,
    prints: /Small is violated/,
    also: ({ dir }) => expect(read(dir, 'trace.ndjson')).toMatch(/^\{"trace":1.*\n(?:.*"Arrive".*\n){2}$/),
  },
  '`-loadTrace json FILE`': {
    files: { ...violated, 'trace.ndjson': `{"trace":1,"spec":"Dock"}\n${'{"action":"Arrive"}\n'.repeat(2)}` },
    status: 1,
    prints: /trace\.ndjson:3: invariant Small is violated/,
  },
  "`-generateSpecTE`, the Toolbox's trace explorer": {
    files: violated,
    status: 1,
    prints: /Small is violated/,
    also: ({ dir }) => expect(read(dir, 'report.html')).toContain('Arrive'),
  },
  'A negated invariant, to reach a state': { prints: /3\. Arrive\n +\/\\ n' = 2\n(?! +4\.)/ },
  '`-dump FILE`, `-dump dot,actionlabels FILE`': {
    prints: /8 states, exported/,
    also({ dir }) {
      expect(read(dir, 'graph/states.txt')).not.toBe('');
      expect(read(dir, 'graph/steps.dot')).toMatch(/digraph.*Arrive/s);
    },
  },
  '`-Xmx`, `-fpmem 0.8`': {
    prints: /8 distinct/,
    async also({ dir, rerun }) {
      writeFiles(dir, huge);
      expect((await rerun('80', '0.001')).stdout).toContain('out of memory');
    },
  },
  '`-metadir states`, `-checkpoint 10`': {
    prints: /8 distinct.*engine +TLC/s,
    also: ({ dir }) => expect(readdirSync(join(dir, 'states'))).toEqual([]),
  },
  // A first checkpoint takes a minute, so tlc-engine.full.test.ts covers the recovery itself.
  '`-recover ID`': { status: 2, prints: /states: there is no checkpoint to recover from/ },
  'Ordinary assignment': { prints: /6 distinct/ },
  'Set of model values': { prints: /12 distinct/ },
  'Symmetry set': { prints: /4 distinct/ },
  'Definition override': { status: 1, prints: /^deadlock.*n' = 3/s },
  'Another invariant': { status: 1, prints: /n < 2 is violated/ },
  "The Toolbox's generated `MC.tla`": {
    files: {
      'Dock.toolbox/Model_1/Dock.tla': dock(),
      'Dock.toolbox/Model_1/MC.tla':
        '---- MODULE MC ----\nEXTENDS Dock, TLC\nCONSTANTS a, b\nconst_1 == {a, b}\nconst_2 == 2 + 2\n====',
      'Dock.toolbox/Model_1/MC.cfg':
        'CONSTANTS a = a b = b\nCONSTANT Ship <- const_1\nCONSTANT Limit <- const_2\nINIT Init\nNEXT Next',
    },
    prints: /10 distinct/,
  },
  'Evaluate Constant Expression': { prints: /^4\n$/ },
  '`tlc2.REPL`': { prints: /^\{\{1, 2\}, \{1\}, \{2\}, \{\}\}\n$/ },
  '`tla2sany.SANY`': {
    files: { 'Dock.tla': dock('Unused == missing') },
    status: 2,
    prints: /Dock\.tla:11:11: `missing` is not defined/,
    async also({ dir, rerun }) {
      writeFiles(dir, { 'Dock.tla': dock(), ...huge });
      expect((await rerun()).status).toBe(0);
    },
  },
  '`pcal.trans`': {
    files: { 'Dock.tla': '---- MODULE Dock ----\n(* --algorithm Dock { { A: skip } } *)\n====\n' },
    prints: /translated/,
    also({ dir }) {
      expect(read(dir, 'Dock.tla')).toContain('BEGIN TRANSLATION');
      expect(read(dir, 'Dock.cfg')).toBe(cfg());
    },
  },
  '`-dfid`': { prints: /depth-first search.* 8 distinct states/s },
  '`-simulate file=walk`': {
    prints: /Random Simulation/,
    also: ({ dir }) => expect(readdirSync(dir).filter((name) => name.startsWith('walk'))).toHaveLength(2),
  },
  '`-userFile`, `-terse`': {
    files: { 'Dock.tla': dock('ASSUME PrintT("ahoy")') },
    prints: /ahoy/,
    also: ({ stdout }) => expect(stdout).not.toContain('ahoy'),
  },
  '`-view`': {
    files: model('Shown == [free |-> Limit - n]', 'NEXT Next INVARIANT Small ALIAS Shown'),
    status: 1,
    prints: /free'? = 1/,
  },
};

/** The rows that offer no command, with a command that shows what their note says. */
const notes: Readonly<Record<string, Expectation & { readonly command: string }>> = {
  // TLC keeps one byte of each character, so these two states have one fingerprint.
  '`-fp`, `-fpbits`': {
    command: `synod check Dock.tla --constant 'Ship={"⊥", "¥"}'`,
    prints: /8 distinct/,
  },
  '`-cleanup`, `-gzip`': {
    command: 'synod check Dock.tla',
    prints: /8 distinct/,
    also: ({ dir }) => expect(readdirSync(dir).toSorted()).toEqual(['Dock.cfg', 'Dock.tla']),
  },
  '`-maxSetSize`': {
    command: "synod eval '{x + 1 : x \\in 0..4000000}'",
    status: 2,
    prints: /more than 4000000 elements/,
  },
  '`-nowarning`, `-debug`': {
    command: 'synod check Dock.tla',
    files: { 'Dock.cfg': cfg('NEXT Next CONSTANT Limit = 2') },
    prints: /warning/,
  },
};

const outcomes: Readonly<Record<string, Pick<Expectation, 'files' | 'prints'>>> = {
  'No violation': { prints: /no violation found/ },
  'A false `ASSUME`': { files: model('ASSUME Limit > 3', 'NEXT Next'), prints: /assumption/i },
  Deadlock: { files: model('', 'NEXT Arrive'), prints: /^deadlock/ },
  'A violated invariant': { files: violated, prints: /invariant Small is violated/ },
  'A violated action property or temporal property': {
    files: model('Full == <>(n = Limit)', 'NEXT Next PROPERTY Full'),
    prints: /property Full is violated/,
  },
  'A failed `Assert`': {
    files: model('Safe == Assert(n < 1, "ahoy") /\\ Next', 'NEXT Safe'),
    prints: /ahoy/,
  },
  'An evaluation error': { files: model('Bad == <<1>>[n] = 1', 'NEXT Next INVARIANT Bad'), prints: /domain/ },
  'A syntax error': { files: model('Bad == (', 'NEXT Next'), prints: /Dock\.tla:\d+:\d+/ },
  'An undefined name in the cfg file': { files: model('', 'NEXT Next INVARIANT Bad'), prints: /Bad/ },
};

function writeFiles(dir: string, files: Files): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text);
  }
}

function runCommand(command: string, cwd: string): Promise<Run> {
  const [program, ...args] = Array.from(command.matchAll(/'([^']*)'|(\S+)/g), (m) => m[1] ?? m[2] ?? '');
  expect(program).toBe('synod');
  // TLC inherits standard output, which only a child process captures.
  return args[0] === 'tlc' ? Promise.resolve(spawnSynod(args, { cwd })) : synod(args, { cwd });
}

function expectOutcome(command: string, { files, status = 0, prints, also }: Expectation): Promise<void> {
  return withFolder(async (dir) => {
    writeFiles(dir, { 'Dock.tla': dock(), 'Dock.cfg': cfg(), ...files });
    const run = await runCommand(command, dir);
    expect(run.stdout + run.stderr).toMatch(prints);
    expect(run.status).toBe(status);
    const rerun = (part = '', replacement = ''): Promise<Run> => {
      expect(command).toContain(part);
      return runCommand(command.replace(part, replacement), dir);
    };
    await also?.({ ...run, dir, rerun });
  });
}

const namesOf = (table: typeof rows): string[] => table.map(({ name }) => name);

it('every row has an expectation, and every expectation a row', () => {
  expect(namesOf(commandRows)).toEqual(Object.keys(expectations));
  expect(namesOf(rows.filter(({ second }) => second === ''))).toEqual(Object.keys(notes));
  expect(namesOf(exitCodeRows)).toEqual(Object.keys(outcomes));
});

describe('a row has the effect that it promises', () => {
  it.for(commandRows)('$name', async ({ name, second }, { skip }) => {
    const needsJava = /\b(?:tlc|export|translate)\b/.test(second);
    skip(needsJava && !hasTlc);
    await expectOutcome(second.slice(1, -1), expectations[name]);
  });
  it.each(Object.entries(notes))('%s', (_, note) => expectOutcome(note.command, note));
  it.each(exitCodeRows)('$name', ({ name, third }) =>
    expectOutcome('synod check Dock.tla', { ...outcomes[name], status: Number(third) }),
  );
});

const optionsIn = (text: string): string[] => text.match(/(?<=[`\s])-[a-z]\w+/gi) ?? [];

it.each(unmatchedRows.flatMap(({ name }) => optionsIn(name)))('synod check rejects %s', (option) =>
  expectOutcome(`synod check Dock.tla ${option}`, { status: 2, prints: /unknown option/ }),
);

it.skipIf(!hasTlc)("every option in TLC's help has a row", () => {
  const help = stripVTControlCharacters(spawnSynod(['tlc', '-help']).stdout);
  const options = help.match(/(?<=^\t)-\w{2,}/gm) ?? [];
  expect(options.length).toBeGreaterThan(20);
  const listed = new Set(namesOf(rows).flatMap(optionsIn));
  expect(options.filter((option) => !listed.has(option))).toEqual([]);
});

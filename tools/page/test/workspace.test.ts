import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { escapeInvisible } from '@synod/conformance/text/internal';
import { key } from '@synod/tla';
import { validateTraces } from '@synod/validate';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { observedRun } from '../src/run/given-run.js';
import { sharingTexts, withSharedTexts } from '../src/shared-texts.js';
import { withModel } from '../src/worker/load.js';
import { validatePaxosRun } from '../src/worker/paxos-kit.js';
import { libraryOf } from '../src/workspace/library.js';
import { linkTo, parseAddress, placeOfFiles, workspaceAt } from '../src/workspace/link.js';
import { withFiles } from '../src/workspace/open-files.js';
import { entryWorkspace, newWorkspace, type Workspace } from '../src/workspace/workspace.js';
import { bank, bankTrace } from './bank.js';
import { bundled } from './models.js';
import { filesOf } from './render-trace.js';

const library = libraryOf({}, bundled);
const start = entryWorkspace(library, -1);
const follow = (link: string, from = library) => workspaceAt(parseAddress(link), start, from);
const opening = (...groups: readonly Record<string, string>[]) =>
  groups.reduce((current, files) => withFiles(current, filesOf(files), bundled), start);
const edited = (root: string, file: string): Workspace => {
  const source = bundled.source(root);
  return newWorkspace({ ...source, files: { ...source.files, [file]: `\\* edited\n${source.files[file]}` } });
};
const executions = join(import.meta.dirname, '../../../traces/executions');

describe("a bundled module in the user's model", () => {
  const model = (cfg: string) => ({
    'Mine.tla': '---- MODULE Mine ----\nEXTENDS Voting\n====',
    'Mine.cfg': cfg,
  });
  const copies = Object.fromEntries(
    ['Voting.tla', 'Consensus.tla'].map((name) => [name, start.source.files[name] ?? '']),
  );
  it.each([
    ['is missing', [model('')], 'synod: bundled Voting'],
    ['is used on request', [model('\\* synod: bundled Voting')], 'loaded'],
    ['can be opened later', [model(''), copies], 'loaded'],
    ['can be opened earlier', [copies, model('')], 'loaded'],
  ])('%s, also behind a link', async (_, groups, expected) => {
    const opened = opening(...groups);
    for (const { source } of [opened, follow(linkTo('logs', opened, library))]) {
      expect(source.root).toBe('Mine');
      expect(await withModel(source, () => 'loaded').catch(String)).toContain(expected);
    }
  });
});

describe('a link', () => {
  it('carries any run, switches and expressions, with the files', async () => {
    const text = fc.string({ unit: 'grapheme' });
    const fields = fc.record({
      path: fc.array(text).map((labels) => ['0', ...labels]),
      off: fc.array(text),
      expressions: fc.array(text),
      at: fc.nat(),
      find: fc.boolean(),
    });
    const opened = fc.constantFrom(
      start,
      edited('MCRaft', 'Raft.tla'),
      opening(bank),
      opening(bank, bankTrace),
    );
    await fc.assert(
      fc.property(opened, fields, (files, run) => {
        const workspace = { ...files, ...run };
        expect(follow(linkTo('logs', workspace, library))).toMatchObject(workspace);
      }),
      { numRuns: 40 },
    );
  });

  it('cannot narrow the search to some properties', () => {
    const { source } = edited('MCPaxosTiny', 'Paxos.tla');
    const link = linkTo('specification', newWorkspace({ ...source, onlyProperties: [] }), library);
    expect(follow(link).source).toEqual(source);
  });

  it('holds an edit of any bundled module', () => {
    const modules = Object.keys(start.source.files).filter((file) => file.endsWith('.tla'));
    expect(modules.filter((file) => placeOfFiles(edited('MCPaxosTiny', file), library) !== 'link')).toEqual(
      [],
    );
  });

  it('that has lost its end never shows the unedited specification', () => {
    const link = linkTo(
      'specification',
      { ...edited('MCPaxosTiny', 'Paxos.tla'), path: ['0', 'Phase1a(0)'] },
      library,
    );
    for (let length = link.indexOf('*') + 1; length < link.length - 2; length += length < 80 ? 1 : 97)
      expect(() => follow(link.slice(0, length))).toThrow('incomplete');
  });

  it.each([
    ['#specification/Bank/0', 'Bank, which is not in this page'],
    ['#specification/MCPaxosTiny?entry=A.cfg', 'not in this page'],
    ['#logs?entry=a.ndjson', 'not in this page'],
    ['#logs/MCPaxosTiny*?traces=tab.x', 'this tab has no copy'],
  ])('is refused if the page lacks its files: %s', (link, message) => {
    expect(() => follow(link)).toThrow(message);
  });

  it.each([
    ['#specification/MCVoting/0/A(1)~1', { source: { root: 'MCVoting' }, path: ['0', 'A(1)~1'] }],
    ['#specification/FixedRule/find', { source: { alwaysPossible: 'Answers' }, path: [], find: true }],
    ['#refinement/MCPaxosTiny/A.1%20B.2/1/0/A', { off: ['A.1', 'B.2'], at: 1, path: ['0', 'A'] }],
    ['#refinement/MCVoting', { path: expect.arrayContaining(['VoteFor(a2, 0, v1)']) }],
    ['#code/VoteFor/80', { source: { root: 'MCVoting' }, action: 'VoteFor', line: 80 }],
  ])('of an earlier release still works: %s', (link, expected) => {
    expect(follow(link)).toMatchObject(expected);
  });

  it('of 1.6.0 still carries its files', () => {
    const traces = 'i65WykvMTVWyUkrUy0vJKs7PU9JRKkmtKAGKVMcolRQlJqfGKFkZ6sQoFRekJgOZMUqOMUq1SrWxAA';
    const files =
      'PYy7CgIxEEV_5TKNjc82kCLiFgGNIKsIjkVY4yroVCkCy_67E4u91X1xBuqePRnywbfw8s4IzbVFSCXTnLpXlD49yNwGkvhNenTL_Ik65fowtFDhcNyd9w0camK5uJN3Wy0Kyx9pLQos1iyVO0WsmFFmajcsVkXjffwB';
    const query = `at=1&off=Next.1&eval=x%20%3D%201&traces=${traces}&files=${files}`;
    expect(follow(`#specification/A*/0/Next?${query}`)).toMatchObject({
      source: {
        root: 'A',
        cfg: 'INIT Init NEXT Next',
        files: { 'A.tla': expect.stringContaining("x' = 1") },
      },
      traces: [{ name: 'a.ndjson', text: '{"trace":1,"spec":"A"}' }],
      path: ['0', 'Next'],
      at: 1,
      off: ['Next.1'],
      expressions: ['x = 1'],
    });
  });

  it('finds a row of a report by its name, whatever its position', () => {
    const report = (...names: string[]) =>
      libraryOf(
        { names, models: names.map((cfg) => ({ source: { root: 'Bank', files: bank, cfg }, path: [] })) },
        bundled,
      );
    const link = linkTo('specification', entryWorkspace(report('A', 'B'), 0), report('A', 'B'));
    expect(follow(link, report('B', 'A')).source.cfg).toBe('A');
    expect(() => follow(link, report('B'))).toThrow('not in this page');
  });

  it("tells a report's model from the bundled one of the same name", () => {
    const { source } = edited('MCPaxosTiny', 'Paxos.tla');
    const report = libraryOf({ specification: { source, path: [] } }, bundled);
    expect(follow('#specification/MCPaxosTiny/0', report).source).toBe(source);
    expect(follow(linkTo('specification', start, report), report).source).toEqual(start.source);
  });
});

describe('files that are opened one after another', () => {
  const whole = opening({ ...bank, ...bankTrace });
  const [module, cfg] = [{ 'Bank.tla': bank['Bank.tla'] }, { 'Bank.cfg': bank['Bank.cfg'] }];

  it.each([
    [bank, bankTrace],
    [bankTrace, bank],
    [module, cfg, bankTrace],
    [bankTrace, module, cfg],
    [bank, bankTrace, module],
    [{ 'Lock.tla': '---- MODULE Lock ----\n====' }, bankTrace, bank],
  ])('are the same as if opened together (%#)', (...groups) => {
    expect(opening(...groups)).toEqual(whole);
  });

  it('add a module that extends an open one, or that it extends', () => {
    const model = { 'MC.tla': '---- MODULE MC ----\nEXTENDS Bank\n====', 'MC.cfg': bank['Bank.cfg'] };
    for (const { source } of [opening(bank, model), opening(model, module)])
      expect(source).toMatchObject({ root: 'MC', cfg: bank['Bank.cfg'], files: module });
  });

  it('keep the cfg file of a bundled model for a trace of its specification, and no other', () => {
    const own = { 'MCPaxosTiny.cfg': start.source.cfg.replace(/Quorum = .*/, 'Quorum = {{a1, a2, a3}}') };
    const traceOf = (spec: string) => ({ 'run.ndjson': JSON.stringify({ trace: 1, spec }) });
    expect(opening(own, traceOf('Paxos')).source.cfg).toBe(own['MCPaxosTiny.cfg']);
    expect(opening(own, traceOf('Voting')).source.root).toBe('MCVoting');
  });

  it('replace those that they have nothing to do with', () => {
    const { source, traces } = opening(bank, bankTrace, { 'Lock.tla': '---- MODULE Lock ----\n====' });
    expect([source.root, source.cfg, source.files['Bank.tla'], traces]).toEqual(['Lock', '', undefined, []]);
    const { name, text } = bundled.exampleTrace;
    expect(opening(bank, { [name]: text }).source.files['Bank.tla']).toBeUndefined();
  });
});

it('gives the verdict of the command on a run of the Paxos kit', async () => {
  const name = 'no-quorum.ndjson';
  const file = join(executions, name);
  const bytes = readFileSync(file);
  const { source } = opening({ [name]: bytes.toString() });
  const { report } = await validatePaxosRun([{ name: file, bytes }], source);
  const [expected] = (await validateTraces([file])).executions;
  expect([report.verdict, report.matched]).toEqual(['diverges', expected?.matched]);
  expect(report.divergence?.first).toEqual(expected?.divergence?.first);
  const files = [
    { name: 'a.ndjson', bytes: Buffer.from('') },
    { name, bytes },
  ];
  const joined = await validatePaxosRun(files, opening({ 'a.ndjson': '', [name]: bytes.toString() }).source);
  expect(joined.report).toMatchObject({
    verdict: 'diverges',
    warnings: [expect.stringContaining('a.ndjson: no events')],
  });
});

it('shows the end of a long trace without calling its first state initial', () => {
  const { report } = bundled.exampleResult;
  const steps = [
    { text: 'A' },
    { text: 'B', state: { x: '2' } },
    { text: 'H', isHidden: true as const },
    { text: 'C', state: { x: '4' } },
  ];
  const run = observedRun({ report, start: { x: '0' }, steps, allowed: 4 });
  expect([run?.steps.map(({ label }) => label), run?.positions]).toEqual([
    ['after 2 events', 'C'],
    [2, 4],
  ]);
});

it('restores the invisible characters in the states of a trace', () => {
  const state = { x: key(['a\u200db\u{e0001}', '\\u200d', '##[']) };
  const result = escapeInvisible({ ...bundled.exampleResult, start: state, steps: [], allowed: 0 });
  expect(observedRun(result)?.steps[0]?.state).toEqual(state);
});

it('embeds a module once, however many models use it', () => {
  const content = {
    models: [1, 2, 3].map((n) => ({ source: { root: 'Bank', files: bank, cfg: `${n}` }, path: [] })),
  };
  expect(JSON.stringify(sharingTexts(content)).match(/MODULE Bank/g)).toHaveLength(1);
  expect(withSharedTexts(sharingTexts(content)).models).toEqual(content.models);
});

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { traceRows } from '../src/describe/trace.js';
import type { Violation } from '../src/types.js';
import { StoriesView } from '../src/views/stories.js';
import { ModelSession } from '../src/worker/model-session.js';
import { bundled } from './models.js';
import { filesOf, headingOf, ignore, ndjson, open, redRows, showReport } from './render-trace.js';

const desk = `---- MODULE Desk ----
CONSTANT User
VARIABLE seated
Init == seated = {}
Sit(u) == seated = {} /\\ seated' = {u}
Leave(u) == seated = {u} /\\ seated' = {}
Next == \\E u \\in User : Sit(u) \\/ Leave(u)
Empty == seated = {}
====`;
const deskCfg = 'CONSTANT User = {"node-1", "node-2"} INIT Init NEXT Next';
const deskFiles = { 'Desk.tla': desk, 'Desk.cfg': deskCfg };
const sit = (u: string, process?: string) => ({ action: 'Sit', params: { u }, process });
const deskTrace = (...events: readonly unknown[]): string => ndjson({ trace: 1, spec: 'Desk' }, ...events);

describe('a trace', () => {
  it('may have a parameter that is not an identifier', async () => {
    const { html } = await open({ ...deskFiles, 'run.ndjson': deskTrace(sit('node-1'), sit('node-2')) });
    expect(headingOf(html)).toBe('Line 3 diverges from the specification: Sit(node-2).');
    // The view gets only the report, without the specification, so it cannot offer to explore the model.
    expect(html).not.toContain('Explore from here');
  });

  it('of Paxos is explained whatever its acceptors are called', async () => {
    const text = readFileSync(join(import.meta.dirname, 'many-ballots.ndjson'), 'utf8');
    const { html } = await open({ 'run.ndjson': text.replaceAll(/"n(\d)"/g, '"node-$1"') });
    const [, ballot] =
      /^node-\d voted in ballot (\d+) after it had promised/.exec(headingOf(html) ?? '') ?? [];
    expect(redRows(html)).toEqual([19]);
    expect(html).toContain(`m.bal<b>${ballot}</b>`);
  });

  it('has one lane per process, and no lanes if its events name no process', async () => {
    const lanes = async (...events: readonly unknown[]) =>
      traceRows((await open({ ...deskFiles, 'run.ndjson': deskTrace(...events) })).result, undefined).map(
        ({ lane }) => lane,
      );
    expect(await lanes(sit('node-1', 'front'), sit('node-2', 'back'))).toEqual(['front', 'back']);
    expect(await lanes(sit('node-1'), sit('node-2'))).toEqual(['', '']);
  });

  it('that violates an invariant is shown with the name of the invariant and the violating step', async () => {
    const cfg = `${deskCfg} INVARIANT Empty`;
    const { html } = await open({ ...deskFiles, 'Desk.cfg': cfg, 'run.ndjson': deskTrace(sit('node-1')) });
    expect([headingOf(html), redRows(html)]).toEqual(['Empty is violated at line 2.', [2]]);
  });

  it('that conforms is shown with what was not checked', async () => {
    const files = {
      'Desk.tla': desk.replace('Empty ==', 'Used == <>(seated # {})\nEmpty =='),
      'Desk.cfg': `${deskCfg} PROPERTY Used`,
    };
    const { html } = await open({ ...files, 'run.ndjson': deskTrace(sit('node-1')) });
    expect(headingOf(html)).toContain('conforms');
    expect(html).toContain('not checked: property Used');
  });

  it.each([
    ['{"action":"Lea', true],
    [ndjson({ action: 'Leave', params: { u: 'node-1' } }), false],
  ])('that ends with %j has a doubt: %s', async (last, hasDoubt) => {
    const { html, result } = await open({ ...deskFiles, 'run.ndjson': deskTrace(sit('node-1')) + last });
    expect(result.report.verdict).toBe(hasDoubt ? 'could not tell' : 'conforms');
    expect([headingOf(html)?.includes('conforms'), html.includes('doubt skipped-lines')]).toEqual([
      !hasDoubt,
      hasDoubt,
    ]);
  });

  it.each([
    [1, 'diverges'],
    [3, 'conforms'],
  ])('in causal order, whose second visit has heard of %i events, %s', async (heard, verdict) => {
    const events = ['Leave', 'Sit', 'Leave', 'Sit', 'Leave'].map((action, i) => {
      const [process, seq] = i < 3 ? ['node-1', i] : ['node-2', i - 3];
      const clock = { 'node-1': heard, [process]: seq + 1 };
      return {
        process,
        seq,
        clock,
        ...(i === 0 ? { state: { seated: { '#set': [] } } } : { action, params: [process] }),
      };
    });
    const { result } = await open({
      ...deskFiles,
      'run.ndjson': ndjson({ trace: 1, spec: 'Desk', order: 'causal' }, ...events),
    });
    expect(result.report.verdict).toBe(verdict);
  });

  it('has its divergence explained with the message that matches the logged state', async () => {
    const { html } = await open({
      'Relay.tla': `---- MODULE Relay ----
EXTENDS Integers
VARIABLES sent, seen
Init == sent = {} /\\ seen = 0
Send(n) == sent' = sent \\cup {n} /\\ UNCHANGED seen
Take == \\E m \\in sent : m > seen /\\ seen' = m /\\ UNCHANGED sent
Next == Take \\/ \\E n \\in 1..9 : Send(n)
====`,
      'Relay.cfg': 'INIT Init NEXT Next',
      'run.ndjson': ndjson(
        { trace: 1, spec: 'Relay' },
        ...[2, 5, 7].map((n) => ({ action: 'Send', params: [n] })),
        ...[7, 5].map((seen) => ({ action: 'Take', state: { seen } })),
      ),
    });
    expect(html).toContain('m<b>5</b>');
  });
});

describe('opened files', () => {
  const sourceOf = (texts: { readonly [name: string]: string }) => bundled.sourceForFiles(filesOf(texts));

  it('are refused if only the command line can validate them', () => {
    expect(() => sourceOf({ 'run.ndjson': ndjson({ trace: 1, spec: 'ObservedRaft' }) })).toThrow(
      'synod validate',
    );
  });

  it('may include a mapping, and only the event is shown of a line', async () => {
    const lines = [{ when: { '$.msg': 'sat' }, action: 'Sit', params: { u: '$.user' } }];
    const { html } = await open({
      ...deskFiles,
      'app.log': ndjson({ msg: 'sat', user: 'node-1' }, { msg: 'sat', user: 'node-2' }),
      'map.json': JSON.stringify({ map: 1, spec: 'Desk', lines }, undefined, 1),
    });
    expect(redRows(html)).toEqual([2]);
    expect(html.replaceAll('&quot;', '"')).not.toContain('"msg"');
    expect(html).toContain('2 records: 2 events, 0 ignored, 0 unreadable');
  });

  it('may include a mapping for a log that is not JSON', async () => {
    const lines = [{ action: 'Sit', params: { u: '$.user' } }];
    const { html } = await open({
      ...deskFiles,
      'app.log': 'msg=sat user=node-1\nmsg=sat user=node-2\n',
      'map.json': JSON.stringify({ map: 1, spec: 'Desk', format: 'logfmt', lines }),
    });
    expect(redRows(html)).toEqual([2]);
  });

  it('may include a cfg file of any name, which applies to the module that no other extends', () => {
    const model = '---- MODULE Model ----\nEXTENDS Naturals, Desk\n====';
    expect(sourceOf({ 'Desk.tla': desk, 'Small.cfg': deskCfg })).toMatchObject({
      root: 'Desk',
      cfg: deskCfg,
    });
    expect(sourceOf({ 'Desk.tla': desk, 'Model.tla': model, 'Small.cfg': deskCfg }).root).toBe('Model');
  });

  it('are never replaced by a bundled specification', async () => {
    expect(() => sourceOf({ 'Small.cfg': deskCfg })).toThrow('Open a .tla file');
    expect(() => sourceOf({ 'run.ndjson': deskTrace() })).toThrow('Open Desk.tla');
    expect(() => sourceOf({ 'Desk.tla': desk, 'A.cfg': '', 'B.cfg': '' })).toThrow(
      'only one of the cfg files',
    );
    await expect(ModelSession.open(sourceOf({ 'Desk.tla': desk }))).rejects.toThrow('No cfg file was opened');
  });
});

describe('a counterexample', () => {
  const show = (overrides: Partial<Violation>): string =>
    showReport({
      source: { root: 'Wait', files: {}, cfg: '' },
      path: ['', 'Ask', 'Retry'],
      states: [{ pc: '"idle"' }, { pc: '"wait"' }, { pc: '"backoff"' }],
      violation: { headline: 'Served is violated.', conditions: [], reasons: [], ...overrides },
    });

  it('marks its last step', () => {
    const html = show({});
    expect([headingOf(html), redRows(html)]).toEqual(['Served is violated.', [3]]);
    expect(html).not.toContain('class="loop"');
  });

  it('of a liveness property shows the loop and the reason', () => {
    const html = show({
      loop: { start: 1, stuttering: false, action: 'Wake' },
      reasons: ['served is never true'],
    });
    expect(redRows(html)).toEqual([3, 2]);
    for (const part of ['class="loop"', 'Wake, back to state 2', 'served is never true'])
      expect(html).toContain(part);
  });
});

it('the lessons start with one proposer, and end with two chosen values', () => {
  const show = (...route: string[]): string =>
    render(
      h(StoriesView, { route, bundled, navigate: ignore, openScenario: ignore, showCounterexample: ignore }),
    );
  expect(show().match(/class="node proposer/g)).toHaveLength(1);
  expect(show('two-proposers', '999')).not.toContain('Agreement is violated');
  expect(show('forgotten-promise', '999')).toContain('A and B are both chosen');
});

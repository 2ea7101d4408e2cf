// @module-tag tlc
import { describe, expect, it } from 'vitest';
import type { TlcModel } from '../../src/tlc/model.js';
import { type TlcRunner, validateEachWithTlc, validateWithTlc } from '../../src/tlc/validate.js';
import { storeModel } from './store.js';
import { installedTlc, modelOf, traceOf } from './tlc.js';

const tlc = (await installedTlc()) as TlcRunner;

const write = (n: string, k: number): object => ({ action: 'Write', params: { n, k } });
const opened = { init: { open: true } };

describe.skipIf((tlc as TlcRunner | undefined) === undefined)('validation errors with TLC', () => {
  it('gives each trace its own TLCSet registers', async () => {
    const model = modelOf('Test', {
      'Test.tla': String.raw`---- MODULE Test ----
EXTENDS Integers, TLC
ASSUME TLCSet(1, FALSE)
VARIABLE n
Init == n = 0
Arm == n' = n + 1 /\ TLCSet(1, n >= 0)
Fire == n' = n - 1 /\ TLCGet(1)
Next == Arm \/ Fire
====`,
      'Test.cfg': 'INIT Init NEXT Next',
    });
    const fire = { action: 'Fire' };
    const traces = await Promise.all([traceOf({}, { action: 'Arm' }, fire), traceOf({}, fire)]);
    expect(await validateWithTlc({ ...model, traces, tlc })).toMatchObject([
      { conforms: true },
      { conforms: false },
    ]);
  });

  it('reports each invalid trace and validates the others', async () => {
    const traces = await Promise.all([
      traceOf(opened, write('a', 1)),
      traceOf(opened, { action: 'Wriet' }),
      traceOf(opened, { action: 'Write', params: { m: 1 } }),
      traceOf(opened, { action: 'Write', params: ['a'] }),
      traceOf(opened, { state: { logs: 1 } }),
      traceOf(opened, { derived: { vars: 1, Next: 1 } }),
      traceOf({ ...opened, hidden: ['Flip'] }, write('a', 1)),
      // The first element of an empty log has no value.
      traceOf(opened, { action: 'Toggle', derived: { head: 1 } }),
    ]);
    const outcomes = await validateEachWithTlc({ ...storeModel(), traces, tlc });
    expect(
      outcomes.map((outcome) =>
        'code' in outcome ? `${outcome.code} ${outcome.place.line}` : String(outcome.conforms),
      ),
    ).toEqual([
      'true',
      'unknown-action 2',
      'parameters 2',
      'parameters 2',
      'unknown-variable 2',
      'unknown-operator 2',
      'unknown-action 1',
      'tlc-failed 1',
    ]);
    expect(outcomes[7]).toMatchObject({
      message: expect.stringMatching(/^TLC could not validate the trace \(.*\): .*<<>>/),
    });
    await expect(validateWithTlc({ ...storeModel(), traces, tlc })).rejects.toMatchObject({
      code: 'unknown-action',
    });
  });

  it('rejects an unreadable model, a model that TLC rejects, and an unknown constant', async () => {
    const traces = [await traceOf({}, { action: 'Next' })];
    const rejectionOf = (
      texts: { readonly [file: string]: string },
      overrides: Partial<TlcModel> = {},
    ): Promise<unknown> =>
      validateWithTlc({
        ...modelOf('M', {
          'M.tla': "---- MODULE M ----\nVARIABLE x\nInit == x = 1\nNext == x' = x\n====",
          'M.cfg': 'NEXT Next',
          ...texts,
        }),
        ...overrides,
        traces,
        tlc,
      }).then(
        () => 'nothing',
        (error: unknown) => error,
      );
    expect(await rejectionOf({})).toBe('nothing');
    expect(await rejectionOf({ 'M.tla': '---- MODULE M ----\nNext == \n====' })).toMatchObject({
      code: 'tla-syntax',
    });
    expect(await rejectionOf({ 'M.cfg': 'NEXT Nxt' })).toMatchObject({ code: 'cfg' });
    expect(await rejectionOf({ 'M.cfg': 'CONSTRAINT No' })).toMatchObject({
      code: 'tlc-failed',
      message: expect.stringContaining('No'),
    });
    expect(await rejectionOf({}, { constants: new Map([['N', '1']]) })).toMatchObject({
      code: 'unknown-constant',
    });
    expect(await rejectionOf({}, { module: 'Other' })).toMatchObject({ code: 'tla-unknown-module' });
  });

  it('stops on timeout and on abort', async () => {
    const endless =
      "---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 1\nNext == x' = x + 1\n====";
    const model = modelOf('M', { 'M.tla': endless, 'M.cfg': 'NEXT Next' });
    const traces = [await traceOf({ hidden: ['Next'] }, { state: { x: -1 } })];
    await expect(validateWithTlc({ ...model, traces, tlc, timeout: 3 })).rejects.toMatchObject({
      code: 'limit',
    });
    const signal = AbortSignal.timeout(100);
    await expect(validateWithTlc({ ...model, traces, tlc, signal })).rejects.toMatchObject({
      code: 'interrupted',
    });
  });
});

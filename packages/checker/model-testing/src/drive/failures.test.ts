import { except, set } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import {
  conforms,
  failureOf,
  model,
  randomBehaviours,
  singleBehaviour,
  system,
} from '../../test/drive-mailbox.js';
import { systemAdapter } from '../../test/system-adapter.js';
import type { Adapter } from './adapter.js';
import { driveBehaviours } from './drive.js';

describe('driving detects an implementation that', () => {
  it('rejects an enabled step', async () => {
    const failure = await failureOf({
      step: ({ sent }, action) => (action === 'Clear' && sent.elements.length < 3 ? false : undefined),
    });
    expect(failure).toMatchObject({
      kind: 'refused',
      message: 'the implementation rejected Clear, which the specification allows here',
      labels: ['Send(3)', expect.stringMatching(/^Take/), 'Clear'],
    });
    expect(failure.report).toBeUndefined();
    expect(failure.trace).toHaveLength(4);
    expect(await conforms(failure)).toBe(true);
  });

  it('takes a disabled step', async () => {
    const failure = await failureOf({
      step: (state, action, _, next) =>
        action === 'Clear' && next.length === 0 && state.sent.elements.length === 2 ? state : undefined,
    });
    expect(failure).toMatchObject({
      kind: 'not-allowed',
      message: 'the implementation accepted Clear, which the specification does not allow here',
      report: {
        spec: 'Mailbox',
        against: 'the graph',
        engine: 'graph',
        verdict: 'diverges',
        events: 3,
        matched: 2,
      },
    });
    expect(failure.labels).toHaveLength(3);
    expect(failure.report?.divergence?.prefixes[0]?.next[0]).toMatchObject({
      kind: 'action',
      message: 'Clear is not enabled in this state',
    });
    expect(await conforms(failure)).toBe(false);
  });

  it('diverges from a graph that does not name its module', async () => {
    const nameless = { ...model, spec: '', space: { ...model.space, name: '' } };
    const adapter = systemAdapter(system, { observe: (_, all) => ({ ...all, sent: { '#set': [3] } }) });
    const { failure } = await driveBehaviours(nameless, adapter, randomBehaviours);
    expect(failure?.report).toMatchObject({ verdict: 'diverges', against: 'the graph' });
  });

  it('reaches the wrong state', async () => {
    const failure = await failureOf({
      step: (state, action, { r }, next) =>
        action === 'Take' && next.length > 0 && state.sent.elements.length === 2
          ? { ...state, last: except(state.last, r as string, 1) }
          : undefined,
    });
    expect(failure).toMatchObject({
      kind: 'observation',
      labels: ['Send(3)', 'Send(2)', 'Take("a")'],
      report: { verdict: 'diverges', matched: 2, events: 3 },
    });
    expect(failure.message).toMatch(
      /^after Take\("[ab]"\), the implementation's state does not match the specification: last\["?[ab]"?\] is 1, expected [23]$/,
    );
    expect(failure.report?.divergence?.prefixes[0]?.next[0]?.kind).toBe('observation');
  });

  it('starts in the wrong state', async () => {
    const failure = await failureOf({ observe: (_, all) => ({ ...all, sent: { '#set': [3] } }) });
    expect(failure).toMatchObject({
      kind: 'observation',
      message:
        'after reset, the implementation is not in the initial state: sent is {"#set":[3]}, expected {}',
      labels: [],
    });
    expect(failure.report?.divergence?.prefixes[0]?.next[0]?.kind).toBe('init');
  });

  it('changes its state while rejecting a step', async () => {
    let refused = 0;
    const adapter = systemAdapter(system, {
      observe: (_, all) => (refused > 0 ? { ...all, sent: { '#set': [1, 2, 3] } } : all),
    });
    const counting: Adapter = {
      ...adapter,
      reset: (initial) => {
        refused = 0;
        return adapter.reset(initial);
      },
      step: (action, params, expected) => {
        const taken = adapter.step(action, params, expected);
        if (taken === false && action === 'Take') refused += 1;
        return taken;
      },
    };
    const { failure } = await driveBehaviours(model, counting, randomBehaviours);
    expect(failure).toMatchObject({
      kind: 'changed',
      message:
        'the implementation correctly rejected Take("a"), but its state changed: sent changed from {"#set":[]} to {"#set":[1,2,3]}',
      labels: ['Take("a")'],
    });
  });

  it('throws in any adapter method', async () => {
    const crash = (message: string): never => {
      throw new Error(message);
    };
    const inStep = await failureOf({
      step: (_, action, __, next) => (action === 'Clear' && next.length > 0 ? crash('no\nway') : undefined),
    });
    expect(inStep).toMatchObject({ kind: 'threw', message: 'the implementation threw during Clear: no' });
    expect(inStep.labels.at(-1)).toBe('Clear');
    expect(inStep.thrown).toContain('failures.test.ts');
    const inRefusal = await failureOf({
      step: (_, __, ___, next) => (next.length === 0 ? crash('out') : undefined),
    });
    expect(inRefusal.message).toBe('the implementation threw during the disabled step Take("a"): out');
    const inObserve = await failureOf({
      observe: ({ sent }, all) => (sent.elements.length > 1 ? crash('ah') : all),
    });
    expect(inObserve.message).toMatch(/^the implementation threw during observe after Send\(\d\): ah$/);
    expect(inObserve.labels).toHaveLength(2);
    const adapter = { ...systemAdapter(system), reset: () => crash('off') };
    const { failure } = await driveBehaviours(model, adapter, randomBehaviours);
    expect(failure).toMatchObject({
      kind: 'threw',
      message: 'the implementation threw during reset: off',
      labels: [],
    });
  });

  it('fails while several specification states match its observations', async () => {
    // The implementation exposes only the last message that receiver "a" took, and loses message 3.
    const behaviours = singleBehaviour([
      'Send(1)',
      'Send(2)',
      'Send(3)',
      'Take("b")',
      'Take("a")',
      'Take("a")',
      'Take("a")',
    ]);
    const report = await driveBehaviours(
      model,
      systemAdapter(system, {
        step: (state, action, { n }) =>
          action === 'Send' && n === 3 ? { ...state, sent: set([...state.sent.elements]) } : undefined,
        observe: ({ last }) => ({ last: { a: last.values[0] ?? 0 } }),
      }),
      behaviours,
      { shrink: false, hiddenVariables: ['sent', 'last.b'] },
    );
    expect(report.failure).toMatchObject({ kind: 'refused' });
    expect(report.failure?.labels.at(-1)).toBe('Take("a")');
  });
});

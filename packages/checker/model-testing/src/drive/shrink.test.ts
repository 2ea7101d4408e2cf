import { describe, expect, it } from 'vitest';
import { failureOf, model, randomBehaviours, system } from '../../test/drive-mailbox.js';
import type { Mailbox } from '../../test/mailbox.js';
import { type AdapterOverrides, systemAdapter } from '../../test/system-adapter.js';
import type { Adapter } from './adapter.js';
import { driveBehaviours } from './drive.js';

describe('a failing behaviour', () => {
  it('shrinks from 40 steps to the 3 that cause the failure and those that enable them', async () => {
    // The bug: after receiver "a" takes message 3 and "b" takes any message, Clear is rejected.
    let armed = 0;
    const adapter = systemAdapter(system, {
      step: ({ last }, action, { r }, next) => {
        if (action === 'Take' && r === 'b' && next.length > 0 && last.values[0] === 3) armed = 1;
        return action === 'Clear' && next.length > 0 && armed === 1 ? false : undefined;
      },
    });
    const resetting: Adapter = {
      ...adapter,
      reset: (initial) => {
        armed = 0;
        return adapter.reset(initial);
      },
    };
    let failed = 0;
    for (const behaviour of randomBehaviours.slice(0, 20)) {
      const { failure } = await driveBehaviours(model, resetting, [behaviour]);
      if (failure === undefined) continue;
      failed += 1;
      expect(failure).toMatchObject({ kind: 'refused', foundIn: 40 });
      const sent = failure.labels.filter((label) => label.startsWith('Send'));
      expect(failure.labels.slice(-3)).toEqual(expect.arrayContaining(['Take("b")', 'Clear']));
      expect(failure.labels).toHaveLength(sent.length + 3);
      expect(sent.length).toBeLessThanOrEqual(2);
    }
    expect(failed).toBeGreaterThan(5);
  });

  it('is not shrunk with shrink: false', async () => {
    const refusesClear: AdapterOverrides<Mailbox> = {
      step: (_, action) => (action === 'Clear' ? false : undefined),
    };
    const failure = await failureOf(refusesClear, { shrink: false });
    expect(failure.labels.length).toBeGreaterThan((await failureOf(refusesClear)).labels.length);
  });

  it('is reported as flaky if it does not reproduce', async () => {
    let clears = 0;
    const failure = await failureOf({
      step: (_, action, __, next) =>
        action === 'Clear' && next.length > 0 && clears++ === 5 ? false : undefined,
    });
    expect(failure.message).toMatch(
      /^the implementation rejected Clear.* did not reproduce with the same steps/,
    );
  });

  it('is flagged if it reproduces only after rejected steps', async () => {
    let refused = 0;
    const adapter = systemAdapter(system, {
      step: (_, action, __, next) => {
        if (next.length === 0) refused += 1;
        return action === 'Clear' && next.length > 0 && refused > 3 ? false : undefined;
      },
    });
    const { failure } = await driveBehaviours(
      model,
      {
        ...adapter,
        reset: (initial) => {
          refused = 0;
          return adapter.reset(initial);
        },
      },
      randomBehaviours,
    );
    expect(failure?.message).toContain('only if the disabled steps are also attempted');
    expect(failure?.labels).toHaveLength(3);
  });
});

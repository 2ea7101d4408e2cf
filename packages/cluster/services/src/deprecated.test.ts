/* oxlint-disable typescript/no-deprecated */
import { describe, expect, expectTypeOf, it } from 'vitest';
import * as services from './index.js';
import { withCurrentOptionNames } from './server/options.js';
import { optionalMethods } from './state/application.js';
import { createStateMachine } from './state/machine.js';

const base: services.StateMachine = { apply() {}, query() {}, snapshot: () => [], restore() {} };

describe('deprecated names', () => {
  it('are exported as aliases', () => {
    expect(services.Refusal).toBe(services.CommandRejectedError);
    expect(services.askMembers).toBe(services.getMemberStatuses);
    expectTypeOf<services.Application<number>>().toEqualTypeOf<services.StateMachine<number>>();
    expectTypeOf<services.Figures>().toEqualTypeOf<services.Gauges>();
    expect(Object.keys(services.store())).toEqual(expect.arrayContaining(['follow', 'needsNoRoom']));
  });

  it('are called on a state machine, in preference to the new ones', () => {
    const machine = {
      ...base,
      greeting: 'hello',
      follow(_: unknown, send: (event: unknown) => boolean) {
        send(this.greeting);
        return () => {};
      },
      subscribe: () => expect.unreachable(),
      needsNoRoom: () => true,
    };
    const events: unknown[] = [];
    createStateMachine(machine).subscribe(
      null,
      (event) => events.push(event) > 0,
      () => {},
    );
    expect(events).toEqual(['hello']);
    expect(optionalMethods(machine).allowedWhenDiskFull?.(null)).toBe(true);
  });

  it('are accepted as options, unless the new ones are given', () => {
    const [member, figures] = [{ id: 'a1', members: ['a1'] }, () => ({ votes: 7 })];
    const options = { ...member, figures, remember: 5 };
    expect(withCurrentOptionNames(options)).toEqual({ ...member, gauges: figures, sessionRetentionMs: 5 });
    expect(withCurrentOptionNames({ ...options, sessionRetentionMs: 0 }).sessionRetentionMs).toBe(0);
  });
});

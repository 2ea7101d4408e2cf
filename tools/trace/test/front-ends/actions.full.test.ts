// Each kind of action, with a right and a wrong program, in every front end.
import { readFileSync } from 'node:fs';
import { assertSchedules } from '@synod/schedules';
import { describe, expect, it } from 'vitest';
import { synod } from '../synod.js';
import { all, everywhere, generators, readers, runEverywhere, senders } from './reducer-runners.js';
import { record, writeModule } from './runners.js';

const moduleWith = (actions: string): string => writeModule(`VARIABLE x\nInit == x = "off"\n${actions}`);

/** `generate` and `types` see no program, so they cannot find a fault in one. */
const caught = { ...everywhere('diverges'), ...all(generators, 'passes') };

const option = (events: readonly string[]): string =>
  `events: [${events.map((name) => `'${name}'`).join(', ')}]`;

describe('a helper that an action calls', () => {
  const actions = String.raw`MoveTo(position) == x' = position
Unlock(who) == who = a /\ x = "off" /\ MoveTo("on")
Lock(who) == x = "on" /\ MoveTo("off")
Next == \E who \in {a, b} : Unlock(who) \/ Lock(who)`;
  const run = [
    { type: 'Unlock', who: 'b' },
    { type: 'Unlock', who: 'a' },
    { type: 'Lock', who: 'b' },
  ];
  const next = (x, { type, who }) =>
    type === 'Unlock' && who === 'a' && x === 'off'
      ? 'on'
      : type === 'Lock' && x === 'on'
        ? 'off'
        : undefined;
  const events = ['Unlock', 'Lock'];

  it('is the event only for adapters, as it is in released tests, and their failure names the option', async () => {
    const { outcomes, errors } = await runEverywhere({ module: moduleWith(actions), next, run });
    expect(outcomes).toEqual({
      ...everywhere('passes'),
      ...all(['assertConforms', 'assertDriven', 'drive'], 'diverges'),
      ...all(generators, 'dropped-parameter'),
    });
    expect(errors.assertConforms?.message).toContain(option(events));
    expect(errors.assertDriven?.message).toContain(option(events));
    expect(errors.drive?.message).toContain(`--events 'Unlock, Lock'`);
  });

  it('is no event once the events are named', async () => {
    const { outcomes } = await runEverywhere({ module: moduleWith(actions), next, run }, { events });
    expect(outcomes).toEqual(everywhere('passes'));
  });

  it('does not hide a missing guard, and the failure has its events and no suggestion', async () => {
    const faulty = (x, { type }) =>
      type === 'Unlock' && x === 'off' ? 'on' : type === 'Lock' && x === 'on' ? 'off' : undefined;
    const { outcomes, errors } = await runEverywhere(
      { module: moduleWith(actions), next: faulty, run },
      { events },
    );
    expect(outcomes).toEqual(caught);
    for (const name of [
      'assertEquivalent',
      'assertConforms',
      'assertDriven',
      'assertSchedules',
      'toConformTo',
    ]) {
      expect(errors[name], name).toMatchObject({ code: 'diverges', events: [{ type: 'Unlock', who: 'b' }] });
      expect(errors[name].message).not.toContain('events: [');
    }
  });
});

describe('an action that chooses among helpers', () => {
  const actions = String.raw`Warn == x' = "warm"
Trip == x' = "open"
Close == x' = "off"
Fail == (x = "off" /\ Warn) \/ (x = "warm" /\ Trip)
Reset == x = "open" /\ Close
Next == Fail \/ Reset`;
  const run = [{ type: 'Fail' }, { type: 'Fail' }, { type: 'Reset' }];
  const next = (x, { type }) => ({ Fail: { off: 'warm', warm: 'open' }, Reset: { open: 'off' } })[type]?.[x];
  const events = ['Fail', 'Reset'];

  it('is a valid name in a log, and is suggested to a program that was sent the helpers', async () => {
    const { outcomes, errors } = await runEverywhere({ module: moduleWith(actions), next, run });
    expect(outcomes).toEqual({ ...everywhere('passes'), ...all(senders, 'diverges') });
    for (const name of senders) expect(errors[name]?.message).toMatch(/'Fail'?, '?Reset'/);
  });

  it('is suggested to a reducer that throws for an unknown event', async () => {
    const strict = (x, { type }) =>
      ({ Fail: { off: 'warm', warm: 'open' }, Reset: { open: 'off' } })[type][x];
    const { errors } = await runEverywhere({ module: moduleWith(actions), next: strict, run });
    expect(errors.assertEquivalent?.code).toBe('program-failed');
    for (const name of ['assertEquivalent', 'assertConforms'])
      expect(errors[name].message).toContain(option(events));
  });

  it('is one event if it is named', async () => {
    const module = moduleWith(actions);
    expect((await runEverywhere({ module, next, run }, { events })).outcomes).toEqual(everywhere('passes'));
    const early = (x, { type }) => ({ Fail: { off: 'open' }, Reset: { open: 'off' } })[type]?.[x];
    expect((await runEverywhere({ module, next: early, run }, { events })).outcomes).toEqual(caught);
  });

  it('leaves the other steps out of the model', async () => {
    const subject = { module: moduleWith(actions), next, run: run.slice(0, 2) };
    expect((await runEverywhere(subject, { events: ['Fail'] })).outcomes).toEqual(everywhere('passes'));
  });
});

describe('a guard on a parameter that the event drops', () => {
  const actions = String.raw`SetMode(m) == x' = m
Configure(user) == user = a /\ \E m \in {"trial", "on"} : SetMode(m)
Next == \E user \in {a, b} : Configure(user)`;
  const events = ['Configure(user, m)'];
  const run = ['b', 'a'].map((user) => ({ type: 'Configure', user, m: 'on' }));

  it('is a doubt', async () => {
    const subject = {
      module: moduleWith(actions),
      next: (_, { m }) => m,
      run: [{ type: 'SetMode', m: 'on' }],
    };
    expect((await runEverywhere(subject)).outcomes).toEqual(everywhere('dropped-parameter'));
    const { outcomes } = await runEverywhere(subject, { events: ['SetMode'] });
    expect(outcomes).toEqual(everywhere('dropped-parameter'));
  });

  it('is checked with that option', async () => {
    const module = moduleWith(actions);
    const next = (_, { user, m }) => (user === 'a' ? m : undefined);
    expect((await runEverywhere({ module, next, run }, { events })).outcomes).toEqual(everywhere('passes'));
    expect((await runEverywhere({ module, next: (_, { m }) => m, run }, { events })).outcomes).toEqual(
      caught,
    );
  });
});

describe('a choice inside an action', () => {
  const actions = String.raw`Assign == x = "off" /\ \E agent \in {a, b} : x' = agent
Next == Assign`;
  const run = [{ type: 'Assign', agent: 'b' }];
  const next = (x, { agent }) => (x === 'off' ? (agent ?? 'nobody') : undefined);
  const events = ['Assign(agent)'];

  it('is no parameter, and each error names the option', async () => {
    const { outcomes, errors } = await runEverywhere({ module: moduleWith(actions), next, run });
    expect(outcomes).toEqual({ ...caught, ...all(readers, 'rejected') });
    for (const name of [...senders, ...readers])
      expect(errors[name]?.message, name).toContain('Assign(agent)');
    expect(errors.assertEquivalent?.message).toContain('Assign has 2 results');
  });

  it('is compared once it is added', async () => {
    const module = moduleWith(actions);
    expect((await runEverywhere({ module, next, run }, { events })).outcomes).toEqual(everywhere('passes'));
    const fixed = (x) => (x === 'off' ? 'a' : undefined);
    expect((await runEverywhere({ module, next: fixed, run }, { events })).outcomes).toEqual(caught);
  });
});

it('an action that no state enables is listed where every transition is tested', async () => {
  const module = moduleWith(String.raw`On == x = "off" /\ x' = "on"
Never == x = "broken" /\ x' = "off"
Next == On \/ Never`);
  const next = (x, { type }) => (type === 'On' && x === 'off' ? 'on' : undefined);
  // One run is not expected to take every action.
  expect((await runEverywhere({ module, next, run: [{ type: 'On' }] })).outcomes).toEqual({
    ...everywhere('passes'),
    ...all(senders, 'uncompared-action'),
  });
});

it('the guard of an action that changes nothing is listed only for a reducer, which cannot reject it', async () => {
  const module = moduleWith(String.raw`On == x = "off" /\ x' = "on"
Read == x = "on" /\ UNCHANGED x
Next == On \/ Read`);
  const next = (x, { type }) => (x === (type === 'On' ? 'off' : 'on') ? 'on' : undefined);
  expect((await runEverywhere({ module, next, run: [{ type: 'On' }, { type: 'Read' }] })).outcomes).toEqual({
    ...everywhere('passes'),
    assertEquivalent: 'uncompared-action',
  });
});

it('an event that encloses a label covers the transition that it took, and no other', async () => {
  const module = moduleWith(String.raw`MoveTo(position) == x' = position
Force == x = "off" /\ x' = "on"
Unlock(who) == who = a /\ x = "off" /\ MoveTo("on")
Lock == x = "on" /\ MoveTo("off")
Next == Force \/ Lock \/ \E who \in {a, b} : Unlock(who)`);
  const trace = record({ init: {}, steps: [{ action: 'Unlock', params: { who: 'a' }, state: {} }] });
  const out = `${trace}.json`;
  expect((await synod(['coverage', trace, '--spec', module, '--out', out])).status).toBe(0);
  expect(JSON.parse(readFileSync(out, 'utf8'))).toMatchObject({
    steps: { total: 3, taken: 1 },
    sets: { actionsTaken: ['MoveTo'], actionsPerhaps: [] },
  });
});

it('assertSchedules reports the coverage of the names that the program logs', async () => {
  const module = moduleWith(String.raw`MoveTo(position) == x' = position
Unlock == x = "off" /\ MoveTo("on")
Lock == x = "on" /\ MoveTo("off")
Next == Unlock \/ Lock`);
  const { coverage } = await assertSchedules(module, ({ log }) => [log('Unlock'), log('Lock')]);
  expect(coverage).toMatchObject({ actions: ['Unlock', 'Lock'], missedActions: [] });
});

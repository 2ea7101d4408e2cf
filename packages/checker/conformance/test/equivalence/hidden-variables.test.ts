import { describe, expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { outcome, writeModule } from './module.js';

type Event = { readonly type: string; readonly id?: number };

const listed = ({ unchecked }: Awaited<ReturnType<typeof assertEquivalent>>): readonly string[] =>
  unchecked.map(({ name }) => name);

describe('a history variable', () => {
  const outbox = String.raw`VARIABLES status, deliveries
Init == status = "new" /\ deliveries = 0
Queue == status = "new" /\ status' = "queued" /\ UNCHANGED deliveries
Send == deliveries' = deliveries + 1 /\ status = "queued" /\ status' = "sent"
Next == Queue \/ Send
AtMostOnce == deliveries <= 1
Never == deliveries = 0`;
  const right = { 'new Queue': 'queued', 'queued Send': 'sent' };
  const program = (table: Record<string, string>) => ({
    initial: { status: 'new' },
    reduce: ({ status }: { status: string }, { type }: Event) => ({
      status: table[`${status} ${type}`] ?? status,
    }),
  });
  const options = { hiddenVariables: ['deliveries'] };

  it('needs no implementation, and is listed', async () => {
    const report = await assertEquivalent(
      writeModule(outbox, 'INVARIANT AtMostOnce'),
      program(right),
      options,
    );
    expect(report).toMatchObject({ states: 3, programStates: 3, invariants: ['AtMostOnce'] });
    expect(listed(report)).toEqual(['the variable deliveries']);
  });

  it('is suggested as an option if the view lacks it', async () => {
    expect(await outcome(assertEquivalent(writeModule(outbox), program(right)))).toContain(
      "hiddenVariables: [ 'deliveries' ]",
    );
  });

  it('is still read by the invariants', async () => {
    await expect(
      assertEquivalent(writeModule(outbox, 'INVARIANT Never'), program(right), options),
    ).rejects.toMatchObject({ code: 'diverges', events: [{ type: 'Queue' }, { type: 'Send' }] });
  });

  it.each([
    [{ 'new Send': 'sent' }, 'takes the step Send', 'status = "queued"'],
    [{ 'queued Send': 'new' }, 'Send leads to the wrong state', `status' = "sent"`],
    [{ 'queued Send': 'lost' }, 'Send leads to the wrong state', `status' = "sent"`],
    [{ 'queued Send': 'queued' }, 'ignores Send', `status' = "sent"`],
  ])('does not excuse or obscure the fault %o', async (fault, title, conjunct) => {
    const text = await outcome(
      assertEquivalent(writeModule(outbox), program({ ...right, ...fault }), options),
    );
    expect(text).toMatch(new RegExp(`^diverges: .*${title}`));
    expect(text).toContain(`false conjunct: ${conjunct}`);
    expect(text).toContain('deliveries = 0');
    expect(text).not.toContain("deliveries'");
  });

  it.each([
    [['deliverys'], /^options: .*did you mean deliveries/],
    [['status', 'deliveries'], /^options: .*every variable/],
  ])('cannot be named by %o', async (hiddenVariables, message) => {
    expect(await outcome(assertEquivalent(writeModule(outbox), program(right), { hiddenVariables }))).toMatch(
      message,
    );
  });

  it.each(['equivalence', 'refinement'] as const)('may be bounded by a constraint, in %s', async (mode) => {
    const file = writeModule(
      String.raw`VARIABLES on, log
Init == on = FALSE /\ log = <<>>
Flip == on' = ~on /\ log' = Append(log, on)
Note == log' = Append(log, on) /\ UNCHANGED on
Next == Flip \/ Note
Short == Len(log) <= 3`,
      'CONSTRAINT Short',
    );
    const check = (stuckAt: number) =>
      assertEquivalent(
        file,
        {
          initial: { on: false as boolean | string, flips: 0 },
          reduce: (state, { type }: Event) =>
            type === 'Flip'
              ? { on: state.flips === stuckAt ? 'stuck' : !state.on, flips: state.flips + 1 }
              : state,
          view: ({ on }) => ({ on }),
        },
        { hiddenVariables: ['log'], mode, timeoutMs: 60_000 },
      );
    expect(listed(await check(-1))).toEqual(['the variable log', 'the steps beyond CONSTRAINT Short']);
    expect(await outcome(check(2))).toMatch(/^diverges/);
  });
});

describe('a hidden variable that a guard reads', () => {
  const tombstones = String.raw`VARIABLES items, deleted
Init == items = {} /\ deleted = {}
Add(id) == id \notin deleted /\ items' = items \cup {id} /\ UNCHANGED deleted
Delete(id) == items' = items \ {id} /\ deleted' = deleted \cup {id}
Next == \E id \in 1..2 : Add(id) \/ Delete(id)`;
  type State = { readonly items: readonly number[]; readonly gone: readonly number[] };
  const check = (remembersAbsent: boolean) =>
    assertEquivalent(
      writeModule(tombstones),
      {
        initial: { items: [], gone: [] },
        reduce(state: State, { type, id = 0 }: Event): State {
          const { items, gone } = state;
          if (gone.includes(id)) return state;
          if (type === 'Add') return items.includes(id) ? state : { items: [...items, id], gone };
          if (!remembersAbsent && !items.includes(id)) return state;
          return { items: items.filter((item) => item !== id), gone: [...gone, id] };
        },
        view: ({ items }) => ({ items: new Set(items) }),
      },
      { hiddenVariables: ['deleted'] },
    );

  it('may be private data of the program', async () => {
    expect(listed(await check(true))).toEqual(['the variable deleted']);
  });

  it('changes even if the program does not', async () => {
    await expect(check(false)).rejects.toMatchObject({
      code: 'diverges',
      events: [
        { type: 'Delete', id: 1 },
        { type: 'Add', id: 1 },
      ],
    });
  });
});

describe('a hidden choice', () => {
  const coin = String.raw`VARIABLES shown, coin
Init == shown = 0 /\ coin \in 1..2
Show == shown = 0 /\ shown' = coin /\ UNCHANGED coin
Cover == shown > 0 /\ shown' = 0 /\ UNCHANGED coin
Next == Show \/ Cover`;
  const check = (first: number, later: number, options: object = {}) =>
    assertEquivalent(
      writeModule(coin),
      {
        initial: { shown: 0, next: first },
        reduce: (state, { type }: Event) =>
          type === 'Cover' ? { ...state, shown: 0 } : { shown: state.shown || state.next, next: later },
        view: ({ shown }) => ({ shown }),
      },
      { hiddenVariables: ['coin'], ...options },
    );

  it('may be made by the program, and the missing steps are listed', async () => {
    expect(listed(await check(2, 2))).toContain('the presence of some steps of Show');
  });

  it('binds the program once it is seen', async () => {
    expect(await outcome(check(1, 2))).toMatch(/^diverges: .*Show leads to the wrong state/);
  });

  it('does not excuse ignoring an event that every choice enables', async () => {
    expect(await outcome(check(0, 0))).toMatch(/^diverges: .*ignores Show/);
  });

  it('is not followed if it may cross a constraint, which is listed', async () => {
    const file = writeModule(
      String.raw`VARIABLES n, cost
Init == n = 0 /\ cost \in {0, 9}
Up == n' = n + 1 /\ cost' \in {cost + 1, 9}
Next == Up
Cheap == cost < 3`,
      'CONSTRAINT Cheap',
    );
    const program = { initial: { n: 0 }, reduce: ({ n }: { n: number }) => ({ n: n + 1 }) };
    expect(listed(await assertEquivalent(file, program, { hiddenVariables: ['cost'] }))).toContain(
      'what follows some steps of Up',
    );
  });

  it('counts towards the state limit', async () => {
    expect(await outcome(check(1, 1, { maxStates: 4 }))).toMatch(/^limit: .*hidden variables/);
  });

  it.each(['equivalence', 'refinement'] as const)('gives an idle program no pass in %s', async (mode) => {
    const file = writeModule(String.raw`VARIABLES n, armed
Init == n = 0 /\ armed = FALSE
Arm == armed' \in BOOLEAN /\ UNCHANGED n
Fire == armed /\ n' = 1 /\ UNCHANGED armed
Next == Arm \/ Fire`);
    const idle = { initial: { n: 0 }, reduce: (state: object) => state };
    expect(await outcome(assertEquivalent(file, idle, { hiddenVariables: ['armed'], mode }))).toMatch(
      /^inconclusive: .*takes no step/s,
    );
  });
});

import {
  assertConforms,
  type ConformsOptions,
  processAdapter,
  type SnapshotAdapter,
} from '@synod/model-testing/internal';
import type { AssertionFailure, Model } from '@synod/state-space/internal';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

const warnings = (): string => vi.mocked(console.warn).mock.calls.join('\n');
const errorOf = (running: Promise<unknown>): Promise<AssertionFailure> =>
  running.then(
    () => expect.unreachable(),
    (error: unknown) => error as AssertionFailure,
  );
const typesOf = ({ events }: AssertionFailure): string => events.map(({ type }) => type).join(' ');

function assertSearched(
  model: Model,
  adapter: SnapshotAdapter,
  options: ConformsOptions = {},
): Promise<void> {
  return assertConforms(model, adapter, { ...options, snapshot: true });
}

function modelOf(name: string, body: string, config = ''): Promise<Model> {
  const text = `---- MODULE ${name} ----\nEXTENDS Naturals\n${body}\n====`;
  return modelOfText(text, `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`);
}

/** An adapter for a mutable object. Its snapshot is a shallow copy. */
function adapterOf<S extends object>(
  create: (initial: Record<string, unknown>) => S,
  step: (service: S, action: string, expected: Record<string, unknown> | undefined) => boolean,
  ...observed: readonly (keyof S)[]
): SnapshotAdapter {
  let service: S;
  return {
    reset: (initial) => void (service = create(initial)),
    step: (action, _, expected) => Promise.resolve(step(service, action, expected)),
    observe: () => Object.fromEntries(observed.map((name) => [name, service[name] as number])),
    snapshot: () => Promise.resolve({ ...service }),
  };
}

const loginText = String.raw`VARIABLE online
Init == online = FALSE
Connect == ~online /\ online' = TRUE
Disconnect == online /\ online' = FALSE
Next == Connect \/ Disconnect`;
const login = await modelOf('Login', loginText);

/** @param onRequest updates the hidden state, and returns whether an allowed step is accepted */
function session<H extends object>(
  hidden: () => H,
  onRequest: (state: H, action: string, isAllowed: boolean) => boolean = () => true,
): SnapshotAdapter {
  return adapterOf(
    () => ({ ...hidden(), online: false }),
    (service, action) => {
      const isAllowed = action === (service.online ? 'Disconnect' : 'Connect');
      if (!onRequest(service, action, isAllowed) || !isAllowed) return false;
      service.online = !service.online;
      return true;
    },
    'online',
  );
}

function pool(returned: number): SnapshotAdapter {
  return session(
    () => ({ slots: 2 }),
    (state, action, isAllowed) => {
      if (!isAllowed || (action === 'Connect' && state.slots === 0)) return false;
      state.slots += action === 'Connect' ? -1 : returned;
      return true;
    },
  );
}

it('finds a bug that taking each transition once misses, with a shortest list of events', async () => {
  await assertConforms(login, pool(0), { snapshot: false });
  const error = await errorOf(assertSearched(login, pool(0)));
  expect(error.code).toBe('diverges');
  expect(typesOf(error)).toBe('Connect Disconnect Connect Disconnect Connect');
  expect(error.message).toMatch(/\nbehaviour: Connect, Disconnect, Connect, Disconnect, Connect$/);
  await assertSearched(login, pool(1), { deny: ['suspicious'] });
});

it('follows and reports rejected requests that change hidden state', async () => {
  const counting = (lockAt: number): SnapshotAdapter =>
    session(
      () => ({ failures: 0 }),
      (state, _, isAllowed) => {
        if (!isAllowed) state.failures = Math.min(state.failures + 1, 3);
        return state.failures < lockAt;
      },
    );
  const error = await errorOf(assertSearched(login, counting(3)));
  expect(typesOf(error)).toBe('Disconnect Disconnect Disconnect Connect');
  expect(error.message).toMatch(
    /includes rejected steps[^]*behaviour: Disconnect, Disconnect, Disconnect, Connect$/,
  );
  await assertSearched(login, counting(4), { deny: ['suspicious'] });
  await assertSearched(login, counting(3), { refusals: false });
});

it('does not replay after a request that changed nothing', async () => {
  const adapter = pool(1);
  const reset = vi.spyOn(adapter, 'reset');
  await assertSearched(login, adapter);
  // To find the initial state, to enter each of the two states, and to return after Connect. The Connect that is
  // rejected in the second state needs none.
  expect(reset).toHaveBeenCalledTimes(4);
});

it('replays the observations, which may fill a cache', async () => {
  const cached = (maxStale: number): SnapshotAdapter => {
    const inner = pool(1);
    let reads = 0;
    return {
      ...inner,
      reset: (initial) => ((reads = 0), inner.reset(initial)),
      observe: () => ((reads = Math.min(reads + 1, 5)) > maxStale ? { online: false } : inner.observe()),
      snapshot: async () => [await inner.snapshot(), reads],
    };
  };
  await assertSearched(login, cached(5));
  expect((await errorOf(assertSearched(login, cached(4)))).code).toBe('diverges');
});

describe('a replay with another result', () => {
  it('names a random ID', async () => {
    let ids = 0;
    const adapter = session(
      () => ({ user: { token: 0 } }),
      (state, _, isAllowed) => !isAllowed || (state.user.token = ++ids) > 0,
    );
    const error = await errorOf(assertSearched(login, adapter));
    expect(error.code).toBe('nondeterministic');
    expect(error.message).toContain('snapshot().user.token was 1, and is now 2');
    expect(typesOf(error)).toBe('Connect');
  });

  it('shows the earlier contents of an object that survives a reset', async () => {
    const seen = new Set<string>();
    const adapter = session(
      () => ({ seen }),
      (_, action) => seen.add(action).size > 0,
    );
    const error = await errorOf(assertSearched(login, adapter));
    expect(error.code).toBe('nondeterministic');
    expect(error.message).toContain("snapshot().seen was Set(0) {}, and is now Set(1) { 'Connect' }");
  });

  it('is no divergence if a reset leaks an observed value', async () => {
    const service = { online: false };
    const adapter = adapterOf(
      () => service,
      () => (service.online = true),
      'online',
    );
    expect((await errorOf(assertSearched(login, adapter))).code).toBe('nondeterministic');
  });

  it('is no divergence and no pass if a failure does not recur', async () => {
    let calls = 0;
    const adapter = session(Object, () => calls++ > 0);
    const error = await errorOf(assertSearched(login, adapter));
    expect(error.code).toBe('nondeterministic');
    expect(error.message).toContain('did not recur: the implementation rejected Connect');
  });
});

class Secret {
  #count = 0;
  next(): number {
    return this.#count++;
  }
}

it.each<readonly [string, () => unknown, string]>([
  ['program-failed', () => undefined, 'snapshot returned undefined'],
  ['program-failed', () => Promise.reject(new Error('no table')), 'no table'],
  ['unreadable-state', () => ({ inner: new Secret() }), 'snapshot().inner is an instance of Secret'],
  ['unreadable-state', () => ({ rows: Promise.resolve([]) }), 'snapshot().rows is an instance of Promise'],
])('an unusable snapshot is the error %s (%#)', async (code, snapshot, text) => {
  const error = await errorOf(assertSearched(login, { ...pool(1), snapshot }));
  expect(error).toMatchObject({ code, message: expect.stringContaining(text) });
});

it('is inconclusive if snapshot hangs', async () => {
  const adapter = { ...pool(1), snapshot: () => new Promise(() => {}) };
  expect((await errorOf(assertSearched(login, adapter, { timeoutMs: 30 }))).code).toBe('inconclusive');
});

describe('the limit', () => {
  const numbered = (max: number): SnapshotAdapter =>
    session(
      () => ({ db: { lastId: 0, name: 'test' } }),
      (state, _, isAllowed) => !isAllowed || (state.db.lastId = Math.min(state.db.lastId + 1, max)) > 0,
    );

  it('ends the search of an auto-increment ID after a few thousand requests', async () => {
    const adapter = numbered(Infinity);
    const step = vi.spyOn(adapter, 'step');
    const error = await errorOf(assertSearched(login, adapter));
    expect(error.code).toBe('inconclusive');
    expect(error.message).toMatch(/snapshot\(\)\.db\.lastId keeps growing.*"maxStates"/);
    expect(step.mock.calls.length).toBeLessThan(3500);
  });

  it('ends the search of a log that is changed in place', async () => {
    const adapter = session(
      () => ({ log: [] as string[] }),
      (state, action) => state.log.push(action) > 0,
    );
    await expect(assertSearched(login, adapter)).rejects.toThrow('snapshot().log keeps growing');
  });

  it('allows for the replays that a long model needs', async () => {
    const model = await modelOf('Long', "VARIABLE n\nInit == n = 0\nNext == n < 100 /\\ n' = n + 1");
    const adapter = adapterOf(
      () => ({ n: 0 }),
      (service) => service.n < 100 && ++service.n > 0,
      'n',
    );
    await assertSearched(model, adapter, { deny: ['suspicious'] });
  });

  it('is set by maxStates', async () => {
    expect((await errorOf(assertSearched(login, numbered(70)))).code).toBe('inconclusive');
    await assertSearched(login, numbered(70), { maxStates: 72 });
    expect((await errorOf(assertSearched(login, numbered(70), { maxStates: 71 }))).code).toBe('inconclusive');
  });
});

describe('a nondeterministic specification', async () => {
  const coin = await modelOf(
    'Coin',
    String.raw`VARIABLES side, isDown
Init == side = "heads" /\ isDown = FALSE
Toss == ~isDown /\ side' \in {"heads", "tails"} /\ isDown' = TRUE
Claim == isDown /\ side = "tails" /\ UNCHANGED <<side, isDown>>
Lift == isDown /\ isDown' = FALSE /\ side' = "heads"
Next == Toss \/ Claim \/ Lift`,
  );

  /** It breaks after `maxClaims` requests of Claim, accepted or not. */
  function tosser(
    fixed: string | undefined,
    maxClaims: number,
    ...observed: ('side' | 'isDown')[]
  ): SnapshotAdapter {
    return adapterOf(
      () => ({ side: 'heads', isDown: false, claims: 0 }),
      (service, action, expected) => {
        if (service.isDown === (action === 'Toss') || service.claims > maxClaims) return false;
        if (action === 'Claim') {
          service.claims = Math.min(service.claims + 1, 2);
          return service.side === 'tails';
        }
        service.isDown = action === 'Toss';
        service.side = service.isDown ? (fixed ?? (expected?.['side'] as string)) : 'heads';
        return true;
      },
      ...observed,
    );
  }

  it('requests each target', async () => {
    await assertSearched(coin, tosser(undefined, 2, 'side', 'isDown'), { deny: ['suspicious'] });
  });

  it('lists the transitions that the program avoids', async () => {
    await assertSearched(coin, tosser('heads', 2, 'side', 'isDown'));
    expect(warnings()).toContain('the transitions that were not covered');
  });

  it('continues after a rejection that only some of the possible states explain', async () => {
    const options = { hiddenVariables: ['side'] };
    await assertSearched(coin, tosser('heads', 2, 'isDown'), options);
    const error = await errorOf(assertSearched(coin, tosser('heads', 1, 'isDown'), options));
    expect(typesOf(error)).toBe('Toss Claim Claim Lift');
  });
});

describe('a counter', () => {
  const counter = (max: number): SnapshotAdapter =>
    adapterOf(
      (initial) => ({ n: initial['n'] as number }),
      (service) => service.n < max && ++service.n > 0,
      'n',
    );
  const text = (init: string): string => String.raw`VARIABLE n
Init == ${init}
Next == n < 4 /\ n' = n + 1
Small == n < 3`;

  it('tells apart model states that have the same snapshot and observation', async () => {
    const model = await modelOf('Count', text('n = 0'));
    const options = { hiddenVariables: ['n'] };
    const blind = (max: number): SnapshotAdapter => ({
      ...counter(max),
      observe: () => ({}),
      snapshot: () => 0,
    });
    await assertSearched(model, blind(4), options);
    expect((await errorOf(assertSearched(model, blind(5), options))).events).toHaveLength(5);
  });

  it('stops at a constraint', async () => {
    const model = await modelOf('Count', text('n = 0'), 'CONSTRAINT Small');
    await assertSearched(model, counter(9));
    await expect(assertSearched(model, counter(1))).rejects.toThrow('rejected Next');
  });

  it('starts from every initial state', async () => {
    const model = await modelOf('Count', text(String.raw`n \in {0, 7}`));
    await assertSearched(model, counter(4), { deny: ['suspicious'] });
    const inner = counter(4);
    const error = await errorOf(assertSearched(model, { ...inner, reset: () => inner.reset({ n: 0 }) }));
    expect(error).toMatchObject({ code: 'diverges', events: [] });
  });
});

it('fails on an error for a step that no state enables', async () => {
  const model = await modelOf(
    'Banned',
    loginText.replace('Next ==', "Ban == 1 = 2 /\\ online' = FALSE\nNext == Ban \\/"),
  );
  const adapter = session(Object, (_, action) => {
    if (action === 'Ban') throw new Error('unknown action');
    return true;
  });
  await expect(assertSearched(model, adapter)).rejects.toThrow('unknown action');
});

it('does not call a method that is merely named snapshot', async () => {
  const snapshot = vi.fn<() => void>();
  await assertConforms(login, { ...pool(1), snapshot }, { snapshot: false });
  expect(warnings()).toBe('');
  await assertConforms(login, { ...pool(1), snapshot }, { deny: ['suspicious'] });
  expect(warnings()).toContain('{ snapshot: true }');
  expect(snapshot).not.toHaveBeenCalled();
  const faulty = { ...session(Object, () => false), snapshot };
  expect((await errorOf(assertConforms(login, faulty))).code).toBe('diverges');
});

it('rejects the option if the adapter has no snapshot', async () => {
  const without = { ...pool(1), snapshot: undefined };
  expect((await errorOf(assertConforms(login, without, { snapshot: true }))).code).toBe('options');
});

it('needs no second option for the snapshot of a process', async () => {
  const program = `let online, slots;
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { reset, step } = JSON.parse(line);
      if (reset) [online, slots] = [false, 2];
      const ok = !step || (online ? step === 'Disconnect' : step === 'Connect' && slots > 0);
      if (step && ok) [online, slots] = [!online, online ? slots : slots - 1];
      console.log(JSON.stringify({ ok, state: { online }, snapshot: slots }));
    });`;
  const adapter = processAdapter(process.execPath, ['-e', program], { snapshot: true });
  onTestFinished(() => adapter.close());
  await assertConforms(login, adapter, { snapshot: false });
  expect((await errorOf(assertConforms(login, adapter))).events).toHaveLength(5);
});

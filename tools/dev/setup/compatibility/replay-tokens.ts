// Replay tokens of `assertSchedules`. Users paste them into tests, so each must keep selecting the same schedule.
import { ok } from 'node:assert';
import { randomUUID } from 'node:crypto';
import type { Scenario, ScheduleContext, ScheduleOptions, ScheduleScenario } from '@synod/schedules';
import { importPackage } from './clone.js';

/** The order of events that each token selects. One for a scenario of `kinds` follows that name and a space. */
export type TokenSamples = Readonly<Record<string, string>>;

/** Each needs another kind of decision: none, a task, a value, a timer, and a start in the middle of a turn. */
const orders = [/^/, /^bob:1.*ada:red.*bob:red/, /ada:blue.*bob:green/, /timer.*bob:1/, /ada:2 bob:1.*ada:3/];

function scenario(onEnd: (events: string) => void): Scenario {
  return ({ spawn, pause, choose, log }) => {
    const events: string[] = [];
    let running = 2;
    for (const caller of ['ada', 'bob'])
      spawn(caller, async () => {
        log('Call', { caller });
        for (const microtask of [1, 2, 3]) await Promise.resolve(events.push(`${caller}:${microtask}`));
        await pause(`fetch of ${caller}`);
        events.push(`${caller}:${choose(['red', 'green', 'blue'])}`);
        await new Promise((done) => setTimeout(done, 10));
        events.push(`${caller}:timer`);
        if (--running === 0) onEnd(events.join(' '));
      });
  };
}

/** A scenario whose token has a part, or a kind of decision, that those of 1.1.0 lack. Never change a recorded one. */
interface Kind {
  /** Nothing may be left to run when it resolves. */
  readonly program: (mark: (event: string) => void, context: ScheduleContext) => Promise<unknown>;
  readonly order: RegExp;
  /** What the token must have after its checksum. */
  readonly form: RegExp;
  readonly options?: ScheduleOptions;
}

const sleep = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

const writers: Kind['program'] = (mark, { spawn, perform, choose }) =>
  Promise.all(
    ['ada', 'bob'].map((name) =>
      spawn(name, async () => mark(`${await perform(`write of ${name}`, () => name)}:${choose([1, 2, 3])}`)),
    ),
  );

const chainedTimers: Kind['program'] = (mark) =>
  Promise.all([
    sleep(10)
      .then(() => sleep(10))
      .then(() => mark(`chain:${Date.now()}`)),
    sleep(25).then(() => mark('single')),
  ]);

const kinds: Readonly<Record<string, Kind>> = {
  perform: { program: writers, order: /bob:2 ada:3/, form: /^e\./ },
  random: { program: writers, order: /bob:2 ada:3/, form: /^r\./, options: { seed: 1 } },
  crypto: { program: async (mark) => mark(randomUUID()), order: /^/, form: /^ec/ },
  lateness: {
    program: chainedTimers,
    order: /single chain:\d+[1-46-9]$/,
    form: /^e\./,
    options: { maxLatenessMs: 7 },
  },
  'timer-overlap': {
    program: (mark, { spawn }) =>
      Promise.all([
        sleep(10)
          .then(() => mark('first'))
          .then(() => mark('second')),
        spawn('ada', () => mark('ada')),
      ]),
    order: /first ada second/,
    form: /^e\./,
  },
  stall: {
    async program(mark, { pause }) {
      const heartbeat = setInterval(() => undefined, 10);
      await Promise.all([pause('io').then(() => mark('io')), sleep(1000).then(() => mark('timeout'))]);
      clearInterval(heartbeat);
    },
    order: /timeout io/,
    form: /^es\./,
  },
  'counted-ticks': {
    async program(mark, { pause }) {
      let ticks = 0;
      const heartbeat = setInterval(() => ++ticks === 20 && clearInterval(heartbeat), 10);
      await pause('io');
      clearInterval(heartbeat);
      mark(`ticks:${ticks}`);
    },
    order: /ticks:20/,
    form: /^ew\./,
  },
  'foreground-ticks': {
    async program(mark, { pause }) {
      const intervals = [setInterval(() => undefined, 10), setInterval(() => mark('tick'), 1000)];
      await pause('io');
      intervals.forEach(clearInterval);
    },
    order: /^tick tick$/,
    form: /^es-i/,
  },
  times: {
    program: (mark, { pause }) =>
      Promise.all([
        pause('io')
          .then(() => mark(`io:${Date.now()}`))
          .then(() => sleep(100))
          .then(() => mark('chain')),
        sleep(150).then(() => mark('single')),
      ]),
    order: /io:\d+ single chain/,
    form: /^es\.[\d-]*\.\d/,
  },
  polls: {
    async program(mark, { pause, choose }) {
      // The unbounded search starves on the first job, so only the bounded one reaches the second.
      mark(`job:${choose([1, 2])}`);
      const job = { isDone: false };
      async function work(): Promise<void> {
        await pause('update');
        job.isDone = true;
        mark('done');
      }
      async function wait(): Promise<void> {
        while (!job.isDone) {
          await sleep(100);
          await pause('select');
          mark(`poll:${choose([1, 2])}`);
        }
      }
      await Promise.all([work(), wait()]);
    },
    // The bound removes a decision before the last choice, which another rule would therefore misread.
    order: /^job:2 (poll:2 ){4}done poll:2$/,
    form: /^p\./,
  },
};

function scenarioOf({ program }: Kind, onEnd: (events: string) => void): ScheduleScenario {
  return async (context) => {
    const events: string[] = [];
    await program((event) => void events.push(event), context);
    onEnd(events.join(' '));
  };
}

export async function replayToken(root: string, key: string): Promise<string> {
  const { assertSchedules } = await importPackage(root, 'schedules');
  const runs: string[] = [];
  const onEnd = (events: string): void => void runs.push(events);
  const [name = '', replay] = key.split(' ');
  const kind = kinds[name];
  if (kind === undefined)
    await assertSchedules('SingleFlight', scenario(onEnd), { idle: false, replay: key });
  else await assertSchedules(scenarioOf(kind, onEnd), { ...kind.options, replay });
  return runs.join('\n');
}

export async function writeTokenSamples(root: string): Promise<TokenSamples> {
  const { assertSchedules } = await importPackage(root, 'schedules');
  const samples: Record<string, string> = {};
  for (const order of orders) {
    const token = await tokenOf(
      assertSchedules('SingleFlight', scenario(failingAt(order)), { idle: false }),
      order,
    );
    samples[token] = await replayToken(root, token);
  }
  // The tokens of 1.1.0 have no rules, and it cannot run these scenarios.
  if (!Object.keys(samples).some((token) => token.includes('.'))) return samples;
  const seeded = assertSchedules('SingleFlight', scenario(failingAt(/ada:blue/)), { idle: false, seed: 1 });
  const seededToken = await tokenOf(seeded, /ada:blue/);
  samples[seededToken] = await replayToken(root, seededToken);
  for (const [name, kind] of Object.entries(kinds)) {
    const token = await tokenOf(
      assertSchedules(scenarioOf(kind, failingAt(kind.order)), kind.options),
      kind.order,
    );
    ok(kind.form.test(token.slice(token.indexOf('.') + 1)), `${name}: ${token} lacks ${kind.form}`);
    samples[`${name} ${token}`] = await replayToken(root, `${name} ${token}`);
  }
  return samples;
}

function failingAt(order: RegExp): (events: string) => void {
  return (events) => ok(!order.test(events), 'found');
}

async function tokenOf(search: Promise<unknown>, order: RegExp): Promise<string> {
  const message = await search.then(() => 'it passes', String);
  const token = /replay: '(.+?)'/.exec(message)?.[1];
  ok(token, `${order}: ${message}`);
  return token;
}

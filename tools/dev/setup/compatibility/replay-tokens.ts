// Replay tokens of `assertSchedules`. Users paste them into tests, so each must keep selecting the same schedule.
import { ok } from 'node:assert';
import type { Scenario } from '@synod/schedules';
import { importPackage } from './clone.js';

/** The order of events that each token selects. */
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

export async function replayToken(root: string, replay: string): Promise<string> {
  const { assertSchedules } = await importPackage(root, 'schedules');
  const runs: string[] = [];
  await assertSchedules(
    'SingleFlight',
    scenario((events) => runs.push(events)),
    { idle: false, replay },
  );
  return runs.join('\n');
}

export async function writeTokenSamples(root: string): Promise<TokenSamples> {
  const { assertSchedules } = await importPackage(root, 'schedules');
  const samples: Record<string, string> = {};
  for (const order of orders) {
    const failing = scenario((events) => ok(!order.test(events), 'found'));
    const message = await assertSchedules('SingleFlight', failing, { idle: false }).then(
      () => 'it passes',
      String,
    );
    const token = /replay: '(.+?)'/.exec(message)?.[1];
    ok(token, `${order}: ${message}`);
    samples[token] = await replayToken(root, token);
  }
  return samples;
}

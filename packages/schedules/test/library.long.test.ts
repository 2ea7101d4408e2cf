import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkModel } from '@synod/explorer';
import { temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { assertSchedules, type ScheduleScenario } from '../src/index.js';
import { outcome, silenceWarnings } from './steps.js';

silenceWarnings();

it.each([
  ['Limiter', 'Job = {a, b, c} Size = {1, 2}'],
  ['Pool', 'Client = {a, b} Resource = {r, s, t} Size = {1, 2}'],
  ['SingleFlight', 'Caller = {a, b} Value = {v, w}'],
])('model-checks %s', async (name, constants) => {
  const cfg = join(temporaryDir(), 'MC.cfg');
  writeFileSync(cfg, `CONSTANTS ${constants} INIT Init NEXT Next INVARIANT Consistent PROPERTY Safe`);
  const result = await checkModel(new URL(`../library/${name}.tla`, import.meta.url), { cfg });
  expect(result).toMatchObject({ verdict: 'holds' });
});

/** Logs steps such as `Opened r true`. */
function script(text: string): ScheduleScenario {
  return ({ log }) => {
    for (const [action = '', ...words] of text.split(', ').map((step) => step.split(' ')))
      log(
        action,
        words.map((word) => (/^(?:\d|true|false)$/.test(word) ? JSON.parse(word) : word)),
      );
  };
}

// The steps in brackets are what makes the last step legal.
it.each([
  ['Limiter', '[Submit a, ]Start a'],
  ['Limiter', 'Submit a, Start a, [Finish a, ]Submit a'],
  ['Limiter', 'Submit a, [Start a, ]Finish a'],
  ['Limiter', '[SetLimit 2, ]Submit a, Submit b, Start a, Start b'],
  ['Limiter', 'Submit a, [Cancel a, ]Reject a'],
  ['Limiter', 'Submit a, [Start a, ]Idle'],
  ['Limiter', 'Submit a, Start a, Submit b, Abort b, [Reject b, ]Idle'],
  ['Limiter', '[Cancel a, ]Submit a, Reject a'],
  ['Limiter', 'Submit a, Cancel a, Reject a, Submit a, Start a, Submit b, [Finish a, ]Start b'],
  ['Limiter', 'Submit a, Start a, Submit b, Abort b, [Reject b, Submit b, ]Idle'],
  ['Pool', '[SetLimit 2, ]Open r, Open s'],
  ['Pool', 'Open r, [Opened r false, ]Open s'],
  ['Pool', 'Open r, Opened r true, Request a, Request b, Grant a r, [Release r, ]Grant b r'],
  ['Pool', 'Open r, Opened r true, Request a, Reject a, [Request a, ]Grant a r'],
  ['Pool', 'Open r, Opened r true, Request a, Grant a r, [Release r, ]Close r'],
  ['Pool', 'Open r, Opened r true, [Close r, ]Drained'],
  ['Pool', 'Request a, [Open r, ]Idle'],
  ['SingleFlight', 'Load v, [Invalidate, ]Load w'],
  ['SingleFlight', 'Call a, Load v, [Loaded v true, ]Return a v'],
  ['SingleFlight', 'Load v, Invalidate, Loaded v true, Call a, [Load w, Loaded w true, Return a w, ]Idle'],
  ['SingleFlight', 'Load v, Loaded v false, Idle, Call a, [Load w, Loaded w false, ]Reject a'],
])('%s: %s', async (name, text) => {
  const run = (steps: string): Promise<string> =>
    outcome(assertSchedules(name, script(steps), { idle: false }));
  expect(await run(text.replaceAll(/[[\]]/g, ''))).toBe('passed');
  expect(await run(text.replace(/\[.*\]/, ''))).toMatch(/^diverges: .*false conjunct/s);
});

it('SingleFlight allows an invalidated value only for an earlier call', async () => {
  const run = (steps: string): Promise<string> =>
    outcome(assertSchedules('SingleFlight', script(`Load v, ${steps}, Loaded v true, Return a v`)));
  expect(await run('Call a, Invalidate')).toBe('passed');
  expect(await run('Invalidate, Call a')).toMatch(/^diverges/);
});

it.each<[string, (start: () => void) => unknown, RegExp]>([
  ['an immediate', (start) => setImmediate(start), /^passed/],
  ['a zero timeout', (start) => setTimeout(start, 0), /^passed/],
  ['a long timeout', (start) => setTimeout(start, 50), /^diverges: .*is idle/],
  ['nothing', () => undefined, /^diverges: .*is idle/],
])('logs Idle correctly if %s starts a job', async (_, defer, expected) => {
  const scenario: ScheduleScenario = ({ log }) => [log('Submit', ['a']), defer(() => log('Start', ['a']))];
  expect(await outcome(assertSchedules('Limiter', scenario))).toMatch(expected);
});

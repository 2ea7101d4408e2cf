import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type ValidateTracesOptions, validateTraces } from '../src/index.js';

const spec = `---- MODULE Order ----
VARIABLE status
Init == status = "none"
Place == status = "none" /\\ status' = "placed"
Pay == status = "placed" /\\ status' = "paid"
Ship == status = "paid" /\\ status' = "shipped"
Next == Place \\/ Pay \\/ Ship
Unpaid == status # "paid"
====`;

const lines = [{ when: { '$.do': 'Ship' }, action: 'Ship', final: true }, { action: '$.do' }];

/** `Place:a Pay:a` as log lines. A third part is a timestamp. */
function logOf(steps: string): string {
  return steps
    .split(' ')
    .map((step) => step.split(':'))
    .map(([action, id, time]) => `${JSON.stringify({ do: action, id, t: Number(time) })}\n`)
    .join('');
}

/** Writes logs into a directory of their own, and returns their paths with the options that validate them. */
function project(logs: { readonly [name: string]: string }, fields: object = {}) {
  const dir = mkdtempSync(join(tmpdir(), 'synod-partition-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, 'logs'));
  const write = (name: string, text: string): string => {
    writeFileSync(join(dir, name), text);
    return join(dir, name);
  };
  write('Order.cfg', 'INIT Init NEXT Next INVARIANT Unpaid');
  const map = write(
    'map.json',
    JSON.stringify({ map: 1, spec: 'Order', partitionBy: '$.id', lines, ...fields }),
  );
  const options: ValidateTracesOptions = { spec: write('Order.tla', spec), map, invariants: false };
  const files = Object.entries(logs).map(([name, steps]) => write(join('logs', name), logOf(steps)));
  return { dir: join(dir, 'logs'), files, options };
}

it('validates each log of a directory on its own, and skips a file that is not a log', async () => {
  const { dir, options } = project({ 'a.log': 'Place:a Place:b Pay:a', 'b.log': 'Place:a Place:b Ship:b' });
  writeFileSync(join(dir, 'empty.log'), '');
  expect(await validateTraces([dir], options)).toMatchObject({
    verdict: 'diverges',
    executions: [
      { verdict: 'conforms', instances: { total: 2, diverging: 0 } },
      { instances: { total: 2, reports: [{ key: 'b', divergence: { first: { line: 3 } } }] } },
    ],
    skippedFiles: [{ file: join(dir, 'empty.log') }],
  });
});

it('continues an instance across the rotation of its log', async () => {
  const { files, options } = project({ 'app.log': 'Ship:a Ship:b', 'app.log.1': 'Place:a Place:b Pay:a' });
  const { executions } = await validateTraces(files, { ...options, together: true });
  expect(executions).toMatchObject([
    { instances: { total: 2, reports: [{ key: 'b', divergence: { first: { file: files[0], line: 2 } } }] } },
  ]);
});

it('joins the logs of several services by time', async () => {
  const logs = { 'shop.log': 'Place:a:1 Place:b:2 Ship:a:4 Ship:b:5', 'bank.log': 'Pay:a:3 Pay:b:6' };
  const { files, options } = project(logs, { orderBy: '$.t' });
  const { executions } = await validateTraces(files, { ...options, together: true });
  expect(executions).toMatchObject([{ instances: { total: 2, diverging: 1, reports: [{ key: 'b' }] } }]);
});

it('does not pass a log with a line that it cannot map', async () => {
  const { files, options } = project({ 'a.log': 'Place:a' });
  appendFileSync(files[0] as string, '{"id":"a"}\n');
  expect((await validateTraces(files, options)).verdict).toBe('could not tell');
});

it.each<[string, string, ValidateTracesOptions]>([
  ['diverges', 'Ship:b', {}],
  ['diverges', 'Pay:a Ship:a Ship:a', {}],
  ['diverges', 'Pay:b', { invariants: true }],
  ['could not tell', 'Pay Ship:b', {}],
  ['could not tell', 'Lose:b', {}],
])('follows a log until it %s: %s %j', async (verdict, steps, extra) => {
  const { files, options } = project({ 'a.log': 'Place:a Place:b' });
  let isWritten = false;
  const onProgress = (): void => {
    if (!isWritten) appendFileSync(files[0] as string, logOf(steps));
    isWritten = true;
  };
  const result = await validateTraces(files, { ...options, ...extra, follow: true, onProgress });
  expect(result).toMatchObject({ verdict, executions: [{ instances: { total: 2 } }] });
});

it('validates all the events that were held back for sorting when following times out', async () => {
  const placed = Array.from({ length: 1100 }, (_, i) => `Place:${i}:${i}`).join(' ');
  const { files, options } = project({ 'a.log': `${placed} Ship:0:1100` }, { orderBy: '$.t' });
  const result = await validateTraces(files, { ...options, follow: true, timeoutMs: 1500 });
  expect(result).toMatchObject({ verdict: 'diverges', executions: [{ events: 1101 }] });
});

it('refuses the engines that validate only single runs', async () => {
  const { files, options } = project({ 'a.log': 'Place:a' });
  await expect(validateTraces(files, { ...options, engine: 'tlc' })).rejects.toThrow(
    '--engine tlc does not support "partitionBy"',
  );
  const { map } = project({}, { spec: 'ObservedRaft' }).options;
  await expect(validateTraces(files, { map })).rejects.toThrow('ObservedRaft does not support "partitionBy"');
});

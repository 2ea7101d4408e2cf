// Prints the table of the README, and fails if a row differs from it. With part of a report's name, also prints the failure.
import { readFileSync } from 'node:fs';
import { openSpecification } from 'synod/conformance';
import { assertSchedules } from 'synod/schedules';
import { failsInOneRun, failsUnderFastCheck } from './baselines.mjs';
import { bulkhead, genericPool, lock, memo, pgPool, queue, unlock } from './scenarios.mjs';

/** @type {[report: string, spec: string, scenario: Function, affected: string, fixed?: string][]} */
const reports = [
  ['p-queue #168', 'Limiter', queue('Cancel'), 'p-queue-730', 'p-queue'],
  ['p-queue #241', 'Limiter', queue('Abort'), 'p-queue-910', 'p-queue'],
  ['cockatiel #114', 'Limiter', bulkhead, 'cockatiel-321', 'cockatiel'],
  ['async-mutex #52', 'Unlock.tla', unlock, 'async-mutex-032', 'async-mutex'],
  ['p-memoize #43', 'Memo.tla', memo({}), 'p-memoize-601', 'p-memoize'],
  ['p-memoize #55', 'Memo.tla', memo({ clears: true }), 'p-memoize'],
  ['node-pool #159', 'Pool', genericPool, 'generic-pool-342', 'generic-pool'],
  ['node-pg-pool #85', 'Pool', pgPool({}), 'pg-pool-203', 'pg-pool-204'],
  ['node-pg-pool #109, first race', 'Pool', pgPool({ connectFails: true }), 'pg-pool-204', 'pg-pool-206'],
  ['node-pg-pool #109, second race', 'Pool', pgPool({ queryFails: true }), 'pg-pool-204', 'pg-pool-206'],
  ['async-lock #57', 'Limiter', lock('maxOccupationTime'), 'async-lock'],
];

const filter = process.argv.at(2);
const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
const versionOf = (name) => dependencies[name].split('@').at(-1);

/** The number of schedules if all pass, and undefined if one fails. */
async function search(spec, scenario) {
  try {
    return (await assertSchedules(spec, scenario, { maxSchedules: 1_000_000 })).schedules;
  } catch (error) {
    if (error.code !== 'diverges') throw error;
    if (filter !== undefined) console.log(error.message);
    return undefined;
  }
}

async function fixedCell(spec, model, scenario) {
  const schedules = await search(spec, scenario);
  if (schedules === undefined || (await failsUnderFastCheck(model, scenario))) return 'FAILS';
  return `passes ${schedules.toLocaleString('en')} schedules`;
}

for (const [name, spec, scenarioOf, affected, fixed] of reports) {
  if (!name.includes(filter ?? '')) continue;
  const file = spec.endsWith('.tla') ? spec : `node_modules/synod/dist/schedules/library/${spec}.tla`;
  const model = await openSpecification({ spec: file });
  const scenario = scenarioOf(await import(affected));
  const results = [
    await failsInOneRun(model, scenario),
    await failsUnderFastCheck(model, scenario),
    (await search(spec, scenario)) === undefined,
  ];
  const fix =
    fixed === undefined
      ? 'none'
      : `${versionOf(fixed)} ${await fixedCell(spec, model, scenarioOf(await import(fixed)))}`;
  const row = `| ${[name, versionOf(affected), ...results.map((isFound) => (isFound ? 'found' : 'missed')), fix].join(' | ')} |`;
  const isExpected = readFileSync('README.md', 'utf8').includes(row);
  console.log(isExpected ? row : `${row} UNEXPECTED`);
  if (!isExpected) process.exitCode = 1;
}

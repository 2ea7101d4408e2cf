// Checks that the search finds a seeded bug, or that the unchanged library passes. Without --bug, it checks all of them.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { assertSchedules } from 'synod/schedules';
import { bugs, seedBug } from './bugs.mjs';

const { values } = parseArgs({
  options: { bug: { type: 'string' }, seed: { type: 'string', default: '1' }, verbose: { type: 'boolean' } },
});
const seed = Number(values.seed);
const names = ['none', ...Object.keys(bugs)];

async function checkUnchanged() {
  const { constants, scenario } = await import('./scenario.mjs');
  const runs = [];
  function countingElections(context) {
    const terms = new Set();
    runs.push(terms);
    function log(action, params) {
      // Each leader stores an entry of its term. Term 1 has only the initial configuration.
      if (action === 'StoreBatch') for (const [term] of params[2]) if (term > 1) terms.add(term);
      context.log(action, params);
    }
    return scenario({ ...context, log });
  }
  const { schedules } = await assertSchedules('ObservedRaft', countingElections, {
    constants,
    seed,
    maxSchedules: 300,
  });
  const [second, third] = [2, 3].map((count) => runs.filter(({ size }) => size >= count).length);
  assert.ok(third > 0, 'no schedule completed a third election');
  return `passes ${schedules} schedules. Of ${runs.length} runs, ${second} complete a second election and ${third} a third`;
}

async function checkBug(name) {
  seedBug(name);
  const { constants, scenario } = await import('./scenario.mjs');
  const { rule } = bugs[name];
  try {
    await assertSchedules('ObservedRaft', scenario, { constants, seed });
  } catch (error) {
    if (error.code !== 'diverges' || !error.message.includes(`violates ${rule}`)) throw error;
    return values.verbose ? error.message : `violates ${rule}. ${error.message.split('\n').at(-1)}`;
  }
  throw new Error(`${name} was not found`);
}

if (values.bug === undefined) {
  // A process loads the library only once.
  for (const name of names) {
    const { status } = spawnSync(process.execPath, [...process.argv.slice(1), '--bug', name], {
      stdio: 'inherit',
    });
    if (status !== 0) process.exitCode = 1;
  }
} else {
  assert.ok(names.includes(values.bug), `--bug must be one of ${names.join(', ')}`);
  console.log(`${values.bug}: ${await (values.bug === 'none' ? checkUnchanged() : checkBug(values.bug))}`);
}

// `npm run mutation -- SEED [COUNT [AREA...]]` measures the gate's tests on a sample of mutants of the last commit. ../README.md has the method.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import { insertMutants, sampleMutants } from './sample.mjs';

/** The tests that are meant to notice a wrong verdict or write. */
const testFiles =
  /^(?:packages\/(?:shared\/checklist|checker|monitors|transcribe|validate|main|cluster)|tools\/trace|tools\/dev\/setup\/test\/compatibility-).*(?<!\.full|\.trial)\.test\.ts$/;

/** The time for the tests of one mutant, as measured without it. */
const budgetMs = 25_000;
const fileStartMs = 700;
/** A mutant that keeps its tests running this long has made them hang. */
const timeoutMs = 120_000;

const [seed, count = 150] = process.argv.slice(2, 4).map(Number);
const areas = process.argv.slice(4);
if (!Number.isInteger(seed) || !Number.isInteger(count))
  throw new Error('usage: npm run mutation -- SEED [COUNT [AREA...]]');

const clone = mkdtempSync(join(tmpdir(), 'synod-mutation-'));
const run = (command, ...args) =>
  execFileSync(command, args, { cwd: clone, encoding: 'utf8', maxBuffer: 1 << 28 });

/** Returns vitest's JSON report, `'timeout'`, or undefined if vitest ended without a report. */
async function vitest(name, args, env, limitMs) {
  const report = join(clone, `report-${name}.json`);
  const options = ['run', '--mode=all', '--reporter=json', `--outputFile=${report}`];
  const child = spawn(process.execPath, ['node_modules/vitest/vitest.mjs', ...options, ...args], {
    cwd: clone,
    env: { ...process.env, ...env },
    stdio: 'ignore',
    detached: true,
  });
  const ended = await once(child, 'exit', { signal: AbortSignal.timeout(limitMs) }).catch(() => undefined);
  try {
    // A mutant can leave servers running.
    process.kill(-Number(child.pid), 'SIGKILL');
  } catch {
    // The whole group has exited.
  }
  if (ended === undefined) return 'timeout';
  return existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : undefined;
}

/** The name that `--testNamePattern` matches. The report's `fullName` has other separators. */
const nameOf = ({ ancestorTitles, title }) => [...ancestorTitles, title].join(' > ');

/** Runs all tests without a mutant. Returns the passing tests that reach each mutant. */
async function findCoveringTests(sample) {
  const hits = join(clone, 'hits.log');
  const hasCluster = sample.some(({ file }) => file.includes('/cluster/'));
  const files = run('git', 'ls-files')
    .split('\n')
    .filter((file) => testFiles.test(file) && (hasCluster || !file.includes('/cluster/')));
  const { testResults } = await vitest('all', files, { SYNOD_MUTANT_HITS: hits }, 3_600_000);
  const tests = new Map();
  for (const { name: path, status, startTime, endTime, assertionResults } of testResults) {
    const file = relative(clone, path);
    if (status !== 'passed') console.log(`left out, because it fails without a mutant: ${file}`);
    if (status !== 'passed') continue;
    tests.set(JSON.stringify([path, null]), {
      file,
      names: assertionResults.map(nameOf),
      ms: endTime - startTime,
    });
    for (const test of assertionResults)
      tests.set(JSON.stringify([path, nameOf(test)]), {
        file,
        names: [nameOf(test)],
        ms: test.duration ?? 0,
      });
  }
  const lines = [...new Set(readFileSync(hits, 'utf8').split('\n'))];
  return (id) =>
    lines.flatMap((line) =>
      line.startsWith(`${id} `) ? (tests.get(line.slice(`${id} `.length)) ?? []) : [],
    );
}

/** The quickest tests that fit the budget, and at least one. Those of the mutant's own package count as quicker. */
function withinBudget(mutant, tests) {
  const weight = ({ file, ms }) => (file.startsWith(mutant.file.split('/src/')[0]) ? ms / 5 : ms);
  const selected = [];
  let totalMs = 0;
  for (const test of tests.toSorted((a, b) => weight(a) - weight(b))) {
    const ms = test.ms + (selected.some(({ file }) => file === test.file) ? 0 : fileStartMs);
    if (totalMs + ms > budgetMs && selected.length > 0) continue;
    selected.push(test);
    totalMs += ms;
  }
  return selected;
}

async function outcomeOf(mutant, covering) {
  if (covering.length === 0) return 'not covered';
  const tests = withinBudget(mutant, covering);
  const files = [...new Set(tests.map(({ file }) => file))];
  const names = new Set(
    tests.flatMap((test) => test.names).map((name) => name.slice(0, 60).replaceAll(/[^\w ]/g, '[^]')),
  );
  const args = ['--bail=1', '--maxWorkers=1', `--testNamePattern=^(?:${[...names].join('|')})`, ...files];
  const report = await vitest(mutant.id, args, { SYNOD_MUTANT: String(mutant.id) }, timeoutMs);
  if (report === 'timeout') return report;
  if (report?.testResults.some(({ status }) => status === 'failed')) return 'killed';
  return report?.numPassedTests >= names.size ? 'survived' : 'did not run';
}

async function measure() {
  run('git', 'clone', '--quiet', resolve(import.meta.dirname, '../../../..'), '.');
  const sample = sampleMutants(clone, randomNumbers(seed), count, areas);
  insertMutants(clone, sample);
  for (const task of ['build', 'assemble']) run(process.execPath, 'tools/dev/setup/run.cjs', task);
  // Nothing changes from here on, so no run needs to check the build.
  writeFileSync(join(clone, 'tools/dev/setup/run.cjs'), '');
  appendFileSync(
    join(clone, 'tools/dev/setup/vitest/seed.mjs'),
    readFileSync(join(import.meta.dirname, 'name-tests.mjs')),
  );
  const testsOf = await findCoveringTests(sample);
  const detected = [];
  const queue = sample.values();
  const work = async () => {
    for (const mutant of queue) {
      const outcome = await outcomeOf(mutant, testsOf(mutant.id));
      if (outcome === 'killed' || outcome === 'timeout') detected.push(mutant);
      const change = [mutant.before, mutant.after]
        .map((code) => code.replaceAll(/\s+/g, ' ').slice(0, 120))
        .join('  →  ');
      console.log(
        `${String(mutant.id).padStart(3)}  ${outcome.padEnd(11)}  ${mutant.file}:${mutant.line}  ${change}`,
      );
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  for (const area of new Set(sample.map((mutant) => mutant.area))) {
    const [some, all] = [detected, sample].map(
      (mutants) => mutants.filter((mutant) => mutant.area === area).length,
    );
    console.log(`${area}: ${some} of ${all}`);
  }
  console.log(`${detected.length} of ${sample.length} mutants detected`);
}

await measure();
console.log(
  `To try a new test on mutant N, copy it to ${clone}, and run it there with SYNOD_MUTANT=N. Delete that clone afterwards.`,
);

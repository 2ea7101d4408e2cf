// `pnpm trials` runs the stress tests, which are too long for CI. Each run draws new seeds, and each test prints the command
// that reproduces it. Exit code 1 if a test fails, 2 if one is inconclusive or was skipped.
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const root = resolve(dirname(fileURLToPath(import.meta.url)), '../../..');

const usage = `npm run trials [-- [--list] [--seed N] [name...]]

  name...   run only the tests whose name contains one of these strings
  --list    list the tests and their commands without running them
  --seed    base seed for all randomized tests (default: random)`;

const synod = './synod';
const selfcheck = 'npm run -s selfcheck --';
const interop = 'node tools/dev/bench/dist/interop/main.js';

/** Randomized tests get their seed on the command line, so that the command alone reproduces a run. */
const testCommands = (seed) => [
  // Checks that the tests detect the seeded bugs in faults.json.
  ['faults', 'node tools/dev/setup/faults.mjs'],
  ['properties', `SYNOD_SEED=${seed} SYNOD_RUNS=20 npm run test:all`],
  ['simulate', `${synod} simulate --seeds ${seed}..${seed + 9_999}`],
  ['simulate the replicated log', `${synod} simulate --log --seeds ${seed}..${seed + 9_999}`],
  [
    'simulate with model coverage',
    `${synod} simulate --model MCPaxosTiny --coverage --min-states 95 --seeds ${seed}..${seed + 49_999}`,
  ],
  ['cluster', `${synod} cluster --rounds 200 --decision-timeout 30 --seed ${seed}`],
  ['services', `${selfcheck} services --rounds 200 --seed ${seed}`],
  [
    'upgrades',
    `${selfcheck} lifecycle --minutes 10 --upgrade-from "$(node tools/dev/setup/earlier.mjs)" --seed ${seed}`,
  ],
  ['deployments', `${selfcheck} deployments --rounds 50 --seed ${seed}`],
  ['soak', `${selfcheck} soak --quota 1024 --seed ${seed}`],
  ['production traces', 'SYNOD_SERVED_TRACES=1 npx vitest run --mode all served-traces.full'],
  ['ledger', `${selfcheck} crash-test --every-value`],
  ['import from etcd', `${interop} etcd-import`],
  ['Kubernetes', `${interop} kubernetes`],
  ['Kubernetes, migrated from etcd', `${interop} kubernetes-migration`],
  ['consensus libraries', `node tools/dev/bench/dist/libraries/main.js --first-seed ${seed}`],
  ['benchmarks', 'npx vitest run --mode trial'],
  ['drive', `${synod} drive --model MCPaxosTiny --roles --restart`],
  [
    'drive Python',
    `${synod} drive --model MCPaxosTiny -- python3 -B examples/python-paxos/driven.py --restart`,
  ],
  ['specification mutants', `${selfcheck} mutants`],
  ['course mutants', 'SYNOD_COURSE_MUTANTS=all npx vitest run --mode all mutants/test/course.full'],
  ['reducer mutants', 'node tools/dev/bench/dist/reducers/main.js'],
  ['async libraries', 'node tools/dev/bench/dist/schedules/main.js'],
  ['async Paxos', `node tools/dev/bench/dist/schedules/paxos-main.js --first-seed ${seed}`],
  ['async Raft', `node tools/dev/bench/dist/schedules/raft-main.js --seed ${seed}`],
  ['protocol mutants', `${selfcheck} mutants --protocol`],
  [
    'compiler vs. TLC',
    `SYNOD_DIFFERENTIAL=1500 SYNOD_DIFFERENTIAL_SEED=${seed} npx vitest run --mode all packages/checker/compiler/test/differential packages/checker/explorer/test/differential`,
  ],
  [
    'validation engines vs. TLC',
    `SYNOD_AGREE=1000 SYNOD_AGREE_SEED=${seed} npx vitest run --mode all tools/trace/test/checker/engines-agree`,
  ],
  ['explore MCPaxosFive', `${synod} explore MCPaxosFive`],
  ['explore MCPaxosLarge', `${synod} explore MCPaxosLarge`],
  ['proofs', `${synod} prove`],
  ['proof mutants', 'SYNOD_RUNS=8 SYNOD_PROOF_MUTANTS=all npx vitest run --mode all packages/checker/prover'],
  ['liveness, with TLC', `${synod} live --tlc`],
  ['certificates', `${selfcheck} certificate --tlc`],
  ['exports', `${synod} export --compare`],
  [
    'large models',
    'SYNOD_MODELS=all npx vitest run --mode all compiler/test/models.long graph-open.long state-graph-docs.full',
  ],
  ['ObservedRaft and ObservedLog', 'SYNOD_MODELS=all npx vitest run --mode all observed/models.full'],
  [
    'ObservedRaft, by simulation',
    `${synod} explore specs/MCObservedRaftLarge.tla --simulate --walks 2000 --seed ${seed}`,
  ],
  [
    'ObservedRaftQueue, by simulation',
    `${synod} explore specs/MCObservedRaftQueue.tla --cfg specs/MCObservedRaftQueueLarge.cfg --simulate --walks 2000 --seed ${seed}`,
  ],
  ...platformCommands(),
];

const platformCommands = () => [
  [
    'installations',
    'SYNOD_INSTALL=all npx vitest run --mode all install.full install-methods.full nameable-types.full',
  ],
  ['Windows', 'node tools/dev/setup/wine.mjs'],
  ['package managers', '.ci/check-package npm pnpm yarn git'],
];

const verdicts = new Map([
  [0, 'passed'],
  [2, 'inconclusive'],
  [77, 'skipped'],
]);

process.exitCode = main();

function main() {
  const { values, positionals } = parseArguments();
  if (values.help) {
    console.log(usage);
    return 0;
  }
  const seed = values.seed === undefined ? randomInt(1, 1_000_000_000) : Number(values.seed);
  if (!Number.isSafeInteger(seed) || seed < 1)
    return fail(`--seed: expected a positive integer, got ${values.seed}`);

  const all = testCommands(seed);
  const selected = all.filter(
    ([name]) => positionals.length === 0 || positionals.some((part) => name.includes(part)),
  );
  if (selected.length === 0)
    return fail(`no test matches; available tests: ${all.map(([name]) => name).join(', ')}`);
  if (values.list) {
    for (const [name, command] of selected) console.log(`${name.padEnd(30)} ${command}`);
    return 0;
  }
  return run(selected);
}

/** Runs the tests sequentially, because each uses all cores. */
function run(selected) {
  const results = selected.map(([name, command]) => {
    console.log(`\n== ${name}\n${command}`);
    const start = performance.now();
    const { status } = spawnSync(command, { cwd: root, shell: true, stdio: 'inherit' });
    const seconds = Math.round((performance.now() - start) / 1000);
    return { name, command, status, verdict: verdicts.get(status) ?? 'FAILED', seconds };
  });

  console.log(`\n${'test'.padEnd(30)} ${'verdict'.padEnd(14)} ${'time'.padStart(8)}  command`);
  for (const { name, verdict, seconds, command } of results) {
    console.log(`${name.padEnd(30)} ${verdict.padEnd(14)} ${`${seconds} s`.padStart(8)}  ${command}`);
  }
  if (results.some(({ verdict }) => verdict === 'FAILED')) return 1;
  return results.every(({ status }) => status === 0) ? 0 : 2;
}

function parseArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: { list: { type: 'boolean' }, seed: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
    });
  } catch (error) {
    process.exit(fail(error.message));
  }
}

function fail(message) {
  console.error(`synod: ${message}`);
  return 2;
}
